/** Ranks the levels of damage that headlines and sentences distinguish. */
import { type ProblemKind, rankKind } from './problem-order.ts';

/**
 * How jobs ended, and the kind of problem whose place that takes in the one order. `gone`: they vanished. `unfinished`:
 * they would never finish. `unprocessed`: good work was parked or refused. `delayed`: clients or jobs waited long.
 * `repeated`: they were processed more than once. `contained`: poison messages were parked, which is the best that can
 * happen to them, or the scenario has a queue without consumers, whatever fails.
 */
const LEVELS = {
  gone: 'lost',
  unfinished: 'stuck',
  unprocessed: 'parked',
  delayed: 'wait',
  repeated: 'duplicates',
  contained: 'redelivered',
  none: null,
} as const satisfies Record<string, ProblemKind | null>;
export type DamageLevel = keyof typeof LEVELS;

/** Negative if `a` is worse. */
export function compareLevels(a: DamageLevel, b: DamageLevel): number {
  return rankKind(LEVELS[a]) - rankKind(LEVELS[b]);
}
