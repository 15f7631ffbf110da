/** The cluster at the end of the run, as each node saw it, and each queue. */
import type { QueueAtEnd } from '../../sim/analysis/result/result.ts';
import type { NodeLane, RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { listVersions } from '../data/versions.ts';
import { formatTime } from '../page/format.ts';
import { type HtmlContent, type Html, html } from '../page/markup.ts';
import { sortInNodeOrder } from '../page/node-order.ts';
import { renderDataTable } from '../page/table.ts';
import { formatNumber } from '../../sim/text/phrases.ts';

const NONE = 'none';

/** With more queues than this, only unhealthy queues are shown, and the table of all queues is folded. */
const QUEUES_SHOWN_MAX = 30;

const QUEUE_HEAD = [
  'queue',
  'type',
  'state',
  'leader',
  'mirrors or members',
  'synchronised or online',
  'ready',
  'unacknowledged',
];

export function renderClusterSection(report: RunReport): Html {
  const { result } = report;
  const nodes = Object.keys(result.nodes);
  const versions = new Map(report.nodeLanes.map((lane) => [lane.node, describeVersions(lane)]));
  const hasVersions = [...versions.values()].some((text) => text !== '');
  const views = Object.entries(result.views).flatMap(([node, queues]) =>
    Object.entries(queues).map(([queue, view]): readonly HtmlContent[] => [node, queue, view.master ?? NONE]),
  );
  return html`<section id="cluster">
    <h2>Final cluster state</h2>
    ${report.drainFromUs !== null && html`<p class="lead">Message counts are taken after the simulator drained the queues that it could reach, at ${formatTime(report.drainFromUs)}.</p>`}
    ${renderDataTable(
      'Nodes',
      [
        'node',
        ...(hasVersions ? ['version'] : []),
        'state',
        'partitions',
        'known members',
        'seen as running',
      ],
      Object.entries(result.nodes).map(([node, { state, partitions }]) => [
        html`<b>${node}</b>`,
        ...(hasVersions ? [versions.get(node) ?? ''] : []),
        html`<span class="state state-${state}">${state}</span>`,
        list(partitions),
        list(sortInNodeOrder(result.members[node] ?? [], nodes)),
        list(sortInNodeOrder(result.running[node] ?? [], nodes)),
      ]),
      true,
    )}
    ${renderFinalQueues(listFinalQueues(report), nodes)}
    ${views.length > 0 && renderDataTable('Conflicting views', ['node', 'queue', 'reported leader'], views, true)}
  </section>`;
}

/** The result has the first node's view, which can still name a former leader of a quorum queue. */
function listFinalQueues({ result, queueLanes, endUs }: RunReport): readonly [string, QueueAtEnd][] {
  const spans = new Map(queueLanes.map(({ queue, leaders }) => [queue, leaders]));
  return Object.entries(result.queues).map(([name, queue]) => {
    const leaders = spans.get(name)?.filter(({ toUs }) => toUs >= endUs) ?? [];
    const isLed = queue.type === 'quorum' && queue.state === 'running' && leaders.length === 1;
    return [name, isLed ? { ...queue, leader: leaders[0]!.node } : queue];
  });
}

/**
 * The version of a node with its changes, the latest first: `4.2 since 0:12.251, 4.1 before`. Empty if the run has one
 * version.
 */
function describeVersions(lane: NodeLane): string {
  return listVersions(lane)
    .map(({ fromUs, version }, index, all) => {
      if (index > 0) return `${version} since ${formatTime(fromUs)}`;
      return all.length === 1 ? version : `${version} before`;
    })
    .toReversed()
    .join(', ');
}

function renderFinalQueues(
  queues: readonly (readonly [string, QueueAtEnd])[],
  nodes: readonly string[],
): HtmlContent {
  const rows = (some: typeof queues) =>
    some.map(([name, queue]): readonly HtmlContent[] => [
      html`<code>${name}</code>`,
      queue.type,
      renderState(queue),
      ...renderReplicas(queue, nodes),
      formatNumber(queue.messages_ready),
      formatNumber(queue.messages_unacknowledged),
    ]);
  if (queues.length <= QUEUES_SHOWN_MAX) return renderDataTable('Queues', QUEUE_HEAD, rows(queues), true);
  const unhealthy = queues.filter(([, queue]) => !isHealthy(queue)).slice(0, QUEUES_SHOWN_MAX);
  return html`${unhealthy.length > 0 && renderDataTable('Unhealthy queues', QUEUE_HEAD, rows(unhealthy), true)}
    <details class="block">
      <summary>All ${formatNumber(queues.length)} queues</summary>
      ${renderDataTable('Queues', QUEUE_HEAD, rows(queues), true)}
    </details>`;
}

function isHealthy(queue: QueueAtEnd): boolean {
  const [all, good] =
    queue.type === 'classic' ? [queue.mirrors, queue.synchronised_mirrors] : [queue.members, queue.online];
  return queue.state === 'running' && good.length === all.length;
}

function list(names: readonly string[]): string {
  return names.length === 0 ? NONE : names.join(', ');
}

function renderState(queue: QueueAtEnd): HtmlContent {
  const kept = queue.type === 'quorum' ? (queue.messages_dlx ?? 0) : 0;
  if (kept > 0) return `${queue.state}, holds ${formatNumber(kept)} dead letters`;
  return queue.state === 'running' ? queue.state : html`<b class="bad">${queue.state}</b>`;
}

function renderReplicas(queue: QueueAtEnd, nodes: readonly string[]): readonly HtmlContent[] {
  const [leader, all, good] =
    queue.type === 'classic'
      ? [queue.master, queue.mirrors, queue.synchronised_mirrors]
      : [queue.leader, queue.members, queue.online];
  return [leader ?? NONE, list(sortInNodeOrder(all, nodes)), list(sortInNodeOrder(good, nodes))];
}
