/** Journal records of a stream's members. Reading has no record, because it removes nothing (S4-1). */
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import type { Disk } from '../../../world/erlang/disk.ts';
import type { ExitReason } from '../../../world/erlang/message.ts';
import type { Journal } from '../../../kernel/journal.ts';
import { queueDown, queuePromoted } from '../../../world/records/cluster.ts';
import {
  copyDestroyed,
  copyEnded,
  type CopyLoss,
  type CopyArrival,
  type CopyRole,
  type CopyStage,
} from '../../../world/records/messages.ts';
import type { DiskEnd } from '../../../world/records/circumstances.ts';
import { toQueueKey } from '../../../world/records/queue-key.ts';
import type { NodeId, QueueId } from '../../../world/records/names.ts';
import { recordCopyStored } from '../../../world/records/message-path.ts';
import { NO_RECORD, type RecordNumber, type TextId } from '../../../kernel/record-values.ts';
import type { Rule } from '../../../catalog/rules/registry.ts';
import { StreamLog, type Chunk } from './stream-log.ts';
import {
  leaderElected,
  memberEnded,
  membersChanged,
  memberStarted,
  streamCommitted,
} from '../../../world/records/announcements.ts';

export class StreamRecords {
  private readonly journal: Journal;
  readonly queue: QueueId;
  readonly node: NodeId;
  private readonly role: TextId<CopyRole>;
  private readonly how: TextId<CopyArrival>;
  private readonly stage: TextId<CopyStage>;

  constructor(
    private readonly context: NodeContext,
    queue: string,
    stage: '' | 'replicate' = '',
  ) {
    this.journal = context.vm.simulation.journal;
    this.queue = context.queueId(queue);
    this.node = context.intern(context.node);
    this.role = context.intern('member');
    this.how = context.intern('publish');
    this.stage = context.intern(stage);
  }

  stored({ entries }: Chunk): void {
    const { journal, queue, node, role, how, stage } = this;
    for (const { message } of entries) recordCopyStored(journal, message, queue, node, role, how, stage);
  }

  /** The stream drops a chunk. The first member records the end of the messages, the others a lost copy. */
  givenUp(chunk: Chunk, how: 'dropped_by_limit' | 'purged', decidedBy: Rule): void {
    if (chunk.isGivenUp) return this.destroyed(chunk, 'deleted', decidedBy);
    chunk.isGivenUp = true;
    const { journal, queue, node } = this;
    const howId = this.context.intern(how);
    for (const { message } of chunk.entries)
      journal.record(copyEnded, { message, queue, node, how: howId, rule: decidedBy, reason: howId });
  }

  /** Records that this member loses a chunk. Other members may still have it. */
  destroyed({ entries }: Chunk, how: CopyLoss, decidedBy: Rule): void {
    const { journal, queue, node, role } = this;
    const { outage, lostPeer } = this.context.vm.why.now;
    const howId = this.context.intern(how);
    const because = outage || lostPeer;
    for (const { message } of entries)
      journal.record(copyDestroyed, { message, queue, node, role, why: howId, rule: decidedBy, because });
  }

  /** Records a message that was routed to the stream and never handed to its writer. */
  ignored(message: BasicMessage, decidedBy: Rule): void {
    const { journal, queue, node, role } = this;
    journal.record(copyDestroyed, {
      message,
      queue,
      node,
      role,
      why: 'ignored',
      rule: decidedBy,
      because: NO_RECORD,
    });
  }

  committed({ entries }: Chunk): void {
    const { journal, queue } = this;
    for (const { message } of entries) journal.announce(streamCommitted, { message, queue });
  }

  memberStarted(): void {
    this.journal.announce(memberStarted, { queue: this.queue, node: this.node });
  }

  memberEnded(): void {
    this.journal.announce(memberEnded, { queue: this.queue, node: this.node });
  }

  /** Each change of the members starts a new writer. */
  writerStarted(replicas: readonly string[], epoch: number): void {
    const { journal, queue, node, context } = this;
    const members = [context.node, ...replicas].join(' ');
    journal.announce(membersChanged, {
      queue,
      node,
      type: 'stream',
      term: epoch > 1 ? epoch : 0,
      members,
      voters: members,
    });
  }

  /** Records a new writer as a promotion. Not called for the first writer. */
  promoted(log: StreamLog, replicas: readonly string[], epoch: number): void {
    const { journal, queue, node, context } = this;
    const online = context.intern(
      replicas.filter((peer) => context.vm.netKernel.isConnected(peer)).join(' '),
    );
    journal.record(queuePromoted, {
      queue,
      node,
      synchronised: true,
      messages: log.length,
      why: 'election',
      because: NO_RECORD,
      listed: online,
      mirrors: online,
    });
    journal.announce(leaderElected, { queue, node, term: epoch });
  }

  writerEnded(why: ExitReason, because: RecordNumber): void {
    const { outage } = this.context.vm.why.now;
    const { journal, queue, node } = this;
    journal.record(queueDown, { queue, node, why, because: outage || because });
  }
}

/** Deletes all streams of a lost data directory. Their messages are recorded as lost copies. */
export function wipeStreams(disk: Disk, journal: Journal, end: DiskEnd): void {
  const { cluster, node, rule, because } = end;
  const nodeName = journal.intern(node);
  const role = journal.intern('member');
  const why = journal.intern('wiped');
  for (const { stream, log } of StreamLog.all(disk)) {
    const queue = journal.intern(toQueueKey(cluster, log.queue));
    for (const { entries } of log.chunks())
      for (const { message } of entries)
        journal.record(copyDestroyed, { message, queue, node: nodeName, role, why, rule, because });
    StreamLog.remove(disk, stream);
  }
}
