/**
 * How a decision asks for runs. It yields a round of scenarios, and resumes when each has its run. Where they are made
 * is up to sim/runner. Types only.
 */
import type { AnalysedRun } from '../engine/scenario-run.ts';
import type { Scenario } from '../scenario/model.ts';

export interface AnalysedRound<Output = AnalysedRun> {
  /** Scenarios of the round. Each runs with its own seed, unless `getSeed` names another. */
  readonly scenarios: readonly Scenario[];
  getSeed?(nth: number): number;
  /** Called for each experiment in order. `run` is null if the cluster could not form or the engine failed. */
  onRun(nth: number, run: Output | null): void;
  /** If true, an experiment without output ends the feature with its error. */
  readonly isRequired?: boolean;
  /**
   * The text of an experiment's file, to reproduce a failure of the engine. Absent if the scenario is a file already.
   */
  getText?(nth: number): string;
}

export type AnalysedRounds<Result, Output = AnalysedRun> = Generator<AnalysedRound<Output>, Result, void>;
