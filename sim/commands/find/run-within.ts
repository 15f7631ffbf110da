/** Keeps the fault-free run of a search within a time budget. */
import { AbandonedRun } from '../../runner/executor.ts';
import type { Scenario } from '../../scenario/model.ts';

/** A run is slow until the engine has been optimised, so its pace says little before this time. */
const WARM_UP_MS = 1_500;

/** Null once the time is up, or as soon as the pace of the run shows that its traffic will not end in time. */
export function runWithin<Run>(
  { workloads }: Scenario,
  getLeftMs: () => number,
  run: (onProgress: (timeUs: number) => void) => Run,
): Run | null {
  const trafficUs = Math.max(0, ...workloads.map(({ stopUs }) => stopUs ?? 0));
  let first: { readonly timeUs: number; readonly leftMs: number } | undefined;
  try {
    return run((timeUs) => {
      const leftMs = getLeftMs();
      if (leftMs === Infinity) return;
      first ??= { timeUs, leftMs };
      const spentMs = first.leftMs - leftMs;
      const hasPace = spentMs > WARM_UP_MS && timeUs > first.timeUs;
      const neededMs = hasPace ? (spentMs * (trafficUs - timeUs)) / (timeUs - first.timeUs) : 0;
      if (leftMs <= Math.max(0, neededMs)) throw new AbandonedRun();
    });
  } catch (error) {
    if (error instanceof AbandonedRun) return null;
    throw error;
  }
}
