/**
 * The supervisor of a system's members on a node (`ra_server_sup_sup`, with the node's parts of `ra:start_cluster` and
 * `ra:force_delete_server`). It starts members, restarts members that have crashed, deletes members with their data,
 * and ends all members when the application stops. Other nodes reach it by name, so a node without a running
 * application starts no members.
 */
import { ErlangProcess } from '../erlang/erlang-process.ts';
import type { CallFrom, CallRequest, ExitMessage, ProcessName } from '../erlang/message.ts';
import type { Vm } from '../erlang/vm.ts';
import { allAtOnce } from '../../kernel/callbacks.ts';
import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import type { AppliedIndexes } from './applied-indexes.ts';
import { askLeader } from './leader-calls.ts';
import { Member } from './member.ts';
import { RaftLog } from './raft-log.ts';
import { addressMember, type LocalQuery } from './raft-messages.ts';
import type { RaftSafety } from './raft-safety.ts';
import type { RaftRules } from './rules.ts';
import type { StateMachine } from './state-machine.ts';

/** Settings that all groups of one kind share on a node (`ra_system`). */
export interface RaftSystem {
  /** Registered names of the members' supervisor, and of the write-ahead log that the members share. */
  readonly supervisor: RaftSupervisorName;
  readonly wal: string;
  readonly vm: Vm;
  /** The safety checks, which all nodes of an experiment share. */
  readonly safety: RaftSafety;
  readonly rules: RaftRules;
  /**
   * Interval of a leader's ticks. At each tick the leader sends unconfirmed entries again, and calls `tick` of its
   * machine.
   */
  readonly tickIntervalUs: number;
  /** Number of commands of low priority that a leader writes at once (`low_priority_commands_flush_size`). */
  readonly batchSize: number;
  /** Absent if the machine has no effects that a restart could repeat. */
  readonly appliedIndexes?: AppliedIndexes;
  createMachine(member: Member): StateMachine;
  /** Erases the log of a group that has no member on this node. The entries can be recorded before. */
  eraseLog(group: string, why: MemberEnd, because: RecordNumber): void;
}

/** The data of a group that a new member needs. */
export interface MemberSpec {
  /** Name under which each member is registered on its node. */
  readonly group: string;
  /** Number that distinguishes groups of the same name. */
  readonly cluster: number;
  readonly members: readonly string[];
  /** Configuration with which the machine starts. */
  readonly config: unknown;
}

/** Reason for the deletion of a member's data: the group was deleted, or the member was removed. */
export type MemberEnd = 'deleted' | 'removed';

/** Calls to the supervisor. */
export type RaftSupervisorCall =
  /** Starts a member on this node. */
  | (CallRequest<'start_member', 'ok' | 'already_started'> & { readonly spec: MemberSpec })
  /** Starts all members and lets them elect a leader. Goes to the node of the first leader. */
  | (CallRequest<'start_cluster', 'ok' | 'cluster_not_formed'> & { readonly spec: MemberSpec })
  /**
   * Ends the member on this node and deletes its data. `because` is the record of the event behind it, or `NO_RECORD`.
   */
  | (CallRequest<'delete_member', 'ok'> &
      Pick<MemberSpec, 'group' | 'cluster'> &
      Readonly<{ why: MemberEnd; because: RecordNumber }>)
  /** Ends all members and the supervisor itself. */
  | CallRequest<'stop_members', 'ok'>;

type RaftSupervisorName = ProcessName<never, RaftSupervisorCall>;

type RaftCallOf<Type extends RaftSupervisorCall['type']> = Extract<
  RaftSupervisorCall,
  { readonly type: Type }
>;

/** Time to wait for a node, and, for each member, for the first leader. */
const START_TIMEOUT_US = 5_000_000;
/** A new group fails if a member's node neither answers nor is declared down in this time (`partition_parallel`). */
const MEMBER_START_TIMEOUT_US = 60_000_000;
/** For calls whose answer does not matter. */
const IGNORED = { reply: () => {}, failed: () => {} };

export class MemberSupervisor extends ErlangProcess<ExitMessage, RaftSupervisorCall> {
  private readonly members = new Map<string, { readonly member: Member; readonly spec: MemberSpec }>();
  private stopping: CallFrom<RaftSupervisorCall> | undefined;

  constructor(private readonly system: RaftSystem) {
    super(system.vm, system.supervisor);
    this.trapExit = true;
    system.vm.register(system.supervisor, this);
  }

  /** The supervisor of this name, if it runs. */
  static running(vm: Vm, name: string): MemberSupervisor | undefined {
    const running = vm.whereis(name);
    return running instanceof MemberSupervisor ? running : undefined;
  }

  /** Ends all members under the supervisor of this name on the caller's node, and the supervisor itself. */
  static stop(name: RaftSupervisorName, caller: ErlangProcess, done: () => void): void {
    const running = MemberSupervisor.running(caller.vm, name);
    if (running === undefined || running.members.size === 0) {
      running?.exit('shutdown');
      return done();
    }
    const request: RaftSupervisorCall = { type: 'stop_members' };
    caller.call({ node: caller.vm.node, name }, request, { reply: done, failed: done });
  }

  member(group: string): Member | undefined {
    return this.members.get(group)?.member;
  }

  /** Ends all followers on this node, until `recover` starts them again. `because`: the step behind that. */
  stopFollowers(because: RecordNumber): void {
    for (const { member } of this.members.values()) {
      if (!member.state.isLeader) member.shutdownFor(because);
    }
  }

  /** Starts a member from its disk. Without a log it begins with an empty one; with `stands` it stands for election. */
  recover(spec: MemberSpec, anew: 'waits' | 'stands' = 'waits'): void {
    if (this.member(spec.group) !== undefined) return;
    const log = RaftLog.find(this.vm.disk, spec.group);
    const isKnown = log?.cluster === spec.cluster;
    if (!isKnown) this.system.safety.stopChecks(spec.cluster);
    this.start(spec, this.system.rules.keepsFormerLogs);
    if (!isKnown && anew === 'stands') this.triggerElection(this.vm.node, spec.group);
  }

  private triggerElection(node: string, group: string): void {
    const trigger: LocalQuery = { type: 'trigger_election' };
    this.ask(addressMember(node, group), trigger, IGNORED);
  }

  private start(spec: MemberSpec, keepsFormerLog = false): void {
    const { group, cluster } = spec;
    let log = RaftLog.find(this.vm.disk, group);
    if (log !== undefined && log.cluster !== cluster && !keepsFormerLog) {
      this.system.eraseLog(group, 'deleted', NO_RECORD);
      log = undefined;
    }
    log ??= RaftLog.create(this.vm.disk, spec);
    const member = new Member(this.system, group, log);
    this.members.set(group, { member, spec });
    this.link(member.pid);
  }

  protected handleMessage(message: ExitMessage): void {
    this.memberExited(message);
  }

  protected override handleCall(request: RaftSupervisorCall, from: CallFrom<RaftSupervisorCall>): void {
    switch (request.type) {
      case 'start_member': {
        if (this.stopping !== undefined) return;
        const isRunning = this.member(request.spec.group) !== undefined;
        if (!isRunning) this.start(request.spec);
        return this.reply(from, isRunning ? 'already_started' : 'ok');
      }
      case 'start_cluster':
        if (this.stopping === undefined) this.startCluster(request, from);
        return;
      case 'delete_member':
        this.delete(request);
        return this.reply(from, 'ok');
      case 'stop_members':
        this.stopping = from;
        for (const { member } of this.members.values()) member.shutdown('shutdown');
        return this.endIfDone();
      default:
        return request satisfies never;
    }
  }

  // --- a new group -------------------------------------------------------------------------------------------

  private startCluster({ spec }: RaftCallOf<'start_cluster'>, from: CallFrom<RaftSupervisorCall>): void {
    const started: string[] = [];
    let isLate = false;
    const request: RaftSupervisorCall = { type: 'start_member', spec };
    const start = (node: string, over: () => void): void =>
      this.ask({ node, name: this.system.supervisor }, request, {
        reply: (answer) => {
          if (answer === 'ok') started.push(node);
          over();
        },
        failed: (reason) => {
          isLate ||= reason === 'timeout';
          over();
        },
        timeoutUs: MEMBER_START_TIMEOUT_US,
      });
    allAtOnce(spec.members, start, () =>
      isLate ? this.abandon(spec, started, from) : this.elect(spec, started, from),
    );
  }

  /** Lets one of the started members stand for election, and waits until there is a leader. */
  private elect(spec: MemberSpec, started: readonly string[], from: CallFrom<RaftSupervisorCall>): void {
    const { group, members } = spec;
    const node = started.includes(this.vm.node) ? this.vm.node : started[0];
    if (node === undefined) return this.reply(from, 'cluster_not_formed');
    this.vm.markRule(this.system.rules.majority);
    this.triggerElection(node, group);
    const timeoutUs = START_TIMEOUT_US * members.length;
    askLeader({ caller: this, group, members: [node], timeoutUs, suspends: false }, (answer) => {
      if ('value' in answer) this.reply(from, 'ok');
      else this.abandon(spec, started, from);
    });
  }

  private abandon(
    { group, cluster }: MemberSpec,
    started: readonly string[],
    from: CallFrom<RaftSupervisorCall>,
  ): void {
    const undo: RaftSupervisorCall = {
      type: 'delete_member',
      group,
      cluster,
      why: 'deleted',
      because: NO_RECORD,
    };
    for (const one of started) this.ask({ node: one, name: this.system.supervisor }, undo, IGNORED);
    this.reply(from, 'cluster_not_formed');
  }

  // --- ends --------------------------------------------------------------------------------------------------

  private delete({ group, cluster, why, because }: RaftCallOf<'delete_member'>): void {
    const member = this.member(group);
    if (member !== undefined) {
      if (member.log.cluster !== cluster) return;
      this.members.delete(group);
      member.stateMachine.destroyed(why, because);
      return member.endForGood();
    }
    const log = RaftLog.find(this.vm.disk, group);
    if (log?.cluster === cluster) this.system.eraseLog(group, why, because);
  }

  private memberExited({ from, reason }: ExitMessage): void {
    const { group } = from.process as Member;
    const known = this.members.get(group);
    // A deleted member may end after the next member of its group has started.
    if (known?.member.pid !== from) return;
    this.members.delete(group);
    if (this.stopping !== undefined) this.endIfDone();
    else if (reason === 'crash' || reason === 'killed')
      this.start(known.spec, this.system.rules.keepsFormerLogs);
  }

  private endIfDone(): void {
    if (this.stopping === undefined || this.members.size > 0) return;
    this.reply(this.stopping, 'ok');
    this.exit('shutdown');
  }
}
