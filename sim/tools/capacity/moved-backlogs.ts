/** The backlogs that form behind services which catch up faster than the next consumers. They are computed, not run. */
import type { Scenario } from '../../scenario/model.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { MeasuredPool } from './catch-up.ts';
import { type ForwardedFlow, passOn } from './forwarding.ts';
import { findQueueLimits, type QueueLimit } from './queue-limits.ts';
import { type Inflow, sumRates } from './traffic.ts';

export interface MovedBacklog {
  readonly queue: string;
  /** At its peak. */
  readonly messages: number;
  readonly bytes: number;
  /** The limit of the queue that it exceeds. */
  readonly exceeds: QueueLimit['setting'] | null;
}

/** The cluster at the end of the outage. */
interface OutageEnd {
  /** With its consumers. */
  readonly scenario: Scenario;
  readonly direct: readonly Inflow[];
  readonly flows: readonly ForwardedFlow[];
  readonly backlogs: ReadonlyMap<string, number>;
  /** The consumers of other queues are taken to need no time. */
  readonly pools: readonly MeasuredPool[];
}

/** Rates are measured about this exactly, so a smaller share of a queue's messages is no backlog. */
const NOISE_SHARE = 0.02;

/** The largest first. A pool that never catches up has no peak, and is left out. */
export function listMovedBacklogs({
  scenario,
  direct,
  flows,
  backlogs,
  pools,
}: OutageEnd): readonly MovedBacklog[] {
  const fed = new Set(flows.map(({ to }) => to.queue));
  if (fed.size === 0) return [];
  const owed = passOn(flows, backlogs);
  const queues = pools.flatMap(({ inflows, perSecond }) =>
    inflows.map((inflow) => ({
      inflow,
      outPerSecond: (perSecond * inflow.perSecond) / sumRates(inflows, 'perSecond'),
    })),
  );
  const rates = new Map(queues.map(({ inflow, outPerSecond }) => [inflow.queue, outPerSecond]));
  const countArrived = (seconds: number): ReadonlyMap<string, number> =>
    passOn(
      flows,
      new Map(direct.map(({ queue, perSecond }) => [queue, backlogs.get(queue)! + perSecond * seconds])),
      (queue, arrived) =>
        Math.min(arrived.get(queue) ?? 0, rates.has(queue) ? rates.get(queue)! * seconds : Infinity),
    );
  // Services are fastest when they return, so a delay queue holds at most what they pass on within its first TTL.
  const held = flows.flatMap(({ to, bodyBytes, delays }) =>
    delays.map(({ queue, delayS }) => ({ queue, bodyBytes, count: countArrived(delayS).get(to.queue)! })),
  );
  const delayed = [...groupBy(held, ({ queue }) => queue)].flatMap(
    ([queue, parts]): readonly MovedBacklog[] => {
      const messages = Math.round(parts.reduce((sum, { count }) => sum + count, 0));
      const bytes = messages * Math.max(...parts.map(({ bodyBytes }) => bodyBytes));
      return messages === 0 ? [] : [{ queue, messages, bytes, exceeds: null }];
    },
  );
  const waiting = queues
    .filter(({ inflow, outPerSecond }) => fed.has(inflow.queue) && outPerSecond > inflow.perSecond)
    .flatMap(({ inflow, outPerSecond }) => {
      const { queue, perSecond, bytesPerSecond } = inflow;
      const total = owed.get(queue)!;
      const countWaiting = (seconds: number): number =>
        countArrived(seconds).get(queue)! - outPerSecond * seconds;
      const messages = Math.round(findPeak(countWaiting, total / (outPerSecond - perSecond)));
      if (messages <= (backlogs.get(queue) ?? 0) + NOISE_SHARE * total) return [];
      const bodyBytes = bytesPerSecond / perSecond;
      // At the consumers' rate, the time until a limit is the longest wait that it allows.
      const [limit] = findQueueLimits(scenario, [
        { ...inflow, perSecond: outPerSecond, bytesPerSecond: outPerSecond * bodyBytes },
      ]);
      const exceeds = limit !== undefined && limit.afterS < messages / outPerSecond ? limit.setting : null;
      return { queue, messages, bytes: Math.round(messages * bodyBytes), exceeds };
    });
  return [...waiting, ...delayed].toSorted((a, b) => b.bytes - a.bytes);
}

/** Services only slow down as their own backlogs end, so a queue grows and then shrinks. */
function findPeak(count: (seconds: number) => number, untilS: number): number {
  let [lowS, highS] = [0, untilS];
  while (highS - lowS > untilS / 1_000_000) {
    const thirdS = (highS - lowS) / 3;
    if (count(lowS + thirdS) < count(highS - thirdS)) lowS += thirdS;
    else highS -= thirdS;
  }
  return count(lowS);
}
