/** The names and figures of a timeline's lanes, which the terminal and the page share. */
import type { LaneWait, RunLanes, StatePeriod } from '../../analysis/result/lanes.ts';
import { formatCounted, formatSeconds, list } from '../../text/phrases.ts';

export const LEADER_LANE = 'leader';
export const SHARED_WAIT_LANE = 'shared wait';

/** `73 s`, `≥ 73 s` if the client stopped first, or `no end`. */
export function formatLaneWait({ from, until, end }: LaneWait, formatLength = formatSeconds): string {
  return end === 'never' ? 'no end' : `${end === 'cut_short' ? '≥ ' : ''}${formatLength(until - from)}`;
}

/** `waited 73 s`, `blocked 12 min` or `still waiting`. */
export function describeLaneWait(wait: LaneWait, formatLength = formatSeconds): string {
  if (wait.end === 'never') return wait.is_blocked ? 'still blocked' : 'still waiting';
  return `${wait.is_blocked ? 'blocked' : 'waited'} ${formatLaneWait(wait, formatLength)}`;
}

/** The lengths that the labels of these waits state. */
export function listWaitLengths(waits: readonly (LaneWait | null)[]): readonly number[] {
  return waits.flatMap((wait) => (wait === null || wait.end === 'never' ? [] : wait.until - wait.from));
}

/** The labels of a state, the longest first. */
export function listStateLabels({
  state,
  by,
}: Pick<StatePeriod, 'state' | 'by'>): readonly [string, ...string[]] {
  if (by === undefined) return [state];
  return [
    state === 'stopping' ? `stopping for ${by}` : `${state === 'booting' ? 'restarted' : state} by ${by}`,
    by,
  ];
}

/** Empty if every subject has its lane. */
export function describeOmittedLanes({ nodes, queues, workloads }: RunLanes['omitted']): string {
  const parts = Object.entries({ node: nodes, queue: queues, workload: workloads })
    .filter(([, count]) => count > 0)
    .map(([noun, count]) => formatCounted(count, `more ${noun}`));
  return parts.length === 0 ? '' : `not drawn: ${list(parts)}`;
}
