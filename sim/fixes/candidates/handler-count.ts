/** Counts the handlers of a workload, and detects edits that would add more than is plausible. */
import { SECOND_US } from '../../time.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { Workload } from '../../scenario/workload-model.ts';
import { computeLongestWorkUs, isOriginator } from '../../scenario/workload-roles.ts';
import { type Edit, sets } from '../edits/edit.ts';

/** The settings of a workload whose product is its number of handlers. */
const HANDLER_KEYS = ['count', 'channels', 'concurrency'] as const;

/** Advice may reach the largest of 10 handlers, 4 times the written ones, and 3 times the busy ones. */
const PLAUSIBLE = { handlers: 10, timesWritten: 4, timesBusy: 3 };

export function addsHandlers(edit: Edit): boolean {
  return edit.direction === 'higher' && sets(edit, ...HANDLER_KEYS);
}

/** True if the edit exceeds `PLAUSIBLE`. `scenario` has the earlier steps, so their increases count too. */
export function hasExcessHandlers(
  edit: Edit,
  scenario: Scenario,
  asWritten: Scenario,
  result: AnalysedResult,
): boolean {
  const [workload, written] = [scenario, asWritten].map(({ workloads }) =>
    workloads.find(({ name }) => name === edit.entryName),
  );
  const value = edit.changes[0]?.value;
  if (!addsHandlers(edit) || !workload || !written || typeof value !== 'number') return false;
  const key = HANDLER_KEYS.find((each) => sets(edit, each))!;
  const most = Math.max(
    PLAUSIBLE.handlers,
    PLAUSIBLE.timesWritten * countHandlers(written),
    PLAUSIBLE.timesBusy * estimateBusyHandlers(asWritten, written, result),
  );
  return countHandlers({ ...workload, [key]: value }) > most;
}

/** True if the edit adds handlers to a workload that has enough for its steady traffic. */
export function addsSpareHandlers(edit: Edit, scenario: Scenario, result: AnalysedResult): boolean {
  const workload = scenario.workloads.find(({ name }) => name === edit.entryName);
  return (
    addsHandlers(edit) &&
    workload !== undefined &&
    countHandlers(workload) > estimateBusyHandlers(scenario, workload, result)
  );
}

function countHandlers(workload: Partial<Record<(typeof HANDLER_KEYS)[number], number>>): number {
  return HANDLER_KEYS.reduce((product, key) => product * (workload[key] || 1), 1);
}

/** Applies Little's law to the workload's share of the steady traffic. Bursts have no rate, and are ignored. */
function estimateBusyHandlers({ workloads }: Scenario, workload: Workload, result: AnalysedResult): number {
  const perSecond = workloads
    .filter(isOriginator)
    .reduce((sum, { ratePerSecond, count }) => sum + (ratePerSecond ?? 0) * count, 0);
  const workloadJobs = result.work.by_consumer[workload.name]?.total ?? 0;
  const entered = result.work.end_to_end?.entered ?? result.messages.published;
  const share = workloadJobs > 0 && entered > 0 ? workloadJobs / entered : 1;
  return (share * perSecond * computeLongestWorkUs(workload)) / SECOND_US;
}
