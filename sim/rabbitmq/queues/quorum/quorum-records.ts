/** Journal records of a member. The first member that applies a command records the fate of its messages. */
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import type { DeadLetterStrategy } from '../../broker/counters.ts';
import { takesDeadLetters } from '../../broker/policies/dead-letter.ts';
import type { ExitReason, Pid } from '../../../world/erlang/message.ts';
import type { Journal } from '../../../kernel/journal.ts';
import type { LogEntry } from '../../../world/raft/raft-messages.ts';
import { bulkStored } from '../../../world/records/bulk.ts';
import * as events from '../../../world/records/cluster.ts';
import {
  copyDestroyed,
  copyEnded,
  copyLockedUp,
  copyRequeued,
  publishHeldUp,
  deadLetterKept,
  type CopyLoss,
  type CopyArrival,
  type CopyEnd,
  type CopyRole,
  type CopyStage,
  type DeathReason,
} from '../../../world/records/messages.ts';
import { cite } from '../../../world/records/reasons.ts';
import type { NodeId, QueueId } from '../../../world/records/names.ts';
import {
  recordCopyFinished,
  recordCopyStored,
  recordCopyTaken,
} from '../../../world/records/message-path.ts';
import { NO_RECORD, type RecordNumber, type TextId } from '../../../kernel/record-values.ts';
import { rulesByName, type Rule } from '../../../catalog/rules/registry.ts';
import type { Backlog } from '../shared/backlog.ts';
import { getMessage } from './commands.ts';
import type { QuorumMachine } from './quorum-machine.ts';
import { HIGHEST_PRIORITY } from './waiting-messages.ts';
import { LimitCitations } from '../../broker/policies/limit-citations.ts';
import { recordRecipient } from '../shared/recipients.ts';
import {
  leaderElected,
  memberEnded,
  membersChanged,
  memberStarted,
  retryDelayed,
} from '../../../world/records/announcements.ts';

const { BRK_23, BRK_52, QQ_7, QQ_31, Q4_30, U_35, Q4_31 } = rulesByName;

/** Ends of messages if the queue has no target for dead letters. */
const ENDS: Readonly<Record<DeathReason, CopyEnd>> = {
  rejected: 'rejected',
  expired: 'expired',
  maxlen: 'dropped_by_limit',
  delivery_limit: 'dropped_by_delivery_limit',
};

export class QuorumRecords {
  readonly journal: Journal;
  readonly queue: QueueId;
  readonly node: NodeId;
  private readonly replica: QuorumMachine;
  private readonly publish: TextId<CopyArrival>;
  private readonly commit: TextId<CopyStage>;
  private readonly apply: TextId<CopyStage>;
  private readonly snapshot: TextId<CopyArrival>;
  /** True if the present entry was already applied before the last restart. Its records exist already. */
  private isReplay = false;
  private isFirst = false;
  /** The record behind the settings that the present entry brings; `NO_RECORD` if there is none. */
  settingsCause = NO_RECORD;
  private readonly citations: LimitCitations;

  constructor(replica: QuorumMachine) {
    const { context, queue } = replica;
    this.replica = replica;
    this.journal = context.vm.simulation.journal;
    this.queue = context.queueId(queue);
    this.node = context.intern(context.node);
    this.citations = new LimitCitations(this.journal, this.queue);
    this.publish = context.intern('publish');
    this.commit = context.intern('commit');
    this.apply = context.intern('apply');
    this.snapshot = context.intern('snapshot');
  }

  /** Called before an entry is applied. */
  begin(isReplay: boolean, isFirst: boolean): void {
    this.isReplay = isReplay;
    this.isFirst = isFirst;
    this.settingsCause = NO_RECORD;
  }

  markRule(cited: Rule): void {
    this.replica.context.vm.markRule(cited);
  }

  // --- messages ----------------------------------------------------------------------------------------------

  /** The queue has messages with priorities from now on. */
  prioritised(): void {
    if (!this.isFirst) return;
    const { journal, queue, node } = this;
    journal.record(events.queuePrioritised, { queue, node, highest: HIGHEST_PRIORITY });
  }

  stored(message: BasicMessage, how: 'publish' | 'snapshot' = 'publish'): void {
    if (this.isReplay && how === 'publish') return;
    const { queue, node } = this;
    const applied = this.isFirst && this.replica.member.state.isLeader ? this.commit : this.apply;
    const arrival = how === 'publish' ? this.publish : this.snapshot;
    const stage = how === 'publish' ? applied : this.replica.context.intern('');
    recordCopyStored(this.journal, message, queue, node, this.role(), arrival, stage);
  }

  ttlBegan(message: BasicMessage, durationUs: number): void {
    if (this.isFirst) message.due?.startTtl(this.queue, durationUs);
  }

  backlogStored(backlog: Backlog): void {
    const { queue, node } = this;
    for (const { first, count, stride } of backlog.runs())
      this.journal.record(bulkStored, { message: first, messages: count, stride, queue, node });
  }

  /** Runs `action` only on the first member that applies the present entry. */
  once(action: () => void): void {
    if (this.isFirst) action();
  }

  /** The publisher was notified that the message is stored, but it is not (U-35). */
  ignored(message: BasicMessage): void {
    if (!this.isFirst) return;
    this.stored(message);
    this.destroy(message, 'uncommitted', U_35);
    this.markRule(U_35);
  }

  /** The queue dropped a publish of a channel that it had forgotten. A live channel sends it again (QQ-31). */
  overtaken(channel: Pid, message: BasicMessage): void {
    const { vm } = this.replica.context;
    if (channel.process.alive || !this.isFirst || this.replica.parts.raft.downOvertakes === undefined) return;
    this.markRule(QQ_31);
    const { journal, queue, node } = this;
    journal.record(publishHeldUp, { message, queue, node, rule: QQ_31, because: vm.why.gone(channel) });
  }

  taken(message: BasicMessage, redelivered: boolean, autoAck: boolean, channel: Pid): void {
    if (!this.isFirst) return;
    recordCopyTaken(this.journal, message, this.queue, this.node, redelivered, autoAck);
    if (autoAck) recordRecipient(channel, this.queue, message);
  }

  finished(message: BasicMessage): void {
    if (this.isFirst) recordCopyFinished(this.journal, message, this.queue, this.node);
  }

  /** `holder` is the channel that held the message. An unreachable or silent holder has not ended. */
  requeued(message: BasicMessage, decidedBy: Rule, holder: Pid): void {
    if (!this.isFirst) return;
    const { state, context } = this.replica;
    const { why } = context.vm;
    const isUnreachable = decidedBy === state.version.rules.lostNode;
    let because = isUnreachable ? why.gone(holder) || why.lost(holder.node) : why.gaveUp(holder.process);
    if (decidedBy === Q4_30 || decidedBy === Q4_31) because ||= why.silent(holder.process);
    const { journal, queue, node } = this;
    journal.record(copyRequeued, { message, queue, node, rule: decidedBy, because });
  }

  retryDelayed(message: BasicMessage, durationUs: number): void {
    if (this.isFirst) this.journal.announce(retryDelayed, { message, queue: this.queue, durationUs });
  }

  /** The queue no longer delivers to the consumers of this channel, although they were not cancelled. */
  leftOut(holder: Pid, decidedBy: Rule): void {
    if (!this.isFirst) return;
    const { context } = this.replica;
    const { why } = context.vm;
    const { process } = holder;
    const because = decidedBy === Q4_31 ? why.gaveUp(process) || why.silent(process) : why.gone(holder);
    this.journal.record(events.consumersLeftOut, {
      queue: this.queue,
      node: holder.node,
      rule: decidedBy,
      because,
    });
  }

  /** The single active consumer stays so for this long, although its node is lost. */
  keptActive(holder: Pid, durationUs: number): void {
    if (!this.isFirst) return;
    const { vm, config, node } = this.replica.context;
    const record = this.journal.record(events.consumerKept, {
      queue: this.queue,
      node: holder.node,
      durationUs,
      because: vm.why.gone(holder),
    });
    if (durationUs === config.consumerDisconnectedTimeoutUs)
      cite(this.journal, record, 'node', node, { consumer_disconnected_timeout: durationUs / 1_000 });
  }

  /** A consumer that gets no more messages still holds this message, and the queue cannot take it back. */
  lockedUp(message: BasicMessage, holder: Pid, decidedBy: Rule): void {
    if (!this.isFirst) return;
    const because = this.replica.context.vm.why.gone(holder);
    const { journal, queue, node } = this;
    journal.record(copyLockedUp, { message, queue, node, rule: decidedBy, because });
  }

  purgedOne(message: BasicMessage, decidedBy: Rule): void {
    this.ended(message, 'purged', decidedBy);
  }

  /** Records the end of a message. It becomes a dead letter if the queue has a target for dead letters. */
  died(message: BasicMessage, reason: DeathReason, decidedBy: Rule): void {
    const { context, state } = this.replica;
    const goesOn = takesDeadLetters(context, state.config.deadLetter);
    const record = this.ended(message, goesOn ? 'dead_lettered' : ENDS[reason], decidedBy, reason);
    this.citations.cite(record, message, reason, state.config, this.settingsCause);
    this.count(goesOn ? 'at_most_once' : 'disabled', reason);
  }

  /** The message has become a dead letter, which the queue keeps until its targets have confirmed it. */
  kept(message: BasicMessage, reason: DeathReason, decidedBy: Rule): void {
    const { state } = this.replica;
    const { journal, queue, node } = this;
    const record = this.isFirst
      ? journal.record(deadLetterKept, { message, queue, node, reason, rule: decidedBy })
      : NO_RECORD;
    this.citations.cite(record, message, reason, state.config);
    this.count('at_least_once', reason);
  }

  /** A kept dead letter has reached its targets. */
  passedOn(message: BasicMessage, decidedBy: Rule): void {
    this.ended(message, 'dead_lettered', decidedBy);
    this.count('at_least_once', 'confirmed');
  }

  private count(strategy: DeadLetterStrategy, reason: DeathReason | 'confirmed'): void {
    if (this.isFirst) this.replica.context.counters?.died('quorum', strategy, reason);
  }

  /** Returns the record, or `NO_RECORD` if another member has recorded the end. */
  private ended(
    message: BasicMessage,
    how: CopyEnd,
    rule: Rule,
    reason: CopyEnd | DeathReason = how,
  ): RecordNumber {
    const { journal, queue, node } = this;
    return this.isFirst ? journal.record(copyEnded, { message, queue, node, how, rule, reason }) : NO_RECORD;
  }

  /** Records the end of all messages, because a user deleted the queue (BRK-52). */
  purged(): void {
    for (const message of this.replica.state.all()) this.purgedOne(message, BRK_52);
  }

  /** Records the loss of this member's copies. Other members may still have theirs. */
  destroyed(why: CopyLoss, decidedBy: Rule, because = NO_RECORD): void {
    for (const message of this.replica.state.all()) this.destroy(message, why, decidedBy, because);
  }

  /** Records messages of a former leader that never had a majority and are dropped (QQ-7). */
  uncommittedLost(entries: readonly LogEntry[]): void {
    for (const { command } of entries) {
      const message = getMessage(command);
      if (message !== undefined) this.destroy(message, 'uncommitted', QQ_7);
    }
  }

  /** Records messages that this member had applied but not synced when the VM died. Other members have them. */
  unsyncedLost(entries: readonly LogEntry[]): void {
    if (entries.length === 0) return;
    const { state, member } = this.replica;
    const live = new Set([...state.queued()].map(({ index }) => index));
    for (const { index, command } of entries) {
      const message = getMessage(command);
      if (message !== undefined && index <= member.state.lastApplied && live.has(index))
        this.destroy(message, 'vm_died', BRK_23);
    }
  }

  private destroy(message: BasicMessage, why: CopyLoss, decidedBy: Rule, because = NO_RECORD): void {
    const { queue, node, journal } = this;
    const { outage, lostPeer } = this.replica.context.vm.why.now;
    because ||= outage || lostPeer;
    journal.record(copyDestroyed, { message, queue, node, role: 'member', why, rule: decidedBy, because });
  }

  private role(): TextId<CopyRole> {
    return this.replica.context.intern('member');
  }

  // --- leaders and followers ---------------------------------------------------------------------------------

  memberStarted(): void {
    this.journal.announce(memberStarted, { queue: this.queue, node: this.node });
  }

  memberEnded(): void {
    this.journal.announce(memberEnded, { queue: this.queue, node: this.node });
  }

  membersChanged(isFirstLeader: boolean): void {
    const { state } = this.replica.member;
    this.journal.announce(membersChanged, {
      queue: this.queue,
      node: this.node,
      type: 'quorum',
      term: isFirstLeader ? 0 : state.term,
      members: state.members.join(' '),
      voters: state.members.filter((node) => state.isVoter(node)).join(' '),
    });
  }

  /** Records the election of a new leader as a promotion, and returns that record. */
  elected(): RecordNumber {
    const { journal, queue, node } = this;
    const { member, state } = this.replica;
    const peers = member.state.peers().filter((peer) => member.vm.netKernel.isConnected(peer));
    const online = peers.join(' ');
    const promotion = journal.record(events.queuePromoted, {
      queue,
      node,
      synchronised: true,
      messages: state.messagesReady,
      why: 'election',
      because: NO_RECORD,
      listed: online,
      mirrors: online,
    });
    journal.announce(leaderElected, { queue, node, term: member.state.term });
    return promotion;
  }

  /** Records the first answer of a follower. It has the leader's messages, or will have them soon. */
  followerOnline(follower: string): void {
    const { journal, queue, node } = this;
    journal.record(events.followerOnline, { queue, node: follower, leader: node });
  }

  leaderEnded(why: ExitReason): void {
    const { context, member } = this.replica;
    const because = context.vm.why.now.outage || context.vm.why.acts(member);
    this.journal.record(events.queueDown, { queue: this.queue, node: this.node, why, because });
  }
}
