/** Waits that results list. Times are in seconds. Types only. */
import type { OutageKind } from '../../../model/world/records/cluster.ts';

/** A period in which a message was pending for the consumers of a queue, and they started none. */
export interface QueueWait {
  readonly queue: string;
  /** The workloads that waited. */
  readonly consumers: readonly string[];
  /** The client that waited, if it is one of several readers of a stream. */
  readonly reader?: string;
  /** The RPC clients that waited with their server. Absent if there are none. */
  readonly callers?: readonly string[];
  readonly from: number;
  readonly until: number;
  /** Present if the consumers still cannot work when the run ends. `until` is then the end of the run. */
  readonly ongoing?: true;
  /** Present if the wait was still going on when its consumers or publishers stopped, or the run ended. */
  readonly cut_short?: true;
}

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
