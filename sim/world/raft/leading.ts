/**
 * A member that leads (`ra_server:handle_leader`). It adds commands to its log, commits them when a majority has them,
 * and monitors processes for the machine. `replicating` sends the log to the followers.
 */
import type {
  CallFrom,
  Destination,
  DownMessage,
  Message,
  MonitorRef,
  NodeMessage,
  Pid,
} from '../erlang/message.ts';
import { RingQueue } from '../../kernel/ring-queue.ts';
import {
  NOOP,
  type AppendReply,
  type ChangeMembers,
  type DownCommand,
  type LeaderRequest,
  type LogCommand,
  type LogEntry,
  type MembersCommand,
  type MembershipCommand,
  type RaftCommand,
  type ReplyTo,
  type SnapshotResult,
  type TransferLeadership,
  type TransferRefusal,
} from './raft-messages.ts';
import type { Member } from './member.ts';
import { MemberPart } from './raft-state.ts';
import { Replicating } from './replicating.ts';

const FLUSH: Message<'flush_commands'> = { type: 'flush_commands' };

export class Leading extends MemberPart<
  | 'applying'
  | 'deliver'
  | 'demonitor'
  | 'endAfterSync'
  | 'exit'
  | 'monitor'
  | 'pid'
  | 'resumeLeading'
  | 'stepDown'
  | 'system'
  | 'waitFor'
  | 'waits'
  | 'write',
  'commitIndex' | 'isChangePermitted' | 'takeMembers' | 'updateTerm'
> {
  readonly replicating: Replicating;
  private delayed = new RingQueue<RaftCommand>();
  private readonly monitors = new Map<Pid, MonitorRef>();
  private readonly monitoredNodes = new Set<string>();
  private active = false;

  constructor(member: Member) {
    super(member);
    this.replicating = new Replicating(member);
  }

  // --- beginning and end -------------------------------------------------------------------------------------

  /** Starts the work as leader. Tells all members, and the processes that the machine knows. */
  begin(): void {
    const { member, state } = this;
    this.active = true;
    state.isChangePermitted = false;
    this.delayed = new RingQueue();
    // A member that was removed but not deleted yet may elect itself, as in Ra. Raft's promises do not hold then.
    const isMember = state.members.includes(state.node);
    if (!isMember) member.safety.stopChecks(state.log.cluster, { forGood: true });
    const isFirst = isMember && member.safety.elected(state.group, state.log, state.node);
    this.replicating.begin();
    const cutsOff = member.rules.trustsOwnLog !== undefined;
    if (cutsOff) this.replicating.sendToAll();
    this.append(NOOP, null);
    if (!cutsOff) this.replicating.sendToAll();
    member.vm.markRule(member.rules.leaderChange);
    member.stateMachine.elected(isFirst);
    this.replicate();
    member.stateMachine.settled();
  }

  /** Goes on after a failed transfer. Versions that postpone no commands also drop the delayed ones. */
  resume(): void {
    if (this.member.rules.postponing === undefined) this.delayed = new RingQueue();
    this.flushCommands();
    this.member.stateMachine.resumed();
  }

  end(): void {
    if (!this.active) return;
    this.active = false;
    for (const ref of this.monitors.values()) this.member.demonitor(ref);
    this.monitors.clear();
    this.monitoredNodes.clear();
    this.delayed = new RingQueue();
    this.member.applying.forgetNotices();
    this.member.stateMachine.leadershipEnded();
  }

  // --- commands ----------------------------------------------------------------------------------------------

  /**
   * Handles a command without a waiting caller. A command of low priority, such as a publish, is delayed: the leader
   * puts `FLUSH` at the end of its own mailbox, and `flushCommands` runs when `FLUSH` has its turn.
   */
  command(command: RaftCommand): void {
    if (command.priority === 'low') {
      if (this.delayed.length === 0) this.member.deliver(FLUSH);
      this.delayed.push(command);
      return;
    }
    this.process(command.command, command.replyTo);
  }

  /** Writes a command to the log, and sends it to the disk and to the followers. */
  process(command: LogCommand, replyTo: ReplyTo | null = null): void {
    this.append(command, replyTo);
    this.replicate();
  }

  flushCommands(): void {
    for (let left = this.member.system.batchSize; left > 0; left -= 1) {
      const command = this.delayed.shift();
      if (command === undefined) break;
      this.append(command.command, command.replyTo);
    }
    this.replicate();
    if (this.delayed.length > 0) this.member.deliver(FLUSH);
  }

  handleCall(request: LeaderRequest, from: CallFrom<LeaderRequest>): void {
    const { member, state } = this;
    switch (request.type) {
      case 'ra_call': {
        const mode = request.answeredBy === 'leader' ? 'applied' : 'applied_nearby';
        return this.process(request.command, { mode, from });
      }
      case 'ra_members':
        return member.reply(from, { ok: state.members, leader: state.node });
      case 'transfer_leadership':
        return this.transfer(request, from);
      default:
        this.changeMembers(request, from);
    }
  }

  /** Adds or removes a member: one change at a time, and none before an entry of this term is committed. */
  private changeMembers({ type, node }: ChangeMembers, from: CallFrom<LeaderRequest>): void {
    const { member, state } = this;
    member.vm.markRule(member.rules.membership);
    const isMember = state.members.includes(node);
    const joins = type === 'ra_join';
    if (!state.isChangePermitted) member.reply(from, { error: 'cluster_change_not_permitted' });
    else if (joins === isMember) member.reply(from, { error: joins ? 'already_member' : 'not_member' });
    else {
      const members = joins ? [...state.members, node] : state.members.filter((name) => name !== node);
      const others = state.learners.filter((learner) => learner.node !== node);
      const isNew = joins && member.rules.learning !== undefined;
      const learners = isNew ? [...others, { node, target: state.log.nextIndex }] : others;
      const change: MembersCommand = { kind: 'members', members, learners };
      this.process(change, { mode: 'appended', from });
    }
  }

  /** Adds a command to the log. `replicate` sends all added commands together. */
  append(command: LogCommand, replyTo: ReplyTo | null): void {
    const { member, state } = this;
    const { log } = state;
    const entry: LogEntry = {
      index: log.nextIndex,
      term: state.term,
      command,
      replyTo,
      timeUs: member.vm.systemTimeUs,
    };
    log.append(entry);
    member.waits.commit.begin();
    if (command.kind === 'members') {
      state.takeMembers(entry);
      state.isChangePermitted = false;
      this.replicating.membersChanged();
      this.member.stateMachine.membersChanged();
    }
    if (replyTo?.mode === 'appended') {
      member.reply(replyTo.from, { ok: entry.index, leader: state.node });
    }
  }

  /** Sends new entries to the disk and to the followers. */
  replicate(): void {
    const { member, state } = this;
    if (state.log.lastWritten < state.log.lastIndex) member.write();
    this.replicating.pipeline();
  }

  // --- answers of followers ----------------------------------------------------------------------------------

  appendReply(reply: AppendReply): void {
    const { member, state } = this;
    if (!state.isLeader) return state.updateTerm(reply.term);
    if (reply.term > state.term) {
      if (state.members.includes(reply.from)) member.stepDown(reply.term);
      return;
    }
    if (!reply.success) this.replicating.refused(reply);
    else if (reply.term === state.term) {
      const matchIndex = this.replicating.accepted(reply);
      this.promote(reply.from, matchIndex);
      this.evaluate(reply.from);
    }
  }

  /** Gives a new member its vote when it has reached its target. */
  private promote(node: string, matchIndex: number): void {
    const { member, state } = this;
    const { members, learners } = state;
    if (learners.length === 0 || !state.isChangePermitted) return;
    if (!learners.some((learner) => learner.node === node && matchIndex >= learner.target)) return;
    member.vm.markRule(member.rules.learning!);
    const change: MembersCommand = {
      kind: 'members',
      members,
      learners: learners.filter((learner) => learner.node !== node),
    };
    this.process(change);
  }

  snapshotResult(result: SnapshotResult): void {
    const { member, state } = this;
    if (!state.isLeader) return;
    if (result.term > state.term) member.stepDown(result.term);
    else this.replicating.installed(result);
  }

  /** Commits and applies the entries of this term that a majority has on disk. `node` has just stored some. */
  evaluate(node: string): void {
    const { member, state } = this;
    const agreed = this.replicating.agreedIndex();
    if (agreed > state.commitIndex && state.log.termAt(agreed) === state.term) {
      member.vm.markRule(member.rules.majority);
      member.vm.markRule(member.rules.commit);
      member.waits.committed(node, agreed < state.log.lastIndex);
      state.commitIndex = agreed;
      this.member.applying.applyTo(agreed);
      if (!member.alive) return;
      member.stateMachine.settled();
    }
    this.replicating.pipeline();
    const removed = !state.members.includes(state.node) && state.commitIndex >= state.membersIndex;
    if (removed) member.exit('normal');
    else if (state.role === 'terminating' && this.replicating.isFullyReplicated()) member.endAfterSync();
  }

  tick(): void {
    const { member, state } = this;
    this.replicating.sendToStale();
    this.member.applying.sendNotices();
    if (state.role === 'leader') member.stateMachine.tick();
  }

  /** Hands the leader's role to another member. That member is asked to stand for election at once. */
  private transfer({ to, because }: TransferLeadership, from: CallFrom<LeaderRequest>): void {
    const { member, state } = this;
    if (to === state.node) return member.reply(from, { ok: 'already_leader', leader: state.node });
    const error = this.refusalOfTransfer(to);
    if (error !== null) return member.reply(from, { error });
    member.tell(to, { type: 'try_become_leader' });
    member.reply(from, { ok: 'ok', leader: state.node });
    member.waitFor(
      (message) => message.term > state.term,
      () => member.resumeLeading(),
    );
    member.stateMachine.transferBegan(to, because);
  }

  private refusalOfTransfer(node: string): TransferRefusal | null {
    const { member, state, replicating } = this;
    const { handover, handsOverToLaggards } = member.rules;
    if (!state.members.includes(node)) return 'unknown_member';
    if (handover === undefined) return null;
    member.vm.markRule(handover);
    if (!state.isVoter(node)) return 'non_voter';
    return handsOverToLaggards === true || replicating.hasSentAll(node) ? null : 'not_up_to_date';
  }

  // --- monitors for the machine ------------------------------------------------------------------------------

  monitor(pid: Pid): void {
    if (this.monitors.has(pid)) return;
    const ref = this.member.monitor(pid);
    if (ref.active) this.monitors.set(pid, ref);
  }

  /** Reports changes of the node to the machine from now on. The present state is reported at once. */
  monitorNode(node: string): void {
    if (this.monitoredNodes.has(node)) return;
    this.monitoredNodes.add(node);
    const { member, state } = this;
    const isUp = node === state.node || member.vm.netKernel.isConnected(node);
    const status: NodeMessage = { type: isUp ? 'nodeup' : 'nodedown', node, reason: '' };
    member.deliver(status);
  }

  nodeStatus({ type, node }: NodeMessage): void {
    if (!this.monitoredNodes.has(node)) return;
    const command: MembershipCommand = { kind: type, node };
    this.process(command);
  }

  /** During a transfer, the end of a process only uses up its monitor. */
  processDown({ target, reason }: DownMessage<Destination>): void {
    const pid = target as Pid;
    this.monitors.delete(pid);
    this.member.applying.forgetNotices(pid);
    if (this.state.role !== 'leader') return;
    const command: DownCommand = { kind: 'down', pid, reason };
    if (this.delayed.length === 0 || this.member.rules.downOvertakes !== undefined) this.process(command);
    else this.command({ type: 'ra_command', priority: 'low', command, replyTo: null });
  }
}
