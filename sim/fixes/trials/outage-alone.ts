/**
 * Cuts a long run down to the time around its faults, so that the runs that test a fix need not repeat the quiet time.
 */
import { computeDurationUs } from '../../scenario/chaos/endings.ts';
import { listWrittenRows } from '../../scenario/chaos/repeats.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import type { Scenario, Workload } from '../../scenario/model.ts';
import { formatTime } from '../../scenario/units.ts';
import type { Change } from '../edits/change.ts';
import { SECOND_US } from '../../time.ts';

/** Time before the first step: clients are connected, and messages flow. */
const BEFORE_US = 30 * SECOND_US;
/** Time after the last step: nodes have noticed a silent peer, and clients have waited for it. */
const AFTER_US = 150 * SECOND_US;
/** Trials repeat only the outage if it takes less than this share of the whole run. */
const SHARE_MAX = 0.5;

export interface Window {
  readonly fromUs: number;
  readonly untilUs: number;
}

/** The time around the steps of the scenario; null if it cannot stand for the whole run, or is not much shorter. */
export function findWindow({ chaos, workloads, statefulSet }: Scenario, durationUs: number): Window | null {
  const times = chaos.flatMap((row) => {
    const { when, action, forUs } = row;
    if (when.kind !== 'at') return [];
    const lastsUs = computeDurationUs(row, chaos) ?? getVerb(action).durationUs?.(action) ?? 0;
    return [{ fromUs: when.atUs, untilUs: when.atUs + Math.max(lastsUs, forUs ?? 0) }];
  });
  // No window is cut if a step is triggered by an event, or if there are pods, which need time to get ready.
  if (times.length === 0 || times.length < chaos.length || statefulSet !== undefined) return null;
  const fromUs = Math.max(0, Math.min(...times.map((each) => each.fromUs)) - BEFORE_US);
  const untilUs = Math.max(...times.map((each) => each.untilUs)) + AFTER_US;
  const isShort = untilUs - fromUs < durationUs * SHARE_MAX;
  return isShort && workloads.every((each) => isSteady(each, fromUs)) ? { fromUs, untilUs } : null;
}

/** True if the client does the same in the window, whether it ran before or not. */
function isSteady(client: Workload, fromUs: number): boolean {
  const counts = 'messages' in client && client.messages !== null;
  return !counts && (client.stopUs === null || client.stopUs > fromUs);
}

/** The overrides that reduce the scenario to this window. Every step and client keeps its distance from the others. */
export function limitToWindow(
  { workloads, chaos }: Scenario,
  { fromUs, untilUs }: Window,
): readonly Change[] {
  const moved = (path: string, us: number | null, lastUs = untilUs): readonly Change[] =>
    us === null || us === 0 ? [] : [{ path, value: formatTime(Math.max(0, Math.min(us, lastUs) - fromUs)) }];
  return [
    ...workloads.flatMap(({ name, kind, startUs, stopUs }) => [
      ...moved(`workloads.${name}.${kind}.start`, startUs),
      ...moved(`workloads.${name}.${kind}.stop`, stopUs),
    ]),
    ...listWrittenRows(chaos).flatMap(({ index, when }) =>
      when.kind === 'at' ? moved(`chaos.${index}.at`, when.atUs, Infinity) : [],
    ),
  ];
}
