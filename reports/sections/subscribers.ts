/** The table of who was hit: a row for each subscriber, the worst first. */
import type { ChartData } from '../views/chart-data.ts';
import {
  type ChartFilter,
  type CountedKind,
  KINDS_WORST_FIRST,
  countRows,
  listKinds,
} from '../outcomes/select.ts';
import { type Html, html } from '../page/markup.ts';
import type { LaneWait } from '../../sim/core/analysis/result/lanes.ts';
import { chooseTextColour } from '../page/palette.ts';
import { chooseTimelineTone } from '../../sim/core/document/tone.ts';
import { findLongestWait, formatLongestWait, rankWait } from '../views/filter.ts';
import { formatNumber, listFew } from '../../sim/core/analysis/words/phrases.ts';
import { hasLane, type RowGroup } from '../../sim/core/analysis/answer/index.ts';
import { nameKind, renderOpener } from '../outcomes/words.ts';
import { renderTableHead } from '../page/table.ts';
import { getOrInsert } from '../../sim/model/kernel/get-or-insert.ts';
import {
  isServiceDamage,
  type ServiceGraph,
  type ServiceNode,
  sumDamage,
} from '../../sim/core/analysis/result/services.ts';
import { type CardLine, CardWriter } from '../services/cards.ts';
import { renderCardLine } from '../services/tree-list.ts';

const ROWS_MAX = 200;
const ALWAYS: readonly CountedKind[] = ['lost', 'duplicated', 'redelivered'];

interface SubscriberRow {
  readonly consumers: readonly string[];
  /** It selects exactly the counted rows. */
  readonly filter: ChartFilter;
  readonly processed: number;
  readonly counts: readonly number[];
  readonly wait: LaneWait | null | undefined;
  readonly node: ServiceNode | undefined;
}

function listSubscribers(
  data: ChartData,
  kinds: readonly CountedKind[],
  graph: ServiceGraph | undefined,
): readonly SubscriberRow[] {
  const { groups } = data.timelines;
  const byQueue = new Map<string, RowGroup[]>();
  for (const group of groups)
    for (const queue of new Set([group.queue, ...group.homes]))
      getOrInsert(byQueue, queue, () => []).push(group);
  const rows = [...byQueue].flatMap(([queue, all]) => {
    // Messages on their way to several queues have the consumers of all of them.
    const meant = all.filter(({ homes }) => homes.includes(queue));
    const routed = meant.filter(({ homes }) => homes.length === 1);
    const own = routed.length > 0 ? routed : meant;
    const teams = new Map(own.map(({ consumers }) => [consumers[0] ?? '', consumers]));
    // A failed call whose server repeated it has a further row, without consumers.
    const hasCallers = teams.size > 1 && teams.delete('');
    return [...teams].map(([first, consumers]): SubscriberRow => {
      const filter = {
        queue,
        client: teams.size > 1 || (consumers.length === 1 && !hasCallers) ? first : '',
      };
      const counts = kinds.map((kind) => countRows(all, kind, filter));
      const wait = findLongestWait({ ...data, timelines: { ...data.timelines, groups: all } }, filter);
      const node = graph && findNode(graph, first, queue);
      return { consumers, filter, processed: countRows(all, 'processed', filter), counts, wait, node };
    });
  });
  const compareDamage = (a: SubscriberRow, b: SubscriberRow): number =>
    kinds.reduce((order, kind, nth) => order || (hasLane(kind) ? b.counts[nth]! - a.counts[nth]! : 0), 0);
  const countInherited = ({ node }: SubscriberRow): number =>
    sumDamage(node?.inherited.filter(isServiceDamage) ?? []);
  return rows.toSorted(
    (a, b) =>
      compareDamage(a, b) || countInherited(b) - countInherited(a) || rankWait(b.wait) - rankWait(a.wait),
  );
}

function findNode({ nodes }: ServiceGraph, client: string, queue: string): ServiceNode | undefined {
  // The readers of a stream are `NAME.1` and so on.
  const names = [client, client.replace(/\.\d+$/, '')];
  return nodes.find(
    ({ workloads, sources }) =>
      names.some((name) => workloads.includes(name)) && sources.some(({ queues }) => queues.includes(queue)),
  );
}

/** The inherited damage of each row. A subscriber of several queues has it in its first row. */
function listInherited(
  rows: readonly SubscriberRow[],
  graph: ServiceGraph | undefined,
): readonly (readonly CardLine[])[] {
  if (graph === undefined) return [];
  const writer = new CardWriter(graph);
  const nodes = rows.map(({ node }) => node);
  return nodes.map((node, nth) => (node && nodes.indexOf(node) === nth ? writer.writeInherited(node) : []));
}

/** False unless the run has several subscribers. */
export function renderSubscribers(data: ChartData, isScripted: boolean, graph?: ServiceGraph): Html | false {
  const present = listKinds(data.timelines.groups.filter(({ homes }) => homes.length > 0));
  const kinds = KINDS_WORST_FIRST.filter(
    (kind) => kind !== 'processed once' && (ALWAYS.includes(kind) || present.includes(kind)),
  );
  const rows = listSubscribers(data, kinds, graph);
  if (rows.length < 2) return false;
  const renderCount = (kind: CountedKind, count: number, filter: ChartFilter): Html => {
    const text = renderOpener(formatNumber(count), isScripted && count > 0 && { kind, filter });
    const isDamage = count > 0 && hasLane(kind);
    return html`<td class="n${count === 0 && ' is-zero'}" data-head="${nameKind(kind, data)}">
      ${isDamage ? html`<b style="color:var(--${chooseTextColour(chooseTimelineTone(kind))})">${text}</b>` : text}
    </td>`;
  };
  const inherited = listInherited(rows.slice(0, ROWS_MAX), graph);
  const hasInherited = inherited.some(({ length }) => length > 0);
  const renderRow = ({ consumers, filter, processed, counts, wait }: SubscriberRow, place: number): Html => {
    const name = consumers.length === 0 ? 'no consumer' : listFew(consumers, 'consumers');
    return html`<tr ${isScripted && html`data-filter="${JSON.stringify(filter)}"`}>
      <th scope="row">
        ${isScripted ? html`<button type="button" class="opener" aria-pressed="false">${name}</button>` : name}
        <small>${filter.queue}</small>
      </th>
      ${renderCount('processed', processed, filter)}
      ${counts.map((count, nth) => renderCount(kinds[nth]!, count, filter))}
      ${hasInherited && html`<td class="n inherited">${inherited[place]!.map((line) => html`<div>${renderCardLine(line, isScripted)}</div>`)}</td>`}
      <td class="n${!wait && ' is-zero'}" data-head="longest wait">${formatLongestWait(wait)}</td>
    </tr>`;
  };
  const headings = [
    'processed',
    ...kinds.map((kind) => nameKind(kind, data)),
    ...(hasInherited ? ['inherited'] : []),
    'longest wait',
  ];
  const isShared = data.timelines.further !== undefined;
  return html`<div class="subscribers">
    <div class="scroll tall" tabindex="0" role="group" aria-label="Messages by subscriber">
      <table class="stacks">
        ${renderTableHead('subscriber and its queue', ...headings.map((numbers) => ({ numbers })))}
        <tbody>
          ${rows.slice(0, ROWS_MAX).map(renderRow)}
        </tbody>
      </table>
    </div>
    <small>
      ${rows.length > ROWS_MAX ? `The worst ${ROWS_MAX} of ${formatNumber(rows.length)}` : `All ${rows.length}`}
      subscribers. ${isScripted && 'Select one to filter the page.'}
      ${hasInherited && 'Inherited damage is that of all queues of a subscriber, and may also count in another column.'}
      ${isShared && 'A message counts here for each of its subscribers, but only once in the totals above. Redeliveries add up.'}
    </small>
  </div>`;
}
