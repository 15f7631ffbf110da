import { simulate } from '../../runner/simulate.ts';
import { selectCritical } from '../../runs/setup-risks.ts';
import { offerFixedRun } from '../../commands/run/fixed-run.ts';
import { addRemedies, type RemedyOptions } from '../../commands/with-remedies.ts';
import type { Scenario } from '../../scenario/model.ts';
import { findSetupRisks } from '../../tools/rules/setup-risks.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';

/** Searches for a fix as `watership run` does, with the rules of `audit` in its gate. */
export function findFix(scenario: Scenario, run: ScenarioRun, options: RemedyOptions = {}): ScenarioRun {
  const listFindings = (changed: Scenario) => selectCritical(findSetupRisks(changed));
  const advised = addRemedies(scenario, run, { listFindings, ...options });
  return offerFixedRun(scenario, advised, simulate);
}
