/** Several runs on one time axis, beside the `Why` of the selected one. For a matrix and for `compare`. */
import type { RunAnswer } from '../../sim/analysis/result/answer.ts';
import { describeWhy } from '../../sim/output/document/why.ts';
import { type Blocks, flatten, paragraph } from '../../sim/output/document/blocks.ts';
import { type Html, html } from '../page/markup.ts';
import { renderHtml } from '../page/render-html.ts';
import { renderSummaryLegend, renderSummaryStacks } from '../sections/timelines.ts';
import type { ChartData } from '../views/chart-data.ts';
import { stackRuns } from '../views/stack-runs.ts';

/**
 * Runs are selected with radio buttons, which need no script. Without a script, the drawings have fixed widths, so
 * `Why` goes below its run instead of beside it.
 */
export const STACKED_RUNS_STYLE = `
.stacked-runs{display:grid;grid-template:repeat(6,auto) 1fr/minmax(0,1fr) 340px;column-gap:20px;align-items:start;margin:8px 0 20px}
.stacked-runs>*{grid-column:1;min-width:0}.stacked-runs .stack{border:0;border-radius:0;background:none;margin:0}
.shared-faults{position:sticky;top:0;z-index:5;padding:0 1px;background:var(--page)}
.stacked-run{margin-top:6px;border:1px solid var(--hairline);border-radius:8px;background:var(--surface);overflow:hidden;break-inside:avoid}
.stacked-run:has(:checked){border-color:var(--accent);box-shadow:0 0 0 1px var(--accent)}
.stacked-run label{display:flex;flex-wrap:wrap;align-items:baseline;gap:0 8px;padding:4px 10px;cursor:pointer;font-size:15px;line-height:1.35;overflow-wrap:anywhere}
.stacked-run input{margin:0 8px 0 0;accent-color:var(--accent)}.stacked-run label b{font-size:17px}.stacked-run label small{font-size:13px;color:var(--muted)}
.shared-faults~.stacked-run .cursor span{display:none}
.stacked-runs>.run-why{display:none;grid-area:1/2/-1;position:sticky;top:8px;overflow-wrap:anywhere}.stacked-run:has(:checked)+.run-why{display:block}
.run-why h2{margin:0 0 4px;font-size:17px}.run-why .prose{margin:0 0 8px;font-size:15px}.run-why .topic{margin:10px 0;font-size:15px}.run-why .fields{display:block}.run-why .fields>dd{margin:0 0 8px;font-size:15px}.run-why .command{font-size:12px}
.stacked-runs:has(.when-phone){display:block}.stacked-runs:has(.when-phone)>.run-why{position:static;margin:10px 0}
@media (max-width:1100px){.stacked-runs{display:block}.stacked-runs>.run-why{position:static;margin:10px 0}}
@media print{.stacked-runs>.run-why{display:block}.shared-faults{position:static}}
`.replaceAll('\n', '');

export interface StackedRun {
  readonly title: string;
  /** Its figures, in a line. */
  readonly result: string;
  /** Which run it is. */
  readonly note: string;
  /** Null if there is nothing to draw; `note` then says why. */
  readonly data: ChartData | null;
  readonly answer: RunAnswer | undefined;
  /** Follows `Why`. */
  readonly more?: Blocks;
}

/** Renders a card for each run, with the one at index `selected` chosen. `fitStackedRuns` makes them interactive. */
export function renderStackedRuns(runs: readonly StackedRun[], selected: number): Html {
  const drawn = runs.filter(({ data }) => data !== null);
  const parts = drawn.length === 0 ? [] : stackRuns(drawn.map(({ data }) => data!));
  const own = parts.slice(-drawn.length);
  const faults =
    parts.length > drawn.length && renderSummaryStacks(parts[0]!, false, 'The faults of all runs');
  return html`<div class="stacked-runs" id="stacked-runs">
    ${faults && html`<div class="shared-faults">${faults}</div>`}
    ${runs.map((run, nth) => renderRun(run, own[drawn.indexOf(run)], nth === selected))}
    ${own.length > 0 && renderSummaryLegend(own)}
  </div>`;
}

function renderRun(run: StackedRun, part: ChartData | undefined, isSelected: boolean): Html {
  const { title, result, note, answer, more } = run;
  const why = flatten(answer && [paragraph(answer.sentence), describeWhy(answer)], more);
  return html`<div class="stacked-run">
      <label>
        <b><input type="radio" name="stacked-run" ${isSelected && 'checked'} />${title}</b>
        <span>${result}</span> <small>${note}</small>
      </label>
      ${part && renderSummaryStacks(part, false, `${title}: the impact over time`)}
    </div>
    <div class="run-why say">
      <h2>${title}</h2>
      ${renderHtml(why, { isNested: true })}
    </div>`;
}
