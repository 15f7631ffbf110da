/** Decides which damage is large enough to be explained on the first screen, and to need a fix. */
import { SECOND_US } from '../../time.ts';
import { LONG_DELAY_US } from './ordering.ts';
import type { ScorecardColumn } from './scorecard-columns.ts';

/** Redeliveries and interrupted handlers are damage too, although they do not rank runs. */
export type DamageMeasure = ScorecardColumn | 'redelivered' | 'interrupted';

/** Fewer messages than this are the ordinary price of a reconnect. */
export const SEVERAL_MESSAGES = 5;

const THRESHOLDS: Readonly<Partial<Record<DamageMeasure, number>>> = {
  lost: 1,
  stuck: 1,
  not_recovered: 1,
  ends: 1,
  outage: LONG_DELAY_US / SECOND_US,
};

/** `size` is a count, or seconds for an outage. `hasFailed` is true if an expectation fails on this measure. */
export function isSubstantial(measure: DamageMeasure, size: number, hasFailed = false): boolean {
  return size > 0 && (hasFailed || size >= (THRESHOLDS[measure] ?? SEVERAL_MESSAGES));
}

/** Any failover refuses or repeats a few messages. Up to this share, they need no explanation. */
export const FEW_SHARE = 0.05;

/** Up to this many queues with the same cause are reported one by one; more are reported as a group. */
export const QUEUES_NAMED_MAX = 3;
