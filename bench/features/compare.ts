/** Compares a real run with seeds, queue by queue. A queue agrees if one seed has exactly its real counts. */
import { isDeepStrictEqual } from 'node:util';
import { simulate } from '../../sim/runner/simulate.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { delayCommands } from './commands.ts';
import { countByQueue, countMissing, type FeatureCounts, type RealFeatureRun } from './counts.ts';

export const FEATURE_SEEDS = 8;

export interface DifferingQueue {
  readonly queue: string;
  readonly real: FeatureCounts;
  readonly simulated: readonly FeatureCounts[];
}

export function findDifferingQueues(
  scenario: Scenario,
  run: RealFeatureRun,
  seeds = FEATURE_SEEDS,
): readonly DifferingQueue[] {
  const asRun = delayCommands(scenario, run.command_ends_ms);
  let open = Object.entries(run.queues).map(([queue, real]): DifferingQueue => ({
    queue,
    real,
    simulated: [],
  }));
  for (let seed = 1; seed <= seeds && open.length > 0; seed += 1) {
    const { result } = simulate(asRun, { seed });
    const counts = countByQueue(scenario, result.by_workload, result.by_queue);
    open = open
      .filter(({ queue, real }) => !isDeepStrictEqual(real, counts[queue]))
      .map(({ queue, real, simulated }) => ({ queue, real, simulated: [...simulated, counts[queue]!] }));
  }
  return open;
}

/** True if more confirmed messages went missing in the real run than in any seed. */
export function hidesLoss({ real, simulated }: DifferingQueue): boolean {
  return simulated.every((counts) => countMissing(counts) < countMissing(real));
}
