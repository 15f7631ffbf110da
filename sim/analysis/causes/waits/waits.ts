/** Finds the queues that hold messages but deliver none, and the consumers that wait for them. */
import type { ClientMove } from '../../facts/cluster/client-history.ts';
import type { ChaosRow, Workload } from '../../../scenario/model.ts';
import { computeLongestWorkUs } from '../../../scenario/workload-roles.ts';
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import { LONG_WAIT_US, SHORT_WAIT_US } from '../../facts/messages/accounts.ts';
import type { QueueAccount } from '../../facts/messages/accounts.ts';
import type { PossibleConsumer, Stays } from '../../facts/messages/stays.ts';
import type { CauseGroup } from '../messages/cause-tally.ts';
import type { Cause } from '../messages/cause.ts';
import type { ClientWait } from '../../result/wait.ts';
import type { MeasuredSubscriber } from '../../facts/waits/settle-waits.ts';
import { skipStaging } from '../../facts/waits/staging.ts';

/** A queue with messages that its consumers wait for, although the queue should hand them out. */
export interface UnservedQueue {
  readonly queue: string;
  /** No client has received `messages`. `returned` were delivered but not acknowledged. */
  readonly messages: number;
  readonly returned: number;
  /** The time since which messages and consumers have waited for each other. */
  readonly sinceUs: number;
  /** The last delivery to one of the consumers, or else `sinceUs`. The queue may have been empty or down after it. */
  readonly servedUs: number;
  readonly consumers: readonly Workload[];
  /** The instances that get nothing from a stream, if the others of their workload do. */
  readonly instances?: readonly string[];
}

/** A queue that delivers the same messages repeatedly, because no consumer finishes them. */
export interface SpinningQueue {
  readonly queue: string;
  readonly messages: number;
  /** Number of messages that wait behind them, and that no client has received. */
  readonly behind: number;
  readonly consumers: readonly Workload[];
  /** The cause for which the messages return, and the time of the first return. */
  readonly cause: Cause;
  readonly timeUs: number;
}

/** A shovel or federation link that has brought nothing for a long time, although messages wait for it. */
export interface IdleLink {
  readonly link: string;
  readonly queue: string;
  readonly messages: number;
  readonly sinceUs: number;
}

/** Messages in a queue whose consumers have all moved to another cluster. */
export interface QueueLeftBehind {
  readonly queue: string;
  readonly messages: number;
  /** The latest move of a consumer of the queue. */
  readonly move: ClientMove;
  /** The workloads that consumed the queue. */
  readonly consumers: readonly string[];
}

/** The state of a queue when the workloads have ended. */
type ServedQueue = Pick<
  QueueAccount,
  | 'name'
  | 'isStream'
  | 'left'
  | 'leftByLink'
  | 'unforwarded'
  | 'lastForwardedUs'
  | 'returned'
  | 'waitingSinceUs'
  | 'lastDeliveredUs'
  | 'pauses'
  | 'spinning'
  | 'circling'
  | 'counts'
>;

/** Unfinished messages count as a redelivery loop from this many redeliveries each. */
const SPINNING_DELIVERIES = 5;
/** Dead letters count as a loop from this many deliveries each. Fewer are retries that may succeed. */
const CIRCLING_DELIVERIES = 10;

/** The queues that each client of a scenario consumes. */
export class Consumers {
  /** The possible consumers of each queue. */
  private readonly byWorkload = new Map<string, ReadonlyMap<Workload, readonly PossibleConsumer[]>>();

  constructor(
    private readonly stays: Stays,
    private readonly chaos: readonly ChaosRow[] = [],
  ) {}

  consumesAny(client: string, queues: ReadonlySet<string>, timeUs = Infinity): boolean {
    return this.stays.at(client, timeUs)?.queues.some((queue) => queues.has(queue)) === true;
  }

  /** Queues with messages whose consumers have all moved to another cluster. */
  leftBehind(queues: readonly ServedQueue[], endUs: number): readonly QueueLeftBehind[] {
    return queues.flatMap(({ name, left, leftByLink, returned, counts }): readonly QueueLeftBehind[] => {
      const messages = left + returned - leftByLink - counts.unreachable;
      const movedClients = messages > 0 ? this.stays.movedFrom(name) : [];
      const [last] = movedClients.toSorted((a, b) => b.move.timeUs - a.move.timeUs);
      if (last === undefined || this.of(name, endUs).length > 0) return [];
      const names = new Set(movedClients.map(({ client }) => client));
      const moved = this.stays.possibleConsumers(name).filter(({ client }) => names.has(client));
      const consumers = [...new Set(moved.map(({ workload }) => workload.name))];
      return [{ queue: name, messages, move: last.move, consumers }];
    });
  }

  /** Finds the queues that have messages and consumers at the end, but deliver nothing. */
  unserved(queues: readonly ServedQueue[], endUs: number, leastUs = LONG_WAIT_US): readonly UnservedQueue[] {
    return queues.flatMap(
      ({ name, left, returned, waitingSinceUs, lastDeliveredUs }): readonly UnservedQueue[] => {
        const consumers = left === 0 ? [] : this.of(name, endUs);
        const sinceUs = this.waitedSince(name, waitingSinceUs, endUs, consumers, leastUs);
        if (sinceUs === null) return [];
        const wereServed = consumers.some(({ startUs }) => startUs < lastDeliveredUs);
        const servedUs = wereServed ? Math.min(lastDeliveredUs, sinceUs) : sinceUs;
        return [{ queue: name, messages: left, returned, sinceUs, servedUs, consumers }];
      },
    );
  }

  /** Judges each reader of a stream alone. `countStuck` counts the messages with which a workload makes no progress. */
  addStarvedReaders(
    unserved: readonly UnservedQueue[],
    subscribers: readonly MeasuredSubscriber[],
    endUs: number,
    countStuck: (queue: string, workload: string) => number,
  ): readonly UnservedQueue[] {
    const starved = subscribers.flatMap(({ queue, isStream, clients, waits, lastStartUs: servedUs }) => {
      const last = waits.at(-1);
      if (!isStream || last?.untilUs !== endUs || endUs - last.fromUs < LONG_WAIT_US) return [];
      if (last.reader === undefined && unserved.some((each) => each.queue === queue)) return [];
      return { ...clients[0]!, queue, servedUs, sinceUs: last.fromUs };
    });
    const ofReaders = [...groupBy(starved, ({ queue, workload }) => `${queue}\n${workload.name}`).values()]
      .map((own): UnservedQueue => {
        const { queue, workload } = own[0]!;
        return {
          queue,
          messages: countStuck(queue, workload.name),
          returned: 0,
          sinceUs: Math.min(...own.map(({ sinceUs }) => sinceUs)),
          servedUs: Math.max(...own.map(({ servedUs, sinceUs }) => servedUs || sinceUs)),
          consumers: [workload],
          ...(own.length < workload.count && { instances: own.map(({ client }) => client) }),
        };
      })
      .filter(({ messages }) => messages > 0);
    return [...unserved.filter(({ queue }) => ofReaders.every((each) => each.queue !== queue)), ...ofReaders];
  }

  /** Links that leave messages in their queue. Federation takes from a queue only what its consumers ask for. */
  idleLinks(
    queues: readonly ServedQueue[],
    endUs: number,
    findLink: (queue: string) => { readonly link: string | null; readonly linkType: string },
    startedUs: ReadonlyMap<string, number>,
  ): readonly IdleLink[] {
    return queues.flatMap((queue): readonly IdleLink[] => {
      const { name, isStream, unforwarded } = queue;
      const { link, linkType } = findLink(name);
      // On a queue, consumers compete with a shovel or federation link. On a stream, they all read every message.
      const hasReaders = isStream && this.stays.possibleConsumers(name).length > 0;
      const left = hasReaders ? unforwarded.messages : queue.left - queue.leftByLink;
      const waitingSinceUs = hasReaders
        ? Math.max(queue.lastForwardedUs, unforwarded.oldestUs)
        : queue.waitingSinceUs;
      const sinceUs = Math.max(waitingSinceUs, startedUs.get(link ?? '') ?? 0);
      const isIdle = left > 0 && endUs - sinceUs >= LONG_WAIT_US;
      if (
        link === null ||
        (linkType === 'federation' && !name.includes('federation: ')) ||
        !isIdle ||
        (!isStream && this.of(name, endUs).length > 0)
      )
        return [];
      return [{ link, queue: name, messages: left, sinceUs }];
    });
  }

  /** The periods in which a queue had messages and consumers, and delivered nothing. */
  listDeliveryPauses(queues: readonly ServedQueue[]): readonly ClientWait[] {
    return queues.flatMap(({ name, isStream, pauses }) =>
      pauses.flatMap(({ fromUs, untilUs, sentUs, cameUs }) => {
        const present = this.of(name, untilUs);
        return (isStream ? present.map((each) => [each]) : [present]).flatMap(
          (consumers): readonly ClientWait[] => {
            // Consumers that moved away from a message do not wait for it until something brings it along.
            const wasLeft = consumers.some((workload) => this.movedUs(workload, name) > sentUs);
            const sinceUs = this.waitedSince(
              name,
              wasLeft ? cameUs : fromUs,
              untilUs,
              consumers,
              SHORT_WAIT_US,
            );
            if (sinceUs === null) return [];
            const clients = consumers.map((each) => each.name);
            return [
              { clients, awaited: 'delivery', fromUs: sinceUs, untilUs, end: 'recovered', queue: name },
            ];
          },
        );
      }),
    );
  }

  /** Finds the queues that deliver the same messages repeatedly. `groups` has the worst causes first. */
  spinning(queues: readonly ServedQueue[], groups: readonly CauseGroup[]): readonly SpinningQueue[] {
    return queues.flatMap(({ name, spinning, circling, left, counts }): readonly SpinningQueue[] => {
      // Each other message that came again accounts for at least one redelivery.
      const redeliveries = counts.redelivered - Math.max(0, counts.duplicated - spinning);
      // A delivery limit ends the messages that come back too often.
      const isSpinning =
        spinning > 0 &&
        redeliveries >= spinning * SPINNING_DELIVERIES &&
        counts.dropped_by_delivery_limit === 0;
      const isCircling = circling > 0 && counts.delivered >= circling * CIRCLING_DELIVERIES;
      if (!isSpinning && !isCircling) return [];
      const group = groups.find(({ queue, cause }) => queue === name && cause.outcome === 'duplicated');
      const consumers = group === undefined ? [] : this.of(name, group.timeUs);
      if (group === undefined || consumers.length === 0) return [];
      const { cause, timeUs } = group;
      return [
        { queue: name, messages: isSpinning ? spinning : circling, behind: left, consumers, cause, timeUs },
      ];
    });
  }

  /** The time since which these consumers wait; null if there are none, or if they may work on earlier messages. */
  private waitedSince(
    queue: string,
    fromUs: number,
    untilUs: number,
    consumers: readonly Workload[],
    leastUs = LONG_WAIT_US,
  ): number | null {
    const cameUs = consumers.map((workload) => Math.max(workload.startUs, this.movedUs(workload, queue)));
    const sinceUs = skipStaging(this.chaos, consumers, Math.max(fromUs, Math.min(...cameUs)));
    return untilUs - sinceUs < leastUs + Math.min(...consumers.map(computeLongestWorkUs)) ? null : sinceUs;
  }

  /** The time at which the first client of a workload moved to the cluster of the queue; 0 if it was there before. */
  private movedUs(workload: Workload, queue: string): number {
    const workloadConsumers = getOrInsert(this.byWorkload, queue, () =>
      groupBy(this.stays.possibleConsumers(queue), (each) => each.workload),
    ).get(workload)!;
    const times = workloadConsumers.flatMap(({ client }) => {
      const stay = this.stays.of(client).findLast(({ queues }) => queues.includes(queue));
      return stay === undefined ? [] : [stay.move?.timeUs ?? 0];
    });
    return Math.min(...times);
  }

  /** Workloads that consume the queue at this time. */
  of(queue: string, timeUs: number): readonly Workload[] {
    const queues = new Set([queue]);
    const consumers = this.stays
      .possibleConsumers(queue)
      .filter(
        ({ client, workload }) =>
          workload.startUs < timeUs &&
          (workload.stopUs ?? timeUs) >= timeUs &&
          this.consumesAny(client, queues, timeUs),
      );
    return [...new Set(consumers.map(({ workload }) => workload))];
  }
}
