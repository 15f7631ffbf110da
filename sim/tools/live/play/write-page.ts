/** The page of `watership play`: one file with the program, a scenario and the outcome of its first run. */
import {
  assemblePage,
  type Html,
  html,
  renderPatternDefinitions,
  renderReplayBox,
  type Replay,
  trusted,
} from '../../../core/public/figures.ts';
import {
  loadPackedPlayPage,
  loadPageScript,
  renderJsonBlock,
  renderPackedBlock,
} from '../../../core/public/files.ts';
import { ScenarioError } from '../../../core/public/parsing.ts';
import { fail } from '../../../core/public/utilities.ts';
import { type EngineReply, PlayEngine } from './engine/engine.ts';
import type { PlayExperiment } from '../../../core/public/playground.ts';
import { STYLE } from './page/style.ts';

/**
 * Writes the page. `scenarios` are other scenarios to choose from. `onProgress` is called with the virtual time of
 * the first run. Throws ScenarioError if the experiment cannot be run.
 */
export function renderPlay(
  experiment: PlayExperiment,
  scenarios: readonly Omit<PlayExperiment, 'seed'>[],
  version: string,
  onProgress?: (timeUs: number) => void,
): string {
  const engine = new PlayEngine(version, onProgress);
  const ran = engine.answer({ ask: 'run', number: 0, before: null, experiment });
  if (ran.kind === 'refused') throw new ScenarioError(ran.problems);
  let remedies: EngineReply;
  do remedies = engine.answer({ ask: 'remedies', number: 0, experiment });
  while (remedies.kind === 'trying');
  if (ran.kind !== 'ran' || remedies.kind !== 'remedies') return fail('the engine answered another question');
  const { reasons } = remedies;
  const details = engine.answer({ ask: 'details', number: 0, experiment });
  if (details.kind !== 'details') return fail('the engine answered another question');
  return assemblePage(
    `${experiment.file}, Watership`,
    STYLE,
    html`${renderPatternDefinitions()}
      <main class="lab">
        <noscript><p>Enable JavaScript to edit the scenario.</p></noscript>
        ${renderFirstOutcome(ran.headline, reasons, details.replay, ran.charts)}
      </main>
      ${renderJsonBlock('experiment', { experiment, ran: { ...ran, reasons }, details })}${
        scenarios.length > 0 && renderPackedBlock('scenarios', JSON.stringify(scenarios))
      }`,
    { script: loadPageScript('play'), playPage: loadPackedPlayPage() },
  );
}

/** The outcome of the first run, shown while the program is still being unpacked. */
function renderFirstOutcome(headline: string, reasons: string, replay: Replay, charts: string): Html {
  return html`<div class="now">${trusted(headline)}</div>
    <div class="top">
      <div class="reasons">${trusted(reasons)}</div>
      <div class="cluster">${renderReplayBox(replay, false)}</div>
    </div>
    <section id="timeline">${trusted(charts)}</section>`;
}
