/** Tests a fix that a command already knows, in the same way as the search for a fix tests its own candidates. */
import type { Scenario } from '../scenario/model.ts';
import type { Change } from './edits/change.ts';
import { createEdit } from './edits/edit.ts';
import { createReader } from './edits/reread.ts';
import { type TriedRun, Trials } from './trials/trials.ts';
import { isWorseRun } from './search/compare.ts';
import { measureTotals } from './search/sizes.ts';
import { makeAction } from './edits/edit-kinds.ts';

interface FixOutcome {
  readonly run: TriedRun;
  /** True if the most serious damage that differs is worse with the fix. */
  readonly isWorse: boolean;
}

/**
 * Runs the scenario with the given changes. Returns null if they are invalid or change nothing, or if the run does not
 * end within its limits.
 */
export async function testGivenFix(
  scenario: Scenario,
  run: TriedRun,
  changes: readonly Change[],
  simulate: (fixed: Scenario) => Promise<TriedRun>,
): Promise<FixOutcome | null> {
  const trials = new Trials(scenario, run, createReader(scenario));
  const steps = trials.test([createEdit({ action: makeAction('given'), changes })]);
  let step = steps.next();
  while (step.done !== true) step = steps.next([await simulate(step.value.scenarios[0]!)]);
  const trial = step.value;
  if (trial === null || trial.run === run) return null;
  const isWorse = isWorseRun(measureTotals(run.result), measureTotals(trial.run.result, run.result));
  return { run: trial.run, isWorse };
}
