/** The search for a fix as `watership run` makes it, with the rules of `audit` in its gate. */
import type { ScenarioRun } from '../../core/engine/scenario-run.ts';
import { simulate } from '../../core/engine/simulate.ts';
import { offerFixedRun } from '../../core/features/run/fixed-run.ts';
import { addRemedies, type RemedyOptions } from '../../core/fixes/with-remedies.ts';
import type { Scenario } from '../../core/scenario/model.ts';
import { warnOfUnknownOptions } from '../../core/inputs/check-arguments.ts';
import { selectCritical } from '../../core/experiments/setup-risks.ts';
import { findSetupRisks } from '../../tools/review/rules/setup-risks.ts';

/**
 * Returns the run with `result.remedies`, the changes that prevent its worst impacts, and with the best one as
 * `result.answer.do_this`. The best is also tested against variations of the fault (`do_this.checks`) and against other
 * failures (`do_this.safety`). A run in which every message was processed without a long wait is returned unchanged.
 */
export function findFix(scenario: Scenario, run: ScenarioRun, options: RemedyOptions = {}): ScenarioRun {
  warnOfUnknownOptions('findFix', options, {
    command: true,
    onProgress: true,
    onRunsLeft: true,
    runScenario: true,
    representatives: true,
    proposed: true,
    goal: true,
    undo: true,
    effort: true,
    variationsMax: true,
    madeTrials: true,
    listFindings: true,
    countRisks: true,
    onlyPrevention: true,
    hasRecovery: true,
    onRecovery: true,
    omitsDetails: true,
  });
  const listFindings = (changed: Scenario) => selectCritical(findSetupRisks(changed));
  const advised = addRemedies(scenario, run, { listFindings, ...options });
  return offerFixedRun(scenario, advised, simulate);
}
