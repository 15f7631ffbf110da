/** Each seed of each configuration as a mark, so that the bad ones stand out. */
import type { SweepCell } from '../../sim/analysis/sweep/sweep.ts';
import { formatCounted, formatNumber } from '../../sim/text/phrases.ts';
import { type Html, html } from '../page/markup.ts';
import { renderRiskLegend, renderRunMark } from './run-marks.ts';

/** Configurations that are shown. The tables below have all. */
const ROWS_MAX = 6;

export const EACH_RUN_STYLE = `
.each-run{margin:10px 0}.each-run h2{font-size:15px;margin:0 0 4px}.each-run>p{margin:8px 0 2px;font-weight:650;overflow-wrap:anywhere}
.seed-marks{display:grid;grid-template-columns:repeat(auto-fill,minmax(22px,1fr));gap:2px}.seed-marks button{height:24px;font-size:12px}
`.replaceAll('\n', '');

/** `order`: places of configurations, the one to take first. */
export function renderEachRun(cells: readonly SweepCell[], order: readonly number[]): Html | false {
  const shown = order
    .map((index) => cells[index]!)
    .filter(({ eachRun }) => eachRun.length > 0)
    .slice(0, ROWS_MAX);
  if (shown.length === 0) return false;
  const cut = shown.find(({ eachRun, runs }) => eachRun.length < runs);
  const notes = [
    'Select a seed for its command.',
    cut && `These are the first ${cut.eachRun.length} of ${formatNumber(cut.runs)} seeds.`,
    order.length > shown.length &&
      `The tables below have ${formatCounted(order.length - shown.length, 'more configuration')}.`,
  ];
  return html`<div class="each-run">
    <h2>Outcome of each seed</h2>
    ${shown.map(
      ({ name, eachRun }, row) =>
        html`${cells.length > 1 && html`<p>${name}</p>`}
          <div class="seed-marks">
            ${eachRun.map((run, nth) => renderRunMark(`seed-${row}-${nth}`, `${name}, seed ${run.seed}`, run))}
          </div>`,
    )}
    ${renderRiskLegend(
      shown.flatMap(({ eachRun }) => eachRun),
      notes.filter(Boolean).join(' '),
    )}
  </div>`;
}
