/**
 * Runs as marks that are coloured by their worst problem, and that open their figures and commands without a script.
 */
import { rankedColumns } from '../../sim/analysis/result/scorecard-columns.ts';
import { type Scorecard, hasProblem } from '../../sim/analysis/scorecard/scorecard.ts';
import { formatCounted } from '../../sim/text/phrases.ts';
import { type Html, html } from '../page/markup.ts';
import { columnHeadings } from '../../sim/output/scorecard/scorecard-table.ts';
import { summariseScorecards } from '../../sim/output/scorecard/scorecard-words.ts';

/** The worst problem of a run, each with a sign for those who cannot tell the colours apart. The worst come first. */
const RISKS = {
  lost: { sign: '✗', words: columnHeadings.lost },
  dropped: { sign: '↓', words: columnHeadings.dropped },
  stuck: { sign: '■', words: columnHeadings.stuck },
  ends: { sign: '≠', words: 'ends partitioned or down' },
  not_recovered: { sign: '∅', words: 'clients not recovered' },
  unconfirmed: { sign: '?', words: columnHeadings.unconfirmed },
  endless: { sign: '∞', words: 'outage to the end' },
  unknown: { sign: '…', words: 'hit a simulation limit' },
  minor: { sign: '!', words: 'only unroutable, parked, nacked, never sent or duplicates' },
  none: { sign: '✓', words: 'no message affected' },
} as const;

type RunRisk = keyof typeof RISKS;

export const RUN_MARKS_STYLE = `
.risk{--fill:var(--sunken);--on:var(--ink);background:var(--fill);color:var(--on);print-color-adjust:exact}
.risk-lost,.risk-dropped{--fill:var(--lost);--on:var(--page)}.risk-stuck{--fill:var(--stalled);--on:var(--page)}
.risk-ends{--fill:var(--faultLine)}.risk-unconfirmed{--fill:var(--unconfirmed);--on:var(--page)}.risk-endless,.risk-not_recovered{--fill:var(--stalledGround)}
.risk-minor{--fill:var(--unsureGround)}.risk-none{--fill:var(--running)}
button.risk i{font-style:normal}button.risk{border:0;border-radius:3px;padding:0;line-height:1.2}button.risk:hover{background:var(--fill);outline:2px solid var(--accent)}
.legend .risk{display:inline-block;width:20px;margin-right:.4em;border-radius:3px;text-align:center}
.risk-runs p{margin:0}.risk-runs code{display:block;user-select:all;color:var(--muted)}
`.replaceAll('\n', '');

interface MarkedRun {
  readonly seed: number;
  readonly scorecard: Scorecard;
  readonly command?: string;
}

export function classifyRun(scorecard: Scorecard): RunRisk {
  const problems = rankedColumns.filter((column) => hasProblem(scorecard, column));
  const serious = problems.find((column) => column in RISKS);
  if (serious !== undefined) return serious as RunRisk;
  if (scorecard.outage.end === 'never') return 'endless';
  if (scorecard.isIncomplete) return 'unknown';
  return problems.some((column) => column !== 'outage') ? 'minor' : 'none';
}

/** A button for the run, and the card that it opens. `id` is unique on the page. */
export function renderRunMark(id: string, title: string, { seed, scorecard, command }: MarkedRun): Html {
  const risk = classifyRun(scorecard);
  const figures = summariseScorecards([scorecard]);
  const words = `${title}: ${figures}`;
  return html`<button type="button" class="risk risk-${risk}" popovertarget="${id}" title="${words}">
      <span class="unseen">${words}</span><i aria-hidden="true">${RISKS[risk].sign}</i>
    </button>
    <div popover id="${id}" class="risk-runs">
      <b>${title}</b>
      <p>Seed ${seed}: ${figures}${command && html`<code>${command}</code>`}</p>
    </div>`;
}

/** The colours that occur, each with its number of runs. */
export function renderRiskLegend(runs: readonly MarkedRun[], note: string, { hasCounts = true } = {}): Html {
  const risks = runs.map(({ scorecard }) => classifyRun(scorecard));
  return html`<ul class="legend" aria-label="Legend">
    ${Object.entries(RISKS).map(([risk, { sign, words }]) => {
      const count = risks.filter((each) => each === risk).length;
      const label = hasCounts ? `${words} (${formatCounted(count, 'run')})` : words;
      return (
        count > 0 && html`<li><span class="risk risk-${risk}" aria-hidden="true">${sign}</span>${label}</li>`
      );
    })}
    <li>${note}</li>
  </ul>`;
}
