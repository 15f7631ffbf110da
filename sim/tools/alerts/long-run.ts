/**
 * Gives a scenario the length of an incident: ten minutes of steady traffic before its first fault and half an hour
 * after. Alerts wait for minutes, so they have nothing to say about a run of seconds.
 */
import type { ChaosRow, Scenario, Workload } from '../../scenario/model.ts';
import { isPublisher } from '../../scenario/workload-roles.ts';
import { computeScheduledEndUs, fixEnd } from '../../engine/run/schedule.ts';

const MINUTE_US = 60_000_000;
/** Time of steady traffic before the first fault. */
export const STEADY_US = 10 * MINUTE_US;
const AFTER_US = 30 * MINUTE_US;
/** Time after the first fault from which on a scenario is long enough, and stays as its author wrote it. */
const LONG_US = 20 * MINUTE_US;

/** The time of the first step in `chaos`; null if none has a time. */
export function findFirstStepUs({ chaos }: Scenario): number | null {
  const times = chaos.flatMap(({ when }) => (when.kind === 'at' ? when.atUs : []));
  return times.length === 0 ? null : Math.min(...times);
}

export function prolongRun(scenario: Scenario): Scenario {
  const firstUs = findFirstStepUs(scenario);
  const endUs = computeScheduledEndUs(scenario);
  if (firstUs === null ? endUs >= LONG_US : firstUs >= STEADY_US / 2 && endUs - firstUs >= LONG_US)
    return scenario;
  const delayUs = Math.max(0, STEADY_US - (firstUs ?? STEADY_US));
  const long = {
    ...scenario,
    chaos: scenario.chaos.map((row) => delayRow(row, delayUs)),
    workloads: scenario.workloads.map((workload) => extendWorkload(workload, firstUs ?? 0, delayUs)),
    limits: {
      ...scenario.limits,
      virtualTimeUs: Math.max(scenario.limits.virtualTimeUs, 2 * endUs + 4 * AFTER_US),
    },
  };
  const stopUs = Math.max(STEADY_US + AFTER_US, computeScheduledEndUs(long));
  return fixEnd(long, stopUs);
}

function delayRow(row: ChaosRow, delayUs: number): ChaosRow {
  const { when, action } = row;
  if (when.kind !== 'at') return row;
  return {
    ...row,
    when: { kind: 'at', atUs: when.atUs + delayUs },
    action: action.verb === 'nemesis' ? { ...action, untilUs: action.untilUs + delayUs } : action,
  };
}

/** A client that works at the time of the first fault goes on to the end. Later clients begin as much later. */
function extendWorkload(workload: Workload, firstUs: number, delayUs: number): Workload {
  const { startUs, stopUs } = workload;
  if (startUs > firstUs)
    return { ...workload, startUs: startUs + delayUs, stopUs: stopUs === null ? null : stopUs + delayUs };
  if (stopUs !== null && stopUs < firstUs) return workload;
  const endless = { ...workload, stopUs: null };
  // A number of messages with a rate is the length of a short run. Without a rate, this number is all that there is to
  // send.
  const isSteady = isPublisher(endless) && endless.ratePerSecond !== null;
  return isSteady ? { ...endless, messages: null } : endless;
}
