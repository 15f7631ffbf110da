/** Types for dividing the damage at a service among its causes and faults. */
import type { JobOutcome } from './job-outcomes.ts';

export type DamageOutcome = JobOutcome | 'unroutable' | 'interrupted' | 'redelivered';

/** The part of a service's own damage that has one cause, counted as in the service graph. */
export interface DamagedService {
  readonly name: string;
  readonly count: number;
  /** True if the records do not show how its damage divides among several causes. */
  readonly is_estimate?: true;
  /** All its own damage with this outcome. */
  readonly of: number;
}

/** A step of `chaos`, with the time in seconds at which it began. */
export interface DamageFault<Text = string> {
  readonly line: number;
  readonly time: number;
  readonly text: Text;
}

export function sumCounts(items: readonly { readonly count: number }[]): number {
  return items.reduce((sum, { count }) => sum + count, 0);
}
