/** The other runs of a fault as a grid of marks, by place and length. As written stands beside fixed. */
import type { RunWithScorecard } from '../../sim/analysis/result/claim.ts';
import type { TriedVariation } from '../../sim/analysis/result/measured-run.ts';
import type { OtherRuns } from '../../sim/analysis/result/other-runs.ts';
import { capitalise } from '../../sim/text/phrases.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import { type Html, html } from '../page/markup.ts';
import { renderRiskLegend, renderRunMark, RUN_MARKS_STYLE } from './run-marks.ts';
import { WITH_FIX } from '../../sim/output/document/steps.ts';
import { formatLength } from '../../sim/output/scorecard/scorecard-words.ts';

export const OTHER_RUNS_STYLE = `${RUN_MARKS_STYLE}
.other-runs{margin:0 0 18px}.other-runs h2{font-size:17px;margin:0 0 4px}
.run-grids{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(100%,26rem),1fr));gap:8px 48px}
.run-grids table{width:auto;min-width:0;font-size:12.5px;line-height:1.2}.run-grids :is(th,td){border:0;border-right:1px solid var(--hairline);padding:2px 5px;text-align:center;vertical-align:middle;background:none}
.run-grids tr>th:first-child{max-width:13rem;padding-right:8px;text-align:left;font-weight:400;white-space:normal}.run-grids thead tr>th:first-child{font-size:15px;font-weight:650;color:var(--ink)}
.run-grids thead th{font-weight:400;white-space:normal}.run-grids td>div{display:flex;flex-wrap:wrap;justify-content:center;gap:2px}.run-grids td>div>button{width:26px;height:26px}.run-grids [popover]{text-align:left;font-size:15px;line-height:1.45}
`.replaceAll('\n', '');

const LEGEND_NOTE =
  'The runs are aimed at bad moments, so their shares are not probabilities. Select one for its figures and command.';
const OWN_PLACE = 'Same nodes';

interface PlacedRun {
  readonly place: string;
  readonly seconds: number | null;
  readonly title: string;
  /** One for each grid. */
  readonly sides: readonly RunWithScorecard[];
}

/** The runs that tested the fix, or else the variations. False if fewer than two. */
export function renderOtherRuns(
  evidence: OtherRuns | undefined,
  variations: readonly TriedVariation[] = [],
): Html | false {
  const runs: readonly PlacedRun[] =
    evidence?.runs.map(
      ({ fault, fault_seconds: seconds, is_elsewhere: isElsewhere, is_light: isLight, before, after }) => ({
        place: isElsewhere ? capitalise(fault) : OWN_PLACE,
        seconds,
        title: `${fault}${isLight ? ', in light traffic' : ''}`,
        sides: [before, after],
      }),
    ) ??
    variations.map((run) => ({
      place: OWN_PLACE,
      seconds: run.faultSeconds,
      title: `${nameLength(run.faultSeconds)}${run.isLight ? ', in light traffic' : ''}`,
      sides: [run],
    }));
  if (runs.length < 2) return false;
  const names = evidence ? ['As written', WITH_FIX] : ['As written'];
  return html`<div class="other-runs">
    <h2>Other runs, by the place and length of the fault</h2>
    <div class="run-grids">${names.map((name, side) => renderGrid(runs, name, side))}</div>
    ${renderRiskLegend(
      runs.flatMap(({ sides }) => sides),
      LEGEND_NOTE,
      { hasCounts: false },
    )}
  </div>`;
}

function nameLength(seconds: number | null): string {
  return seconds === null ? 'no set length' : formatLength(seconds);
}

function renderGrid(runs: readonly PlacedRun[], name: string, side: number): Html {
  const lengths = [...new Set(runs.map(({ seconds }) => seconds))].toSorted(
    (a, b) => (a ?? Infinity) - (b ?? Infinity),
  );
  const renderMark = (run: PlacedRun): Html =>
    renderRunMark(`other-${side}-${runs.indexOf(run)}`, `${name}: ${run.title}`, run.sides[side]!);
  const rows = [...groupBy(runs, ({ place }) => place)].map(
    ([place, own]) =>
      html`<tr>
        <th scope="row">${place}</th>
        ${lengths.map((length) => html`<td><div>${own.filter(({ seconds }) => seconds === length).map(renderMark)}</div></td>`)}
      </tr>`,
  );
  return html`<div class="scroll" tabindex="0" role="group" aria-label="Other runs, ${name}">
    <table>
      <thead>
        <tr>
          ${[name, ...lengths.map(nameLength)].map((heading) => html`<th scope="col">${heading}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${rows}
      </tbody>
    </table>
  </div>`;
}
