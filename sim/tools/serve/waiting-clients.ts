/**
 * Says what real clients are waiting for. From outside, a request that a node never answers looks like a hung client.
 */
import type { Observation } from '../../world/records/observation.ts';
import { formatSeconds, quote } from '../../text/phrases.ts';
import type { ClientGateway, OpenRequest } from './gateway/client-gateway.ts';
import type { LiveCluster } from './live-cluster.ts';

/** Shorter waits are normal during a failover. */
const LONG_WAIT_US = 10_000_000;
const CHECK_INTERVAL_US = 1_000_000;

interface WaitingRequest extends OpenRequest {
  readonly connection: ClientGateway;
  /** 0 for a request of the connection itself. */
  readonly channel: number;
}

/** The oldest request of each connection that has been without an answer for long. */
function findLongWaits(cluster: LiveCluster): readonly WaitingRequest[] {
  return cluster.clientConnections().flatMap((connection) => {
    const [oldest] = connection.listOpenRequests().toSorted((a, b) => a.sinceUs - b.sinceUs);
    return oldest !== undefined && connection.nowUs - oldest.sinceUs >= LONG_WAIT_US
      ? [{ ...oldest, connection }]
      : [];
  });
}

export function describeLongWaits(cluster: LiveCluster): readonly string[] {
  return findLongWaits(cluster).map((wait) => describeWait(cluster, wait));
}

/** Reports each long wait once, while the cluster runs. */
export function watchWaits(cluster: LiveCluster, report: (text: string) => void): void {
  const reportedSinceUs = new WeakMap<ClientGateway, number>();
  let checkedUs = 0;
  cluster.onTurn(() => {
    if (cluster.nowUs - checkedUs < CHECK_INTERVAL_US) return;
    checkedUs = cluster.nowUs;
    for (const wait of findLongWaits(cluster)) {
      if (reportedSinceUs.get(wait.connection) === wait.sinceUs) continue;
      reportedSinceUs.set(wait.connection, wait.sinceUs);
      report(describeWait(cluster, wait));
    }
  });
}

function describeWait(cluster: LiveCluster, wait: WaitingRequest): string {
  const { connection, method, queue, sinceUs } = wait;
  const client = connection.name === '' ? 'A client' : `Client ${quote(connection.name)}`;
  const duration = formatSeconds(Math.floor((connection.nowUs - sinceUs) / 1_000_000));
  const target = queue === undefined ? '' : ` for queue ${quote(queue)}`;
  const awaited = method === 'basic.publish' ? 'confirm a publish' : `answer ${method}${target}`;
  const obstacle = describeObstacle(wait, cluster.broker.observe());
  return [`${client} has waited ${duration} for ${connection.node} to ${awaited}.`, ...obstacle].join(' ');
}

/** Names only what can be seen at this moment. The answer at the end of the run names the cause. */
function describeObstacle(wait: WaitingRequest, { nodes, seenBy }: Observation): readonly string[] {
  const { node, isBlocked } = wait.connection;
  const { state, partitions } = nodes[node]!;
  if (state !== 'running') return [`That node is ${state}.`];
  if (isBlocked) return ['A resource alarm blocks its connection.'];
  const callee = wait.connection.link.findAwaitedProcess(wait.channel);
  const queueState = seenBy[node]?.[wait.connection.getQueueKey(wait.queue ?? '')]?.state ?? 'running';
  return [
    ...(queueState === 'running' ? [] : [`That node sees the queue as ${queueState}.`]),
    ...(callee === undefined
      ? []
      : [`Its channel is waiting for the process ${quote(callee.name)} on ${callee.node}.`]),
    ...(partitions.length === 0
      ? []
      : [`Node ${node} reports a partition from ${partitions.join(' and ')}.`]),
  ];
}
