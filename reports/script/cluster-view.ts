/** Lists what each node reports at a chosen moment, with the sides of a partition next to each other. */
import type { NodeSnapshot, QueueSnapshot } from '../../sim/output/report-data/format/run-report.ts';
import { formatNounWithNames } from '../../sim/text/phrases.ts';
import { formatTime } from '../page/format.ts';
import { sortInNodeOrder } from '../page/node-order.ts';
import type { PageData } from '../page-data.ts';
import { type Html, html } from '../page/markup.ts';
import { renderTableHead } from '../page/table.ts';
import { button, getById, element, fill } from './dom.ts';
import { formatMomentFragment } from '../trace/place.ts';
import { findDisputedQueues, type PartitionSide, groupSides } from './sides.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';

/** The largest number of queues on a card. Queues on which nodes disagree come first. */
const QUEUES_MAX = 12;

export class ClusterView {
  private readonly state = element('p', { class: 'lead', 'aria-live': 'polite' });
  private readonly sides = element('div', { class: 'sides' });
  private index = -1;

  constructor(private readonly data: PageData) {
    const step = (label: string, by: number): HTMLElement =>
      button(() => this.goTo(this.index + by), {}, label);
    const { total, rows } = data.moments;
    fill(
      getById('cluster-views'),
      element('h2', {}, 'Cluster status on each node'),
      element('div', { class: 'controls' }, step('◀ Previous change', -1), step('Next change ▶', 1)),
      this.state,
      total > rows.length &&
        html`<p class="cut">Showing the ${rows.length} longest-lasting of ${total} states.</p>`,
      this.sides,
    );
  }

  show(us: number): void {
    const { rows } = this.data.moments;
    const index = Math.max(
      0,
      rows.findLastIndex(([timeUs = 0]) => timeUs <= us),
    );
    if (index === this.index) return;
    this.index = index;
    const since = rows[this.index]?.[0] ?? 0;
    const views = this.viewsAt(this.index);
    const disputed = findDisputedQueues(views);
    const sides = groupSides(views);
    const word = describeAgreement(sides, views);
    this.state.textContent = `The state since ${formatTime(since)}. ${word}.${disputed.size > 0 ? ` The nodes disagree about ${formatNounWithNames('queue', [...disputed])}.` : ''}`;
    const labelSide = ({ nodes, running, isSplit }: PartitionSide, nth: number): string => {
      if (running === null) return 'Not running';
      // The view of the nodes is only shown for a split. Otherwise it can mislead: a node lists a peer as running
      // before that has booted, and until it notices that the peer is gone.
      return isSplit ? `Side ${nth + 1} sees ${running.join(', ')}` : `Running: ${nodes.join(', ')}`;
    };
    const order = this.data.moments.nodes;
    // Nodes that report the same share a card.
    const renderCards = ({ nodes }: PartitionSide): readonly Html[] => {
      const renderStatus = (node: string): Html => renderNodeStatus(views.get(node)!, disputed, order);
      const alike = groupBy(nodes, (node) => `${views.get(node)!.state} ${renderStatus(node).text}`);
      return [...alike.values()].map((own) => renderCard(own, views.get(own[0]!)!, renderStatus(own[0]!)));
    };
    fill(
      this.sides,
      ...sides.map(
        (side, nth) =>
          html`<div class="side ${side.isSplit && 'apart'}">
            <h3>${labelSide(side, nth)}</h3>
            <div class="cards">${renderCards(side)}</div>
          </div>`,
      ),
    );
  }

  private goTo(index: number): void {
    const row = this.data.moments.rows[Math.max(0, Math.min(index, this.data.moments.rows.length - 1))];
    if (row?.[0] !== undefined) location.hash = formatMomentFragment(row[0], 'cluster');
  }

  private viewsAt(index: number): ReadonlyMap<string, NodeSnapshot> {
    const { nodes, views, rows } = this.data.moments;
    const [, ...numbers] = rows[index] ?? [];
    return new Map(
      nodes.flatMap((node, nth) => {
        const view = views[numbers[nth] ?? -1];
        return view === undefined ? [] : [[node, view] as const];
      }),
    );
  }
}

function renderCard(nodes: readonly string[], view: NodeSnapshot, status: Html): Html {
  // A node reports nothing once its application has begun to stop.
  const isStopping = view.state === 'running' && view.running === null;
  return html`<article class="card">
    <h4>
      ${nodes.map((node, nth) => html`${nth > 0 && ', '}<bdi>${node}</bdi>`)}
      <span class="state state-${isStopping ? 'stopped' : view.state}"
        >${isStopping ? 'stopping' : view.state}</span
      >
    </h4>
    ${status}
  </article>`;
}

function renderNodeStatus(view: NodeSnapshot, disputed: ReadonlySet<string>, nodes: readonly string[]): Html {
  const { version, partitions, members, running, queues } = view;
  const names = (of: readonly string[] | null): string =>
    of === null ? 'unknown' : sortInNodeOrder(of, nodes).join(', ');
  const queueNames = Object.keys(queues).toSorted(
    (a, b) => Number(disputed.has(b)) - Number(disputed.has(a)),
  );
  const shown = queueNames.slice(0, QUEUES_MAX);
  const pair = (name: string, value: string, isBad = false): Html =>
    html`<div>
      <dt>${name}</dt>
      <dd class="${isBad && 'bad'}">${value}</dd>
    </div>`;
  const isParted = partitions.length > 0;
  return html`<dl>
      ${version !== undefined && pair('version', version)} ${pair('members', names(members))}
      ${pair('running', names(running))}
      ${pair('partitioned from', isParted ? `⚠ ${partitions.join(', ')}` : 'none', isParted)}
    </dl>
    ${
      shown.length > 0 &&
      html`<table>
        ${renderTableHead('queue', 'state', 'leader', 'replicas')}
        <tbody>
          ${shown.map((queue) => renderQueueRow(queue, queues[queue]!, disputed.has(queue), nodes))}
        </tbody>
      </table>`
    }
    ${
      queueNames.length > shown.length &&
      html`<p class="cut">${queueNames.length - shown.length} more queues are not shown.</p>`
    }`;
}

function renderQueueRow(
  name: string,
  { state, leader, replicas, inSync }: QueueSnapshot,
  isDisputed: boolean,
  nodes: readonly string[],
): Html {
  const marks = sortInNodeOrder(replicas, nodes).map((node, nth) => {
    const isGood = inSync.includes(node);
    return html`${nth > 0 && ' '}<span class="${!isGood && 'bad'}">${isGood ? '✓' : '✗'}&nbsp;${node}</span>`;
  });
  return html`<tr class="${isDisputed && 'disputed'}">
    <td>${isDisputed && html`<b title="nodes disagree about this queue">≠ </b>`}<code>${name}</code></td>
    <td><span class="state state-${state}">${state}</span></td>
    <td>${leader ?? 'none'}</td>
    <td>${marks}</td>
  </tr>`;
}

/** Says whether the nodes agree on their cluster, without a full stop. */
function describeAgreement(
  sides: readonly PartitionSide[],
  views: ReadonlyMap<string, NodeSnapshot>,
): string {
  const apart = sides.filter(({ isSplit }) => isSplit).length;
  if (apart > 1) return `The cluster is partitioned into ${apart} sides`;
  if (sides.some(({ disagrees }) => disagrees))
    return 'The nodes disagree about which of them are running members';
  if (sides.filter(({ running }) => running !== null).length > 1) return 'No cluster is partitioned';
  if ([...views.values()].some(({ partitions }) => partitions.length > 0))
    return 'The running nodes are connected, but some still report a partition';
  return 'All running nodes see each other';
}
