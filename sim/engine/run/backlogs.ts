/** Backlogs in run-length form: what a starting backlog, fast-forward and the final drain have in common. */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { Journal } from '../../kernel/journal.ts';
import type { MessageRun } from '../../rabbitmq/queues/shared/backlog.ts';
import { bulkDrained } from '../../world/records/bulk.ts';
import { drained, publishRepeated } from '../../world/records/messages.ts';
import type { NodeId, QueueId } from '../../world/records/names.ts';
import type { BacklogHolder } from './backlog-holders.ts';
import type { World } from './world.ts';

/** The leaders of classic and quorum queues, by the queue's name in the journal. A split queue has several. */
export function findLeaders({ nodes }: World): ReadonlyMap<string, readonly BacklogHolder[]> {
  const leaders = new Map<string, BacklogHolder[]>();
  for (const node of nodes.values())
    for (const [queue, leader] of node.leaders()) getOrInsert(leaders, queue, () => []).push(leader);
  return leaders;
}

export class StartingBacklogs {
  /** Serials of computed messages count up from far below those of brokers. */
  private nextSerial = Number.MIN_SAFE_INTEGER;
  /** Sequence numbers that were published more than once, by publisher. */
  private readonly republished = new Map<number, Set<number>>();

  constructor(private readonly journal: Journal) {
    journal.on(publishRepeated, ({ publisher, sequence }) =>
      getOrInsert(this.republished, publisher, () => new Set<number>()).add(sequence),
    );
  }

  /** Reserves consecutive serials, and returns the first. */
  serials(count: number): number {
    this.nextSerial += count;
    return this.nextSerial - count;
  }

  hasRepublished({ first: { publisher, sequence }, count, stride }: MessageRun): boolean {
    const sequences = this.republished.get(publisher);
    if (sequences === undefined) return false;
    for (let nth = 0; nth < count; nth += 1) if (sequences.has(sequence + nth * stride)) return true;
    return false;
  }

  /**
   * Call before the final drain. Once a queue has delivered a message to it, the queue's backlog is drained at once.
   */
  drainInBulk(world: World): void {
    const { journal } = this;
    const seen = new Set<number>();
    const leaders = findLeaders(world);
    journal.on(drained, ({ queue, node }) => {
      if (seen.has(queue)) return;
      seen.add(queue);
      const rivals = leaders.get(journal.text(queue)) ?? [];
      // Of several Raft leaders, only one can commit. Of several classic ones, the drain may not reach all.
      for (const leader of rivals.filter(({ type }) => type === 'quorum' || rivals.length === 1))
        leader.drain((backlog) => {
          for (const run of backlog?.runs() ?? []) this.drain(run, queue as QueueId, node as NodeId, leader);
        });
    });
  }

  /** A classic queue's messages may have any history, so each gets its own record. */
  private drain(run: MessageRun, queue: QueueId, node: NodeId, { type }: BacklogHolder): void {
    const { count, stride } = run;
    const { publisher, sequence } = run.first;
    if (type === 'quorum' && !this.hasRepublished(run))
      this.journal.record(bulkDrained, { message: run.first, messages: count, stride, queue });
    else
      for (let nth = 0; nth < count; nth += 1)
        this.journal.record(drained, {
          message: { publisher, sequence: sequence + nth * stride },
          queue,
          node,
          redelivered: false,
        });
  }
}
