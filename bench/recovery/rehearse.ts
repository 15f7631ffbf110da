/** Recoveries without the search for a fix. */
import { simulate } from '../../sim/runner/simulate.ts';
import { tryIfValid } from '../../sim/fixes/edits/change.ts';
import { createReader } from '../../sim/fixes/edits/reread.ts';
import { prepareRehearsals, type Rehearsals } from '../../sim/fixes/recovery/rehearsal.ts';
import { type Steps, Trials, type TriedRun } from '../../sim/fixes/trials/trials.ts';
import type { Scenario } from '../../sim/scenario/model.ts';

export function performTrials<Result>(
  steps: Steps<Result>,
  run: (scenario: Scenario) => TriedRun = simulate,
): Result {
  let step = steps.next();
  while (step.done !== true)
    step = steps.next(step.value.scenarios.map((each) => tryIfValid(() => run(each))));
  return step.value;
}

export function openRehearsals(scenario: Scenario): Rehearsals {
  return performTrials(prepareRehearsals(new Trials(scenario, simulate(scenario), createReader(scenario))))!;
}
