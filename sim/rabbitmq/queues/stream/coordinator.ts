/**
 * The coordinator's group as a node sees it. The group is started with the first stream of a cluster, and its members
 * start again at each boot. Requests go to any member that answers. RabbitMQ takes a global lock while it checks
 * whether the group exists; here a transaction in the metadata store decides which node creates it.
 */
import type { NodeContext } from '../../broker/node-context.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { defineTable } from '../../metadata/database.ts';
import type { RaftCommand, LogCommand } from '../../../world/raft/raft-messages.ts';
import {
  changeMembers,
  processCommand,
  transferLeadership,
  type LeaderCall,
} from '../../../world/raft/leader-calls.ts';
import {
  MemberSupervisor,
  type MemberSpec,
  type RaftSupervisorCall,
} from '../../../world/raft/member-supervisor.ts';
import { Member } from '../../../world/raft/member.ts';
import { RaftLog } from '../../../world/raft/raft-log.ts';
import type { RaftSafety } from '../../../world/raft/raft-safety.ts';
import type { RaftRules } from '../../../world/raft/rules.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { CoordinatorMachine } from './coordinator-machine.ts';
import type { StreamCommand, StreamRecord } from './coordinator-state.ts';
import { COORDINATOR_GROUP, COORDINATOR_SUPERVISOR } from './stream-identity.ts';

const { S4_5, S4_16, S4_17, S4_18, S4_33, K_8 } = rulesByName;

const RULES: RaftRules = {
  membership: S4_5,
  majority: S4_18,
  commit: S4_16,
  election: S4_5,
  detection: K_8,
  oldLeader: S4_5,
  replication: S4_5,
  redirection: S4_5,
  leaderChange: S4_5,
  restart: S4_5,
  handover: S4_17,
};

/** Time to wait for each member that is asked (`stream_cmd_timeout`). */
const COMMAND_TIMEOUT_US = 30_000_000;

const CHANGE_TIMEOUT_US = 5_000_000;

/** Interval of the leader's ticks (`TICK_TIMEOUT`). */
const TICK_INTERVAL_US = 30_000_000;

/** The group in the cluster's metadata. */
interface CoordinatorGroup {
  readonly cluster: number;
  readonly nodes: readonly string[];
}

const coordinatorGroup = defineTable<CoordinatorGroup>('rabbit_stream_coordinator', 'disc');
const KEY = 'group';

export class StreamCoordinator {
  constructor(
    private readonly context: NodeContext,
    private readonly safety: RaftSafety,
  ) {}

  private get supervisor(): MemberSupervisor {
    const { context, safety } = this;
    const { vm } = context;
    return (
      MemberSupervisor.running(vm, COORDINATOR_SUPERVISOR) ??
      new MemberSupervisor({
        supervisor: COORDINATOR_SUPERVISOR,
        // The coordinator shares the write-ahead log of the metadata store.
        wal: 'ra_coordination_log_wal',
        vm,
        safety,
        rules: RULES,
        createMachine: (member) => new CoordinatorMachine(context, member),
        tickIntervalUs: TICK_INTERVAL_US,
        batchSize: 16,
        eraseLog: (group) => RaftLog.remove(vm.disk, group),
      })
    );
  }

  /** Starts the member on this node at boot, if the cluster has a coordinator. */
  recover(): void {
    const { supervisor } = this;
    const { database, node, vm } = this.context;
    const group = database.read(coordinatorGroup, KEY);
    if (group === undefined) return;
    const isMember = group.nodes.includes(node) || RaftLog.find(vm.disk, COORDINATOR_GROUP) !== undefined;
    if (isMember) supervisor.recover(toMemberSpec(group));
  }

  stop(caller: ErlangProcess, done: () => void): void {
    MemberSupervisor.stop(COORDINATOR_SUPERVISOR, caller, done);
  }

  /** The state of a stream, as the coordinator's member on this node knows it. */
  look(stream: string): StreamRecord | undefined {
    const member = this.context.vm.whereis(COORDINATOR_GROUP);
    return member instanceof Member ? (member.stateMachine as CoordinatorMachine).stream(stream) : undefined;
  }

  /** Nodes of the coordinator's members; empty before the first stream. */
  get members(): readonly string[] {
    return this.supervisor.member(COORDINATOR_GROUP)?.state.members ?? [];
  }

  get isLedHere(): boolean {
    return this.supervisor.member(COORDINATOR_GROUP)?.state.isLeader === true;
  }

  /** Removes the coordinator's member on a node that leaves the cluster (`forget_node`). */
  forget(caller: ErlangProcess, node: string, done: () => void): void {
    const { members } = this;
    if (!members.includes(node)) return done();
    const others = members.filter((member) => member !== node);
    changeMembers(callThrough(others, caller, CHANGE_TIMEOUT_US), 'leave', node, done);
  }

  /** Hands the leader's role from this node to another one. */
  handOver(caller: ErlangProcess, to: string, done: () => void): void {
    transferLeadership(callThrough([this.context.node], caller, CHANGE_TIMEOUT_US), to, done);
  }

  /** Sends a command without waiting for an answer. */
  tell(command: StreamCommand): void {
    const message: RaftCommand = { type: 'ra_command', priority: 'normal', command, replyTo: null };
    this.supervisor.member(COORDINATOR_GROUP)?.deliver(message);
  }

  /** Sends a command and waits until it is applied. The answer is null if no member answers. */
  process<T>(caller: ErlangProcess, command: LogCommand, done: (answer: T | null) => void): void {
    this.ensure(caller, (members) => {
      const call = callThrough(this.orderMembers(members), caller, COMMAND_TIMEOUT_US);
      processCommand<T>(call, command, (answer) => done('error' in answer ? null : answer.value));
    });
  }

  /** The order in which a command tries the members. */
  private orderMembers(members: readonly string[]): readonly string[] {
    const { config, node, vm } = this.context;
    if (!config.asksCoordinatorsByName)
      return members.toSorted((a, b) => Number(b === node) - Number(a === node));
    const byName = members.toSorted();
    const [first = node] = byName;
    if (first !== node && !vm.netKernel.isConnected(first)) vm.markRule(S4_33);
    return byName;
  }

  /** Makes sure that there is a coordinator. Creates the group if there is none. */
  private ensure(caller: ErlangProcess, then: (members: readonly string[]) => void): void {
    const { context, safety, supervisor } = this;
    const { database, node } = context;
    const member = supervisor.member(COORDINATOR_GROUP);
    const group = database.read(coordinatorGroup, KEY);
    if (member !== undefined) then(member.state.members);
    else if (group !== undefined) {
      this.recover();
      then(group.nodes);
    } else {
      const wanted: CoordinatorGroup = { cluster: safety.newCluster(), nodes: database.runningNodes() };
      database.transaction(
        caller,
        { locks: [`${coordinatorGroup.name}/${KEY}`] },
        (transaction): CoordinatorGroup => {
          const existing = transaction.read(coordinatorGroup, KEY);
          if (existing === undefined) transaction.write(coordinatorGroup, KEY, wanted);
          return existing ?? wanted;
        },
        (agreed) => {
          const start: RaftSupervisorCall = { type: 'start_cluster', spec: toMemberSpec(agreed) };
          const started = (): void => then(agreed.nodes);
          caller.call({ node, name: COORDINATOR_SUPERVISOR }, start, { reply: started, failed: started });
        },
        () => then([]),
      );
    }
  }
}

function toMemberSpec({ cluster, nodes }: CoordinatorGroup): MemberSpec {
  return { group: COORDINATOR_GROUP, cluster, members: nodes, config: null };
}

/** A call to the coordinator's leader, through the members on these nodes. */
function callThrough(members: readonly string[], caller: ErlangProcess, timeoutUs: number): LeaderCall {
  return { caller, group: COORDINATOR_GROUP, members, timeoutUs };
}
