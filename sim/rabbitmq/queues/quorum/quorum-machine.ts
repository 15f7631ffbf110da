/**
 * A quorum queue as the machine of a Raft member (`rabbit_fifo`). It applies commands to the queue's state and writes
 * the present leader into the queue's record. It handles expired messages and unused queues, and starts and ends the
 * processes that work beside a leader.
 */
import type { NodeContext } from '../../broker/node-context.ts';
import { rabbitQueue } from '../../broker/queue-record.ts';
import type { QueueStatistics } from '../../broker/queue-type.ts';
import type { CallFrom, ExitReason, Message } from '../../../world/erlang/message.ts';
import type { EventHandle } from '../../../kernel/virtual-clock.ts';
import {
  UNREADABLE,
  type LogCommand,
  type LogEntry,
  type ReplyTo,
} from '../../../world/raft/raft-messages.ts';
import type { MemberEnd } from '../../../world/raft/member-supervisor.ts';
import type { Member } from '../../../world/raft/member.ts';
import {
  ANSWERED_LATER,
  StateMachine,
  type MachineCall,
  type MachineMessage,
} from '../../../world/raft/state-machine.ts';
import * as events from '../../../world/records/cluster.ts';
import { Wait } from '../../../world/records/reasons.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { ConsumerStateNotifier } from '../shared/consumer-state.ts';
import { DepthRecorder } from '../shared/depth-recorder.ts';
import {
  createDeliveryItem,
  estimateCommandBytes,
  type AskCheckedOut,
  type DeliveryItem,
  type FifoCommand,
  type FifoReply,
  type ReturnCommand,
} from './commands.ts';
import { DeadLetterWorker } from './dead-letter-worker.ts';
import { applyCommand } from './fifo-apply.ts';
import type { FifoConfig } from './fifo-config.ts';
import { FifoState } from './fifo-state.ts';
import type { LogSpace } from './log-space.ts';
import { MachineEffects } from './machine-effects.ts';
import { MachineVersions } from './machine-versions.ts';
import { DELETE_UNWANTED, deleteUnused, EXPIRE_QUEUE } from './deletion.ts';
import { toQueueName } from './queue-group.ts';
import type { QuorumParts } from './quorum-parts.ts';
import { QuorumRecords } from './quorum-records.ts';
import { repairRecordedLeader, repairRecordedMembers, repairSettings } from './repairs.ts';
import { WalSpace } from './wal-space.ts';

const { BRK_17, BRK_52, QQ_2, QQ_23, QQ_29, QQ_37, QQ_46, QQ_53, QQ_61, U_35, U_36, SP_11 } = rulesByName;

const EXPIRE: Message<'expire_messages'> = { type: 'expire_messages' };
const BREAK: Message<'break'> = { type: 'break' };

export class QuorumMachine extends StateMachine {
  readonly queue: string;
  /** A snapshot of another member replaces this object. */
  state: FifoState;
  private readonly records: QuorumRecords;
  private readonly effects: MachineEffects;
  readonly depth: DepthRecorder;
  private readonly links: ConsumerStateNotifier;
  /** Null if all nodes always run the same version. */
  private readonly upgrades: MachineVersions | null;
  private readonly space: LogSpace | undefined;
  /** The member waits for a successor, or for the snapshot that it has ignored. */
  private readonly wait: Wait;
  private isKnownOutdated = false;
  private expiryTimer: EventHandle = 0;
  private expiryDueUs = 0;

  constructor(
    readonly context: NodeContext,
    member: Member,
    readonly parts: QuorumParts,
  ) {
    super(member);
    this.queue = toQueueName(member.group);
    this.records = new QuorumRecords(this);
    const { snapshot } = member.log;
    const config = member.log.initialConfig as FifoConfig;
    this.state =
      (snapshot?.state as FifoState | undefined)?.copy() ?? new FifoState(config, config.born ?? parts.fifo);
    const { journal } = this.records;
    this.wait = new Wait(journal, 'queue', journal.text(this.records.queue));
    this.effects = new MachineEffects(this);
    this.links = new ConsumerStateNotifier(context, member, this.queue);
    this.depth = new DepthRecorder(member, this.records.queue, this.records.node);
    this.space = WalSpace.open(context.vm, member.log, this.queue);
    this.upgrades = context.featureFlags === undefined ? null : new MachineVersions(this);
    this.records.memberStarted();
  }

  /** The number of the version that this member can run. */
  get own(): number {
    return this.parts.fifo.number;
  }

  override get subject(): StateMachine['subject'] {
    return { queue: this.records.queue };
  }

  override get versions(): StateMachine['versions'] {
    return this.upgrades === null ? null : this.runs;
  }

  get runs(): { readonly own: number; readonly effective: number } {
    return { own: this.own, effective: this.state.version.number };
  }

  override get isOutdated(): boolean {
    return this.state.version.number > this.own;
  }

  /** The queue's settings in this node's version; null if the queue has no record. */
  ownConfig(): FifoConfig | null {
    const record = this.context.database.read(rabbitQueue, this.queue);
    return record === undefined ? null : this.parts.config(this.context, record);
  }

  // --- the replicated state ----------------------------------------------------------------------------------

  override begin(timeUs: number): void {
    this.state.lastActiveUs = timeUs;
  }

  apply(
    { index, timeUs, command }: LogEntry,
    isFirst: boolean,
    isReplay: boolean,
  ): FifoReply | typeof ANSWERED_LATER {
    const { records, effects } = this;
    records.begin(isReplay, isFirst);
    if (this.state.isBroken) return ANSWERED_LATER;
    const totalBefore = this.state.total;
    effects.beginCommand();
    const reply = applyCommand(this.state, command as FifoCommand, { index, timeUs, effects, records });
    if (!isReplay) {
      this.noteOutdated();
      this.countBytes(command as FifoCommand, index, totalBefore);
    }
    if (!this.state.isBroken) return reply;
    // The leader ends before its followers hear that the command is committed. So each new leader ends in turn, until
    // one member is left, which keeps the calls of clients and never finds a leader.
    if (isReplay) this.member.startTimer(1, BREAK);
    else {
      records.journal.record(events.memberBroken, { queue: records.queue, node: records.node });
      records.destroyed('erased', U_35);
      this.member.exit(UNREADABLE);
    }
    return ANSWERED_LATER;
  }

  override batchApplied(): void {
    if (this.wait.kind === 'snapshot') this.wait.end();
    this.effects.releaseIfEmpty();
  }

  private countBytes(command: FifoCommand, index: number, totalBefore: number): void {
    const { space, state, member } = this;
    if (space === undefined) return;
    const { kind } = command;
    if (kind === 'enqueue')
      space.enqueued(command.message, member.state.isLeader && command.pid.node === this.context.node);
    else if (kind === 'enqueue_untracked') space.enqueued(command.message, member.state.isLeader);
    else if (kind === 'take_backlog') space.moved(totalBefore - state.total, 0);
    else if (kind === 'put_backlog') space.moved(-command.backlog.length, command.backlog.bodyBytes);
    space.applied(index, state);
  }

  private noteOutdated(): void {
    if (!this.isOutdated || this.isKnownOutdated) return;
    this.isKnownOutdated = true;
    this.context.vm.markRule(U_36);
    const { journal, queue, node } = this.records;
    journal.record(events.memberOutdated, { queue, node });
  }

  install(state: unknown): void {
    this.wait.end();
    const before = new Set<number>();
    for (const { message } of this.state.queued()) before.add(message.serial);
    this.state = (state as FifoState).copy();
    this.space?.installed(this.member.log.appliedIndex, this.state);
    this.records.backlogStored(this.state.backlog);
    for (const { message } of this.state.queued()) {
      if (!before.has(message.serial)) this.records.stored(message, 'snapshot');
    }
  }

  /**
   * Notifies all channels that the queue is deleted. Its messages count as purged if a user deleted it, and as lost
   * after any other deletion.
   */
  override eol(command: LogCommand, isFirst: boolean, isReplay: boolean): void {
    this.records.begin(isReplay, isFirst);
    if (command !== EXPIRE_QUEUE && command !== DELETE_UNWANTED) this.records.purged();
    else if (!isReplay) {
      if (command === EXPIRE_QUEUE) this.records.destroyed('expired', BRK_17);
      else this.records.destroyed('subscription_failed', SP_11);
    }
    if (this.member.state.isLeader) for (const pid of this.state.pids()) this.effects.tell(pid, 'eol');
  }

  // --- leading -----------------------------------------------------------------------------------------------

  /** Tells every publisher and consumer that the queue has a new leader (QQ-19). */
  override elected(isFirstLeader: boolean): void {
    this.links.forget();
    this.records.membersChanged(isFirstLeader);
    const promotion = isFirstLeader ? NO_RECORD : this.records.elected();
    this.greetChannels();
    if (isFirstLeader || !this.context.config.ticksWhenElected) repairRecordedLeader(this);
    else {
      if (this.isExpired) this.context.vm.markRule(QQ_46);
      this.tick(promotion);
    }
    this.upgrades?.elected();
  }

  private greetChannels(): void {
    const { leading } = this.member;
    for (const pid of this.state.pids()) {
      leading.monitor(pid);
      leading.monitorNode(pid.node);
      this.effects.sayWhoLeads(pid);
    }
  }

  override transferBegan(to: string, because: RecordNumber): void {
    this.wait.begin('transfer', because, to);
  }

  /** Timers and the ends of channels were ignored during the transfer (QQ-53). */
  override resumed(): void {
    this.context.vm.markRule(QQ_53);
    this.greetChannels();
    this.expiryDueUs = 0;
    this.watchExpiry();
  }

  /** The time of `x-expires` begins with the first entry. */
  private get isExpired(): boolean {
    return this.member.state.lastApplied > 0 && this.state.isExpired(this.member.vm.systemTimeUs);
  }

  override membersChanged(): void {
    this.records.membersChanged(false);
  }

  override settled(): void {
    this.noteDepth();
    this.watchExpiry();
    if (this.context.consumerStateChanged !== undefined) this.notifyLinks();
  }

  private notifyLinks(): void {
    const { member, state } = this;
    if (member.state.role === 'leader')
      this.links.tell(state.messagesReady === 0 && state.service.waitsFrom(0));
  }

  private noteDepth(): void {
    this.depth.note(this.state.messagesReady, this.state.messagesOut);
  }

  override roleEntered(): void {
    if (this.wait.kind === 'transfer') this.wait.end();
    this.noteOutdated();
    DeadLetterWorker.roleEntered(this);
  }

  override leadershipEnded(): void {
    this.stopTimers();
    this.records.leaderEnded('follower');
  }

  /** `because` is the record of the election that brought this tick forward. */
  override tick(because = NO_RECORD): void {
    const { context, state } = this;
    repairRecordedLeader(this);
    if (this.isExpired) return deleteUnused(context, this.queue, because);
    repairRecordedMembers(this);
    repairSettings(this, because);
    const known = context.database.members();
    const nodes = new Set([...state.pids()].map((pid) => pid.node).filter((node) => !known.includes(node)));
    if (nodes.size > 0) this.process({ kind: 'purge_nodes', nodes: [...nodes] });
  }

  /** Called on a leader: writes a command into the log. */
  process(command: FifoCommand): void {
    this.member.leading.process(command);
  }

  /** Like `process`, for the simulator, which acts from outside the member. Does nothing if it no longer leads. */
  submit(command: FifoCommand): void {
    this.member.deliverUrgent(() => {
      if (this.member.state.isLeader) this.process(command);
    });
  }

  // --- messages ----------------------------------------------------------------------------------------------

  override handleMessage(message: MachineMessage): void {
    const isLeading = this.member.state.role === 'leader';
    switch (message.type) {
      case 'ra_aux':
        if (isLeading) this.giveBack(message);
        return;
      case 'expire_messages':
        if (!isLeading) return;
        this.expiryTimer = 0;
        this.expiryDueUs = 0;
        return this.process({ kind: 'expire' });
      case 'notify_decorators':
        this.links.forget();
        return this.notifyLinks();
      // The member cannot read its log any more, neither now nor after a restart (U-35).
      case 'break':
        return this.member.exit(UNREADABLE);
      case 'depth_timeout':
        this.depth.onTimeout();
        if (this.member.state.isLeader) this.noteDepth();
        return;
      default:
        super.handleMessage(message satisfies never);
    }
  }

  statistics(): QueueStatistics {
    const { messagesReady, messagesOut, consumerCount: consumers, deadLetters, delayed } = this.state;
    return {
      messagesReady,
      messagesUnacknowledged: messagesOut,
      consumers,
      activeConsumers: this.state.consumers.size,
      messagesDelayed: delayed.length,
      deadLettersKept: deadLetters.count,
    };
  }

  override handleCall(request: MachineCall, from: CallFrom<MachineCall>): void {
    if (request.type === 'statistics') {
      if (this.state.waiting.size > 0) this.context.vm.markRule(QQ_37);
      this.member.reply(from, this.statistics());
    } else if (request.type === 'checked_out') this.member.reply(from, this.checkedOut(request));
    else super.handleCall(request satisfies never, from);
  }

  /** The messages from `from` to `to` that the consumer still holds. */
  private checkedOut({ consumer, from, to }: AskCheckedOut): DeliveryItem[] | null {
    const held = this.state.consumers.get(consumer.key)?.checkedOut;
    if (held === undefined) return this.context.config.refusesUnknownConsumers ? null : [];
    const items: DeliveryItem[] = [];
    for (let id = from; id <= to; id += 1) {
      const queued = held.get(id);
      if (queued !== undefined) items.push(createDeliveryItem(id, queued));
    }
    return items;
  }

  /** Handles returned messages. They go to the front, or each is appended again and so goes to the back (QQ-23). */
  private giveBack({ consumer, ids, isFailure, pid, commandNumber }: ReturnCommand): void {
    const { member, state } = this;
    const { leading } = member;
    const notify: ReplyTo = { mode: 'notify', pid, commandNumber };
    const append = (command: FifoCommand, replyTo: ReplyTo | null): void => leading.append(command, replyTo);
    if (state.config.returnsGoFirst) append({ kind: 'return', consumer, ids, isFailure }, notify);
    else {
      member.vm.markRule(QQ_23);
      const held = state.consumers.get(consumer.key)?.checkedOut;
      const known = ids.filter((id) => held?.get(id) !== undefined).toSorted((a, b) => a - b);
      known.forEach((id, at) => {
        append({ kind: 'requeue', consumer, id }, at === known.length - 1 ? notify : null);
      });
    }
    leading.replicate();
  }

  // --- time --------------------------------------------------------------------------------------------------

  /** Sets a timer for the next message that expires or is due. */
  private watchExpiry(): void {
    const { member } = this;
    const { dueUs } = this.state;
    if (dueUs === this.expiryDueUs) return;
    member.cancelTimer(this.expiryTimer);
    this.expiryDueUs = dueUs;
    this.expiryTimer =
      dueUs === 0 ? 0 : member.startTimer(Math.max(0, dueUs - member.vm.systemTimeUs), EXPIRE);
  }

  private stopTimers(): void {
    this.depth.stop();
    this.member.cancelTimer(this.expiryTimer);
    this.expiryTimer = 0;
    this.expiryDueUs = 0;
  }

  // --- news of the member ------------------------------------------------------------------------------------

  override followerOnline(node: string): void {
    this.records.followerOnline(node);
  }

  override snapshotIgnored(leader: string): void {
    const { vm, node } = this.context;
    vm.markRule(QQ_61);
    if (this.wait.kind === null) this.wait.begin('snapshot', vm.why.lost(leader), node);
  }

  override joinedNextGroup(): void {
    const { journal, queue, node } = this.records;
    journal.record(events.formerMemberJoined, { queue, node });
  }

  override diverged(): void {
    const { outage, lostPeer } = this.context.vm.why.now;
    const { journal, queue, node } = this.records;
    journal.record(events.memberWentAstray, { queue, node, because: lostPeer || outage });
  }

  override rebuilt(): void {
    this.records.backlogStored(this.state.backlog);
    for (const { message } of this.state.queued()) this.records.stored(message, 'snapshot');
  }

  override uncommittedLost(entries: readonly LogEntry[]): void {
    this.records.uncommittedLost(entries);
  }

  override terminate(reason: ExitReason): void {
    const { member, records } = this;
    const { workerPid } = this.state.deadLetters;
    this.stopTimers();
    this.wait.end();
    if (workerPid !== null) DeadLetterWorker.end(member.vm, workerPid);
    if (member.log.hasDiverged) records.destroyed('uncommitted', QQ_29);
    const because = member.vm.why.acts(member);
    records.memberEnded();
    if (member.state.isLeader) records.leaderEnded(reason);
    else if (reason === 'shutdown' && because !== NO_RECORD) {
      // If the member ends with its node, `because` is `NO_RECORD`, and the record of the outage says so.
      records.journal.record(events.memberStopped, { queue: records.queue, node: records.node, because });
    }
  }

  override perish(unsynced: readonly LogEntry[]): void {
    this.stopTimers();
    this.wait.end();
    this.records.memberEnded();
    if (this.member.state.isLeader) this.records.leaderEnded('vm_died');
    if (this.member.log.hasDiverged) this.records.destroyed('uncommitted', QQ_29);
    else this.records.unsyncedLost(unsynced);
  }

  override destroyed(why: MemberEnd, because: RecordNumber): void {
    this.records.destroyed(why, why === 'deleted' ? BRK_52 : QQ_2, because);
  }

  // --- sizes -------------------------------------------------------------------------------------------------

  override commandBytes(command: LogCommand): number {
    return estimateCommandBytes(command);
  }

  override replyBytes(reply: unknown): number {
    const answer = reply as FifoReply;
    const isMessage = typeof answer === 'object' && 'item' in answer;
    return isMessage ? answer.item.queued.message.wireBytes : super.replyBytes(reply);
  }

  stateBytes(state: unknown): number {
    let bytes = (state as FifoState).backlog.wireBytes;
    for (const { message } of (state as FifoState).queued()) bytes += message.wireBytes;
    return bytes;
  }
}
