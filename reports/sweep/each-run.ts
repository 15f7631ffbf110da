/** Each run of each configuration as a bar: how much it lost, and whether it ended stalled. */
import { getHeadlinePredicate } from '../../sim/core/analysis/result/headlines.ts';
import { countRunsWith, countUnfinishedRuns } from '../../sim/core/analysis/sweep/measures.ts';
import type { RunInSweep, SweepCell } from '../../sim/core/analysis/sweep/sweep.ts';
import { type Html, html } from '../page/markup.ts';
import { formatPercent } from './label.ts';
import { formatCounted } from '../../sim/core/analysis/words/phrases.ts';

/** Configurations that are shown. The tables below have all. */
const ROWS_MAX = 6;

/** `order`: places of configurations, the one to take first. `name` returns the name of a configuration. */
export function renderEachRun(
  cells: readonly SweepCell[],
  order: readonly number[],
  name: (cell: number) => string,
): Html | false {
  const shown = order.filter((index) => cells[index]!.eachRun.length > 0).slice(0, ROWS_MAX);
  if (shown.length === 0) return false;
  const anyStalled = shown.some((index) => cells[index]!.eachRun.some((run) => run.isStalled));
  return html`<div class="each-run">
    <p>
      Messages lost or dropped in each run
      <span>${anyStalled && 'Underlined runs ended stalled or unavailable.'}</span>
    </p>
    ${shown.map(
      (index) =>
        html`<div class="run-row">
          <p><b>${name(index)}</b>${listDoubts(cells[index]!).map((doubt) => html`<span>${doubt}</span>`)}</p>
          <ol>
            ${cells[index]!.eachRun.map(renderBar)}
          </ol>
        </div>`,
    )}
    ${order.length > shown.length && html`<p><span>The tables below have ${formatCounted(order.length - shown.length, 'more configuration')}.</span></p>`}
  </div>`;
}

/** Why the bars may understate the loss. */
function listDoubts(cell: SweepCell): readonly string[] {
  const doubts = [
    ['Still partitioned', countRunsWith(cell, 'partitioned')],
    ['Still stalled', countRunsWith(cell, 'stalled')],
    ['Did not finish', countUnfinishedRuns(cell)],
  ] as const;
  return doubts
    .filter(([, runs]) => runs > 0)
    .map(([words, runs]) => `${words} in ${formatCounted(runs, 'run')}`);
}

function renderBar(run: RunInSweep): Html {
  const lost = run.goneShare ?? 0;
  const words = `seed ${run.seed}: ${getHeadlinePredicate(run.outcome)}${lost > 0 ? `, ${formatPercent(lost)} of its messages` : ''}`;
  // A small loss must be seen, too.
  const high = lost === 0 ? 0 : Math.max(4, Math.round(lost * 100));
  return html`<li title="${words}">
    <span class="unseen">${words}</span
    >${high > 0 && html`<i style="height:${high}%"></i>`}${run.isStalled && html`<s></s>`}
  </li>`;
}
