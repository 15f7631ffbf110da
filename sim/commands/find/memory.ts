/** Results of experiments as plain data, which can be stored in a file. */
import type { CheckedExpectation } from '../../analysis/result/checked-expectation.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import type { CountedProblem } from './counted-problem.ts';

export interface ExperimentResult {
  /** Worst first. */
  readonly problems: readonly CountedProblem[];
  /** Rules and kinds of events that this run has and the run without faults does not have. */
  readonly reached: readonly string[];
}

/** Rules that processes applied in a run, and kinds of events of its nodes, queues and clients. */
export function listReached({ result }: ScenarioRun): readonly string[] {
  return [...new Set([...result.rules, ...result.timeline.map(({ event }) => event)])];
}

/** Results of experiments that ran earlier or in another process. Experiments are numbered from 0. */
export interface Memory {
  /** True if this process runs the experiment when its result is unknown. */
  isMine(nth: number): boolean;
  /**
   * The result of an experiment. Null: its cluster could not form; undefined: the result is unknown. `checks` are those
   * of the run without faults, by which the expectations in an earlier release's results are identified.
   */
  recall(nth: number, checks: readonly CheckedExpectation[]): ExperimentResult | null | undefined;
  /** Stores a result. `chosen` describes an experiment that was chosen because of earlier results. */
  keep(nth: number, seen: ExperimentResult | null, chosen?: FaultTimes): void;
  /** Chosen experiments in the order of their numbers. Only set when no more experiments are run. */
  readonly made?: readonly { readonly nth: number; readonly chosen: FaultTimes }[];
}

/** The faults of an experiment: their ids and start times. */
export type FaultTimes = readonly (readonly [id: string, atUs: number])[];
