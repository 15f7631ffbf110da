/** The changes that give a scenario one length of its fault, in a form that does not depend on the written length. */
import type { Scenario } from '../../../scenario/model.ts';
import type { Change } from '../../../fixes/edits/change.ts';
import { findMainFault, resizeFault, changeTime, type FaultWithLength } from '../../../runs/fault-lengths.ts';
import { lowerRates } from '../../../runs/lower-rates.ts';
import { isOriginator } from '../../../scenario/workload-roles.ts';

const LIGHT_RATE_PER_SECOND = 1;
/** Publishers go on for so long after the fault, which shows whether they recover. */
const RECOVERY_US = 40_000_000;

/** Null if the fault cannot have this length, because other steps depend on it. */
export function stageLength(
  scenario: Scenario,
  lengthUs: number,
  isLight: boolean,
): readonly Change[] | null {
  const fault = findMainFault(scenario);
  if (fault === null) return null;
  const resized = lengthUs === fault.lastsUs ? [] : resizeFault(scenario, fault, lengthUs)?.changes;
  if (resized === undefined) return null;
  const timed = isLastStep(scenario, fault)
    ? [
        ...resized.filter(({ path }) => path.startsWith('chaos.')),
        ...moveStops(scenario, fault.atUs, lengthUs),
      ]
    : resized;
  return [...timed, ...(isLight ? lightenTraffic(scenario) : [])];
}

/** Otherwise the traffic has to last for what follows. */
function isLastStep({ chaos, workloads }: Scenario, { row, atUs, endings }: FaultWithLength): boolean {
  return (
    row.action.verb !== 'rolling_restart' &&
    chaos.every((each) => endings.includes(each) || (each.when.kind === 'at' && each.when.atUs <= atUs)) &&
    workloads.every(({ startUs }) => startUs <= atUs)
  );
}

/** Clients that stop after the last publisher keep their distance from it. */
function moveStops({ workloads }: Scenario, atUs: number, lengthUs: number): readonly Change[] {
  const endUs = atUs + lengthUs + RECOVERY_US;
  const lastUs = Math.max(atUs, ...workloads.filter(isOriginator).map(({ stopUs }) => stopUs ?? 0));
  return workloads.flatMap(({ name, kind, stopUs }) =>
    stopUs === null || stopUs <= atUs
      ? []
      : changeTime(`workloads.${name}.${kind}.stop`, stopUs, endUs + Math.max(0, stopUs - lastUs)),
  );
}

/** Empty if the traffic is light already. */
export function lightenTraffic(scenario: Scenario): readonly Change[] {
  return lowerRates(scenario, () => LIGHT_RATE_PER_SECOND);
}

/** The rate of each publisher; null for one without a limit. */
export function listRates({ workloads }: Scenario): readonly (number | null)[] {
  return workloads.filter(isOriginator).map(({ ratePerSecond }) => ratePerSecond);
}
