/**
 * A member of a group: the process that Ra runs on each of the group's nodes (`ra_server_proc` and `ra_server`). This
 * file passes messages to the parts of the member, and handles changes of its role. The parts are `leading` with
 * `replicating`, `following`, `electing` and `applying`. Consistent queries are left out.
 */
import { ErlangProcess } from '../erlang/erlang-process.ts';
import type {
  CallFrom,
  Destination,
  DownMessage,
  ExitMessage,
  ExitReason,
  Incoming,
  Message,
  NodeMessage,
} from '../erlang/message.ts';
import { fail, invariant } from '../../kernel/invariant.ts';
import { type EventHandle, Priority } from '../../kernel/virtual-clock.ts';
import { perform, wait, type Task } from '../../kernel/task.ts';
import type { RecordNumber } from '../../kernel/record-values.ts';
import { Applying } from './applying.ts';
import {
  addressMember,
  type LeaderMessage,
  type LeaderRequest,
  type MembersCommand,
  type RaftCall,
  type RaftStatus,
  type ToRaftMember,
} from './raft-messages.ts';
import { Electing, type VoteHandedOn } from './electing.ts';
import { FollowedLeader } from './followed-leader.ts';
import { Following } from './following.ts';
import { Leading } from './leading.ts';
import { MemberWaits } from './member-waits.ts';
import type { RaftSystem } from './member-supervisor.ts';
import { PostponedCommands } from './postponed-commands.ts';
import type { MachineCall, MachineMessage, StateMachine } from './state-machine.ts';
import type { NodeEvent } from './aten.ts';
import { RaftLog } from './raft-log.ts';
import type { RaftSafety } from './raft-safety.ts';
import { RaftState, type RaftRole } from './raft-state.ts';
import type { RaftRules } from './rules.ts';
import { StateTimer, type StateTimeout } from './state-timer.ts';
import { Wal, type WalWriter, type WalWritten } from './wal.ts';

const AWAIT_CONDITION_US = 30_000_000;
const TICK: Message<'tick'> = { type: 'tick' };
const RPC_BYTES = 150;
/** Processor times: estimates of about 20,000 messages a second for one queue, as in Ra's own benchmarks. */
const COMMAND_COST_US = 15;
const RPC_COST_US = 10;
const ENTRY_COST_US = 8;
/**
 * Time for storing a term in DETS, without its two fsyncs. With them, the logs of thawed leaders have a median of 11 ms
 * from the abdication to the new role. The spread is that of Mnesia's log, which is written the same way.
 */
const STORE_TERM_MEDIAN_US = 7_000;
const STORE_TERM_P99_US = 28_000;

type MemberMailbox =
  | ToRaftMember
  | WalWritten
  | StateTimeout
  | VoteHandedOn
  | NodeEvent
  | Message<'tick' | 'flush_commands'>
  | NodeMessage
  | DownMessage<Destination>
  | ExitMessage
  | MachineMessage;

export class Member extends ErlangProcess<MemberMailbox, RaftCall | MachineCall> {
  readonly node: string;
  readonly safety: RaftSafety;
  readonly rules: RaftRules;
  readonly stateMachine: StateMachine;
  readonly leading: Leading;
  readonly applying: Applying;
  readonly state: RaftState;
  readonly following: Following;
  private readonly electing: Electing;
  /** Test for the message that a member in the role `await_condition` waits for, and the action if none comes. */
  private awaited: {
    readonly fits: (message: LeaderMessage) => boolean;
    readonly otherwise: () => void;
  } | null = null;
  private hasMetEarlierGroup = false;
  private isErasing = false;
  readonly followed: FollowedLeader;
  readonly postponed: PostponedCommands;
  readonly timer: StateTimer;
  readonly waits: MemberWaits;
  private tickTimer: EventHandle = 0;
  private walWriter: WalWriter | undefined;

  constructor(
    readonly system: RaftSystem,
    /** The name of the group. Each member is registered under it on its node. */
    readonly group: string,
    readonly log: RaftLog,
  ) {
    super(system.vm, group);
    this.trapExit = true;
    this.node = system.vm.node;
    this.safety = system.safety;
    this.rules = system.rules;
    this.state = new RaftState(group, this.node, log, system.appliedIndexes);
    this.waits = new MemberWaits(this);
    this.followed = new FollowedLeader(this);
    this.postponed = new PostponedCommands(this);
    this.timer = new StateTimer(this);
    this.applying = new Applying(this);
    this.leading = new Leading(this);
    this.following = new Following(this);
    this.electing = new Electing(this);
    this.stateMachine = system.createMachine(this);
    this.vm.register(this.name, this);
    this.vm.monitorNodes(this);
    this.recover();
  }

  override get servedGroup(): StateMachine['subject'] {
    return this.stateMachine.subject;
  }

  /** Replays the entries that were applied before, without effects. Then waits for a leader. */
  private recover(): void {
    const { log, state } = this;
    const isNew = log.isNew;
    this.safety.started(this.node, log);
    // Either the earlier process has ended and its entries are on disk by now, or the VM has died and the log has
    // already lost the others.
    log.flush();
    state.commitIndex = Math.min(Math.max(log.appliedIndex, state.lastApplied), log.lastIndex);
    this.applying.replay();
    if (log.hasDiverged) {
      log.hasDiverged = false;
      this.stateMachine.rebuilt();
    }
    // A change of the members that was not applied yet is forgotten: Ra 2.0 reads the members only from the replayed
    // entries.
    const unapplied = log.take(state.lastApplied + 1, log.lastIndex - state.lastApplied);
    if (unapplied.some(({ command }) => command.kind === 'members')) this.safety.stopChecks(log.cluster);
    for (const peer of this.state.peers()) this.vm.netKernel.ping(peer, () => {});
    if (!isNew) {
      this.vm.markRule(this.rules.restart);
      this.timer.setElection('short');
    }
    this.startTick();
  }

  /** Sends to another member, if its node is connected. */
  tell(node: string, message: ToRaftMember, bytes = RPC_BYTES): void {
    const isSent = this.vm.sendIfConnected(addressMember(node, this.group), message, bytes);
    if (!isSent) this.vm.markRule(this.rules.replication);
  }

  /** Requests that the log is written to disk. The message `written` comes when that is done. */
  write(): void {
    const { lastIndex, lastTerm } = this.log;
    if (this.walWriter?.wal.alive !== true)
      this.walWriter = { wal: Wal.of(this.vm, this.system.wal), pid: this.pid, waiting: null };
    this.walWriter.wal.write(this.walWriter, lastIndex, lastTerm);
  }

  /** Changes the role and stops the timer of the old one. */
  enter(role: RaftRole): void {
    const { role: former } = this.state;
    invariant(role !== 'candidate' || former === 'pre_vote', 'a member stands only after a pre-vote');
    invariant(role !== 'leader' || former === 'candidate', 'only a candidate is elected');
    this.timer.cancel();
    this.waits.roleChanges(role);
    this.state.role = role;
    if (role === 'follower') {
      this.leading.end();
      if (!this.log.isNew) this.timer.setElection('long');
    } else if (role === 'pre_vote') {
      this.followed.stopWatching();
      this.timer.setElection('long');
    } else if (role === 'candidate') this.timer.setElection('short');
    else if (role === 'await_condition') this.timer.start(AWAIT_CONDITION_US, 'await_timeout');
    else if (role === 'leader') this.becameLeader();
    this.stateMachine.roleEntered();
    this.postponed.retry();
  }

  /** Goes on as leader, because the member that was to take over the role has not done so. */
  resumeLeading(): void {
    this.timer.cancel();
    this.state.role = 'leader';
    this.leading.resume();
    this.stateMachine.roleEntered();
    this.postponed.retry();
  }

  private becameLeader(): void {
    this.awaited = null;
    this.cancelTimer(this.tickTimer);
    this.startTick();
    this.followed.stopWatching();
    this.leading.begin();
    for (const { request, from } of this.followed.takePending()) this.callLeader(request, from);
  }

  /** Becomes a follower without a known leader, because another member has a newer term. */
  stepDown(term: number): void {
    if (this.state.role === 'leader') {
      this.vm.markRule(this.rules.oldLeader);
      this.blockUntil((resumeWith) => perform(this.storeTerm(), () => resumeWith(() => {})));
    }
    this.state.updateTerm(term);
    this.state.leader = null;
    this.enter('follower');
  }

  /**
   * A deposed leader redirects no command until the new term is on disk, and a closing channel may end meanwhile
   * (NET-28). For other members, the write is negligible beside an election timeout.
   */
  private *storeTerm(): Task {
    const { simulation, disk } = this.vm;
    const costUs = simulation.random
      .stream(`raft/store_term/${this.node}`)
      .lognormalUs(STORE_TERM_MEDIAN_US, STORE_TERM_P99_US);
    // DETS syncs when it marks its file as open, and again when it has saved it.
    yield* wait((synced) => disk.sync(synced));
    yield* wait((saved) => simulation.after(costUs, Priority.timer, saved));
    yield* wait((synced) => disk.sync(synced));
  }

  /** Accepts no entries until `fits` is true for a message. After 30 s without such a message, calls `otherwise`. */
  waitFor(fits: (message: LeaderMessage) => boolean, otherwise: () => void): void {
    this.awaited = { fits, otherwise };
    this.enter('await_condition');
  }

  isAwaited(message: LeaderMessage): boolean {
    return this.awaited?.fits(message) === true;
  }

  // --- timers ------------------------------------------------------------------------------------------------

  /** Stops the timer, because the member has heard from a leader. */
  cancelElectionTimer(): void {
    if (this.state.role === 'follower') this.timer.cancel();
  }

  private startTick(): void {
    this.tickTimer = this.startTimer(this.system.tickIntervalUs, TICK);
  }

  // --- the process -------------------------------------------------------------------------------------------

  protected override costUs(message: Incoming<MemberMailbox, RaftCall | MachineCall>): number {
    switch (message.type) {
      case 'ra_command':
      case 'ra_aux':
      case '$call':
        return COMMAND_COST_US;
      case 'append_entries':
        return RPC_COST_US + ENTRY_COST_US * message.entries.length;
      case 'append_reply':
      case 'written':
        return RPC_COST_US;
      default:
        return 0;
    }
  }

  protected handleMessage(message: MemberMailbox): void {
    if (!this.concerns(message)) return;
    switch (message.type) {
      case 'append_entries':
        return this.following.appendEntries(message);
      case 'append_reply':
        return this.leading.appendReply(message);
      case 'snapshot_result':
        return this.leading.snapshotResult(message);
      case 'written':
        return this.written(message);
      case 'ra_command':
        return this.postponed.handle(message);
      case 'flush_commands':
        if (this.state.role === 'leader') this.leading.flushCommands();
        return;
      case 'tick':
        return this.tick();
      case 'election_timeout':
      case 'await_timeout':
        return this.timedOut(message);
      case 'vote':
        return this.electing.answered(message);
      case 'try_become_leader':
        if (this.state.role === 'follower') this.electing.callPreVote();
        return;
      case 'node_event':
        return this.nodeEvent(message);
      case 'nodeup':
      case 'nodedown':
        if (this.state.role === 'leader') this.leading.nodeStatus(message);
        return;
      case 'DOWN':
        return this.processDown(message);
      case 'EXIT':
        return;
      default:
        this.stateMachine.handleMessage(message);
    }
  }

  protected override handleCall(
    request: RaftCall | MachineCall,
    from: CallFrom<RaftCall | MachineCall>,
  ): void {
    if (!this.concerns(request)) return;
    switch (request.type) {
      case 'request_vote':
        return this.electing.requestVote(request, from);
      case 'pre_vote':
        return this.electing.preVote(request, from);
      case 'install_snapshot':
        return this.following.installSnapshot(request, from);
      case 'ra_call':
      case 'ra_members':
      case 'ra_join':
      case 'ra_leave':
      case 'transfer_leadership':
        return this.callLeader(request, from);
      case 'ra_status':
        return this.reply(from, this.status());
      case 'trigger_election':
        this.reply(from, 'ok');
        if (this.state.role === 'follower') this.electing.callPreVote();
        return;
      case 'force_shrink':
        this.shrinkToThis(request.because);
        return this.reply(from, 'ok');
      default:
        this.stateMachine.handleCall(request, from);
    }
  }

  private callLeader(request: LeaderRequest, from: CallFrom<LeaderRequest>): void {
    if (this.state.role === 'leader') this.leading.handleCall(request, from);
    else this.followed.redirect(request, from);
  }

  /**
   * Makes this member the only one of its group (`force_shrink_members_to_current_member`). Operators do this when the
   * group has lost its majority for good. The group goes on with this member's log.
   */
  private shrinkToThis(because: RecordNumber): void {
    if (this.state.role !== 'follower') this.enter('follower');
    this.safety.stopChecks(this.log.cluster, { because });
    const command: MembersCommand = { kind: 'members', members: [this.node] };
    const { nextIndex: index } = this.log;
    this.following.append({
      index,
      term: this.state.term,
      command,
      replyTo: null,
      timeUs: this.vm.systemTimeUs,
    });
    this.write();
    this.electing.callPreVote();
  }

  status(): RaftStatus {
    const { role, leader, term, log, commitIndex } = this.state;
    const snapshotIndex = log.snapshot?.index ?? 0;
    return { role, leader, term, lastIndex: log.lastIndex, commitIndex, snapshotIndex };
  }

  /** Reports a message that no part of the member knows: a defect of the simulator. */
  unknown({ type }: Message): never {
    return fail(`the member of ${this.group} on ${this.node} does not know ${type}`);
  }

  /** True if the message names no group, names this member's group, or another group that `admits` accepts. */
  private concerns({ cluster }: Message & { readonly cluster?: number }): boolean {
    return cluster === undefined || cluster === this.log.cluster || this.admits(cluster);
  }

  /** True if messages of another group of the same name are accepted, as in versions that compare only names. */
  private admits(other: number): boolean {
    const { groupsOfOneName } = this.rules;
    if (groupsOfOneName === undefined) return false;
    if (this.hasMetEarlierGroup) return true;
    this.hasMetEarlierGroup = true;
    this.vm.markRule(groupsOfOneName);
    const { cluster: own } = this.log;
    for (const cluster of [own, other]) this.safety.stopChecks(cluster, { forGood: true });
    // Later groups have larger numbers.
    if (own < other) this.stateMachine.joinedNextGroup();
    return true;
  }

  private written({ index, term }: WalWritten): void {
    this.log.noteWritten(index, term);
    if (this.state.isLeader) this.leading.evaluate(this.node);
    else if (this.state.leader !== null && this.state.role === 'follower') this.following.acknowledge();
  }

  private tick(): void {
    this.startTick();
    if (this.state.isLeader) this.leading.tick();
  }

  private timedOut(timeout: StateTimeout): void {
    if (!this.timer.take(timeout)) return;
    if (timeout.type === 'await_timeout') {
      const { awaited } = this;
      this.awaited = null;
      return awaited?.otherwise();
    }
    if (this.state.role === 'candidate') this.electing.callElection();
    else this.electing.callPreVote();
  }

  private nodeEvent({ node, event }: NodeEvent): void {
    if (node !== this.state.leader) return;
    if (this.state.role === 'follower') {
      if (event === 'up') return this.cancelElectionTimer();
      this.waits.suspect(node);
      this.timer.setElection('long');
    } else if (this.state.role === 'await_condition' && event === 'down') this.enter('follower');
  }

  private processDown(down: DownMessage<Destination>): void {
    if (!this.followed.hasEnded(down)) return this.leading.processDown(down);
    if (this.state.role === 'await_condition') this.enter('follower');
    else if (this.state.role === 'follower') {
      if (down.reason !== 'noconnection') this.state.leader = null;
      this.timer.setElection(down.reason === 'noconnection' ? 'short' : 'really_short');
    }
  }

  // --- ends --------------------------------------------------------------------------------------------------

  /** Ends the member and deletes its log, because the group or this member was deleted. */
  endForGood(): void {
    this.exit('{shutdown, delete}');
  }

  /** Ends the leader of a deleted group. It first syncs the removal of its state, and answers nothing (QQ-41). */
  endAfterSync(): void {
    this.isErasing = true;
    this.blockUntil((resumeWith) => this.vm.disk.sync(() => resumeWith(() => this.endForGood())));
  }

  protected override onExit(reason: ExitReason): void {
    this.timer.cancel();
    this.cancelTimer(this.tickTimer);
    this.stateMachine.terminate(reason);
    const isDeleted = this.isErasing || reason === '{shutdown, delete}';
    if (isDeleted) RaftLog.remove(this.vm.disk, this.group);
    else if (reason !== 'crash') this.log.flush();
  }

  /** The VM dies. Entries that were not synced are lost from this log; the other members send them again. */
  override perish(): void {
    this.log.savedIndex ??= this.system.appliedIndexes?.findSurviving(this.log);
    this.stateMachine.perish(this.log.loseUnwritten());
    super.perish();
  }
}
