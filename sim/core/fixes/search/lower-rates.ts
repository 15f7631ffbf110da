/** The two ways to run a scenario with fewer messages. */
import { SECOND_US } from '../../../model/time.ts';
import type { FieldValue, Scenario } from '../../scenario/model.ts';
import { toMap } from '../../scenario/text/document.ts';
import { formatTime, parseQuantity, time } from '../../scenario/units.ts';
import { isOriginator } from '../../scenario/workload-roles.ts';
import type { Change } from '../edits/change.ts';
import { readRows } from '../edits/draft.ts';
import { toScenarioData } from '../edits/reread.ts';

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
  const stretch = (text: string): string => {
    const us = parseQuantity(time, text);
    return us === undefined || us >= HANDLER_US_MAX
      ? text
      : formatTime(Math.min(HANDLER_US_MAX, Math.round(us * factor)));
  };
  const rows = readRows(toScenarioData(scenario), 'workloads').map(toMap);
  const ofHandlers = scenario.workloads.flatMap(({ name, kind }): Change | [] => {
    const written = toMap(rows.find((row) => row['name'] === name)?.[kind])['processing_time'];
    if (written === undefined) return [];
    // It may be a range or a distribution.
    const value = JSON.stringify(written).replaceAll(/\d+(?:\.\d+)? ?[um]?s\b/g, stretch);
    return { path: `workloads.${name}.${kind}.processing_time`, value: JSON.parse(value) as FieldValue };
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
