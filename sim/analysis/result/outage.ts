/** Delays in outboxes, and nodes that are away. Times are in seconds. */
import type { OutageKind } from '../../world/records/cluster.ts';

/** The longest time that a message spent in the outbox of a publisher before it was first sent. */
export interface OutboxWait {
  readonly client: string;
  readonly seconds: number;
  /** True if the outbox filled faster than it emptied, up to its last message. */
  readonly growing: boolean;
}

export interface NodeOutage {
  readonly node: string;
  /** `cut_off`: the node kept running on its side of a network partition. */
  readonly how: OutageKind | 'cut_off';
}

/** The nodes that need a restart. A paused or frozen node needs none. */
export function listStoppedNodes(outages: readonly NodeOutage[]): readonly string[] {
  return outages.flatMap(({ node, how }) => (how === 'paused' || how === 'frozen' ? [] : node));
}
