/** Counts of messages for the result: one set for the run, one for each workload and one for each queue. */
import { messageMetrics, type MessageMetric } from '../../scenario/results.ts';
import type { MessageMetrics } from './result.ts';

export type Counts = Record<MessageMetric, number>;

/** V8 turns an object that gains this many keys one by one into a hash table. Copies of this one stay compact. */
const ZERO_COUNTS = Object.fromEntries(messageMetrics.map((metric) => [metric, 0])) as Counts;

/** All metrics at zero, in the contract's order (which is the order of the JSON). */
export function createZeroCounts(): Counts {
  return { ...ZERO_COUNTS };
}

/** Adds `more` to `counts`, metric by metric. */
export function addCounts(counts: Counts, more: MessageMetrics): void {
  for (const metric of messageMetrics) counts[metric] += more[metric];
}

/** The number of messages that queues discarded as configured. Dead-lettered messages are not among them. */
export function countDropped(messages: MessageMetrics): number {
  const { dropped_by_limit: byLength, dropped_by_delivery_limit: byDeliveries } = messages;
  return byLength + byDeliveries + messages.expired + messages.rejected + messages.purged;
}

/** Counts of distinct messages that the metrics only approximate, because these count a message once for each queue. */
export interface DistinctCounts {
  readonly duplicated?: number | undefined;
  readonly waiting?: number;
}
