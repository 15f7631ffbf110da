/** Waits that results list. Times are in seconds. Types only. */

/** A period in which messages for a queue were overdue, and its consumers got no new one. */
export interface QueueWait {
  readonly queue: string;
  /** The workloads that waited. */
  readonly consumers: readonly string[];
  /** The client that waited, if it is one of several readers of a stream. */
  readonly reader?: string;
  readonly from: number;
  readonly until: number;
  /** Present if the consumers still cannot work when the run ends. `until` is then the end of the run. */
  readonly ongoing?: true;
}

/** The longest time that a message spent in the outbox of a publisher before it was first sent. */
export interface OutboxWait {
  readonly client: string;
  readonly seconds: number;
  /** True if the outbox filled faster than it emptied, up to its last message. */
  readonly growing: boolean;
}
