import type { SimulateOptions } from '../../engine/scenario-run.ts';
import { simulate as simulateRun } from '../../runner/simulate.ts';
import { pickKnownOptions } from '../../inputs/check-arguments.ts';
import type { Scenario } from '../../scenario/model.ts';
import { type LibraryRun, toLibraryRun } from './library-run.ts';

export interface LibraryRunOptions extends SimulateOptions {
  /** Adds to the result what `--details` adds. */
  readonly details?: boolean;
}

/**
 * Runs a scenario with one seed to its verdict, synchronously. The same scenario and seed yield the same run on every
 * machine. Throws TypeError if `scenario` is no scenario, RangeError if the seed is no whole number, ScenarioError if
 * the cluster of the scenario cannot form or cannot fit the heap, and InvariantError (or any other error) only for bugs
 * in Watership.
 */
export function simulate(scenario: Scenario, options: LibraryRunOptions = {}): LibraryRun {
  const { details, ...known } = pickKnownOptions('simulate', options, {
    seed: true,
    details: true,
    fastForward: true,
    forReport: true,
    onTraceLine: true,
    onProgress: true,
  });
  const run = simulateRun(scenario, known);
  return toLibraryRun(run, run.outcomes, details);
}
