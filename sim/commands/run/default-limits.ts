/** Refuses a run that would take many minutes, only to stop at a default limit without a verdict. */
import { formatNumber, formatSeconds } from '../../output/words/phrases.ts';
import { isFastForwarded, mayFastForward } from '../../engine/size-warnings.ts';
import type { PlannedSet } from '../../runs/plan.ts';
import type { Rounds } from '../../runs/rounds.ts';
import { createProblem, ScenarioError } from '../../scenario/problem.ts';
import { computePlannedEndUs, countPlannedMessages } from '../../scenario/queries/planned-size.ts';
import { readSourceData } from '../../scenario/reading/source-data.ts';
import type { Scenario } from '../../scenario/model.ts';
import { SECOND_US } from '../../time.ts';
import { isOriginator } from '../../scenario/workload-roles.ts';

/** The share of the run's limits that the check may spend. */
const PILOT_SHARE = 0.02;

/** Such a file is meant to stop at its limits, and is never refused. */
function hasOwnLimits(scenario: Scenario): boolean {
  return readSourceData(scenario).data['limits'] !== undefined;
}

/** Throws ScenarioError, unless one of the scenarios can end in time. */
export function refuseBeyondTimeLimit(scenarios: readonly Scenario[]): void {
  const isTooLong = (each: Scenario): boolean =>
    computePlannedEndUs(each) >= each.limits.virtualTimeUs && !hasOwnLimits(each);
  const [scenario] = scenarios;
  if (scenario === undefined || !scenarios.every(isTooLong)) return;
  const { source, limits, workloads, chaos } = scenario;
  const [lasts, allowed] = [computePlannedEndUs(scenario), limits.virtualTimeUs].map((us) =>
    formatSeconds(us / SECOND_US),
  );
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
  const message = `the run would stop without a verdict: it lasts ${lasts}, but limits.virtual_time allows ${allowed}`;
  const hint = 'raise limits.virtual_time, or shorten the run';
  throw new ScenarioError([{ ...createProblem(source, last?.line ?? 1, message), hint }]);
}

/**
 * The rates in the file prove nothing, because an alarm or a fault can hold publishers back. So a fast-forwarded run
 * counts the messages.
 */
export function* refuseBeyondMessageLimit({ scenario, firstSeed }: PlannedSet): Rounds<void> {
  const { limits, source, workloads } = scenario;
  if (countPlannedMessages(scenario) <= limits.messages) return;
  if (isFastForwarded(scenario) || !mayFastForward(scenario)) return;
  if (hasOwnLimits(scenario)) return;
  const ofPilot = {
    ...limits,
    messages: Math.ceil(limits.messages * PILOT_SHARE),
    events: Math.ceil(limits.events * PILOT_SHARE),
  };
  let published = 0;
  yield {
    scenarios: [{ ...scenario, seed: firstSeed, fastForward: true, limits: ofPilot }],
    onRun: (_, run) => void (published = run?.result.messages.published ?? 0),
  };
  if (published <= limits.messages) return;
  const message = `the run would stop without a verdict: it publishes more than the ${formatNumber(limits.messages)} messages that limits.messages allows`;
  const hint = 'add --fast-forward, or shorten the run. To simulate each message anyway, set limits.messages';
  throw new ScenarioError([{ ...createProblem(source, workloads.find(isOriginator)!.line, message), hint }]);
}
