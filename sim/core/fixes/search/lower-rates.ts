/** The two ways to run a scenario with fewer messages. */
import { SECOND_US } from '../../../model/time.ts';
import type { Scenario } from '../../scenario/model.ts';
import { formatTime } from '../../scenario/units.ts';
import { isOriginator } from '../../scenario/workload-roles.ts';
import type { Change } from '../edits/change.ts';

/** A slower handler would meet timeouts that the real one does not. */
const HANDLER_US_MAX = SECOND_US;
/** A slower publisher may send nothing during a fault. */
const RATE_PER_SECOND_MIN = 0.5;

/** Of all instances of each publisher. */
export function listRates({ workloads }: Scenario): readonly number[] {
  return workloads.filter(isOriginator).map(({ ratePerSecond, count }) => (ratePerSecond ?? 0) * count);
}

/** No publisher exceeds the rate, and consumers have less to do. */
export function limitRates(scenario: Scenario, ratePerSecondMax: number): readonly Change[] {
  return changeRates(scenario, (_, count) => ratePerSecondMax / count);
}

/** Publishers and handlers slow down alike, so that a fault interrupts as many handlers as before. */
export function slowDown(scenario: Scenario, ratePerSecondMax: number): readonly Change[] {
  const factor = Math.max(...listRates(scenario)) / ratePerSecondMax;
  const ofHandlers = scenario.workloads.flatMap((workload): Change | [] => {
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
  return [...changeRates(scenario, (rate) => rate / factor), ...ofHandlers];
}

function changeRates(
  { workloads }: Scenario,
  choose: (ratePerSecond: number, count: number) => number,
): readonly Change[] {
  return workloads.filter(isOriginator).flatMap(({ name, kind, count, ratePerSecond, messages }) => {
    if (ratePerSecond === null) return [];
    const lower = Math.max(RATE_PER_SECOND_MIN, Number(choose(ratePerSecond, count).toPrecision(3)));
    if (lower >= ratePerSecond) return [];
    const path = `workloads.${name}.${kind}`;
    return [
      { path: `${path}.rate`, value: `${lower}/s` },
      ...(messages === null
        ? []
        : [{ path: `${path}.messages`, value: Math.ceil((messages * lower) / ratePerSecond) }]),
    ];
  });
}
