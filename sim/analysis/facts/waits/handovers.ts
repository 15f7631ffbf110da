/**
 * Finds when a queue has no consumer because of the scenario: from the `stop` of one until the `start` of the next, if
 * any.
 */
import type { Workload } from '../../../scenario/model.ts';
import { SHORT_WAIT_US } from '../messages/accounts.ts';
import { type GapSpan, mergeWindows } from '../messages/gap-meter.ts';

/** Messages that a subscriber never processed. The span is from when the first was due until the last was. */
export interface LeftMessages extends GapSpan {
  /** They are still queued at the end. */
  readonly isQueued: boolean;
}

export function listHandovers(consumers: readonly Workload[]): readonly GapSpan[] {
  const running = mergeWindows(consumers.map(findLifetime));
  return running.slice(1).map((next, nth) => ({ fromUs: running[nth]!.untilUs, untilUs: next.fromUs }));
}

/**
 * Finds since when messages have waited for a consumer that stopped at `stopUs`; null if none waits. Messages that were
 * only in flight do not count, because a publisher and its consumer often end an experiment together.
 */
export function findDesertionUs(
  left: readonly LeftMessages[],
  stopUs: number,
  workUs: number,
): number | null {
  const waiting = left.filter(
    ({ fromUs, untilUs, isQueued }) =>
      untilUs > stopUs || (isQueued && stopUs - fromUs >= SHORT_WAIT_US + workUs),
  );
  const firstUs = waiting.reduce((first, { fromUs }) => Math.min(first, fromUs), Infinity);
  return waiting.length === 0 ? null : Math.max(stopUs, firstUs);
}

export function findLifetime({ startUs, stopUs }: Workload): GapSpan {
  return { fromUs: startUs, untilUs: stopUs ?? Infinity };
}
