/** Opens the report of one run among several seeds: what all of them showed, and which one the page draws. */
import type { SweepReport } from '../../sim/analysis/sweep/sweep.ts';
import { compareSeverity } from '../../sim/analysis/scorecard/run-order.ts';
import { measureScorecard } from '../../sim/analysis/scorecard/scorecard.ts';
import { EACH_RUN_STYLE, renderEachRun } from '../risk/each-run.ts';
import { type Html, html } from '../page/markup.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { describeVerdict } from '../../sim/output/document/answer.ts';
import { formatCounted } from '../../sim/text/phrases.ts';
import { renderHtml } from '../page/render-html.ts';

export const SEED_TALLY_STYLE = `${EACH_RUN_STYLE}
.seed-tally{margin-bottom:16px;padding:10px 14px 2px;border:1px solid var(--hairline);border-radius:8px}
.seed-tally .severity{margin:0 8px 0 0;vertical-align:2px}.seed-tally .each-run h2{display:none}
`.replaceAll('\n', '');

export function renderSeedTally({ answer, cells }: SweepReport, result: RunResult): Html {
  const { seed } = result;
  const scorecard = measureScorecard(result);
  const { runs, scorecards } = cells[0]!;
  const isWorst = scorecards.every((other) => compareSeverity(other, scorecard) <= 0);
  return html`<div class="seed-tally">
    ${renderHtml([describeVerdict(answer)], { isNested: true })} ${renderEachRun(cells, [0])}
    <p>
      <b>This page draws seed ${seed}, ${isWorst ? 'the worst' : 'one'} of ${formatCounted(runs, 'run')}.</b>
    </p>
  </div>`;
}
