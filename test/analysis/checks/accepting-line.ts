import { formatAcceptance } from '../../../sim/commands/survival/acceptance.ts';
import type { CheckedRunSummary } from '../../../sim/output/checks/accepting-line.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';

/** The `Accept` line for runs without `survives`; null if there is none. */
export function formatAcceptingLine(
  scenario: Scenario,
  checkedRuns: readonly CheckedRunSummary[],
): string | null {
  return formatAcceptance(scenario, { checkedRuns, checks: [], flows: undefined })?.line ?? null;
}
