/** `--fault`: one fault of `survives` in place of a scenario's steps. */
import { listSurvivalScopes } from '../../faults/selections/survives.ts';
import { reread } from '../../fixes/edits/reread.ts';
import type { Scenario } from '../../scenario/model.ts';
import { findFaultScope } from '../../scenario/results.ts';
import { planCell } from '../survival/index.ts';

/** Throws UsageError if the scenario has no such fault. */
export function planFault(scenario: Scenario, id: string): ReturnType<typeof planCell> {
  const scope = findFaultScope(id.split(':')[0]!);
  const isExpected = listSurvivalScopes(scenario).includes(scope);
  const value = [...listSurvivalScopes(scenario), scope];
  return planCell(isExpected ? scenario : reread(scenario, [{ path: 'expect.survives', value }]), id);
}
