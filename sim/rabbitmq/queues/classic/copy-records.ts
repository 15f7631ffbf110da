/** Journal records of a replica about its copies. The names of queue and node are looked up once. */
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import type { Journal } from '../../../kernel/journal.ts';
import {
  type CopyLoss,
  copyDestroyed,
  copyEnded,
  copyRequeued,
  publishRefused,
  type CopyArrival,
  type CopyEnd,
  type CopyRole,
  type CopyStage,
  type DeathReason,
} from '../../../world/records/messages.ts';
import { rulesByName, type Rule } from '../../../catalog/rules/registry.ts';
import type { ReplicaRole } from './queue-index.ts';
import { cite } from '../../../world/records/reasons.ts';
import type { NodeId, QueueId } from '../../../world/records/names.ts';
import {
  recordCopyConfirmed,
  recordCopyFinished,
  recordCopyStored,
  recordCopyTaken,
} from '../../../world/records/message-path.ts';
import type { RecordNumber, TextId } from '../../../kernel/record-values.ts';
import type { Pid } from '../../../world/erlang/message.ts';
import { recordRecipient } from '../shared/recipients.ts';

const { BRK_13, BRK_21 } = rulesByName;

export class CopyRecords {
  readonly journal: Journal;
  readonly queue: QueueId;
  readonly node: NodeId;
  private readonly role: TextId<CopyRole>;
  private readonly noStage: TextId<CopyStage>;
  /** The journal's numbers of the ways in which copies come here, for `stored`. */
  private readonly arrivals: Partial<Record<CopyArrival, TextId<CopyArrival>>> = {};

  constructor(context: NodeContext, queue: string, role: ReplicaRole, arrivals: readonly CopyArrival[]) {
    this.journal = context.vm.simulation.journal;
    this.queue = context.queueId(queue);
    this.node = context.intern(context.node);
    this.role = context.intern(role);
    this.noStage = context.intern('');
    // The journal numbers texts in the order of their first use.
    for (const how of arrivals) this.arrivals[how] = context.intern(how);
  }

  stored(message: BasicMessage, how: CopyArrival): void {
    const { journal, queue, node, role } = this;
    recordCopyStored(journal, message, queue, node, role, this.arrivals[how]!, this.noStage);
  }

  confirmed(message: BasicMessage): void {
    recordCopyConfirmed(this.journal, message, this.queue, this.node, this.role);
  }

  taken(message: BasicMessage, redelivered: boolean, autoAck: boolean, channel: Pid): void {
    const { queue, node } = this;
    recordCopyTaken(this.journal, message, queue, node, redelivered, autoAck);
    if (autoAck) recordRecipient(channel, queue, message);
  }

  finished(message: BasicMessage): void {
    recordCopyFinished(this.journal, message, this.queue, this.node);
  }

  /** Records a requeue. `because` is the record that says why the consumer's channel ended. */
  requeued(message: BasicMessage, decidedBy: Rule, because: RecordNumber): void {
    const { journal, queue, node } = this;
    journal.record(copyRequeued, { message, queue, node, rule: decidedBy, because });
  }

  ended(message: BasicMessage, how: CopyEnd, rule: Rule, reason: CopyEnd | DeathReason = how): RecordNumber {
    const { journal, queue, node } = this;
    return journal.record(copyEnded, { message, queue, node, how, rule, reason });
  }

  refused(message: BasicMessage, decidedBy: Rule): RecordNumber {
    const { journal, queue, node } = this;
    return journal.record(publishRefused, { message, queue, node, rule: decidedBy });
  }

  /**
   * Records the loss of copies that were only in memory. All get the reason `why`. Messages that were never meant for
   * the disk cite the rule about that, and the others the rule `decidedBy`.
   */
  lostFromMemory(
    messages: Iterable<BasicMessage>,
    isDurable: boolean,
    why: CopyLoss,
    decidedBy: Rule,
    because: RecordNumber,
  ): void {
    const { journal } = this;
    let hasCited = false;
    for (const message of messages) {
      const { persistent } = message.properties;
      const ofDurableQueue = persistent ? decidedBy : BRK_21;
      this.destroyed([message], why, isDurable ? ofDurableQueue : BRK_13, because);
      if (hasCited || (isDurable && persistent)) continue;
      hasCited = true;
      const record = journal.recordsWritten;
      if (isDurable) cite(journal, record, 'client', journal.text(message.publisher), { persistent: false });
      else cite(journal, record, 'queue', journal.text(this.queue), { durable: false });
    }
  }

  /** Records the loss of copies. `because` is the record of the event that destroyed them. */
  destroyed(messages: Iterable<BasicMessage>, why: CopyLoss, rule: Rule, because: RecordNumber): void {
    const { journal, queue, node, role } = this;
    for (const message of messages)
      journal.record(copyDestroyed, { message, queue, node, role, why, rule, because });
  }
}
