/** The metrics of a run with their expectations: a few key ones as tiles, and all of them in tables. */
import { renderTableHead } from '../page/table.ts';
import type { AvailabilityMetrics, MessageMetrics, Scalar } from '../../sim/analysis/result/result.ts';
import type { CheckedExpectation } from '../../sim/analysis/result/checked-expectation.ts';
import { describeLaneWait } from '../../sim/output/words/lane-names.ts';
import { measureKeyMetrics } from '../../sim/analysis/result/key-metrics.ts';
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import {
  RESOURCE_COLUMNS,
  listResourceRemarks,
  buildResourceRows,
} from '../../sim/output/words/resource-table.ts';
import { jobOutcomes } from '../../sim/analysis/result/job-outcomes.ts';
import { formatDuration } from '../page/format.ts';
import { GlossaryExplainer } from '../page/glossary.ts';
import { type HtmlContent, type Html, html } from '../page/markup.ts';
import { markUpNames } from '../page/mark-up-names.ts';
import { rankWait } from '../views/filter.ts';
import { renderDeliveryCounts } from './delivery-counts.ts';
import { renderMessageWaits } from './message-waits.ts';
import { formatCounted, formatNumber } from '../../sim/text/phrases.ts';
import { findPublisherWords, nameOutcome, type Vocabulary } from '../../sim/output/words/vocabulary.ts';
import { formatOutage } from '../../sim/output/words/outages.ts';

type SummaryMetric = keyof MessageMetrics | keyof AvailabilityMetrics;

const listGroups = ({
  channel,
  aSuccess,
  confirm,
  successes,
  nacked,
}: Vocabulary): readonly {
  readonly title: string;
  readonly metrics: readonly (readonly [SummaryMetric, string])[];
}[] => [
  {
    title: 'Published',
    metrics: [
      ['published', `distinct messages written to a ${channel}`],
      ['publishes', 'publish attempts, including retries'],
      [
        'skipped_while_disconnected',
        `turns skipped without a ${channel}, including those before the first one`,
      ],
      ['confirmed', `answered by ${aSuccess}`],
      ['nacked', 'refused by the broker'],
      ['confirm_timeouts', 'publishes that outlasted confirm_timeout'],
      ['returned', 'returned as unroutable'],
      ['unconfirmed_lost', `${nacked}, blocked or unconfirmed, and not in delivered_unique`],
    ],
  },
  {
    title: 'Delivered',
    metrics: [
      ['delivered', 'deliveries to consumers, including redeliveries'],
      ['delivered_unique', 'distinct messages delivered, less those that a consumer lost'],
      ['redelivered', 'deliveries with the redelivered flag'],
      ['acked', 'acknowledgements sent by consumers'],
      ['duplicated', 'delivered more than once from a queue'],
      ['delivered_after_ack', 'delivered again after an acknowledgement'],
      ['delivered_out_of_order', 'first delivered after a later message'],
      ['out_of_order', 'first processed after a later message'],
      ['missed', 'skipped by a stream consumer'],
      ['drained', 'still queued at the end, and never delivered'],
      ['drained_deliveries', 'all messages removed by the final drain'],
      ['waiting_twice', 'still queued more than once'],
    ],
  },
  {
    title: 'Lost or dropped',
    metrics: [
      ['confirmed_lost', 'confirmed, destroyed or unreachable, and not in delivered_unique'],
      ['unreachable', 'left in an unavailable queue'],
      ['unroutable', 'meant for no queue'],
      ['expired', 'older than their TTL'],
      ['dead_lettered', 'routed to a dead letter exchange'],
      ['dropped_by_limit', 'over a length limit'],
      ['dropped_by_delivery_limit', 'over a delivery limit'],
      ['dropped_in_circles', 'dropped in a dead-letter cycle'],
      ['dropped_after_return', 'requeued by consumers, then dropped'],
      ['rejected', 'rejected without requeue'],
      ['purged', 'purged, or deleted with their queue'],
    ],
  },
  {
    title: 'Availability',
    metrics: [
      ['longest_without_confirm', `longest gap between ${successes}`],
      ['longest_without_delivery', 'longest gap between deliveries'],
      ['confirm_latency_p50', `publish to ${confirm}, median`],
      ['confirm_latency_p99', `publish to ${confirm}, 99th percentile`],
      ['end_to_end_latency_p50', 'publish to processed or acknowledged early, median'],
      ['end_to_end_latency_p99', 'publish to processed or acknowledged early, 99th percentile'],
      ['end_to_end_latency_max', 'publish to processed or acknowledged early, longest'],
    ],
  },
];

const TILES: readonly (readonly [SummaryMetric, string])[] = [
  ['published', 'published'],
  ['confirmed', 'confirmed'],
];

const WAIT_NOTES_MAX = 2;

export function renderMetricTiles(report: RunReport): Html {
  const words = new GlossaryExplainer();
  const renderTile = (label: string, value: string, style: string, notes: readonly HtmlContent[]): Html =>
    html`<div class="tile${style !== '' && ` ${style}`}">
      <dt>${words.in(label)}</dt>
      <dd>${value}</dd>
      ${notes.map((note) => html`<dd class="check">${note}</dd>`)}
    </div>`;
  const listChecks = (metric: SummaryMetric): readonly Html[] =>
    report.expectations.filter((check) => check.figure === metric).map(renderMark);
  const renderMetricTile = ([metric, label]: readonly [SummaryMetric, string]): Html => {
    const timeouts = metric === 'confirmed' ? report.result.messages.confirm_timeouts : 0;
    return renderTile(label, formatMetric(report, metric), '', [
      ...(timeouts === 0 ? [] : [`${formatCounted(timeouts, 'publish', 'publishes')} timed out`]),
      ...listChecks(metric),
    ]);
  };
  const vocabulary = findPublisherWords(report.result);
  const { messages: counts, outage } = measureKeyMetrics(report.result);
  const outcomes = jobOutcomes.filter((each) => counts[each] > 0 || each === 'lost' || each === 'duplicates');
  return html`<section class="tiles" data-views="overview" aria-label="Key metrics">
    <dl>
      ${TILES.map(renderMetricTile)}
      ${renderTile('processed once', formatNumber(report.result.work.processed_once), '', [])}
      ${outcomes.map((outcome) => {
        const style = outcome === 'lost' ? 'is-bad' : 'is-unsure';
        // `confirmed_lost` omits a message that another subscriber got, so it may be less than this count.
        const isSameCount = outcome === 'lost' && counts.lost === report.result.messages.confirmed_lost;
        const checks = isSameCount ? listChecks('confirmed_lost') : [];
        return renderTile(
          nameOutcome(outcome, vocabulary),
          formatNumber(counts[outcome]),
          counts[outcome] > 0 ? style : '',
          checks,
        );
      })}
      ${renderTile('redelivered', formatNumber(report.result.messages.redelivered), '', [])}
      ${renderTile('outage', formatOutage(outage), '', listWaitNotes(report))}
    </dl>
  </section>`;
}

/** The waits as the lanes have them, the longest first. */
function listWaitNotes({ result: { lanes } }: RunReport): readonly Html[] {
  return (lanes?.traffic ?? [])
    .flatMap(({ workload, wait }) => (wait ? { workload, wait } : []))
    .toSorted((a, b) => rankWait(b.wait) - rankWait(a.wait))
    .slice(0, WAIT_NOTES_MAX)
    .map(({ workload, wait }) => html`<code>${workload}</code> ${describeLaneWait(wait)}`);
}

export function renderMetrics(report: RunReport): Html {
  return html`<section id="figures">
    <h2>Metrics and expectations</h2>
    ${renderExpectationsTable(report)} ${renderDeliveryCounts(report.result)}
    <div class="columns">
      ${listGroups(findPublisherWords(report.result)).map(
        ({ title, metrics }) =>
          html`<div class="scroll">
            <table class="figures">
              <caption>
                ${title}
              </caption>
              <thead class="unseen">
                <tr>
                  <th scope="col">metric</th>
                  <th scope="col">value</th>
                  <th scope="col">expected</th>
                </tr>
              </thead>
              <tbody>
                ${metrics.map(([metric, meaning]) => {
                  const checks = report.expectations.filter((expectation) => expectation.figure === metric);
                  return html`<tr class="${readValue(report, metric) === 0 && 'zero'}">
                    <th scope="row"><code>${metric}</code><small>${meaning}</small></th>
                    <td class="n">${formatMetric(report, metric)}</td>
                    <td>${checks.map(renderMark)}</td>
                  </tr>`;
                })}
              </tbody>
            </table>
          </div>`,
      )}
    </div>
    ${renderResourcesTable(report)} ${renderMessageWaits(report)}
  </section>`;
}

function renderResourcesTable({ result: { resources } }: RunReport): Html | false {
  if (resources === undefined) return false;
  return html`<div class="scroll">
      <table class="stacks">
        <caption>
          Memory and disk
        </caption>
        ${renderTableHead('node', ...RESOURCE_COLUMNS.map((numbers) => ({ numbers })))}
        <tbody>
          ${buildResourceRows(resources).map(
            ([node, ...cells]) =>
              html`<tr>
                <th scope="row">${node}</th>
                ${cells.map((cell, nth) => html`<td class="n" data-head="${RESOURCE_COLUMNS[nth]}">${cell}</td>`)}
              </tr>`,
          )}
        </tbody>
      </table>
    </div>
    <p class="cut">${markUpNames(listResourceRemarks(resources).join(' '))}</p>`;
}

function renderExpectationsTable(report: RunReport): Html {
  if (report.expectations.length === 0) return html`<p>The scenario has no expectations.</p>`;
  return html`<div class="scroll">
    <table class="expectations">
      <caption>
        Expectations
      </caption>
      ${renderTableHead('', 'expected', 'observed', 'line')}
      <tbody>
        ${report.expectations.map(
          (check) =>
            html`<tr class="${check.held ? 'held' : 'failed'}">
              <td>${check.held ? '✓ passed' : '✗ failed'}</td>
              <td><code>${check.expected}</code></td>
              <td>${renderObserved(check.observed)}</td>
              <td class="n"><a href="#L${check.line}">${check.line}</a></td>
            </tr>`,
        )}
      </tbody>
    </table>
  </div>`;
}

/** The text with a possible line break after each underscore. Otherwise a narrow tile would break it anywhere. */
function allowLineBreaks(text: string): HtmlContent {
  return text.split('_').map((part, index) => (index === 0 ? part : html`_<wbr />${part}`));
}

function renderMark(check: CheckedExpectation): Html {
  return html`<a class="${check.held ? 'held' : 'failed'}" href="#L${check.line}"
    >${check.held ? '✓' : '✗'} ${allowLineBreaks(check.expected)}</a
  >`;
}

function renderObserved(value: Scalar): HtmlContent {
  if (value === null) return 'nothing';
  return typeof value === 'number' ? formatNumber(value) : String(value);
}

function readValue(report: RunReport, metric: SummaryMetric): number | null {
  const { messages, availability } = report.result;
  return isAvailability(availability, metric) ? availability[metric] : messages[metric];
}

function isAvailability(
  availability: AvailabilityMetrics,
  metric: SummaryMetric,
): metric is keyof AvailabilityMetrics {
  return metric in availability;
}

function formatMetric(report: RunReport, metric: SummaryMetric): string {
  const value = readValue(report, metric);
  if (value === null) return '–';
  return isAvailability(report.result.availability, metric)
    ? formatDuration(Math.round(value * 1_000_000))
    : formatNumber(value);
}
