/**
 * Declares the wait: a period in which clients could not work. The outage, the problems and the timelines all use it.
 */
import type { LongestOutage } from './measured-run.ts';

/**
 * What the clients waited for. `publish`: the chance to send a message that was due. `unblock`: the end of an alarm
 * that blocked their connection. `subscription`: a consumer that is absent at the end. `recovery`: the return of
 * something that they need, such as a queue that is down, or a broker that refuses them.
 */
export type WaitedFor =
  | 'confirm'
  | 'publish'
  | 'unblock'
  | 'delivery'
  | 'subscription'
  | 'declaration'
  | 'reply'
  | 'recovery';

export interface ClientWait {
  /**
   * Names of clients, or of workloads for all their instances. Of the consumers that compete for a queue, the one that
   * was idle for longest comes first. Empty if everybody waited, as for a cluster that is down.
   */
  readonly clients: readonly string[];
  /** The workload that an answer names for the wait, in place of its instance, or of all competing consumers. */
  readonly owner?: string;
  readonly awaited: WaitedFor;
  readonly fromUs: number;
  /** The end of the run if the wait never ends. */
  readonly untilUs: number;
  readonly end: LongestOutage['end'];
  /**
   * The clients were still waiting when the run ended, or when the scenario stopped them. A wait for a delivery never
   * has it, because a subscriber that is stuck also waits for its recovery.
   */
  readonly isLasting?: boolean;
  /** The queue that the clients consume. */
  readonly queue?: string | undefined;
  /** The client that waited, if it is one of several readers of a stream. */
  readonly reader?: string | undefined;
  /** The RPC clients that waited with their server. */
  readonly callers?: readonly string[];
  /** The publisher had finished, and only waited for the confirms of earlier messages. */
  readonly isAfterStop?: true;
  /** A workload's longest time between two confirms, in part of which no confirm may have been due. */
  readonly isPause?: true;
  /** True if the wait is not an outage, because perhaps no work was due, as for an absent consumer. */
  readonly isIdle?: true;
}
