/** Searches for the changes that would have prevented the problem of a run, and tests them with the same seed. */
import type { RereadOptions } from '../fixes/edits/change.ts';
import { createReader } from '../fixes/edits/reread.ts';
import type { Scenario } from '../scenario/model.ts';
import type { SimulateOptions } from '../engine/scenario-run.ts';
import { simulate } from '../runner/simulate.ts';
import type { Representatives } from '../fixes/edits/representatives.ts';
import { cureRun } from '../fixes/cure-run.ts';
import type { ScenarioRunner } from '../fixes/trials/trials.ts';
import type { Pausing } from '../fixes/trials/perform-steps.ts';
import type { FixSearchOptions } from '../fixes/search-request.ts';
import { keepOneOfEachClass } from '../fixes/large-clusters/groups.ts';
import type { ScenarioRun } from '../output/scenario-run.ts';
import { describeRun } from '../output/describe-run.ts';

export interface RemedyOptions extends FixSearchOptions {
  /** Returns the command that repeats the run with a change, for people to copy. */
  readonly command?: (reading: RereadOptions, seed?: number) => string;
  /** Called before each trial with about the most runs that can follow it. */
  readonly onRunsLeft?: (runs: number) => void;
  /** Function that runs a scenario; `simulate` if absent. */
  readonly runScenario?: (scenario: Scenario, options: SimulateOptions) => ScenarioRun;
  /** For Watership's own search, whose scenario has already been reduced to these representatives. */
  readonly representatives?: Representatives | undefined;
}

/** Returns the run with its fix as `result.answer.do_this`. */
export function addRemedies(scenario: Scenario, run: ScenarioRun, options: RemedyOptions = {}): ScenarioRun {
  const steps = addRemediesInSteps(scenario, run, options);
  for (;;) {
    const { done, value } = steps.next();
    if (done === true) return value;
  }
}

/**
 * Like `addRemedies`, but pauses after each trial, so that the caller can do other work. The returned run has
 * the new answer in its result and its report. Without advice, the run is returned as it is.
 */
export function* addRemediesInSteps(
  scenario: Scenario,
  run: ScenarioRun,
  options: RemedyOptions = {},
): Pausing<ScenarioRun> {
  const { command = () => '', runScenario = simulate } = options;
  const { seed } = run.result;
  const createRunner = (searched: Scenario): ScenarioRunner => ({
    read: createReader(searched),
    run: (changed, own = seed) => runScenario(changed, { seed: own }),
    command,
    onRunsLeft: options.onRunsLeft,
    representatives: options.representatives,
  });
  const tools = { createRunner, keepQueues: keepOneOfEachClass };
  const search = yield* cureRun(scenario, run, tools, options);
  return Object.keys(search).length === 0 ? run : describeRun(run, { search });
}
