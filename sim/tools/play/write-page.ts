/** The page of `watership play`: one file with the program, a scenario and the outcome of its first run. */
import { renderPlaygroundPage } from '../../../reports/page/scripted-pages.ts';
import { type Html, html, trusted } from '../../../reports/page/markup.ts';
import { renderReplayBox } from '../../../reports/replay/box.ts';
import { ScenarioError } from '../../scenario/problem.ts';
import { fail } from '../../kernel/invariant.ts';
import { type EngineReply, PlayEngine, type DetailsAnswer, type RunReply } from './engine/engine.ts';
import type { PlayExperiment } from '../adapters/playground/experiment.ts';
import { openExperiment, toExperiment } from './state/state.ts';
import { LAYOUT_STYLE } from './page/style.ts';

/**
 * Writes the page. `scenarios` are other scenarios to choose from. `onProgress` is called with the virtual time of
 * the first run, and `onTrial` at each step of the search for a fix. Throws ScenarioError if the experiment cannot be
 * run.
 */
export function renderPlay(
  opened: PlayExperiment,
  scenarios: readonly Omit<PlayExperiment, 'seed'>[],
  version: string,
  onProgress?: (timeUs: number) => void,
  onTrial?: (trial: number) => void,
): string {
  const experiment = toExperiment(openExperiment(opened));
  const engine = new PlayEngine(version, onProgress);
  const ran = engine.answer({ ask: 'run', number: 0, before: null, experiment });
  if (ran.kind === 'refused') throw new ScenarioError(ran.problems);
  let remedies: EngineReply;
  let trial = 0;
  do {
    remedies = engine.answer({ ask: 'remedies', number: 0, experiment });
    if (remedies.kind === 'trying') onTrial?.(++trial);
  } while (remedies.kind === 'trying');
  if (ran.kind !== 'ran' || remedies.kind !== 'remedies') return fail('the engine answered another question');
  const { reasons } = remedies;
  const details = engine.answer({ ask: 'details', number: 0, experiment });
  if (details.kind !== 'details') return fail('the engine answered another question');
  const body = renderFirstOutcome(ran, reasons, details);
  return renderPlaygroundPage(
    { title: `${experiment.file}, Watership`, style: LAYOUT_STYLE, body },
    { experiment: opened, ran: { ...ran, reasons }, details },
    scenarios,
  );
}

/** The outcome of the first run, shown while the program is still being unpacked. */
function renderFirstOutcome(
  { headline, charts }: RunReply,
  reasons: string,
  { replay }: DetailsAnswer,
): Html {
  return html`<main class="lab">
    <noscript><p>Enable JavaScript to edit the scenario.</p></noscript>
    <div class="now">${trusted(headline)}</div>
    <div class="bench">
      <div class="stage">
        <section id="timeline" class="when">${trusted(charts)}</section>
        <div class="reasons">${trusted(reasons)}</div>
      </div>
      <div class="beside"><div class="cluster">${renderReplayBox(replay, false)}</div></div>
    </div>
  </main>`;
}
