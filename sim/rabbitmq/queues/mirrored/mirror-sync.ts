/**
 * A mirror during an eager synchronisation. The mirror deletes its messages, stores the messages from the syncer, and
 * does nothing else until the round is over (MIR-28). If the syncer dies, the mirror has only the head of the queue. It
 * then deletes its messages again, and does not know how many messages it lacks (MIR-29).
 */
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { assumePid, type DownMessage, type MonitorRef } from '../../../world/erlang/message.ts';
import { rulesByName, type Rule } from '../../../catalog/rules/registry.ts';
import type { ChannelPid } from '../../broker/queue-type.ts';
import { CreditGrants } from '../classic/credit-flow.ts';
import type { QueueTerm } from '../classic/leader-messages.ts';
import type { SyncStart } from './instructions.ts';
import type { Mirror } from './mirror.ts';
import type { SyncAnswer, SyncComplete, SyncItem, SyncMessages } from './sync-messages.ts';
import { SyncSpace } from './sync-space.ts';

const { MIR_28, MIR_29 } = rulesByName;

/** Members of the owner that this part uses. */
type SyncingMirror = Pick<
  Mirror,
  | 'acks'
  | 'content'
  | 'context'
  | 'depthDelta'
  | 'emptiedFor'
  | 'process'
  | 'queue'
  | 'recordLoss'
  | 'recordSynchronised'
  | 'records'
  | 'setDelta'
  | 'settle'
  | 'syncEnded'
>;

export class MirrorSync {
  private readonly monitor: MonitorRef;
  private readonly grants = new CreditGrants();

  /** Answers the announcement of a round. Returns undefined if this mirror is already synchronised. */
  static begin(mirror: SyncingMirror, start: SyncStart): MirrorSync | undefined {
    const isSynchronised = mirror.depthDelta === 0;
    const type = isSynchronised ? 'sync_deny' : 'sync_ready';
    const answer: SyncAnswer = { type, round: start.round, mirror: mirror.process.pid };
    mirror.process.send(start.syncer, answer);
    return isSynchronised ? undefined : new MirrorSync(mirror, start);
  }

  private constructor(
    private readonly mirror: SyncingMirror,
    private readonly start: SyncStart,
  ) {
    this.monitor = mirror.process.monitor(start.syncer);
    mirror.context.vm.markRule(MIR_28);
    this.empty('purged_for_sync', MIR_28, start.round.request);
    mirror.process.receiveOnly((message) => this.accepts(message));
  }

  handle(message: SyncMessages | SyncComplete): void {
    if (message.round !== this.start.round) return;
    const { mirror } = this;
    if (message.type === 'sync_messages') {
      this.grants.acknowledge(mirror.process, this.start.syncer);
      SyncSpace.countBatch(mirror.context.vm, mirror.queue, 'mirror', message.bytes);
      for (const item of message.items) this.takeIn(item);
      return;
    }
    mirror.process.demonitor(this.monitor);
    mirror.depthDelta = undefined;
    mirror.syncEnded();
    if (mirror.setDelta(0)) mirror.recordSynchronised(() => mirror.settle());
  }

  /** Handles a DOWN message. Returns true if it reported the death of the syncer. */
  handleDown(down: DownMessage): boolean {
    if (down.ref !== this.monitor) return false;
    const { mirror } = this;
    mirror.context.vm.markRule(MIR_29);
    this.empty('sync_interrupted', MIR_29, NO_RECORD);
    mirror.depthDelta = undefined;
    mirror.syncEnded();
    mirror.settle();
    return true;
  }

  private accepts(message: QueueTerm): boolean {
    switch (message.type) {
      case 'sync_messages':
      case 'sync_complete':
        return message.round === this.start.round;
      case 'DOWN':
        return message.ref === this.monitor;
      case 'run_backing_queue':
        return true;
      case 'gm':
        return message.hasControl;
      default:
        return false;
    }
  }

  private takeIn({ message, pending, expiresAtUs }: SyncItem): void {
    const { content, acks, records, process } = this.mirror;
    const properties = { needsConfirming: false, expiresAtUs };
    // The mirror stands in for the channel, to which only a leader's queue would refer.
    const channel = assumePid<ChannelPid>(process.pid);
    records.stored(message, 'sync');
    if (pending) acks.set(message.serial, content.publishDelivered(message, properties, channel));
    else content.publish(message, properties, true, channel);
  }

  private empty(why: 'purged_for_sync' | 'sync_interrupted', decidedBy: Rule, because: RecordNumber): void {
    const { mirror } = this;
    mirror.emptiedFor = this.start.round;
    mirror.recordLoss(why, decidedBy, because);
    mirror.content.ack(Array.from(mirror.acks, ([, ackTag]) => ackTag));
    mirror.acks.clear();
    mirror.content.purge();
  }
}
