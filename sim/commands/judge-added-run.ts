/** Judges a run that a check adds to its own seeds. */
import { findAcceptedHazards } from '../analysis/problems/unavoidable-hazards.ts';
import type { Scenario } from '../scenario/model.ts';
import type { CheckedExpectation } from '../analysis/result/checked-expectation.ts';
import type { ScenarioRun } from '../output/scenario-run.ts';
import { describeRun, getStatedVerdict } from '../output/describe-run.ts';
import { excuseChecks } from '../analysis/checks/stated-verdict.ts';

/** The run without the failures that the scenario's `accept` covers, and the names that it needed. */
export function waiveAcceptedHazards(
  { expect }: Scenario,
  run: ScenarioRun,
): { readonly run: ScenarioRun; readonly accepted: readonly string[] } {
  const { result, judgement } = run;
  const waived = judgement.checked.flatMap((check) => {
    const hazards = check.held ? [] : findAcceptedHazards(run, check, expect);
    return hazards.length > 0 ? { key: check.key, hazards } : [];
  });
  if (waived.length === 0 || result.verdict === 'unknown') return { run, accepted: [] };
  const rejudged = excuseChecks(
    getStatedVerdict(run),
    waived.map(({ key }) => key),
  );
  return {
    run: describeRun(run, { rejudged }),
    accepted: [...new Set(waived.flatMap(({ hazards }) => hazards))],
  };
}

/** An added run fails only by these. One that hit a limit, or in which a step did not happen, proves nothing. */
export function listBrokenChecks({ result, judgement }: ScenarioRun): readonly CheckedExpectation[] {
  return result.verdict === 'unknown' ? [] : judgement.checked.filter(({ held }) => !held);
}
