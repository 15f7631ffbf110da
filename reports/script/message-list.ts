/** The messages behind a count: their causes, their IDs as ranges, and all their rows as CSV. */
import { type Child, element } from './dom.ts';
import { renderRuleLink } from './rule-card.ts';
import { listRows } from '../../sim/analysis/result/outcome-rows.ts';
import { formatTime } from '../page/format.ts';
import type { ChartData } from '../views/chart-data.ts';
import { type Html, html } from '../page/markup.ts';
import { type ListedTable, countRedeliveries, selectCells, selectRanges } from '../outcomes/ranges.ts';
import {
  LISTED_RANGES_MAX,
  type ListedRange,
  roundToUs,
} from '../../sim/output/report-data/format/row-listings.ts';
import type { TimelineCell } from '../../sim/output/report-data/format/run-report.ts';
import { hasLane } from '../../sim/output/report-data/format/result-lanes.ts';
import { groupByCause, spanCells } from '../../sim/output/report-data/format/fate-events.ts';
import { MEANINGS, type MessageSelection, nameFilter, nameKind, nameScope } from '../outcomes/words.ts';
import { type ChartFilter, NO_FILTER, countRows, isFiltering } from '../outcomes/select.ts';
import { OUTCOME_CSV_HEADER, formatOutcomeLine } from '../../sim/output/words/outcome-csv.ts';
import type { PageData } from '../page-data.ts';
import { countText, formatBurstTitle, sumCells } from '../views/bursts.ts';
import { formatCounted, formatNumber, formatShortList } from '../../sim/text/phrases.ts';
import { renderTraceLink } from '../trace/trace-link.ts';
import { markUpNames } from '../page/mark-up-names.ts';
import { openCard } from './spot-card.ts';
import { renderCauses } from '../sections/message-causes.ts';
import { renderTableHead } from '../page/table.ts';
import { type JoinedRange, joinIds } from '../outcomes/join-ids.ts';
import { renderExportCommand, renderRangeTable, renderSaveButton } from './list-parts.ts';
import { openDamageList } from './damage-list.ts';
import { indexDamage, selectServices } from '../services/selected-services.ts';
import { isServiceDamage, listUnprocessed } from '../../sim/analysis/result/services.ts';

const SUBSCRIBERS_MAX = 8;

export class MessageLists {
  constructor(
    private readonly page: PageData,
    readonly data: ChartData & ListedTable,
  ) {}

  open(selection: MessageSelection): void {
    const { data } = this;
    const { kind, filter = NO_FILTER } = selection;
    const entries = kind === 'unprocessed' ? this.findUnprocessed(filter) : null;
    if (entries) return openDamageList(`Unprocessed ${nameScope(filter)}`, entries, this.page);
    const cells = selectCells(data.timelines, selection);
    const opensMessages = groupByCause({ ...data.timelines, cells }).length > 1;
    openCard(
      this.formatTitle(selection, cells),
      html`<p class="lead">
        ${MEANINGS[kind]} ${isFiltering(filter) && markUpNames(`Filtered by ${nameFilter(filter)}.`)}
      </p>`,
      this.render(selection),
      renderCauses(cells, { ...data, selection, opensMessages, renderRule: renderRuleLink }),
    );
  }

  render(selection: MessageSelection): HTMLElement {
    const ranges = selectRanges(this.data, selection);
    const parts =
      ranges === null
        ? [
            renderExportCommand(
              `A report lists up to ${formatNumber(LISTED_RANGES_MAX)} ranges of messages, and has no room for these.`,
              this.page,
            ),
          ]
        : this.renderRanges(ranges, selection);
    return element('div', { class: 'message-list' }, ...parts);
  }

  /** As the service graph counts them. Null if it does not. */
  private findUnprocessed(filter: ChartFilter): readonly number[] | null {
    const graph = this.page.services?.graph;
    const nodes = selectServices(graph, filter);
    if (graph === undefined || (isFiltering(filter) && nodes.length === 0)) return null;
    if (isFiltering(filter)) return indexDamage(graph, nodes.flatMap(listUnprocessed));
    const unowned = graph.queues.flatMap(({ own }) =>
      own.filter((each) => isServiceDamage(each) && each.outcome !== 'duplicates'),
    );
    return indexDamage(graph, [...graph.nodes.flatMap(listUnprocessed), ...unowned]);
  }

  private formatTitle(
    { kind, fromUs, filter = NO_FILTER }: MessageSelection,
    cells: readonly TimelineCell[],
  ): string {
    if (kind === 'unprocessed') return 'Messages that were not processed';
    if (!hasLane(kind))
      return `${formatCounted(countRows(this.data.timelines.groups, kind, filter), 'message')} ${nameKind(kind, this.data)}`;
    return fromUs === undefined
      ? countText(kind, sumCells(cells))
      : formatBurstTitle({ kind, cells, ...spanCells(cells) });
  }

  private renderRanges(ranges: readonly ListedRange[], selection: MessageSelection): readonly Child[] {
    const { kind, filter = NO_FILTER } = selection;
    const rows = ranges.reduce(
      (sum, { isFastForwarded, messages }) => sum + (isFastForwarded ? 1 : messages),
      0,
    );
    if (rows === 0) return [html`<p class="cut">No message matches.</p>`];
    const unit = ranges.some(({ isFastForwarded }) => isFastForwarded)
      ? 'message or fast-forwarded range,'
      : 'message';
    const listLines = () => [
      OUTCOME_CSV_HEADER,
      ...ranges.map((range) => Array.from(listRows(range), formatOutcomeLine).join('')),
    ];
    const title = `${nameKind(kind, this.data)} ${isFiltering(filter) ? nameFilter(filter) : ''}`;
    const joined = joinIds(ranges);
    const inTable =
      joined.length < rows ? `. The table joins them into ${formatCounted(joined.length, 'range')}` : '';
    return [
      renderSaveButton(this.page, title, rows, listLines, `, one for each ${unit} and subscriber${inTable}`),
      renderRangeTable(
        renderTableHead('IDs', { numbers: 'messages' }, 'published', 'confirmed', 'outcome', 'subscribers'),
        joined,
        renderRange,
      ),
      kind === 'redelivered' && renderOtherRedeliveries(ranges, selection),
    ];
  }
}

/** A row counts all redeliveries of its message, so the rows of a burst or a cause can add up to more than it has. */
function renderOtherRedeliveries(ranges: readonly ListedRange[], selection: MessageSelection): Html | false {
  if ((selection.fromUs ?? selection.causes) === undefined) return false;
  let others = 0;
  for (const range of ranges) {
    const own = countRedeliveries(range, selection);
    if (own === null)
      return html`<p class="cut">
        The report has no room for the time of each redelivery, so this list may include messages of other
        times and causes.
      </p>`;
    others += range.messages * range.redeliveries - own;
  }
  return (
    others > 0 &&
    html`<p class="cut other-redeliveries">
      These messages also had ${countText('redelivered', others)} at other times or for other causes. The CSV
      counts all.
    </p>`
  );
}

function renderRange(range: JoinedRange): Html {
  const { prefix, first, step, messages, subscribers } = range;
  // A fast-forwarded range of outputs has only the root of its first.
  const root = range.isFastForwarded ? undefined : range.root;
  const renderIds = (name: string, from: number): Html =>
    html`${renderTraceLink(`${name}${from}`)}${messages > 1 && html` to ${renderTraceLink(`${name}${from + (messages - 1) * step}`)}`}`;
  const times = [range.published_s, range.last_published_s].map((seconds) =>
    formatTime(Math.max(0, roundToUs(seconds)), 1),
  );
  return html`<tr>
    <td>
      ${renderIds(root?.prefix ?? prefix, first + (root?.offset ?? 0))}${step > 1 && messages > 1 && `, in steps of ${step}`}
      ${root && html`<small>as ${renderIds(prefix, first)}</small>`}
    </td>
    <td class="n" data-head="messages">${formatNumber(messages)}</td>
    <td data-head="published"><time>${[...new Set(times)].join(' to ')}</time></td>
    <td data-head="confirmed">${range.confirmed ? 'yes' : 'no'}</td>
    <td>${range.outcome}</td>
    <td data-head="for">${markUpNames(formatShortList(subscribers, SUBSCRIBERS_MAX))}</td>
  </tr>`;
}
