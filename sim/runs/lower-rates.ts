/** Lowers the rates of a scenario's publishers. Their traffic lasts as long as before, with fewer messages. */
import { SECOND_US } from '../time.ts';
import type { Scenario } from '../scenario/model.ts';
import { formatTime } from '../scenario/units.ts';
import { isOriginator } from '../scenario/workload-roles.ts';

/** Enough to show how the cluster reacts. A slower publisher may send nothing during a fault. */
export const RATE_PER_SECOND_MIN = 0.5;
/** A slower handler would meet timeouts that the real one does not. */
const HANDLER_US_MAX = SECOND_US;

interface TrafficChange {
  readonly path: string;
  readonly value: string | number | { readonly median: string; readonly p99: string };
}

/** Returns the new rate of one instance, given its present rate and the number of instances. */
export type RateChooser = (ratePerSecond: number, count: number) => number;

/** Of all instances of each publisher. */
export function listTotalRates({ workloads }: Scenario): readonly number[] {
  return workloads.filter(isOriginator).map(({ ratePerSecond, count }) => (ratePerSecond ?? 0) * count);
}

/** The overrides for the chosen rates. Empty if no publisher is faster than that. */
export function lowerRates(scenario: Scenario, choose: RateChooser): readonly TrafficChange[] {
  return listSlowerPublishers(scenario, choose).flatMap(({ name, kind, ratePerSecond, messages }) => [
    { path: `workloads.${name}.${kind}.rate`, value: `${ratePerSecond}/s` },
    ...(messages === null ? [] : [{ path: `workloads.${name}.${kind}.messages`, value: messages }]),
  ]);
}

/** A copy at the lowest rate, for runs that need no command. The user's expectations do not fit it. */
export function thinTraffic(scenario: Scenario): Scenario {
  const slower = listSlowerPublishers(scenario, () => RATE_PER_SECOND_MIN);
  const workloads = scenario.workloads.map((each) => slower.find(({ name }) => name === each.name) ?? each);
  return { ...scenario, workloads, expect: null };
}

/** Publishers and handlers slow down alike, so that a fault interrupts as many handlers as before. */
export function slowDown(scenario: Scenario, ratePerSecondMax: number): readonly TrafficChange[] {
  const factor = Math.max(...listTotalRates(scenario)) / ratePerSecondMax;
  const ofHandlers = scenario.workloads.flatMap((workload): TrafficChange | [] => {
    if (!('processingTime' in workload)) return [];
    const { name, kind, processingTime: time } = workload;
    const usualUs = time.kind === 'fixed' ? time.us : time.medianUs;
    if (usualUs === 0 || usualUs >= HANDLER_US_MAX) return [];
    const stretch = (us: number): string =>
      formatTime(Math.round(us * Math.min(factor, HANDLER_US_MAX / usualUs)));
    const value =
      time.kind === 'fixed' ? stretch(usualUs) : { median: stretch(usualUs), p99: stretch(time.p99Us) };
    return { path: `workloads.${name}.${kind}.processing_time`, value };
  });
  return [...lowerRates(scenario, (rate) => rate / factor), ...ofHandlers];
}

function listSlowerPublishers({ workloads }: Scenario, choose: RateChooser) {
  return workloads.filter(isOriginator).flatMap((workload) => {
    const { ratePerSecond, count, messages } = workload;
    if (ratePerSecond === null) return [];
    const lower = Math.max(RATE_PER_SECOND_MIN, Number(choose(ratePerSecond, count).toPrecision(3)));
    const fewer = messages === null ? null : Math.ceil((messages * lower) / ratePerSecond);
    return lower < ratePerSecond ? { ...workload, ratePerSecond: lower, messages: fewer } : [];
  });
}
