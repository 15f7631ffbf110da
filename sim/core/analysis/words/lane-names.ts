/** The names and figures of a timeline's lanes, which the terminal and the page share. */
import type { LaneWait, RunLanes } from '../result/lanes.ts';
import { formatCounted, formatSeconds, list } from './phrases.ts';

export const LEADER_LANE = 'leader';

/** `73 s`, `≥ 73 s` if the client stopped first, or `no end`. */
export function formatLaneWait({ from, until, end }: LaneWait): string {
  return end === 'never' ? 'no end' : `${end === 'cut_short' ? '≥ ' : ''}${formatSeconds(until - from)}`;
}

/** Empty if every subject has its lane. */
export function describeOmittedLanes({ nodes, queues, workloads }: RunLanes['omitted']): string {
  const parts = Object.entries({ node: nodes, queue: queues, workload: workloads })
    .filter(([, count]) => count > 0)
    .map(([noun, count]) => formatCounted(count, `more ${noun}`));
  return parts.length === 0 ? '' : `not drawn: ${list(parts)}`;
}
