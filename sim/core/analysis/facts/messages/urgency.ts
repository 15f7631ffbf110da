/**
 * Priorities of messages: counts messages that a queue handed out while more urgent messages waited in the same queue,
 * and measures how long messages of each priority waited. Every waiting message is remembered, so this is done only for
 * scenarios whose publishers use priorities.
 */
import type { Journal } from '../../../../model/kernel/journal.ts';
import {
  copyEnded,
  copyFinished,
  copyRequeued,
  copyStored,
  copyTaken,
} from '../../../../model/world/records/messages.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { isPublisher } from '../../../scenario/workload-roles.ts';
import { getOrInsert } from '../../../../model/kernel/get-or-insert.ts';
import type { Accounts, CopyAccount } from './accounts.ts';
import { listClientNames } from './availability.ts';
import { LatencyHistogram } from './latency-histogram.ts';
import { CopyFlag } from './message-flags.ts';

/** When each waiting message entered the queue, by its priority and its id. */
type WaitingByPriority = Map<number, Map<string, number>>;

/** How long the messages of one priority waited in a queue and with its consumers, from publish to acknowledgement. */
export interface PriorityWait {
  readonly queue: string;
  readonly priority: number;
  readonly messages: number;
  /** Messages that were still queued at the end count with their wait so far, which makes this a lower bound. */
  readonly medianUs: number;
  readonly isLowerBound: boolean;
}

export class Urgency {
  /** Priorities of publishers. A publisher uses its priorities in turn. */
  private readonly priorities = new Map<string, readonly number[]>();
  private readonly latencies = new Map<string, Map<number, LatencyHistogram>>();
  private readonly queues = new Map<number, WaitingByPriority>();
  /** Since when each message had waited that was still queued at the end, by the latencies to which it belongs. */
  private readonly queued = new Map<LatencyHistogram, number[]>();

  /** Subscribe before `watchReplicas`, because the state of a copy before each record is needed. */
  constructor(
    journal: Journal,
    private readonly accounts: Accounts,
    { workloads }: Pick<Scenario, 'workloads'>,
  ) {
    for (const workload of workloads) {
      if (!isPublisher(workload) || workload.priorities.length === 0) continue;
      for (const name of listClientNames(workload)) this.priorities.set(name, workload.priorities);
    }
    if (this.priorities.size > 0) this.watch(journal);
  }

  /** Notes that a message has been handled, `latencyUs` after its publish. */
  handled({ publisher, queue }: CopyAccount, sequence: number, latencyUs: number): void {
    if (this.priorities.size === 0) return;
    this.getLatencies(queue.name, this.getPriority(publisher.number, sequence) ?? 0).add(latencyUs);
  }

  /** Notes the messages that are still queued. Without them, a starved priority would seem to have waited least. */
  endWorkloads(): void {
    for (const [queue, byPriority] of this.queues)
      for (const [priority, messages] of byPriority)
        if (messages.size > 0)
          this.queued.set(this.getLatencies(this.accounts.journal.text(queue), priority), [
            ...messages.values(),
          ]);
  }

  private getLatencies(queue: string, priority: number): LatencyHistogram {
    const ofQueue = getOrInsert(this.latencies, queue, () => new Map<number, LatencyHistogram>());
    return getOrInsert(ofQueue, priority, () => new LatencyHistogram());
  }

  /** The waits in queues with messages of several priorities, the highest priority first. */
  waits(endUs: number): readonly PriorityWait[] {
    for (const [latencies, timesUs] of this.queued)
      for (const sinceUs of timesUs.splice(0)) latencies.add(Math.max(0, endUs - sinceUs));
    return [...this.latencies].flatMap(([queue, ofQueue]) => {
      if (ofQueue.size < 2) return [];
      const sorted = [...ofQueue].toSorted(([a], [b]) => b - a);
      return sorted.map(([priority, latency]) => ({
        queue,
        priority,
        messages: latency.count,
        medianUs: latency.percentileUs(0.5) ?? 0,
        isLowerBound: this.queued.has(latency),
      }));
    });
  }

  /** The priority of a message; null if its publisher uses none. */
  private getPriority(publisher: number, sequence: number): number | null {
    const own = this.priorities.get(this.accounts.publisherName(publisher));
    return own === undefined ? null : own[(sequence - 1) % own.length]!;
  }

  private watch(journal: Journal): void {
    const { accounts, queues } = this;
    const waits = (publisher: number, sequence: number, queue: number, timeUs: number): void => {
      const priority = this.getPriority(publisher, sequence) ?? 0;
      const waiting = getOrInsert(queues, queue, () => new Map());
      getOrInsert(waiting, priority, () => new Map()).set(`${publisher}-${sequence}`, timeUs);
    };
    const leaves = (publisher: number, sequence: number, queue: number): void => {
      const priority = this.getPriority(publisher, sequence) ?? 0;
      queues.get(queue)?.get(priority)?.delete(`${publisher}-${sequence}`);
    };

    journal.on(copyStored, ({ timeUs, publisher, sequence, queue }) => {
      const { flags } = accounts.copies(publisher, sequence, queue, 'copy_stored');
      // Only the first replica that stores the message counts. Further replicas store it later.
      if ((flags.get(sequence) & CopyFlag.stored) === 0) waits(publisher, sequence, queue, timeUs);
    });
    journal.on(copyRequeued, ({ timeUs, publisher, sequence, queue }) =>
      waits(publisher, sequence, queue, timeUs),
    );
    journal.on(copyTaken, ({ publisher, sequence, queue }) => {
      leaves(publisher, sequence, queue);
      const priority = this.getPriority(publisher, sequence);
      if (priority === null) return;
      for (const [other, messages] of queues.get(queue) ?? []) {
        if (other <= priority || messages.size === 0) continue;
        const { counts } = accounts.copies(publisher, sequence, queue, 'copy_taken').queue;
        counts.ahead_of_urgent += 1;
        accounts.publisher(publisher, sequence, 'copy_taken').workload.counts.ahead_of_urgent += 1;
        return;
      }
    });
    journal.on(copyFinished, ({ publisher, sequence, queue }) => leaves(publisher, sequence, queue));
    journal.on(copyEnded, ({ publisher, sequence, queue }) => leaves(publisher, sequence, queue));
  }
}
