/** Runs the effects of commands. A follower delivers to channels on its own node, because it is nearer (QQ-17). */
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import { publishDeadLetter, repeatDeadLetter, takesDeadLetters } from '../../broker/policies/dead-letter.ts';
import type { Pid } from '../../../world/erlang/message.ts';
import { EVENT_BYTES } from '../../../world/raft/applying.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { ChannelPid } from '../../broker/queue-type.ts';
import type { ChannelNews, ConsumerId, DeliveryItem, QueueEvent } from './commands.ts';
import {
  DeadLetterWorker,
  LOOK_UP_TOPOLOGY,
  type DeadLetterDelivery,
  type DeadLetterWorkerPid,
} from './dead-letter-worker.ts';
import type { DeadLetterItem } from './dead-letters.ts';
import type { QuorumMachine } from './quorum-machine.ts';
import type { FifoState } from './fifo-state.ts';
import type { DeathReason } from '../../../world/records/messages.ts';

const { QQ_16, QQ_17, QQ_56 } = rulesByName;

/** Number of entries after which a new snapshot is written (RabbitMQ's `quorum_snapshot_interval`). */
const SNAPSHOT_INTERVAL = 8192;
/** The shortest time between two early snapshots (`CHECK_MIN_INTERVAL_MS`). */
const EARLY_SNAPSHOT_INTERVAL_US = 1_000_000;
/** Ra declines an early snapshot of a log up to this length (`quorum_min_checkpoint_interval`). */
export const SHORT_LOG_ENTRIES = 64;

export class MachineEffects {
  /** Where an effect goes that overtakes the others of its command. */
  private front = 0;
  /** The queue's last request for an early snapshot. It counts even if Ra declined it. */
  private lastRequest: { readonly index: number; readonly timeUs: number };

  constructor(private readonly replica: QuorumMachine) {
    this.lastRequest = { index: 0, timeUs: replica.member.nowUs };
  }

  beginCommand(): void {
    this.front = this.replica.member.applying.deferredCount;
  }

  get forgetsReturnedPublishers(): boolean {
    return this.replica.context.config.forgetsReturnedPublishers;
  }

  get dropsNewestFirst(): boolean {
    return this.replica.context.config.dropsNewestFirst;
  }

  /** Runs `act` after all entries at hand are applied, if this member leads and does not replay old entries. */
  private asLeader(act: () => void, overtakes = false): void {
    const { member } = this.replica;
    if (!member.state.isLeader || member.applying.isReplay) return;
    if (!overtakes) return member.applying.later(act);
    member.applying.laterAt(this.front, act);
    this.front += 1;
  }

  private send(pid: ChannelPid, event: QueueEvent, bytes = EVENT_BYTES): void {
    this.replica.member.applying.send(pid, event, bytes);
  }

  monitor(pid: Pid): void {
    const { member } = this.replica;
    if (member.state.role === 'leader') this.asLeader(() => member.leading.monitor(pid));
  }

  monitorNode(node: string): void {
    const { member } = this.replica;
    if (member.state.role === 'leader') this.asLeader(() => member.leading.monitorNode(node));
  }

  /** Tells a channel again who leads, so that it sends pending commands again (Q4-16). */
  notifyLeaderChange(pid: ChannelPid): void {
    this.asLeader(() => this.sayWhoLeads(pid));
  }

  sayWhoLeads(pid: ChannelPid): void {
    this.send(pid, { kind: 'leader_change' });
  }

  /** Delivers messages to a consumer: from the member on the channel's node, or from the leader if there is none. */
  deliver({ tag, pid }: ConsumerId, items: readonly DeliveryItem[]): void {
    const { member } = this.replica;
    if (member.applying.isReplay || !member.applying.isNearest(pid.node)) return;
    if (!member.state.isLeader) member.vm.markRule(QQ_17);
    let bytes = EVENT_BYTES;
    for (const { queued } of items) bytes += queued.message.wireBytes;
    member.applying.later(() => this.send(pid, { kind: 'delivery', tag, items }, bytes));
  }

  tell(pid: ChannelPid, news: ChannelNews): void {
    this.asLeader(() => this.send(pid, { kind: 'news', news }));
  }

  /** Notifies a consumer that it has lost messages, because it had held them for too long (Q4-30). */
  consumerTimedOut({ tag, pid }: ConsumerId): void {
    this.asLeader(() => this.send(pid, { kind: 'timed_out', tag }));
  }

  /** Publishes the dead letter of a message, if the queue has a dead-letter exchange (QQ-16, QQ-34). */
  deadLetter(message: BasicMessage, reason: DeathReason): void {
    const { context, member, state, queue } = this.replica;
    const { deadLetter } = state.config;
    if (deadLetter !== null && member.applying.isReplay)
      return member.applying.repeatIfUnsaved(() =>
        repeatDeadLetter(context, member, message, reason, deadLetter, queue),
      );
    if (!takesDeadLetters(context, deadLetter)) return;
    const overtakes = reason === 'maxlen' && this.dropsNewestFirst;
    this.asLeader(() => {
      member.vm.markRule(QQ_16);
      publishDeadLetter(context, member, message, reason, deadLetter!, queue);
    }, overtakes);
  }

  deliverDeadLetters(worker: DeadLetterWorkerPid, items: readonly DeadLetterItem[]): void {
    const { member } = this.replica;
    const message: DeadLetterDelivery = { type: 'dead_letter_delivery', from: member.node, items };
    let bytes = EVENT_BYTES;
    for (const { letter } of items) bytes += letter.queued.message.wireBytes;
    this.asLeader(() => void member.vm.sendIfConnected(worker, message, bytes));
  }

  startDeadLetterWorker(): void {
    if (this.replica.member.state.role === 'leader')
      this.asLeader(() => DeadLetterWorker.ensure(this.replica));
  }

  /**
   * Tells the worker to look up the targets again, or ends it. The member on the worker's node ends it, leader or not.
   */
  notifyDeadLetterWorker(worker: DeadLetterWorkerPid, news: 'topology' | 'end'): void {
    const { member } = this.replica;
    if (news === 'topology') this.asLeader(() => member.send(worker, LOOK_UP_TOPOLOGY));
    else if (!member.applying.isReplay) member.applying.later(() => DeadLetterWorker.end(member.vm, worker));
  }

  /** Releases the log up to `index`. `state` is the state at that index. */
  release(index: number, state: FifoState): void {
    if (index - (this.replica.member.log.snapshot?.index ?? 0) > SNAPSHOT_INTERVAL)
      this.snapshot(index, state);
  }

  /** Takes the early snapshot of an empty queue if it is due (QQ-56). */
  releaseIfEmpty(): void {
    const { member, state } = this.replica;
    const { earlySnapshotEntries } = state.version;
    if (earlySnapshotEntries === null || state.messagesHeld > 0 || state.isBroken) return;
    const { lastApplied, log } = member.state;
    const { index, timeUs } = this.lastRequest;
    if (lastApplied - Math.max(index, log.snapshot?.index ?? 0) <= earlySnapshotEntries) return;
    if (member.nowUs - timeUs <= EARLY_SNAPSHOT_INTERVAL_US) return;
    this.lastRequest = { index: lastApplied, timeUs: member.nowUs };
    if (lastApplied <= SHORT_LOG_ENTRIES) return;
    member.vm.markRule(QQ_56);
    this.snapshot(lastApplied, state);
  }

  /** Replaces the log up to `index` by `state`, however short it is. */
  snapshot(index: number, state: FifoState): void {
    const { member, state: current } = this.replica;
    const { log, members, learners } = member.state;
    const term = log.termAt(index);
    if (term === undefined) return;
    log.keepSnapshot({ index, term, members, learners, state: state === current ? state.copy() : state });
  }
}
