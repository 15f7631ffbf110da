/** Trials that several checks need. */
import type { Cut } from './cut.ts';
import { type TrialFailure, LAG_S, whileBehind } from './failures.ts';
import {
  type TrialFlow,
  createFlow,
  createFlowWithBacklog,
  hasBacklog,
  rotateNodes,
  setClientKeys,
} from './flow.ts';
import type { DataMap } from '../../../scenario/text/document.ts';
import type { Cluster, ClusterClient, ClusterQueue } from '../cluster/cluster.ts';
import { estimateExposure } from '../rule.ts';
import { SECOND_US } from '../../../time.ts';

/**
 * Cuts in which the queue holds messages when the failure hits: its real backlog if it has one, or else the messages
 * of the last seconds. Publishers stop at that moment, so that only these messages count.
 */
export function cutHoldingMessages(
  cluster: Cluster,
  queue: ClusterQueue,
  failure: TrialFailure,
): readonly Cut[] {
  const steady = createFlow(queue);
  // What a stalled consumer has prefetched survives the failure, and might be all that a quiet queue receives.
  const flow = { ...steady, consumers: setClientKeys(steady.consumers, { prefetch: 1 }) };
  const behind = whileBehind(flow.consumers[0]!.name, failure);
  return [
    ...(hasBacklog(queue)
      ? [{ cluster, flows: [createFlowWithBacklog(queue)], failure, publishingS: 0 }]
      : []),
    { cluster, flows: [flow], failure: behind, publishingS: LAG_S },
  ];
}

/** The queue with the fewest weaknesses of its own, to show a weakness of the cluster; undefined if none lasts. */
export function findSafestQueue({ queues }: Cluster): ClusterQueue | undefined {
  const isQuorum = ({ type }: ClusterQueue): number => Number(type === 'quorum');
  return queues
    .filter(
      ({ type, durable, autoDelete, isPartlyKnown }) =>
        durable && !autoDelete && !isPartlyKnown && type !== 'stream',
    )
    .toSorted(
      (a, b) =>
        isQuorum(b) - isQuorum(a) ||
        b.replicas.length - a.replicas.length ||
        estimateExposure(b) - estimateExposure(a),
    )[0];
}

/** Publishers stop when the failure ends. */
export function cutDuringFailure(cluster: Cluster, flow: TrialFlow, failure: TrialFailure): Cut {
  return { cluster, flows: [flow], failure, publishingS: failure.lastsUs / SECOND_US };
}

/** The client's busiest queue, then its safest, in case a weakness of the first hides what the fix gains. */
function chooseQueuesToTry(cluster: Cluster, queues: readonly ClusterQueue[]): readonly ClusterQueue[] {
  const busiest = queues.toSorted((a, b) => estimateExposure(b) - estimateExposure(a)).slice(0, 1);
  return [...new Set([...busiest, findSafestQueue({ ...cluster, queues }) ?? []].flat())];
}

/** Flows in which the client is the only publisher. */
export function listPublishingFlows(
  cluster: Cluster,
  real: ClusterClient,
  keys: DataMap,
): readonly TrialFlow[] {
  const { queues, rate } = real.publishing!;
  const publisher = { name: real.name, real, keys: { via: rotateNodes(cluster, real.node), ...keys } };
  return chooseQueuesToTry(cluster, queues).map((queue) => ({
    ...createFlow(queue),
    rate,
    publishers: [publisher],
  }));
}

/** Flows in which one instance of the client is the only consumer, with its share of the traffic. */
export function listConsumingFlows(
  cluster: Cluster,
  real: ClusterClient,
  keys: DataMap,
): readonly TrialFlow[] {
  const consumer = { name: real.name, real, keys: { via: rotateNodes(cluster, real.node), ...keys } };
  const queues = real.consuming!.queues.filter(({ type }) => type !== 'stream');
  return chooseQueuesToTry(cluster, queues).map((queue) => ({
    ...createFlow(queue),
    rate: queue.rate && queue.rate / (queue.consumers || 1),
    consumers: [consumer],
  }));
}

export function listPublishedQueues({ publishing }: ClusterClient): readonly ClusterQueue[] {
  return publishing?.queues ?? [];
}

export function listConsumedQueues({ consuming }: ClusterClient): readonly ClusterQueue[] {
  return consuming?.queues ?? [];
}

export function sumTraffic(client: ClusterClient): number {
  return listConsumedQueues(client).reduce(
    (sum, queue) => sum + estimateExposure(queue),
    client.publishing?.rate ?? 0,
  );
}
