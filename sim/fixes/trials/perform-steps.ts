/** Drives a search: the search is a generator that yields the runs that it needs, and this file makes them. */
import { ScenarioError } from '../../scenario/problem.ts';
import { tryIfValid } from '../edits/change.ts';
import {
  type BatchRuns,
  type ScenarioRunner,
  type Steps,
  type TrialBatch,
  type Trials,
  type TriedRun,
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
    runner.onProgress?.(trials.progress);
    step = steps.next(yield* performBatch(step.value, runner));
  }
  return step.value;
}

export function* performBatch(batch: TrialBatch, runner: ScenarioRunner): Pausing<BatchRuns> {
  const runs = [...((yield batch) ?? [])];
  for (const changed of batch.scenarios.slice(runs.length)) {
    runs.push(toTriedRun(tryIfValid(() => runner.run(changed, changed.seed))));
    yield;
  }
  return runs;
}

/**
 * Awaits a run with which a caller answers a batch. Unlike a run that the search makes itself, it lets the event loop
 * turn, which SIGTERM needs. Null if its cluster cannot form.
 */
export async function awaitTrial(run: Promise<TriedRun>): Promise<TriedRun | null> {
  try {
    return toTriedRun(await run);
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
}

/** Does the work without a pause, so that it makes all of its runs itself. */
export function finishWork<Result>(work: Pausing<Result>): Result {
  for (;;) {
    const { done, value } = work.next();
    if (done === true) return value;
  }
}
