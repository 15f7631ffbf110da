/** The fix for queues that discard messages: a dead-letter queue. */
import type { DataMap } from '../../../scenario/text/document.ts';
import { type TrialFlow, createFlow } from '../trials/flow.ts';
import type { Cluster, ClusterQueue } from '../cluster/cluster.ts';
import type { DetectedRisk } from '../rule.ts';
import { buildSettingLines } from './fix-lines.ts';

const PARKING_QUEUE = 'dead-letters';

export function buildDeadLetterKeys(queue: string): DataMap {
  return { 'dead-letter-exchange': '', 'dead-letter-routing-key': queue };
}

/** A queue without clients. */
export function createIdleFlow(queue: ClusterQueue): TrialFlow {
  return { ...createFlow(queue), publishers: [], consumers: [] };
}

export function addParkingQueue(cluster: Cluster, flow: TrialFlow): readonly TrialFlow[] {
  return [
    { ...flow, limits: { ...flow.limits, ...buildDeadLetterKeys(PARKING_QUEUE) } },
    createIdleFlow({
      ...flow.queue,
      name: PARKING_QUEUE,
      type: 'quorum',
      durable: true,
      arguments: {},
      settings: {},
      policy: null,
      replicas: cluster.nodes.slice(0, 3),
    }),
  ];
}

export function buildDeadLetterFix(
  cluster: Cluster,
  queues: readonly ClusterQueue[],
  which: string,
): NonNullable<DetectedRisk['fix']> {
  return {
    summary: `Declare a quorum queue such as "${PARKING_QUEUE}", and dead-letter ${which} messages to it.`,
    needs: ['quorum queues'],
    lines: buildSettingLines(cluster, queues, buildDeadLetterKeys(PARKING_QUEUE), 'dead-lettering'),
  };
}
