/** Makes the runs that a search asks for. */
import { tryIfValid } from '../edits/change.ts';
import {
  type BatchRuns,
  type ScenarioRunner,
  type Steps,
  type TrialBatch,
  type Trials,
  toTriedRun,
} from './trials.ts';

/**
 * Work that pauses after each run, so that the caller can do other things. It first yields each batch, and makes its
 * runs itself unless the caller answers with them.
 */
export type Pausing<Result> = Generator<TrialBatch | undefined, Result, BatchRuns | undefined>;

export function* performSteps<Result>(
  steps: Steps<Result>,
  trials: Trials,
  runner: ScenarioRunner,
): Pausing<Result> {
  let step = steps.next();
  while (step.done !== true) {
    const { value: batch } = step;
    runner.onRunsLeft?.(trials.countRunsLeft());
    const runs = [...((yield batch) ?? [])];
    for (const changed of batch.scenarios.slice(runs.length)) {
      runs.push(toTriedRun(tryIfValid(() => runner.run(changed, changed.seed))));
      yield;
    }
    step = steps.next(runs);
  }
  return step.value;
}
