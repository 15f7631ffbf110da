/** Interface between the runner and the engine: types only, which do not load the engine. */
import type { Scenario } from '../scenario/model.ts';
import type { RunOptions as EngineOptions } from '../engine/scenario-run.ts';
import type { RunWithHistory } from '../output/scenario-run.ts';

export type SeededRunOptions = EngineOptions & { readonly seed: number };

export interface Simulate {
  /** Runs a scenario to its verdict. Throws ScenarioError, and any other error only for bugs in Watership. */
  (scenario: Scenario, options: SeededRunOptions): RunWithHistory;
  /** Makes the same run, and asks `isInterrupted` now and then. The result says what is known so far. */
  readonly inSlices?: (
    scenario: Scenario,
    options: SeededRunOptions,
    isInterrupted: () => Promise<boolean>,
  ) => Promise<RunWithHistory>;
}
