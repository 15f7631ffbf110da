/** The longest wait of each subscriber: of the consumers that compete for a queue, or of one that reads a stream. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { LaneWait } from '../../result/lanes.ts';
import type { ClientWait } from '../../result/wait.ts';
import { toLaneWait } from '../../result/waits.ts';
import { compareByEndAndLength } from './workload-waits.ts';

/** A wait as the library documents it in `outcomes.waits`. Times are seconds. */
export interface SubscriberWait extends Pick<LaneWait, 'from' | 'until' | 'end'> {
  readonly queue: string;
  /** The workloads that waited. */
  readonly consumers: readonly string[];
  /** The client, if it is one of several readers of a stream in its workload. */
  readonly reader?: string;
}

export function writeSubscriberWait(wait: ClientWait): SubscriberWait {
  const { queue = '', clients: consumers, reader } = wait;
  return {
    queue,
    consumers,
    ...(reader !== undefined && !consumers.includes(reader) && { reader }),
    ...toLaneWait(wait),
  };
}

/**
 * The longest comes first. A subscriber that never waited for a second is absent. The wait of several workloads is
 * their queue's: each alone may have got nothing for longer.
 */
export function listSubscriberWaits(history: History, waits: readonly ClientWait[]): readonly ClientWait[] {
  const isOfStream = ({ queue }: ClientWait): boolean => history.queues.find(queue!)?.type === 'stream';
  const ofQueues = waits.filter(({ queue }) => queue !== undefined);
  const overdue = ofQueues.filter(({ awaited }) => awaited === 'delivery');
  // A wait can begin while new messages still arrive, as a redelivery loop does.
  const endless = groupBy(
    overdue.filter(({ end }) => end === 'never'),
    ({ queue }) => queue,
  );
  const isMeasured = ({ queue, clients }: ClientWait): boolean =>
    clients.every((name) => endless.get(queue)?.some((wait) => wait.clients.includes(name)));
  // Consumers that are locked out, or never recover, wait even if no message is due.
  const stalled = ofQueues.filter((wait) => wait.awaited === 'recovery' && !isMeasured(wait));
  const shared = stalled.filter(
    (wait) => isOfStream(wait) || !stalled.some((other) => outlasts(other, wait)),
  );
  const bySubscriber = groupBy(
    [...overdue, ...shared]
      .flatMap((wait) =>
        isOfStream(wait) ? wait.clients.map((name) => ({ ...wait, clients: [name] })) : wait,
      )
      .toSorted(compareByEndAndLength),
    (wait) => `${wait.queue}\n${isOfStream(wait) ? (wait.reader ?? wait.clients[0]) : ''}`,
  );
  return [...bySubscriber.values()].map(([longest]) => longest!);
}

/** If competing consumers drop out permanently, their shared wait only begins when the last of them does. */
function outlasts(later: ClientWait, earlier: ClientWait): boolean {
  return (
    later.queue === earlier.queue &&
    later.end === 'never' &&
    earlier.end === 'never' &&
    later.fromUs > earlier.fromUs &&
    !later.clients.some((name) => earlier.clients.includes(name))
  );
}
