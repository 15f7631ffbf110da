/** What a scenario still expects when its faults are varied. */
import { findHazardsOfColumns } from '../../analysis/problems/unavoidable-hazards.ts';
import { keepRule } from '../../analysis/checks/passing-rule.ts';
import { omitBans, openExactLimits, selectUpperLimits } from '../../analysis/checks/upper-limits.ts';
import type { ExpectBlock, Expectations, Scenario } from '../../scenario/model.ts';
import { type CheckedExpectation, listCheckedColumns } from '../../analysis/result/checked-expectation.ts';
import { toHazardBlock } from '../../analysis/checks/expectations.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import { describeRun, getStatedVerdict } from '../../output/describe-run.ts';
import { excuseChecks } from '../../analysis/checks/stated-verdict.ts';

/** Null if no expectation holds for other faults. */
export function keepUpperLimits(expect: Expectations): Expectations | null {
  const { line, guarantee } = expect;
  const hasLimits = Object.values(selectUpperLimits(expect)).some(({ length }) => length > 0);
  if (!hasLimits && guarantee === undefined && expect.otherDamage === 'any') return null;
  return {
    ...openExactLimits(expect),
    line,
    ...(guarantee && { guarantee }),
    ...keepRule(expect),
    at: [],
    timeline: [],
    anyOf: expect.anyOf.map(keepLimitsOfAlternative),
    namingBlocks: listNamingBlocks(expect).map(omitBans),
    allReached: false,
    sometimes: null,
  };
}

/** An alternative still limits its damage from above. Its other conditions describe the run as written. */
function keepLimitsOfAlternative(block: ExpectBlock): ExpectBlock {
  const { line, guarantee } = block;
  return { ...selectUpperLimits(block), line, ...(guarantee && { guarantee }), at: [], timeline: [] };
}

/** Damage that the scenario names stays named, however much of it there is, and whichever block a run matches. */
function listNamingBlocks(expect: Expectations): readonly ExpectBlock[] {
  const { anyOf, sometimes, otherSometimes = [], hazard } = expect;
  return [
    expect,
    ...anyOf,
    ...(sometimes === null ? [] : [sometimes]),
    ...otherSometimes,
    ...(hazard?.here === true ? [toHazardBlock(hazard)] : []),
  ];
}

/** The run without the failures that the scenario's `accept` covers, and the names that it needed. */
export function waiveAcceptedHazards(
  { expect }: Scenario,
  run: ScenarioRun,
): { readonly run: ScenarioRun; readonly accepted: readonly string[] } {
  const { result, judgement } = run;
  const names = expect?.survival?.accepted ?? [];
  const waived = judgement.checked.flatMap((check) => {
    const { held, key } = check;
    const hazards = held ? [] : findHazardsOfColumns(run, listCheckedColumns(check));
    return hazards.length > 0 && hazards.every((name) => names.includes(name)) ? { key, hazards } : [];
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
