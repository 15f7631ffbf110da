/** What a scenario still expects when its faults are varied. */
import {
  findHazardsOfColumns,
  isUpperLimit,
  keepStrictLimits,
  satisfies,
} from '../../analysis/verdict/index.ts';
import type { Expectations, MetricExpectation, Scenario } from '../../scenario/model.ts';
import type { ScenarioRun } from '../../experiments/engine-types.ts';
import { listCheckedColumns } from '../../analysis/result/checked-expectation.ts';

/** Times, events and exact counts were written for the fault as it is. Null if nothing else is expected. */
export function keepUpperLimits(expect: Expectations): Expectations | null {
  const isZero = ({ bounds }: MetricExpectation): boolean =>
    bounds.every(({ comparison, than }) => comparison === '=' && than === 0);
  const scorecard = (expect.scorecard ?? []).filter(isUpperLimit);
  const services = (expect.services ?? []).filter(({ bounds }) =>
    bounds.every((bound) => satisfies(0, bound)),
  );
  const messages = expect.messages.filter(isZero);
  const work = (expect.work ?? []).map((each) => ({ ...each, figures: each.figures.filter(isZero) }));
  const { line, guarantee } = expect;
  const count =
    scorecard.length +
    services.length +
    messages.length +
    work.flatMap(({ figures: metrics }) => metrics).length;
  if (count === 0 && guarantee === undefined && expect.strictness === undefined) return null;
  const none = { availability: [], workloads: [], queues: [], at: [], timeline: [], anyOf: [] };
  return {
    ...none,
    line,
    scorecard,
    services,
    messages,
    work,
    ...(guarantee && { guarantee }),
    ...keepStrictLimits(expect),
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
