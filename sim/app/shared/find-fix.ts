import type { ScenarioRun } from '../../core/engine/scenario-run.ts';
import { simulate } from '../../core/engine/simulate.ts';
import { selectCritical } from '../../core/experiments/setup-risks.ts';
import { offerFixedRun } from '../../core/features/run/fixed-run.ts';
import { addRemedies, type RemedyOptions } from '../../core/fixes/with-remedies.ts';
import type { Scenario } from '../../core/scenario/model.ts';
import { findSetupRisks } from '../../tools/review/rules/setup-risks.ts';

/** Searches for a fix as `watership run` does, with the rules of `audit` in its gate. */
export function findFix(scenario: Scenario, run: ScenarioRun, options: RemedyOptions = {}): ScenarioRun {
  const listFindings = (changed: Scenario) => selectCritical(findSetupRisks(changed));
  const advised = addRemedies(scenario, run, { listFindings, ...options });
  return offerFixedRun(scenario, advised, simulate);
}
