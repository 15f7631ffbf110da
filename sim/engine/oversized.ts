/** Refuses a scenario that would take many minutes, only to stop without a verdict. Every command that judges asks. */
import { formatNumber, formatSeconds } from '../text/phrases.ts';
import type { Scenario } from '../scenario/model.ts';
import { createProblem, ScenarioError } from '../scenario/problem.ts';
import {
  computePlannedEndUs,
  countPlannedMessages,
  maySendFewerThanPlanned,
} from '../scenario/queries/planned-size.ts';
import { isOriginator } from '../scenario/workload-roles.ts';
import { SECOND_US } from '../time.ts';
import { hasOwnLimits, requireHeap } from './heap-check.ts';
import { isFastForwarded, mayFastForward } from './size-limits.ts';

interface Excess {
  readonly line: number;
  readonly reason: string;
  readonly hint: string;
}

/** Throws ScenarioError if one of the cells cannot fit into the heap, or if none can end within the default limits. */
export function refuseOversized(cells: readonly Scenario[]): void {
  const [first] = cells;
  if (first !== undefined && cells.every((each) => findExcess(each) !== null)) {
    const { line, reason, hint } = findExcess(first)!;
    const problem = createProblem(first.source, line, `the run would stop without a verdict: ${reason}`);
    throw new ScenarioError([{ ...problem, hint }]);
  }
  for (const each of cells) requireHeap(each);
}

function findExcess(scenario: Scenario): Excess | null {
  const excess = findTimeExcess(scenario) ?? findMessageExcess(scenario);
  return excess === null || hasOwnLimits(scenario) ? null : excess;
}

function findTimeExcess(scenario: Scenario): Excess | null {
  const { limits, workloads, chaos } = scenario;
  const endUs = computePlannedEndUs(scenario);
  if (endUs < limits.virtualTimeUs) return null;
  const [lasts, allowed] = [endUs, limits.virtualTimeUs].map((us) => formatSeconds(us / SECOND_US));
  const parts = [
    ...workloads.map((each) => ({
      line: each.line,
      endUs: computePlannedEndUs({ ...scenario, workloads: [each], chaos: [] }),
    })),
    ...chaos.map((each) => ({
      line: each.line,
      endUs: computePlannedEndUs({ ...scenario, workloads: [], chaos: [each] }),
    })),
  ];
  const [last] = parts.toSorted((a, b) => b.endUs - a.endUs);
  return {
    line: last?.line ?? 1,
    reason: `it lasts ${lasts}, but limits.virtual_time allows ${allowed}`,
    hint: 'raise limits.virtual_time, or shorten the run',
  };
}

/** An alarm can hold publishers back for the rest of the run, so their rates then prove nothing. */
function findMessageExcess(scenario: Scenario): Excess | null {
  const { limits, workloads } = scenario;
  const messages = countPlannedMessages(scenario);
  if (messages <= limits.messages || isFastForwarded(scenario) || maySendFewerThanPlanned(scenario))
    return null;
  const remedy = mayFastForward(scenario) ? 'set fast_forward: true, or shorten the run' : 'shorten the run';
  return {
    line: workloads.find(isOriginator)!.line,
    reason: `it publishes about ${formatNumber(messages)} messages, but limits.messages allows ${formatNumber(limits.messages)}`,
    hint: `${remedy}. To simulate each message anyway, set limits.messages`,
  };
}
