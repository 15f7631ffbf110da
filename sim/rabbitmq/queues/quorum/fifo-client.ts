/**
 * The client of one quorum queue in a channel (`rabbit_fifo_client`). It keeps the commands that are not applied yet,
 * and the progress of each consumer. Commands go to the last known leader. Commands without an answer are sent again to
 * the next leader. Enqueues are numbered, so a message that is sent twice is stored once (QQ-11).
 */
import type { QueueRecord } from '../../broker/queue-record.ts';
import type { ChannelPort, Delivery, LinkCredit, SettleOperation } from '../../broker/queue-type.ts';
import type { Message } from '../../../world/erlang/message.ts';
import { appendTo } from '../../../kernel/append-to.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { IntMap } from '../../../kernel/int-map.ts';
import type { EventHandle } from '../../../kernel/virtual-clock.ts';
import { leaderAskedOnce } from '../../../world/records/cluster.ts';
import type { WaitWatch } from '../../../world/records/measured-waits.ts';
import { Wait } from '../../../world/records/reasons.ts';
import { publishDropped, publishHeldUp } from '../../../world/records/messages.ts';
import { rulesByName, type Rule } from '../../../catalog/rules/registry.ts';
import { askLeader, processCommand, type LeaderCall } from '../../../world/raft/leader-calls.ts';
import { addressMember, type Applied, type RaftCommand } from '../../../world/raft/raft-messages.ts';
import { NEW_QUORUM_COMMANDS } from '../../../catalog/versions/feature-flags.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import {
  estimateCommandBytes,
  type CommandOf,
  type FifoCommand,
  type FifoReply,
  type QuorumEvent,
  type ReturnCommand,
} from './commands.ts';
import { Consumption } from './consumption.ts';
import { toGroupName, toMemberName } from './queue-group.ts';
import type { ClientParts } from './quorum-parts.ts';
import { LimitCitations } from '../../broker/policies/limit-citations.ts';
import { readQueueSettings } from '../../broker/policies/queue-settings.ts';
import { rabbitQueue } from '../../broker/queue-record.ts';
import { refusedByQueue } from '../../../world/records/announcements.ts';

const { QQ_10, QQ_11, QQ_12, QQ_13, QQ_14, QQ_15, QQ_30 } = rulesByName;

/** Pending commands of a slow channel (QQ-14), and the time for each member in its search for the leader (QQ-12). */
const SOFT_LIMIT = 32;
const FIND_LEADER_TIMEOUT_US = 500_000;
const MEMBERS_TIMEOUT_US = 5_000_000;
/** Time that a synchronous command waits, in addition to `net_ticktime`. */
export const BEYOND_TICKTIME_US = 5_000_000;

const OPERATIONS: readonly SettleOperation[] = ['complete', 'requeue', 'release', 'discard', 'pass_over'];

interface PendingCommand {
  readonly command: FifoCommand;
  /** Number of the publish in its channel; 0 if no confirm is needed. */
  readonly confirmNumber: number;
}

/** Timer message of a channel to itself: pending commands may have to be sent again. */
export interface ResendTimeout extends Message {
  readonly type: 'quorum_resend';
  readonly queue: string;
}

export class FifoClient {
  readonly queue: string;
  /** The queue's Raft group. */
  readonly group: string;
  /** True if the queue holds up the channel's publishers: a publish has exceeded the soft limit (QQ-14). */
  isSlow = false;
  /**
   * True if the answers of consumers have to wait, because more commands than the soft limit are pending. Answers that
   * wait are lost if the channel closes.
   */
  private holdsBack = false;
  private hasCitedLimit = false;
  readonly consumption: Consumption;
  private readonly servers: readonly string[];
  /** The leader that answered last. */
  leader: string | null = null;
  /** Null until the channel has registered as a publisher. */
  private status: 'go' | 'reject_publish' | null = null;
  private nextCommandNumber = 0;
  private nextEnqueueNumber = 1;
  /** Number of the last command up to which delayed publishes have been recorded. */
  private heldUpTo = -1;
  private readonly pending = new IntMap<PendingCommand>();
  /** Settlements that wait while `holdsBack` is true, by consumer tag. */
  private readonly unsent = new Map<string, Record<SettleOperation, number[]>>();
  private timer: EventHandle = 0;
  private readonly answers: WaitWatch;

  constructor(
    private readonly port: ChannelPort,
    private readonly parts: ClientParts,
    record: QueueRecord,
    private readonly flowChanged: () => void,
  ) {
    this.queue = record.name;
    this.group = toGroupName(record.name);
    this.servers = parts.members(port.context, record);
    this.consumption = new Consumption(port, parts, this.queue, (...settled) => this.settle(...settled));
    this.answers = port.process.watchWaits(() => ({
      kind: 'answer',
      queue: port.context.queueId(this.queue),
      on: [this.target],
    }));
  }

  /** A call to the leader. The last known leader is asked first, then the other members. */
  leaderCall(timeoutUs: number = this.timeoutUs): LeaderCall {
    const { group, members } = this;
    return { caller: this.port.process, group, members, timeoutUs };
  }

  private get timeoutUs(): number {
    return this.port.context.vm.netKernel.options.netTicktimeUs + BEYOND_TICKTIME_US;
  }

  /** The command format: that of 4.0 as soon as the feature flag is on, even if the queue does not know it (U-35). */
  get form(): { readonly isNew?: true } {
    return this.port.context.featureFlags?.has(NEW_QUORUM_COMMANDS) === true ? { isNew: true } : {};
  }

  private get target(): string {
    return this.leader ?? this.servers[0]!;
  }

  /** The nodes of the queue's members, the last known leader first. */
  private get members(): readonly string[] {
    const { leader, servers } = this;
    return leader === null ? servers : [leader, ...servers.filter((node) => node !== leader)];
  }

  get hasConsumers(): boolean {
    return !this.consumption.isEmpty;
  }

  // --- publishing --------------------------------------------------------------------------------------------

  /** Sends a publish of the channel to the leader, as a numbered command. The first one waits for `register`. */
  publish(delivery: Delivery): void {
    if (this.status === null) this.register(delivery);
    else if (this.status === 'reject_publish') this.reject(delivery, QQ_15);
    else {
      const { message, confirmNumber } = delivery;
      const command: FifoCommand = {
        kind: 'enqueue',
        pid: this.port.process.pid,
        enqueueNumber: this.nextEnqueueNumber,
        message,
        ...this.form,
      };
      this.nextEnqueueNumber += 1;
      this.send(command, 'low', confirmNumber);
      if (this.pending.size > SOFT_LIMIT && !this.holdsBack) this.becomeSlow();
    }
  }

  /**
   * Registers the channel as a publisher, at its first publish. The channel asks the members in the order in which it
   * first knew them, and waits for the answer (QQ-10).
   */
  private register(first: Delivery): void {
    const { process, context } = this.port;
    const { simulation, why, netKernel } = context.vm;
    context.vm.markRule(QQ_10);
    const blocked = new Wait(
      simulation.journal,
      'queue',
      simulation.journal.text(context.queueId(this.queue)),
    );
    const apart = this.port.keepsPublishes === true ? NO_RECORD : why.apartFromAny(this.members);
    if (apart !== NO_RECORD)
      blocked.begin('registration', apart, simulation.journal.text(first.message.publisher));
    const registered = (status: FifoClient['status']): void => {
      blocked.end();
      this.status = status;
      // Without an answer, the message is refused. The next one starts another attempt.
      if (status === null) this.reject(first, QQ_10, why.apartFromAny(this.members));
      else this.publish(first);
    };
    const command: FifoCommand = { kind: 'register_enqueuer', pid: process.pid };
    const register = (): void =>
      processCommand<FifoReply>({ ...this.leaderCall(), members: this.servers }, command, (answer) => {
        if ('error' in answer) return registered(null);
        this.leader = answer.leader;
        registered(answer.value === 'reject_publish' ? 'reject_publish' : 'go');
      });
    if (!this.parts.asksLeadersVersion) return register();
    const isUp = (): boolean => true;
    const silence = netKernel.isConnected(this.target) ? why.apart(this.target) : NO_RECORD;
    const wait = new Wait(simulation.journal, 'node', context.node);
    if (silence !== NO_RECORD) wait.begin('registration', silence, this.target);
    process.callNode(this.target, isUp, (answer) => {
      wait.end();
      if (answer === true) register();
      else registered(null);
    });
  }

  private reject({ message, confirmNumber }: Delivery, decidedBy: Rule, because = NO_RECORD): void {
    const { context } = this.port;
    const { journal } = context.vm.simulation;
    context.vm.markRule(decidedBy);
    if (this.port.keepsPublishes !== true) {
      const node = context.intern(context.node);
      journal.announce(refusedByQueue, { queue: context.queueId(this.queue) });
      const dropped = journal.record(publishDropped, { message, node, rule: decidedBy, because });
      if (decidedBy === QQ_15 && !this.hasCitedLimit) this.citeLimit(dropped, message);
    }
    if (confirmNumber > 0) this.port.rejected(this.queue, [confirmNumber], because);
  }

  private citeLimit(dropped: RecordNumber, message: Delivery['message']): void {
    const { context } = this.port;
    const record = context.database.read(rabbitQueue, this.queue);
    this.hasCitedLimit = true;
    if (record === undefined) return;
    const citations = new LimitCitations(context.vm.simulation.journal, context.queueId(this.queue));
    citations.cite(dropped, message, 'maxlen', readQueueSettings(record));
  }

  private becomeSlow(): void {
    const { process, context } = this.port;
    context.vm.markRule(QQ_14);
    this.holdsBack = true;
    this.isSlow = true;
    context.vm.why.noteSlowdown(process, this.members);
    this.startTimer();
    this.flowChanged();
  }

  /** Starts the timer after which a slow channel looks for the leader. Some versions have no such timer (QQ-12). */
  private startTimer(): void {
    const { resendAfterUs } = this.parts;
    if (resendAfterUs === null) return;
    const timeout: ResendTimeout = { type: 'quorum_resend', queue: this.queue };
    this.timer = this.port.process.startTimer(resendAfterUs, timeout);
  }

  private cancelTimer(): void {
    this.port.process.cancelTimer(this.timer);
    this.timer = 0;
  }

  // --- commands ----------------------------------------------------------------------------------------------

  /** Keeps a command until it is answered. Returns its number. */
  private keep(command: FifoCommand, confirmNumber: number): number {
    const commandNumber = this.nextCommandNumber;
    this.nextCommandNumber += 1;
    this.pending.set(commandNumber, { command, confirmNumber });
    this.answers.begin();
    return commandNumber;
  }

  /** Sends a command to the last known leader, and keeps the command until `applied`. */
  private send(command: FifoCommand, priority: RaftCommand['priority'], confirmNumber: number): void {
    const commandNumber = this.keep(command, confirmNumber);
    const { process } = this.port;
    const replyTo = { mode: 'notify', pid: process.pid, commandNumber } as const;
    const message: RaftCommand = { type: 'ra_command', priority, command, replyTo };
    process.send(addressMember(this.target, this.group), message, estimateCommandBytes(command));
  }

  /** Sends a return. The leader decides which commands it writes for it (QQ-23). */
  private sendReturn(command: CommandOf<'return'>): void {
    const commandNumber = this.keep(command, 0);
    const { process } = this.port;
    const { consumer, ids, isFailure } = command;
    const message: ReturnCommand = {
      type: 'ra_aux',
      consumer,
      ids,
      isFailure,
      pid: process.pid,
      commandNumber,
    };
    process.send(toMemberName(this.queue, this.target), message);
  }

  /** Sends all pending commands again, with new command numbers. Enqueues keep their enqueue numbers (QQ-11). */
  private resendAll(): void {
    if (this.port.process.isExiting) return;
    this.port.context.vm.markRule(QQ_12);
    const pending = [...this.pending];
    this.pending.clear();
    for (const [, { command, confirmNumber }] of pending) this.send(command, 'low', confirmNumber);
  }

  settle(operation: SettleOperation, tag: string, ids: readonly number[]): void {
    if (this.holdsBack) {
      this.port.context.vm.markRule(QQ_14);
      const none = { complete: [], requeue: [], release: [], discard: [], pass_over: [] };
      getOrInsert(this.unsent, tag, () => none)[operation].push(...ids);
      return;
    }
    this.sendSettlement(operation, tag, ids);
    this.holdsBack = this.pending.size > SOFT_LIMIT;
  }

  /** Sends the settlements of a consumer that have waited. */
  sendHeldBack(tag: string): void {
    const settlements = this.unsent.get(tag);
    if (settlements === undefined) return;
    this.unsent.delete(tag);
    for (const operation of OPERATIONS)
      if (settlements[operation].length > 0) this.sendSettlement(operation, tag, settlements[operation]);
  }

  grantCredit(tag: string, link: LinkCredit): void {
    this.send({ kind: 'credit', consumer: this.consumption.getConsumerId(tag), link }, 'normal', 0);
  }

  private sendSettlement(operation: SettleOperation, tag: string, ids: readonly number[]): void {
    const consumer = this.consumption.getConsumerId(tag);
    if (operation === 'complete') this.send({ kind: 'settle', consumer, ids }, 'normal', 0);
    else {
      const isFailure = this.parts.failures.includes(operation);
      if (operation === 'requeue' || operation === 'release')
        this.sendReturn({ kind: 'return', consumer, ids, isFailure });
      else {
        const discards = isFailure ? 'failed' : 'unharmed';
        this.send({ kind: 'settle', consumer, ids, discards }, 'normal', 0);
      }
    }
  }

  // --- messages of members -----------------------------------------------------------------------------------

  /** Handles a message of a member. Calls `deleted` if the queue was deleted. */
  handleEvent({ from, event }: QuorumEvent, deleted: (client: FifoClient) => void): void {
    switch (event.kind) {
      case 'applied':
        if (from === this.leader || !this.port.context.config.resendsOnNewLeadersAnswer)
          return this.applied(from, event.commands);
        return this.appliedByOther(from, event.commands);
      case 'delivery':
        return this.consumption.take(from, event.tag, event.items);
      case 'timed_out':
        return this.port.consumerTimedOut(this.queue, event.tag);
      case 'leader_change':
        this.turnTo(from);
        return this.resendAll();
      case 'not_leader':
        if (this.leader === event.leader) return;
        this.turnTo(event.leader);
        this.resendAll();
        return this.cancelTimer();
      case 'news':
        if (event.news === 'eol') deleted(this);
        else this.status = event.news;
    }
  }

  /** Ends the wait for the former leader. The commands that are resent begin the next. */
  private turnTo(leader: string | null): void {
    if (leader !== this.leader) this.answers.end();
    this.leader = leader;
  }

  /** Answers of another leader than the known one. They may be stale, so the channel asks who leads (QQ-12). */
  private appliedByOther(from: string, commands: readonly Applied[]): void {
    const { leader: former } = this;
    this.applied(from, commands);
    askLeader({ ...this.leaderCall(MEMBERS_TIMEOUT_US), members: [from] }, (answer) => {
      if ('error' in answer || answer.leader === former) return;
      this.turnTo(answer.leader);
      this.resendAll();
    });
  }

  /** Handles the leader's answers: forgets the commands, and tells the channel which publishes are confirmed. */
  private applied(from: string, commands: readonly Applied[]): void {
    this.answers.end();
    this.leader = from;
    let confirmed: number[] | undefined;
    for (const { commandNumber, reply } of commands) {
      const pending = this.pending.get(commandNumber);
      if (pending === undefined) continue;
      if (reply === ('not_enqueued' satisfies FifoReply)) {
        // An earlier enqueue was lost on the way. This one waits until the earlier one is sent again (QQ-13).
        this.port.context.vm.markRule(QQ_13);
        this.noteHeldUp(commandNumber, from);
        // Older versions forget it if it needs no confirm, which leaves a gap that is never filled.
        if (pending.confirmNumber > 0 || !this.port.context.config.forgetsSkippedPublishes) continue;
      }
      this.pending.delete(commandNumber);
      if (pending.confirmNumber > 0) confirmed = appendTo(confirmed, pending.confirmNumber);
    }
    if (this.pending.size > 0) this.answers.begin();
    if (confirmed !== undefined) {
      this.port.context.vm.markRule(QQ_11);
      this.port.confirmed(this.queue, confirmed);
    }
    if (!this.holdsBack || this.pending.size >= SOFT_LIMIT) return;
    this.cancelTimer();
    const { isSlow } = this;
    for (const tag of this.unsent.keys()) this.sendHeldBack(tag);
    this.holdsBack = this.pending.size > SOFT_LIMIT;
    this.isSlow = false;
    if (isSlow) this.flowChanged();
  }

  /** Records the pending publishes up to this command as delayed: they were lost, or wait behind a lost one. */
  private noteHeldUp(upTo: number, leader: string): void {
    const { context } = this.port;
    const { vm } = context;
    const queue = context.queueId(this.queue);
    const node = context.intern(context.node);
    for (const [commandNumber, { command }] of this.pending) {
      if (commandNumber > upTo) break;
      if (commandNumber <= this.heldUpTo || command.kind !== 'enqueue') continue;
      // The node monitor may be waiting for a silent node, and record the loss only much later.
      const because = vm.why.now.lostPeer || vm.why.lost(leader);
      const { journal } = vm.simulation;
      journal.record(publishHeldUp, {
        message: command.message,
        queue,
        node,
        rule: QQ_13,
        because,
      });
    }
    this.heldUpTo = Math.max(this.heldUpTo, upTo);
  }

  /** Looks for the leader, because commands have been pending for too long, and then sends them again. */
  resendTimeout(): void {
    this.timer = 0;
    askLeader({ ...this.leaderCall(FIND_LEADER_TIMEOUT_US), members: this.servers }, (answer) => {
      if ('error' in answer) return this.startTimer();
      this.turnTo(answer.leader);
      this.resendAll();
      this.noteLastSearch(answer.leader);
    });
  }

  /** Records a search for the leader that may have found the leader of the past. There is no second search (QQ-30). */
  private noteLastSearch(leader: string): void {
    const { context } = this.port;
    const { vm, node } = context;
    const because = vm.why.apartFromAny(this.members);
    if (because === NO_RECORD) return;
    vm.markRule(QQ_30);
    const queue = context.queueId(this.queue);
    vm.simulation.journal.record(leaderAskedOnce, { queue, node, leader, because });
  }

  /** Drops all pending commands of a deleted queue. Returns the numbers of publishes that wait for a confirm. */
  abandon(): number[] {
    this.cancelTimer();
    this.port.process.dropWatch(this.answers);
    const open = [...this.pending].map(([, { confirmNumber }]) => confirmNumber);
    this.pending.clear();
    this.unsent.clear();
    return open.filter((confirmNumber) => confirmNumber > 0);
  }
}
