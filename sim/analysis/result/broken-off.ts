/** Declares how a run was aborted, by a limit or by an interrupt. */
import type { LimitName } from '../../scenario/results.ts';

/** The limit that ended a run early, its value as the scenario file writes it, and the time at which it was reached. */
export interface BrokenOff {
  readonly limit: LimitName;
  readonly value: string;
  readonly timeUs: number;
  /** The queues with the most messages, if the run ran out of memory. */
  readonly longestQueues: readonly { readonly name: string; readonly messages: number }[];
}
