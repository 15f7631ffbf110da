/** End-to-end latency: a table with a row for each queue and each client. */
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { formatDuration } from '../page/format.ts';
import { type HtmlContent, type Html, html } from '../page/markup.ts';
import { renderDataTable } from '../page/table.ts';

/** Maximum number of rows. Queues and clients whose messages waited longest come first. */
const ROWS_MAX = 20;

type WaitMetrics = Readonly<Record<string, number>>;

export function renderMessageWaits({ result }: RunReport): Html | false {
  const rows = [...buildRows('queue', result.by_queue), ...buildRows('client', result.by_workload)].toSorted(
    (a, b) => b.longest - a.longest,
  );
  if (rows.length === 0) return false;
  return html`<div class="columns">
    ${renderDataTable(
      'End-to-end latency, from publish to processed or acknowledged early',
      ['', '', { numbers: 'median' }, { numbers: 'p99' }, { numbers: 'max' }],
      rows.slice(0, ROWS_MAX).map(({ cells }) => cells),
    )}
  </div>`;
}

function buildRows(
  what: 'queue' | 'client',
  metrics: Readonly<Record<string, WaitMetrics>>,
): readonly { readonly longest: number; readonly cells: readonly HtmlContent[] }[] {
  return Object.entries(metrics).flatMap(([name, own]) => {
    const longest = own['end_to_end_latency_max'];
    if (longest === undefined) return [];
    const { end_to_end_latency_p50: median = 0, end_to_end_latency_p99: nearlyAll = 0 } = own;
    return [{ longest, cells: [what, name, ...[median, nearlyAll, longest].map(renderDuration)] }];
  });
}

function renderDuration(seconds: number): Html {
  return html`<span class="n">${formatDuration(Math.round(seconds * 1_000_000))}</span>`;
}
