/** Searches for the changes that would have prevented the problem of a run, and tests them with the same seed. */
import type { Scenario } from '../scenario/model.ts';
import type { SimulateOptions } from '../engine/scenario-run.ts';
import { simulate } from '../runner/simulate.ts';
import { type Pausing, finishWork } from '../fixes/trials/perform-steps.ts';
import type { NarratedRun, ScenarioRun } from '../output/scenario-run.ts';
import { describeRun, type SearchOutcome } from '../output/describe-run.ts';
import { type FixFinderOptions, findFixInSteps } from '../fixes/find-fix.ts';
import type { FoundFix } from '../fixes/found-fix.ts';
import { describeFix } from '../output/advice/describe-fix.ts';
import { focusDiagnosis } from '../analysis/diagnosis/focus-diagnosis.ts';
import type { RecoveryPlan } from '../analysis/result/recovery.ts';
import { describeRecoveryPlan } from '../output/recovery/describe-plan.ts';

export interface RemedyOptions extends Omit<FixFinderOptions, 'onRecovery'> {
  /** Gets the way out of a bad ending, before the search for a fix begins. */
  readonly onRecovery?: ((plan: RecoveryPlan) => void) | undefined;
  /** Gets the fix as data, for a caller that makes further runs with it. */
  readonly onFix?: (fix: FoundFix) => void;
  /** Function that runs a scenario; `simulate` if absent. */
  readonly runScenario?: (scenario: Scenario, options: SimulateOptions) => ScenarioRun;
}

/** Returns the run with its fix as `result.answer.do_this`. */
export function addRemedies(scenario: Scenario, run: ScenarioRun, options: RemedyOptions = {}): ScenarioRun {
  return finishWork(addRemediesInSteps(scenario, run, options));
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
  const search = yield* searchInSteps(scenario, run, options);
  return Object.keys(search).length === 0 ? run : describeRun(run, { search });
}

/** Returns what the search adds to the answer of the run. */
export function* searchInSteps(
  scenario: Scenario,
  run: NarratedRun,
  options: RemedyOptions = {},
): Pausing<SearchOutcome> {
  const { runScenario = simulate, onRecovery } = options;
  const fix = yield* findFixInSteps(
    scenario,
    focusOnCell(run),
    (changed, seed) => runScenario(changed, { seed }),
    {
      // The run of an added fault has steps and clients that the file lacks.
      ...(run.basis?.findings.cell && { check: null }),
      ...options,
      onRecovery: onRecovery && ((plan) => onRecovery(describeRecoveryPlan(plan))),
    },
  );
  if (fix) options.onFix?.(fix);
  return fix ? describeFix(fix) : {};
}

/** The fix for the run of one cell is for what has failed that cell, which need not be the run's worst problem. */
function focusOnCell(run: NarratedRun): NarratedRun {
  const failure = run.basis?.findings.cell?.failure;
  if (failure === undefined) return run;
  return { ...run, result: { ...run.result, diagnosis: focusDiagnosis(run.result.diagnosis, failure) } };
}
