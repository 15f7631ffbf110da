/** Who leads, as frames in the lanes of the nodes. Two leaders of a classic queue are a split-brain, and are solid. */
import { formatCounted } from '../../sim/core/analysis/words/phrases.ts';
import { covers, findPeriods } from '../replay/periods.ts';
import type { ChartData, TimeRange } from './chart-data.ts';

/** The lanes are ranked, so these are the most affected queues. */
export const LED_QUEUES_MAX = 3;

export interface LeadingSpan extends TimeRange {
  /** The longest form first. */
  readonly labels: readonly string[];
  readonly isSplitBrain: boolean;
}

export type LedQueues = Pick<ChartData, 'queueLanes' | 'queues'>;

export function listLeaderships(
  { queueLanes, queues }: LedQueues,
  node: string,
  endUs: number,
): readonly LeadingSpan[] {
  const lanes = queueLanes.slice(0, LED_QUEUES_MAX);
  const changes = lanes.flatMap(({ leaders }) => leaders);
  return findPeriods(changes, endUs, (us) => {
    const led = lanes.flatMap(({ queue, leaders }) => {
      const own = leaders.find((span) => span.node === node && covers(span, us));
      return own === undefined
        ? []
        : { queue, isStale: own.isStale, isSplitBrain: (own.view?.length ?? 0) > 0 };
    });
    if (led.length === 0) return null;
    const split = led.filter(({ isSplitBrain }) => isSplitBrain);
    const current = led.filter(({ isStale }) => !isStale);
    const named = [split, current, led].find((some) => some.length > 0)!;
    const role = current.length === 0 ? 'stale leader' : 'leader';
    const subjects = [
      named.map(({ queue }) => `"${queue}"`).join(', '),
      formatCounted(named.length, 'queue'),
    ];
    const roles = [...(queues.length > 1 ? subjects.map((subject) => `${role} of ${subject}`) : []), role];
    const isSplitBrain = split.length > 0;
    return {
      labels: isSplitBrain ? [...roles.map((each) => `${each} (split-brain)`), role] : roles,
      isSplitBrain,
    };
  }).map(({ fromUs, toUs, value }) => ({ fromUs, toUs, ...value }));
}
