/** Describes a queue at the end of the run, as far as the outcome of its messages depends on it. */
import type { Observation, ObservedQueue } from '../../../world/records/observation.ts';
import { seesMajority } from '../cluster/states.ts';

export interface QueueEnd {
  /** A client could have read the queue from some node. */
  readonly readable: boolean;
  /** A leader was still synchronising when the drain ended, and handed nothing out. */
  readonly heldUp: boolean;
  /** The nodes that lead the queue in the view of any node. After a partition there can be several. */
  readonly leaders: readonly string[];
  /** The nodes with a replica of an unavailable queue whose name another cluster of these nodes uses too. */
  readonly strandedOn: readonly string[];
  /** The queue has no message at all: none that is ready, unacknowledged or delayed, and no dead letter. */
  readonly empty: boolean;
}

/**
 * The state of the queue as the nodes see it at the end. Null if no node knows the queue and the queue was deleted. A
 * queue that was not deleted may be on a node that does not answer. A synchronising queue counts as readable, because
 * it soon will be, unless the run had a drain (`drained`), which then timed out.
 */
export function readQueueEnd(
  name: string,
  observation: Observation,
  wasDeleted: boolean,
  drained: boolean,
): QueueEnd | null {
  const views = Object.values(observation.seenBy).map((queues) => queues[name]);
  const queueViews = [observation.queues[name], ...views].filter((queue) => queue !== undefined);
  if (queueViews.length === 0)
    return wasDeleted ? null : { readable: false, heldUp: false, leaders: [], strandedOn: [], empty: false };
  const leaders = new Set<string>();
  for (const queue of queueViews) {
    const leader = getQueueLeader(queue);
    // After a partition, a node can still name a leader that has ended. That leader's disk has what the running leaders
    // never had.
    const isEnded = queue.type === 'classic' && queue.state !== 'running' && queue.state !== 'syncing';
    // Messages of a stream writer without a majority never reach a consumer.
    const hasNoReaders = queue.type === 'stream' && !seesMajority(queue);
    if (leader !== null && !isEnded && !hasNoReaders) leaders.add(leader);
  }
  const serving = queueViews.filter((queue) => queue.state === 'running' && seesMajority(queue));
  const isRunning = serving.length > 0;
  const isSyncing = queueViews.some(({ state }) => state === 'syncing');
  const groups = queueViews.filter((queue) => queue.type !== 'classic');
  const served = serving.flatMap((queue) =>
    queue.type === 'classic' ? (queue.master ?? []) : queue.members,
  );
  const strandedOn = isRunning
    ? groups.flatMap(({ online }) => online).filter((node) => !served.includes(node))
    : [];
  return {
    readable: isRunning || (isSyncing && !drained),
    heldUp: isSyncing && !isRunning && drained,
    leaders: [...leaders].filter((node) => !strandedOn.includes(node)),
    strandedOn,
    empty: queueViews.every((queue) => measureDepth(queue) === 0),
  };
}

/** The number of messages in the queue, including delayed ones and the dead letters that it keeps. */
function measureDepth(queue: ObservedQueue): number {
  const kept = queue.type === 'quorum' ? (queue.messages_dlx ?? 0) + (queue.messages_delayed ?? 0) : 0;
  return queue.messages_ready + queue.messages_unacknowledged + kept;
}

/** The node that leads the queue. Classic queues call it `master`, the other types `leader`. */
export function getQueueLeader(queue: ObservedQueue): string | null {
  return queue.type === 'classic' ? queue.master : queue.leader;
}
