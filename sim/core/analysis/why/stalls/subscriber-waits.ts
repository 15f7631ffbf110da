/** The longest wait of each subscriber: of the consumers that compete for a queue, or of one that reads a stream. */
import { groupBy } from '../../../../model/kernel/get-or-insert.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { LaneWait } from '../../result/lanes.ts';
import type { QueueWait } from '../../result/outage.ts';
import type { RunResult, Stall } from '../../result/result.ts';
import { compareWaits, isEndlessOutage } from '../../result/waits.ts';

export interface SubscriberWait extends Pick<LaneWait, 'from' | 'until' | 'end'> {
  readonly queue: string;
  /** The workloads that waited. The wait of several is their queue's: each alone may have got nothing for longer. */
  readonly consumers: readonly string[];
  /** The client, if it is one of several readers of a stream in its workload. */
  readonly reader?: string;
}

/** The longest comes first. A subscriber that never waited for a second is absent. */
export function listSubscriberWaits(
  history: History,
  {
    queue_waits: overdue = [],
    standstills: stalls,
    duration,
  }: Pick<RunResult, 'queue_waits' | 'standstills' | 'duration'>,
): readonly SubscriberWait[] {
  const isStream = (queue: string): boolean => history.queues.find(queue)?.type === 'stream';
  // A stall can begin while new messages still arrive, as a redelivery loop does.
  const endless = groupBy(
    overdue.filter((wait) => wait.ongoing),
    ({ queue }) => queue,
  );
  const isMeasured = ({ queue, consumers }: QueueWait): boolean =>
    consumers.every((name) => endless.get(queue)?.some((wait) => wait.consumers.includes(name)));
  const stalled = stalls.flatMap((stall) => listStalled(stall, duration)).filter((wait) => !isMeasured(wait));
  const shared = stalled.filter(
    (wait) => isStream(wait.queue) || !stalled.some((other) => outlasts(other, wait)),
  );
  const waits = [...overdue, ...shared]
    .flatMap(({ queue, consumers, from, until, ongoing, reader, cut_short: isCutShort }) => {
      const end = isCutShort || until >= duration ? 'cut_short' : 'recovered';
      const subscribers = isStream(queue) ? consumers.map((name) => [name]) : [consumers];
      return subscribers.map((own): SubscriberWait => ({
        queue,
        consumers: own,
        ...(reader !== undefined && !own.includes(reader) && { reader }),
        from,
        until,
        end: ongoing ? 'never' : end,
      }));
    })
    .toSorted(compareWaits);
  const bySubscriber = groupBy(
    waits,
    ({ queue, consumers, reader }) => `${queue}\n${isStream(queue) ? (reader ?? consumers[0]) : ''}`,
  );
  return [...bySubscriber.values()].map(([longest]) => longest!);
}

/** Competitors that drop out for good share a wait only once the last of them has. */
function outlasts(later: QueueWait, earlier: QueueWait): boolean {
  return (
    later.queue === earlier.queue &&
    later.ongoing === true &&
    earlier.ongoing === true &&
    later.from > earlier.from &&
    !later.consumers.some((name) => earlier.consumers.includes(name))
  );
}

/** Consumers that are locked out, or never recover, wait even if no message is due. */
function listStalled(stall: Stall, duration: number): readonly QueueWait[] {
  const { queues, clients: consumers, from, until } = stall;
  if (consumers.length === 0) return [];
  if (until !== null) return queues.map((queue) => ({ queue, consumers, from, until }));
  return isEndlessOutage(stall)
    ? queues.map((queue) => ({ queue, consumers, from, until: duration, ongoing: true }))
    : [];
}
