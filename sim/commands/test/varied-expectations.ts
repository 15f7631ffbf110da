/** What a scenario still expects when its faults are varied. */
import { findHazardsOfColumns } from '../../analysis/problems/unavoidable-hazards.ts';
import { keepRule } from '../../analysis/checks/passing-rule.ts';
import { selectUpperLimits, openExactLimits } from '../../analysis/checks/upper-limits.ts';
import type { Expectations, Scenario } from '../../scenario/model.ts';
import type { ScenarioRun } from '../../runs/engine-types.ts';
import { listCheckedColumns } from '../../analysis/result/checked-expectation.ts';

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
    anyOf: [],
    allReached: false,
    sometimes: null,
  };
}

/** The run without the failures that the scenario's `accept` covers, and the names that it needed. */
export function waiveAcceptedHazards(
  { expect }: Scenario,
  run: ScenarioRun,
): { readonly run: ScenarioRun; readonly accepted: readonly string[] } {
  const { result, judgement } = run;
  const names = expect?.survival?.accepted ?? [];
  const waived = judgement.checked.flatMap((check) => {
    const { held, expected } = check;
    const hazards = held ? [] : findHazardsOfColumns(run, listCheckedColumns(check));
    return hazards.length > 0 && hazards.every((name) => names.includes(name)) ? { expected, hazards } : [];
  });
  if (waived.length === 0 || result.verdict === 'unknown') return { run, accepted: [] };
  const isInForce = ({ expected }: { readonly expected: string }): boolean =>
    !waived.some((each) => each.expected === expected);
  const failures = result.failures.filter(isInForce);
  return {
    run: {
      ...run,
      result: { ...result, failures, verdict: failures.length === 0 ? 'passed' : 'failed' },
      judgement: {
        ...judgement,
        checked: judgement.checked.filter(isInForce),
        failures: judgement.failures.filter(isInForce),
      },
    },
    accepted: [...new Set(waived.flatMap(({ hazards }) => hazards))],
  };
}
