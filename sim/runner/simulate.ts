/** Runs scenarios with the engine and the version of this package. */
import { isScenario } from '../scenario/is-scenario.ts';
import type { Scenario } from '../scenario/model.ts';
import { readPackageVersion } from '../engine/package.ts';
import type { RunOptions } from '../engine/scenario-run.ts';
import { runToVerdict, simulateInSlices as inSlicesAs } from '../engine/run-to-verdict.ts';
import { requireHeap } from '../engine/heap-check.ts';
import { isHeapNearlyFull } from '../engine/heap-watch.ts';
import type { RunWithHistory } from '../output/scenario-run.ts';
import { createNarrator } from '../output/narrate-run.ts';

/** Runs a scenario with one seed to its verdict. `app/api/simulate.ts` lists what it throws. */
export function simulate(scenario: Scenario, options: RunOptions = {}): RunWithHistory {
  // TypeScript prevents this mistake, but callers in JavaScript can make it.
  if (!isScenario(scenario))
    throw new TypeError('simulate takes one scenario, from loadScenario(FILE) or defineScenario({ ... })');
  requireHeap(scenario);
  return runToVerdict(createNarrator(readPackageVersion()), scenario, {
    isOutOfMemory: isHeapNearlyFull,
    ...options,
  });
}

/**
 * Makes the same run as `simulate`, and asks `isInterrupted` now and then. The result of an interrupted run says what
 * is known so far.
 */
export async function simulateInSlices(
  scenario: Scenario,
  options: RunOptions,
  isInterrupted: () => Promise<boolean>,
): Promise<RunWithHistory> {
  requireHeap(scenario);
  return inSlicesAs(
    createNarrator(readPackageVersion()),
    scenario,
    { isOutOfMemory: isHeapNearlyFull, ...options },
    isInterrupted,
  );
}
