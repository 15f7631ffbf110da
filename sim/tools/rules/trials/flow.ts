/**
 * A flow is one queue with its traffic. Its clients are well-behaved stand-ins, apart from the one whose behaviour is
 * in question, so that a proof shows the effect of one mistake alone.
 */
import type { DataMap } from '../../../scenario/text/document.ts';
import type { Cluster, ClusterClient, ClusterQueue } from '../cluster/cluster.ts';

export interface TrialClient {
  readonly name: string;
  /** Scenario keys that differ from those of a well-behaved client. */
  readonly keys: DataMap;
  /** The client of the cluster that it stands for; absent for a stand-in. */
  readonly real?: ClusterClient;
}

export interface TrialFlow {
  readonly queue: ClusterQueue;
  /** Limits, TTLs and dead-lettering to apply. The queue's own are left out unless they are repeated here. */
  readonly limits: DataMap;
  /** Messages per second, shared by the publishers; null if no source shows a rate. */
  readonly rate: number | null;
  readonly publishers: readonly TrialClient[];
  readonly consumers: readonly TrialClient[];
}

/** Fewer messages than this are in transit rather than waiting. */
const BACKLOG_MIN = 20;
const STEM_CHARACTERS_MAX = 200;

export function hasBacklog({ persistentBacklog, transientBacklog }: ClusterQueue): boolean {
  return persistentBacklog + transientBacklog >= BACKLOG_MIN;
}

export function createStandIn({ name }: ClusterQueue, role: string, keys: DataMap = {}): TrialClient {
  return { name: `${name.slice(0, STEM_CHARACTERS_MAX)}-${role}`, keys };
}

/** The queue, empty, with one publisher and one consumer that keeps up. */
export function createFlow(queue: ClusterQueue): TrialFlow {
  return {
    queue: { ...queue, persistentBacklog: 0, transientBacklog: 0, isSynchronised: true },
    limits: {},
    rate: queue.rate,
    publishers: [createStandIn(queue, 'publisher')],
    consumers: [createStandIn(queue, 'consumer')],
  };
}

/** The queue with its present backlog, which a consumer neither grows nor shrinks. An idle queue stays idle. */
export function createFlowWithBacklog(queue: ClusterQueue): TrialFlow {
  const { publishers, consumers, ...flow } = createFlow(queue);
  const isIdle = (queue.rate ?? 0) === 0;
  return {
    ...flow,
    queue,
    publishers: isIdle ? [] : publishers,
    consumers: isIdle || queue.consumers === 0 ? [] : consumers,
  };
}

export function changeQueue(flow: TrialFlow, changes: Partial<ClusterQueue>): TrialFlow {
  return { ...flow, queue: { ...flow.queue, ...changes } };
}

export function setClientKeys(clients: readonly TrialClient[], keys: DataMap): readonly TrialClient[] {
  return clients.map((client) => ({ ...client, keys: { ...client.keys, ...keys } }));
}

/** The nodes in the order in which a client tries them. */
export function rotateNodes({ nodes }: Pick<Cluster, 'nodes'>, first: string): readonly string[] {
  return [first, ...nodes.filter((node) => node !== first)];
}
