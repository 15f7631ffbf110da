/** Quorum queues as a queue type: how a node declares, deletes, recovers and stops them. */
import { QUORUM_SIZE, QUORUM_TICK_US } from '../../../catalog/versions/defaults.ts';
import type { Message } from '../../../world/erlang/message.ts';
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import { CHANNEL_CRASHED, QUEUE_DELETION_TIMED_OUT, formatQueue } from '../../broker/errors.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { rabbitDurableQueue, rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import type {
  ChannelPort,
  DeclareResult,
  DeleteOptions,
  DeleteResult,
  PurgeResult,
  QueueClient,
  QueueMembership,
  QueueType,
  StatisticsResult,
} from '../../broker/queue-type.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { findRunningNodes, pollNodes } from '../../broker/running-nodes.ts';
import { perform, wait, type Task } from '../../../kernel/task.ts';
import { AppliedIndexes } from '../../../world/raft/applied-indexes.ts';
import { processCommand } from '../../../world/raft/leader-calls.ts';
import {
  MemberSupervisor,
  type MemberSpec,
  type RaftSupervisorCall,
} from '../../../world/raft/member-supervisor.ts';
import { RaftLog } from '../../../world/raft/raft-log.ts';
import type { RaftCommand } from '../../../world/raft/raft-messages.ts';
import type { RaftSafety } from '../../../world/raft/raft-safety.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { NO_RECORD } from '../../../kernel/record-values.ts';
import { isBalanced, findLeastLeading, findZones, placeMembers } from '../shared/placement.ts';
import {
  createQueue,
  deleteRecords,
  noteDeclared,
  listQueueLocks,
  type DeclareCallback,
} from '../shared/queue-store.ts';
import { checkReplicatedProperties } from '../shared/replicated-properties.ts';
import type { AskCheckedOut, AskStatistics, FifoCommand, FifoReply, ReturnCommand } from './commands.ts';
import { DELETE_UNWANTED, deleteMembers, unbindFirst } from './deletion.ts';
import { eraseLog } from './erase-log.ts';
import { leadership, stopMembers } from './leadership.ts';
import { createMembership, isCritical } from './membership.ts';
import { QuorumQueueClient } from './quorum-client.ts';
import {
  GROUP_PREFIX,
  toGroupName,
  createLeaderCall,
  toMemberName,
  toQueueName,
  getRecordedLeader,
  listMembersLocalFirst,
  SUPERVISOR,
} from './queue-group.ts';
import { QuorumMachine } from './quorum-machine.ts';
import type { QuorumParts } from './quorum-parts.ts';
import { Reconciler } from './reconciler.ts';

const { QQ_1, QQ_2, QQ_3, QQ_16, QQ_27, QQ_28 } = rulesByName;

// What `QuorumMachine` handles. The bundler of the library's types reads that file, and would warn of this block.
declare module '../../../world/raft/state-machine.ts' {
  interface MachineMessages {
    quorum: ReturnCommand | Message<'expire_messages' | 'notify_decorators' | 'break' | 'depth_timeout'>;
  }
  interface MachineCalls {
    quorum: AskStatistics | AskCheckedOut;
  }
}

const VERSIONS_TIMEOUT_US = 1_000_000;
const STAT_TIMEOUT_US = 250_000;
const COMMAND_TIMEOUT_US = 30_000_000;

/** Creates the queue type `quorum` from the parts of a version. All nodes of an experiment share `safety`. */
export function createQuorumQueueType(safety: RaftSafety, parts: QuorumParts): QueueType {
  return new QuorumQueueType(safety, parts);
}

class QuorumQueueType implements QueueType {
  readonly name = 'quorum';
  readonly leadership = leadership;
  readonly membership: QueueMembership;
  readonly isCritical = isCritical;

  constructor(
    private readonly safety: RaftSafety,
    private readonly parts: QuorumParts,
  ) {
    this.membership = createMembership(parts);
  }

  /** The supervisor of the members on this node. Starts one if there is none. */
  private supervisor(context: NodeContext): MemberSupervisor {
    const { parts, safety } = this;
    const { vm } = context;
    return (
      MemberSupervisor.running(vm, SUPERVISOR) ??
      new MemberSupervisor({
        supervisor: SUPERVISOR,
        wal: 'ra_log_wal',
        vm,
        safety,
        rules: parts.raft,
        tickIntervalUs: QUORUM_TICK_US,
        batchSize: parts.batchSize,
        appliedIndexes: new AppliedIndexes(vm),
        createMachine: (member) => new QuorumMachine(context, member, parts),
        eraseLog: (...erased) => eraseLog(context, ...erased),
      })
    );
  }

  private buildMemberSpec(context: NodeContext, record: QueueRecord): MemberSpec {
    const { cluster, nodes: members } = record.quorum!;
    const born = context.featureFlags === undefined ? undefined : this.parts.fifo;
    return {
      group: toGroupName(record.name),
      cluster,
      members,
      config: { born, ...this.parts.config(context, record) },
    };
  }

  // --- declaring ---------------------------------------------------------------------------------------------

  declare(
    context: NodeContext,
    caller: ErlangProcess,
    record: QueueRecord,
    done: (result: DeclareResult) => void,
  ): void {
    context.vm.markRule(QQ_1);
    const refusal = checkReplicatedProperties(record);
    if (refusal !== null) return done(refusal);
    this.supervisor(context);
    const nodes = placeQueue(context, record);
    const wanted: QueueRecord = { ...record, quorum: { cluster: this.safety.newCluster(), nodes } };
    const start = (): void => this.startCluster(context, caller, wanted, done);
    const asked = context.config.asksMembersVersions ? nodes.filter((node) => node !== context.node) : [];
    // A silent node that is not declared down yet delays both questions, before anything is written (QQ-2).
    findRunningNodes(context, caller, () =>
      pollNodes(
        caller,
        asked,
        () => true,
        VERSIONS_TIMEOUT_US,
        () => createQueue(context, caller, wanted, start, done),
      ),
    );
  }

  /**
   * Starts members on all their nodes and lets them elect a leader. Without a majority the declaration fails (QQ-3).
   */
  private startCluster(
    context: NodeContext,
    caller: ErlangProcess,
    record: QueueRecord,
    done: DeclareCallback,
  ): void {
    const { name } = record;
    const spec = this.buildMemberSpec(context, record);
    const leader = spec.members[0]!;
    const request: RaftSupervisorCall = { type: 'start_cluster', spec };
    const failed = (reason: string): void => {
      context.vm.markRule(QQ_3);
      const text =
        `Cannot declare quorum ${formatQueue(name)} on node 'rabbit@${context.node}' with leader on node ` +
        `'rabbit@${leader}': ${reason}`;
      deleteRecords(context, caller, name, 'deleted', () => done({ code: 541, text }));
    };
    const declared = (): void => {
      Reconciler.changed(context);
      done({ record: context.database.read(rabbitQueue, name) ?? record, existing: false });
    };
    const timeoutUs = context.config.remoteStartTimeoutUs;
    caller.call({ node: leader, name: SUPERVISOR }, request, {
      reply: (answer) => {
        if (answer !== 'ok') return failed(answer);
        noteDeclared(context, record, leader);
        // The declaration fails if the leader ends meanwhile.
        this.configure(context, caller, record, leader, (isAlive) =>
          isAlive ? declared() : done({ code: 541, text: '' }),
        );
      },
      failed,
      ...(leader !== context.node && { timeoutUs }),
    });
  }

  /** Sends the queue's settings to the leader. */
  private configure(
    context: NodeContext,
    caller: ErlangProcess,
    record: QueueRecord,
    leader: string,
    done: (isAlive: boolean) => void,
  ): void {
    const update: FifoCommand = { kind: 'update_config', config: this.parts.config(context, record) };
    const call = createLeaderCall(caller, record, COMMAND_TIMEOUT_US, [leader]);
    processCommand(call, update, (answer) => done(!('error' in answer)));
  }

  // --- deleting ----------------------------------------------------------------------------------------------

  delete(
    context: NodeContext,
    caller: ErlangProcess,
    record: QueueRecord,
    { ifUnused, ifEmpty, isUnwanted }: DeleteOptions,
    done: (result: DeleteResult) => void,
  ): void {
    if (ifUnused || ifEmpty) {
      const flag = ifUnused ? 'if-unused' : 'if-empty';
      const text =
        `cannot delete ${formatQueue(record.name)}. queue.delete operations with ${flag} flag set are not ` +
        `supported by quorum queues`;
      return done({ code: 540, text });
    }
    perform(this.deletion(context, caller, record, isUnwanted === true), done);
  }

  private *deletion(
    context: NodeContext,
    caller: ErlangProcess,
    record: QueueRecord,
    isUnwanted: boolean,
  ): Task<DeleteResult> {
    if (!(yield* unbindFirst(context, caller, record.name))) return CHANNEL_CRASHED;
    const statistics = yield* wait<StatisticsResult>((answered) =>
      this.statistics(context, caller, record, answered),
    );
    yield* deleteMembers(context, caller, record, isUnwanted ? DELETE_UNWANTED : undefined);
    const isDeleted = yield* wait<boolean>((deleted) =>
      deleteRecords(context, caller, record.name, 'deleted', deleted),
    );
    if (!isDeleted) return QUEUE_DELETION_TIMED_OUT;
    return { messageCount: statistics === 'retry' ? 0 : statistics.messagesReady };
  }

  // --- the rest ----------------------------------------------------------------------------------------------

  purge(
    _context: NodeContext,
    caller: ErlangProcess,
    record: QueueRecord,
    done: (result: PurgeResult) => void,
  ): void {
    const call = createLeaderCall(caller, record, COMMAND_TIMEOUT_US, [getRecordedLeader(record)]);
    processCommand<FifoReply>(call, { kind: 'purge' } satisfies FifoCommand, (answer) => {
      // The channel does not expect this error, and ends without an explanation.
      if ('error' in answer) done({ code: 541, text: '' });
      else done(typeof answer.value === 'object' && 'purged' in answer.value ? answer.value.purged : 0);
    });
  }

  /** Asks the leader for the statistics. All metrics are 0 if it does not answer within 0.25 s (QQ-28). */
  statistics(
    context: NodeContext,
    caller: ErlangProcess,
    record: QueueRecord,
    done: (result: StatisticsResult) => void,
  ): void {
    const request: AskStatistics = { type: 'statistics' };
    const leader = context.config.countsAtFollowedLeader
      ? listMembersLocalFirst(context, record)[0]!
      : getRecordedLeader(record);
    caller.call(toMemberName(record.name, leader), request, {
      reply: done,
      failed: () => {
        context.vm.markRule(QQ_28);
        done({ messagesReady: 0, messagesUnacknowledged: 0, consumers: 0 });
      },
      timeoutUs: STAT_TIMEOUT_US,
    });
  }

  policyChanged(context: NodeContext, caller: ErlangProcess, record: QueueRecord, done: () => void): void {
    this.configure(context, caller, record, getRecordedLeader(record), () => done());
  }

  client(port: ChannelPort): QueueClient {
    return new QuorumQueueClient(port, this.parts.client);
  }

  /** Sends a message once to the leader in the record, without a confirm (QQ-16). */
  deliverUntracked(
    context: NodeContext,
    sender: ErlangProcess,
    queues: readonly QueueRecord[],
    message: BasicMessage,
  ): void {
    context.vm.markRule(QQ_16);
    const command: FifoCommand = { kind: 'enqueue_untracked', message };
    const enqueue: RaftCommand = { type: 'ra_command', priority: 'low', command, replyTo: null };
    for (const record of queues)
      sender.send(toMemberName(record.name, getRecordedLeader(record)), enqueue, message.wireBytes);
  }

  isRecoverable(context: NodeContext, record: QueueRecord): boolean {
    return record.quorum?.nodes.includes(context.node) === true;
  }

  /**
   * Starts the member from its disk, and writes the queue's record again as this node has it, for all nodes (QQ-27).
   * After a partition both sides then share this record, and the leader corrects it at its next tick.
   */
  recover(context: NodeContext, caller: ErlangProcess, record: QueueRecord, done: () => void): void {
    context.vm.markRule(QQ_27);
    this.supervisor(context).recover(this.buildMemberSpec(context, record), this.parts.anew);
    context.database.transaction(
      caller,
      { locks: listQueueLocks(record.name) },
      (transaction) => transaction.write(rabbitQueue, record.name, record),
      done,
    );
  }

  virtualHostUp(context: NodeContext): void {
    this.supervisor(context);
    Reconciler.start(context, this.membership);
  }

  surroundingsChanged(context: NodeContext): void {
    Reconciler.changed(context);
  }

  /** Erases logs without a queue, and logs of an earlier queue of the same name if these are recognised (Q4-40). */
  eraseStale(context: NodeContext, recovering: readonly string[]): void {
    const { disk } = context.vm;
    for (const group of RaftLog.groups(disk, GROUP_PREFIX)) {
      const queue = toQueueName(group);
      const record = context.database.read(rabbitDurableQueue, queue);
      const isFormer =
        record?.quorum?.cluster !== RaftLog.find(disk, group)!.cluster &&
        this.parts.raft.keepsFormerLogs === undefined;
      if (!recovering.includes(queue) || isFormer) eraseLog(context, group, 'deleted', NO_RECORD);
    }
  }

  drain(context: NodeContext, caller: ErlangProcess, done: () => void): void {
    stopMembers(context, caller, done);
  }

  /** Starts members that were stopped for maintenance. A recorded leader only starts with the node's next start. */
  revive(context: NodeContext, _caller: ErlangProcess, done: () => void): void {
    for (const [, record] of context.database.entries(rabbitQueue)) {
      if (this.isRecoverable(context, record) && record.pid?.node !== context.node)
        this.supervisor(context).recover(this.buildMemberSpec(context, record), this.parts.anew);
    }
    done();
  }

  stop(context: NodeContext, caller: ErlangProcess, done: () => void): void {
    Reconciler.stop(context);
    MemberSupervisor.stop(SUPERVISOR, caller, done);
  }
}

/** Nodes for the members of a new queue, the first leader's node first (QQ-2). */
function placeQueue(context: NodeContext, record: QueueRecord): string[] {
  const given = context.config.startingMembers?.(record.name);
  if (given !== undefined) return [...given];
  context.vm.markRule(QQ_2);
  const asked = record.arguments['x-quorum-initial-group-size'];
  const size =
    typeof asked === 'number' && asked > 0 ? asked : (context.config.quorumClusterSize ?? QUORUM_SIZE.usual);
  const listMemberNodes = ({ quorum }: QueueRecord): readonly string[] => quorum?.nodes ?? [];
  const getLeaderNode = ({ quorum, pid }: QueueRecord): string | undefined =>
    quorum && (pid?.node ?? quorum.nodes[0]);
  const chooseLeader = (members: readonly string[]): string =>
    isBalanced(context, record) || !members.includes(context.node)
      ? findLeastLeading(
          context,
          members.filter((name) => context.database.isRunning(name)).toSorted(),
          getLeaderNode,
        )
      : context.node;
  return placeMembers(context, size, listMemberNodes, chooseLeader, findZones(context, record));
}
