/** One thing that went wrong in a run, as its answer states it. */
import type { JobState } from '../../scenario/results.ts';
import type { HeadlineKind } from './headline-kind.ts';
import type { DamageLevel } from './damage.ts';
import type { ScorecardColumn } from './scorecard-columns.ts';
import type { JobReason } from './work.ts';

export interface EffectMetrics {
  readonly kind: HeadlineKind;
  readonly level: DamageLevel;
  readonly sentence: string;
  /** The number of messages in the sentence, and the number that it compares them with. */
  readonly count?: number;
  readonly of?: number;
}

/** An effect as `answer.effects` has it. */
export interface StatedEffect extends EffectMetrics {
  /** The column of the scorecard that measures it. Absent if none does. */
  readonly column?: ScorecardColumn;
  /** For jobs: their state, and their reasons in `work.groups`. */
  readonly state?: JobState;
  readonly reasons?: readonly JobReason[];
  /** For jobs that have broken the limit of a workload. Those elsewhere are another effect. */
  readonly scope?: { readonly queues: readonly string[]; readonly publishers: readonly string[] };
  /** For a stall: its index in `standstills`. */
  readonly stall?: number;
  /** For a stall that has ended: the longest wait of a client. */
  readonly seconds?: number;
}

/** True for a consumer that keeps working, but is far behind. A wait of clients has a stall. */
export function isBacklog({
  kind,
  stall,
}: {
  readonly kind: HeadlineKind;
  readonly stall?: unknown;
}): boolean {
  return kind === 'long_wait' && stall === undefined;
}

/** An effect dwarfs another if it concerns more than this many times the messages. */
export const MANY_MORE = 10;

/** An effect that ranks below the first, although it keeps many more messages from being processed. */
export function findLargerEffect<Stated extends EffectMetrics>([worst, ...others]: readonly Stated[]):
  | Stated
  | undefined {
  return others.find(
    ({ level, count = 0 }) =>
      ['gone', 'unfinished', 'unprocessed'].includes(level) && count > (worst!.count ?? Infinity) * MANY_MORE,
  );
}

/** The effect that "Why" is about; undefined if there is none, or if it is about a metric that no effect states. */
export function findExplainedEffect({
  effects,
  explains = 0,
}: {
  readonly effects?: readonly StatedEffect[];
  readonly explains?: number | null;
}): StatedEffect | undefined {
  return explains === null ? undefined : effects?.[explains];
}
