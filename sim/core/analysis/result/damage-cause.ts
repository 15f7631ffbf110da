/** The table of outcomes by outcome and cause. */
import type { ChainLink, ChainSetting } from './chain.ts';
import type { JobOutcome } from './job-outcomes.ts';

export type DamageOutcome = JobOutcome | 'unroutable' | 'interrupted' | 'redelivered';

/** The part of a service's own damage that has one cause, counted as in the service graph. */
export interface DamagedService {
  readonly name: string;
  readonly count: number;
  /** Present if the records do not show how its damage divides among several causes. */
  readonly is_estimate?: true;
  /** All its own damage with this outcome. */
  readonly of: number;
  /** Present if the chain of "Why" explains these messages. */
  readonly in_chain?: true;
  /** Present if an expectation fails on them. */
  readonly fails?: true;
}

/** A step of `chaos`, with the time in seconds at which it began. */
export interface DamageFault {
  readonly line: number;
  readonly time: number;
  readonly text: string;
}

/** Messages with one outcome and one cause. A message counts under the cause of each of its subscribers. */
export interface DamageCause {
  readonly outcome: DamageOutcome;
  /** Messages. For `redelivered` it is deliveries, and for `interrupted` handlers. */
  readonly count: number;
  /** Present for lost messages whose publishers asked for no confirms. */
  readonly without_confirms?: true;
  /** For duplicates: the redeliveries with the same cause, which have no entry of their own. */
  readonly redeliveries?: number;
  /** For duplicates: how often one of them was processed at most. Absent if the records do not tell them apart. */
  readonly processed_max?: number;
  /** As in a link of a chain. `kind` and `text` are empty if no record shows a cause. */
  readonly kind: string;
  readonly actor: string;
  readonly text: string;
  /** The earlier link without which `text` would not be understood, such as the error that closed a channel. */
  readonly decided_by?: Pick<ChainLink, 'text' | 'settings'>;
  /** As in a link of a chain. */
  readonly ended_at?: number;
  /** For messages that were lost, dropped or left unconfirmed: the steps to which the records lead. */
  readonly faults?: readonly DamageFault[];
  /** Present if this is only the most frequent cause of these messages. */
  readonly is_mixed?: true;
  readonly settings: readonly ChainSetting[];
  readonly hazard: string;
  readonly rule: string;
  readonly queues: readonly string[];
  /** With several subscribers: equal for entries whose causes differ only in their queue. */
  readonly cause_number?: number;
  /**
   * Present if the chain of "Why" explains these very `messages` or `some` of them, or states the same `cause` for
   * others.
   */
  readonly in_chain?: 'messages' | 'some' | 'cause';
}

export function sumCounts(items: readonly { readonly count: number }[]): number {
  return items.reduce((sum, { count }) => sum + count, 0);
}
