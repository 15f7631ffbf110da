/**
 * The end of a time budget. Looking at the clock between runs is not enough: with a large cluster, reading it, forming
 * it, planning the experiments or analysing one run can each take longer than the whole budget.
 */
import { Deadline } from '../../runner/deadline.ts';
import { AbandonedRun } from '../../runner/executor.ts';
import type { Rounds } from '../../runner/rounds.ts';
import { type FeatureOptions, getClock } from '../../runner/runner.ts';

export function startDeadline(afterMs: number, options: FeatureOptions = {}): Deadline {
  return new Deadline(afterMs, new AbandonedRun(), getClock(options), options.host?.runFor);
}

/** Null if the deadline abandons the work. */
export function tryInTime<Result>(deadline: Deadline | undefined, work: () => Result): Result | null {
  try {
    return deadline === undefined ? work() : deadline.enforce(work);
  } catch (error) {
    if (error instanceof AbandonedRun) return null;
    throw error;
  }
}

/** Lets the deadline abandon the runs of the rounds at any point. */
export function* guardRuns<Result, Output>(
  rounds: Rounds<Result, Output>,
  deadline: Deadline | undefined,
): Rounds<Result, Output> {
  if (deadline === undefined) return yield* rounds;
  for (;;) {
    const { done, value: round } = rounds.next();
    if (done === true) return round;
    yield {
      ...round,
      guardStep: (work) => deadline.enforce(work),
      isEnough: () => deadline.hasExpired || round.isEnough?.() === true,
    };
  }
}

/** Lets the deadline abandon the work between the rounds, and then returns null. */
export function* guardPlanning<Result, Output>(
  rounds: Rounds<Result, Output>,
  deadline: Deadline | undefined,
): Rounds<Result | null, Output> {
  if (deadline === undefined) return yield* rounds;
  for (;;) {
    const step = tryInTime(deadline, () => rounds.next());
    if (step === null) return null;
    if (step.done === true) return step.value;
    yield step.value;
  }
}
