/** The timelines of a report's overview: the run as written, and the same seed with the recovery and with the fix. */
import type { FixedRunReport, RunReport } from '../../sim/core/analysis/answer/index.ts';
import { formatMoment } from '../../sim/core/analysis/words/phrases.ts';
import { describeVerdict } from '../../sim/core/document/answer.ts';
import { shortenNames } from '../data/short-names.ts';
import { renderKeyFigures } from '../page/key-metrics.ts';
import { type Html, html } from '../page/markup.ts';
import { renderInline } from '../page/render-html.ts';
import { alignRuns } from '../views/align-runs.ts';
import { buildChartData, type ChartData } from '../views/chart-data.ts';
import { listRunFigures } from './run-metrics.ts';
import { renderSummaryLegend, renderSummaryStacks } from './timelines.ts';

export const RUN_TIMELINES_STYLE = `
.run-timelines{margin-bottom:22px}.run-timelines>.halves{margin-top:14px}@media print{.zoom-hint{display:none}}
.charted-run{margin-top:10px;border:1px solid var(--hairline);border-radius:8px;background:var(--surface);break-inside:avoid}
.charted-run .stack{border-width:1px 0 0;border-radius:0 0 8px 8px}
.run-head{display:grid;grid-template-columns:minmax(0,1fr) minmax(0,2.4fr);gap:6px 24px;align-items:center;padding:6px 6px 6px 12px}
.run-head h2{margin:0}.run-head h2 small{margin-left:6px;font-weight:400;letter-spacing:0}
.run-head p{margin:2px 0 0;font-size:14px;line-height:1.35;color:var(--muted);overflow-wrap:anywhere}
.run-head .key-figures{gap:4px;margin:0}.run-head .key-figures>div{border:0;border-radius:6px;padding:3px 10px 5px}.run-head .key-figures .value{font-size:24px}
@media screen and (max-width:900px){.run-head{grid-template-columns:minmax(0,1fr);padding-left:6px}.run-head>div{padding-left:10px}}
`.replaceAll('\n', '');

export interface ChartedRun {
  readonly report: RunReport;
  readonly data: ChartData;
  /** Absent from the run as written. */
  readonly title?: string;
}

/** Lanes that fill less of the axis need an explanation, or they would look like nodes that vanished. */
const FILLED_SHARE_MIN = 0.95;

const OMISSIONS = {
  too_large:
    'The run with the change is not drawn, because this scenario takes too long to repeat. To see it, add --report to the command under "Apply the change".',
  invalid: 'The run with the change is not drawn, because the changed scenario could not be run.',
} as const;

/** Without what only the other tabs draw, and without links into them: they are about the run as written. */
export function chartFixedRun(fixed: RunReport, written: ChartData): ChartedRun {
  const { report } = shortenNames(fixed);
  const data = buildChartData(report);
  const faults = data.faults.map((fault) => ({ ...fault, line: null }));
  const confirmLatency = { ...data.confirmLatency, points: [] };
  const charted = written.hasBacklog === true ? written.depth.map(({ queue }) => queue) : [];
  const depth = report.depth.filter(({ queue }) => charted.includes(queue));
  return { report, data: { ...data, faults, confirmLatency, depth, story: [], why: [] } };
}

/** `runs` begins with the run as written. `explanation` follows it, and `omission` says why no fixed run does. */
export function renderRunTimelines(
  runs: readonly ChartedRun[],
  omission: Extract<FixedRunReport, string> | null,
  isScripted: boolean,
  explanation: Html,
): Html {
  const aligned = alignRuns(runs.map(({ data }) => data));
  const titles = runs.length === 1 ? ['This run'] : runs.map(({ title = 'As written' }) => title);
  return html`<div class="run-timelines">
    ${runs.map(({ report }, nth) => {
      const { seed, answer, duration } = report.result;
      const about = nth === 0 ? `seed ${seed}` : 'the same seed';
      const { incident, sharedEndUs } = aligned[nth]!;
      const isEndHidden = Boolean(incident) || report.endUs < sharedEndUs! * FILLED_SHARE_MIN;
      return html`<div class="charted-run">
          <div class="run-head">
            <div>
              <h2>
                ${titles[nth]}
                <small>${about}${isEndHidden && `; the run ends at ${formatMoment(duration)}`}</small>
              </h2>
              ${nth === 0 && isScripted && html`<p class="zoom-hint">Drag to zoom, or select a burst for its cause.</p>`}
              ${nth > 0 && html`<p>${renderInline(describeVerdict(answer).headline ?? '')}</p>`}
            </div>
            ${renderKeyFigures(listRunFigures(report, runs[0]!.report))}
          </div>
          ${renderSummaryStacks(aligned[nth]!, isScripted, `${titles[nth]}: faults and their impact over time`)}
        </div>
        ${nth === 0 && [renderSummaryLegend(aligned), explanation]}`;
    })}
    ${omission !== null && html`<p class="cut">${OMISSIONS[omission]}</p>`}
  </div>`;
}
