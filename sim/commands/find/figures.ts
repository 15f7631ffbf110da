/** The figures on the page of a search: its worst finding, or else how much was tested. */
import { type Html, html } from '../../../reports/page/markup.ts';
import type { Drawings } from '../../../reports/page/render-page.ts';
import { renderReplayBox } from '../../../reports/replay/box.ts';
import { buildReplay } from '../../../reports/replay/build-replay.ts';
import { renderTimelinesFigure } from '../../../reports/sections/timelines.ts';
import { buildChartData } from '../../../reports/views/chart-data.ts';
import type { RunReport } from '../../output/report-data/format/run-report.ts';
import { simulate } from '../../runner/simulate.ts';
import { type HandlerModules, listHandlerModules } from '../../scenario/files/handler-modules.ts';
import { loadText } from '../../scenario/load.ts';
import type { InternalFindResult } from './find.ts';
import type { ReproducedFinding } from './search.ts';
import type { SearchCoverage } from './try-all.ts';
import { formatNumber } from '../../text/phrases.ts';

const STYLE = `
.covered{list-style:none;margin:0;padding:0;max-width:60ch}.covered li{margin-bottom:10px}
.covered .meter{display:block;height:8px;margin-top:3px;background:var(--hairline);border-radius:4px;overflow:hidden}
.covered .meter span{display:block;height:100%;background:var(--leader)}`;

export function drawSearch({ internal: { plan, found } }: InternalFindResult): Drawings {
  const run = plan.scenario ? reproduce(found.findings[0], listHandlerModules(plan.scenario)) : null;
  if (run === null) return { figures: { picture: drawCoverage(found.covered) }, style: STYLE };
  const timelines = html`<p class="caption">
      The pictures show the minimal scenario that reproduces this weakness, so their numbers can differ from
      the text.
    </p>
    ${renderTimelinesFigure({ ...buildChartData(run), why: [] })}`;
  return { figures: { picture: renderReplayBox(buildReplay(run), false), timelines } };
}

function drawCoverage(covered: readonly SearchCoverage[]): Html {
  return html`<ul class="covered">
    ${covered
      .filter(({ of }) => of > 0)
      .map(
        (part) =>
          html`<li>
            Tested ${formatNumber(part.tried)} of ${formatNumber(part.of)} ${part.what}<span class="meter"
              ><span style="width:${((100 * part.tried) / part.of).toFixed(1)}%"></span
            ></span>
          </li>`,
      )}
  </ul>`;
}

/** Runs the minimal scenario once more, this time recording what the pictures need. */
function reproduce(finding: ReproducedFinding | undefined, handlers: HandlerModules): RunReport | null {
  const file = finding?.file ?? null;
  if (file === null || file.seed === null) return null;
  const [scenario] = loadText(`${file.name}.yaml`, file.text, { handlers });
  return simulate(scenario!, { seed: file.seed, forReport: true }).report?.('') ?? null;
}
