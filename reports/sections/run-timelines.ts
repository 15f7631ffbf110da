/** The timelines of a report's overview: the run as written, and the same seed with the recovery and with the fix. */
import type { FixedRunReport, RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { formatMoment } from '../../sim/text/phrases.ts';
import { describeVerdict } from '../../sim/output/document/answer.ts';
import { shortenNames } from '../data/short-names.ts';
import { type Html, html } from '../page/markup.ts';
import { renderInline } from '../page/render-html.ts';
import { alignRuns } from '../views/align-runs.ts';
import { buildChartData, type ChartData, keepSummary } from '../views/chart-data.ts';
import { listRunFigures } from './run-metrics.ts';
import { renderSummaryLegend } from './timelines.ts';
import { RUN_CARD_STYLE, renderRunCard } from './run-card.ts';

export const RUN_TIMELINES_STYLE = `
.run-timelines{margin-bottom:22px}.run-timelines>.halves{margin-top:14px}@media print{.zoom-hint{display:none}}
${RUN_CARD_STYLE}
.filter-note{position:sticky;top:0;z-index:6;margin:0 0 8px;padding:5px 12px;border-left:3px solid var(--accent);background:var(--sunken);font-size:15px}
.filter-note:empty{display:none}.filter-note button{margin-left:8px;padding-block:0}html:has(.filter-note button){scroll-padding-top:5.5rem}
.message-list{margin:8px 0}.message-list td>:is(a,code){display:inline-block}.message-list td>a{min-height:24px}.message-list table{width:100%}.message-list .command{display:block}
.value .opener{text-decoration-thickness:1px}
`.replaceAll('\n', '');

export interface ChartedRun {
  readonly report: RunReport;
  readonly data: ChartData;
  /** Absent from the run as written. */
  readonly title?: string;
}

/** Lanes that fill less of the axis need an explanation, or they would look like nodes that vanished. */
const FILLED_SHARE_MIN = 0.95;

const ZOOM_HINT = html`<span class="zoom-hint">Select a count for its messages. Drag to zoom.</span>`;

const OMISSIONS = {
  too_large:
    'The run with the fix is not drawn, because this scenario takes too long to repeat. To see it, add --report to the command under "Apply the change".',
  invalid: 'The run with the fix is not drawn, because the changed scenario could not be run.',
} as const;

export function chartFixedRun(fixed: RunReport, written: ChartData): ChartedRun {
  const { report } = shortenNames(fixed);
  const charted = written.hasBacklog === true ? written.depth.map(({ queue }) => queue) : [];
  const depth = report.depth.filter(({ queue }) => charted.includes(queue));
  return { report, data: { ...keepSummary(buildChartData(report)), depth } };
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
      const card = {
        title: titles[nth]!,
        about: isEndHidden ? `${about}; the run ends at ${formatMoment(duration)}` : about,
        note: nth > 0 ? renderInline(describeVerdict(answer).headline ?? '') : isScripted && ZOOM_HINT,
        figures: listRunFigures(report, runs[0]!.report),
        data: aligned[nth]!,
      };
      return [renderRunCard(card, isScripted), nth === 0 && [renderSummaryLegend(aligned), explanation]];
    })}
    ${omission !== null && html`<p class="cut">${OMISSIONS[omission]}</p>`}
  </div>`;
}
