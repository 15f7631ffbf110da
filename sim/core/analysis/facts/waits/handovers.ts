/** The gaps between the `stop` of one consumer and the `start` of the next, in which their queue has none. */
import type { Workload } from '../../../scenario/model.ts';
import { type GapSpan, mergeWindows } from '../messages/gap-meter.ts';

export function listHandovers(consumers: readonly Workload[]): readonly GapSpan[] {
  const running = mergeWindows(consumers.map(findLifetime));
  return running.slice(1).map((next, nth) => ({ fromUs: running[nth]!.untilUs, untilUs: next.fromUs }));
}

export function findLifetime({ startUs, stopUs }: Workload): GapSpan {
  return { fromUs: startUs, untilUs: stopUs ?? Infinity };
}
