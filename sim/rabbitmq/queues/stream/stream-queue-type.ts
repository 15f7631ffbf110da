/**
 * Streams as a queue type: how a node declares, deletes and stops them. Writers and replicas store the messages, the
 * coordinator decides which member writes, and the client in each channel serves publishers and consumers.
 */
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import {
  declarationTimedOut,
  preconditionFailed,
  QUEUE_DELETION_TIMED_OUT,
  formatQueue,
  type ChannelError,
} from '../../broker/errors.ts';
import { isBareMajority, excludeDrained } from '../../broker/connections/maintenance.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import type {
  ChannelPort,
  DeclareResult,
  DeleteOptions,
  DeleteResult,
  OnlineReplicas,
  PurgeResult,
  QueueClient,
  QueueLeadership,
  QueueMembership,
  QueueType,
  StatisticsResult,
} from '../../broker/queue-type.ts';
import { findRunningNodes } from '../../broker/running-nodes.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { Pid } from '../../../world/erlang/message.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import type { RaftSafety } from '../../../world/raft/raft-safety.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { isBalanced, findLeastLeading, placeMembers } from '../shared/placement.ts';
import {
  createQueue,
  deleteRecords,
  noteDeclared,
  listQueueLocks,
  storeQueue,
  type DeclareCallback,
} from '../shared/queue-store.ts';
import { checkReplicatedProperties } from '../shared/replicated-properties.ts';
import type { StreamCommand } from './coordinator-state.ts';
import { StreamCoordinator } from './coordinator.ts';
import { getWriterPid, type ToWriter } from './log-messages.ts';
import { LogSupervisor } from './log-supervisor.ts';
import { createMembership } from './membership.ts';
import { COORDINATOR_GROUP, isStream, getStreamIdentity } from './stream-identity.ts';
import { readRetention, readSetting } from './retention.ts';
import { StreamClient } from './stream-client.ts';
import { StreamRecords } from './stream-records.ts';
import { Writer } from './writer.ts';

const { S4_1, S4_3, S4_9, S4_16, S4_17, S4_19, S4_25, S4_29 } = rulesByName;

const LARGEST_SEGMENT_BYTES = 3_000_000_000;

/** Creates the queue type `stream`. All nodes of an experiment share `safety`. */
export function createStreamQueueType(safety: RaftSafety): QueueType {
  return new StreamQueueType(safety);
}

class StreamQueueType implements QueueType {
  readonly name = 'stream';
  readonly leadership: QueueLeadership;
  readonly membership: QueueMembership;
  private coordinatorHere: StreamCoordinator | undefined;

  constructor(private readonly safety: RaftSafety) {
    this.leadership = {
      isReplicated: () => true,
      replicas: (_context, record) => getStreamIdentity(record).nodes,
      transfer: (context, caller, record, destination, done) =>
        this.restart(context, caller, record, destination, (leader) =>
          done(leader === destination ? null : 'timeout'),
        ),
      restart: (...restart) => this.restart(...restart),
    };
    this.membership = createMembership((context) => this.coordinator(context));
  }

  private restart(
    context: NodeContext,
    caller: ErlangProcess,
    record: QueueRecord,
    preferred: string | null,
    done: (leader: string | null) => void,
  ): void {
    context.vm.markRule(S4_16);
    const restart: StreamCommand = {
      kind: 'restart_stream',
      stream: getStreamIdentity(record).id,
      preferred,
    };
    this.coordinator(context).process<Pid>(caller, restart, (writer) => done(writer?.node ?? null));
  }

  private coordinator(context: NodeContext): StreamCoordinator {
    return (this.coordinatorHere ??= new StreamCoordinator(context, this.safety));
  }

  // --- declaring ---------------------------------------------------------------------------------------------

  declare(
    context: NodeContext,
    caller: ErlangProcess,
    record: QueueRecord,
    done: (result: DeclareResult) => void,
  ): void {
    context.vm.markRule(S4_1);
    const refusal = checkStreamProperties(record);
    if (refusal !== null) return done(refusal);
    // A silent node that is not declared down yet delays the declaration (CLU-30).
    findRunningNodes(context, caller, (running) => {
      const nodes = placeStream(context, record, running);
      const id = `${record.name}_${context.vm.simulation.nowUs}_${this.safety.newCluster()}`;
      const wanted: QueueRecord = { ...record, typeState: { id, nodes } };
      createQueue(context, caller, wanted, () => this.begin(context, caller, wanted, done), done);
    });
  }

  /** Starts a declared stream. The declaration fails if the coordinator has no majority (S4-16). */
  private begin(
    context: NodeContext,
    caller: ErlangProcess,
    record: QueueRecord,
    done: DeclareCallback,
  ): void {
    const { name: queue } = record;
    const { id: stream, nodes } = getStreamIdentity(record);
    const retention = readRetention(record);
    const begin: StreamCommand = { kind: 'new_stream', stream, queue, nodes, retention };
    this.coordinator(context).process<Pid>(caller, begin, (writer) => {
      if (writer === null) {
        const error = unavailable(context, 'declare', queue);
        return deleteRecords(context, caller, queue, 'deleted', () => done(error));
      }
      noteDeclared(context, record, writer.node);
      context.database.transaction(
        caller,
        { locks: listQueueLocks(queue) },
        (transaction) => {
          const current = transaction.read(rabbitQueue, queue);
          if (current?.pid === null) storeQueue(transaction, { ...current, pid: writer });
        },
        () => done({ record: { ...record, pid: writer }, existing: false }),
        () => done(declarationTimedOut(formatQueue(queue), context.node)),
      );
    });
  }

  // --- deleting ----------------------------------------------------------------------------------------------

  /** Deletes a stream, even if it is used or not empty (S4-9). */
  delete(
    context: NodeContext,
    caller: ErlangProcess,
    record: QueueRecord,
    _options: DeleteOptions,
    done: (result: DeleteResult) => void,
  ): void {
    const remove: StreamCommand = { kind: 'delete_stream', stream: getStreamIdentity(record).id };
    this.coordinator(context).process(caller, remove, (answer) => {
      if (answer === null) return done(unavailable(context, 'delete', record.name));
      deleteRecords(context, caller, record.name, 'deleted', (isDeleted) =>
        done(isDeleted ? { messageCount: 0 } : QUEUE_DELETION_TIMED_OUT),
      );
    });
  }

  purge(
    context: NodeContext,
    _caller: ErlangProcess,
    { name }: QueueRecord,
    done: (result: PurgeResult) => void,
  ): void {
    context.vm.markRule(S4_9);
    done({ code: 540, text: `queue.purge not supported by stream queues ${formatQueue(name)}` });
  }

  // --- the rest ----------------------------------------------------------------------------------------------

  /** Asks the writer's node for the number of messages. That node knows no number of consumers (S4-19). */
  statistics(
    context: NodeContext,
    caller: ErlangProcess,
    { pid }: QueueRecord,
    done: (result: StatisticsResult) => void,
  ): void {
    context.vm.markRule(S4_19);
    const answer = (messagesReady = 0): void =>
      done({ messagesReady, messagesUnacknowledged: 0, consumers: 0 });
    if (pid === null) return answer();
    const count = (vm: Vm): number =>
      vm.isProcessAlive(pid) && pid.process instanceof Writer ? pid.process.counted : 0;
    caller.callNode(pid.node, count, answer);
  }

  policyChanged(context: NodeContext, _caller: ErlangProcess, record: QueueRecord, done: () => void): void {
    const { id: stream } = getStreamIdentity(record);
    const { segmentBytes, ...limits } = readRetention(record);
    const retention = context.config.fixesStreamSegmentSize ? limits : { ...limits, segmentBytes };
    this.coordinator(context).tell({ kind: 'update_config', stream, retention });
    done();
  }

  isRedeclared(former: QueueRecord, present: QueueRecord): boolean {
    return getStreamIdentity(former).id !== getStreamIdentity(present).id;
  }

  client(port: ChannelPort): QueueClient {
    return new StreamClient(port, this.coordinator(port.context));
  }

  /** Sends a message once to the writer in the record, without a confirm. */
  deliverUntracked(
    context: NodeContext,
    sender: ErlangProcess,
    queues: readonly QueueRecord[],
    message: BasicMessage,
  ): void {
    if (context.config.streamsIgnoreDeadLetters) {
      context.vm.markRule(S4_25);
      for (const { name } of queues) new StreamRecords(context, name).ignored(message, S4_25);
      return;
    }
    context.vm.markRule(S4_3);
    const write: ToWriter = { type: 'stream_write', entry: { message, sender: null, sequence: 0 } };
    for (const { pid } of queues) if (pid !== null) sender.send(getWriterPid(pid), write, message.wireBytes);
  }

  isCritical(context: NodeContext, record: QueueRecord, online: OnlineReplicas): boolean {
    const { nodes } = getStreamIdentity(record);
    if (!nodes.includes(context.node) || !isBareMajority(nodes, (node) => online.has(node))) return false;
    if (!context.config.checksStreamQuorum) context.vm.markRule(S4_29);
    return context.config.checksStreamQuorum;
  }

  criticalComponents(context: NodeContext, online: OnlineReplicas): readonly string[] {
    if (!context.config.checksCoordinatorQuorum) return [];
    const { members } = this.coordinator(context);
    return isBareMajority(members, (node) => online.has(node)) ? [COORDINATOR_GROUP] : [];
  }

  /** True if the stream has a member on this node. The coordinator starts the member; the node only has to run. */
  isRecoverable(context: NodeContext, record: QueueRecord): boolean {
    return getStreamIdentity(record).nodes.includes(context.node);
  }

  recover(_context: NodeContext, _caller: ErlangProcess, _record: QueueRecord, done: () => void): void {
    done();
  }

  virtualHostUp(_context: NodeContext): void {}

  /** Starts supervisor and coordinator at a boot. From now on the coordinator can start members here. */
  eraseStale(context: NodeContext): void {
    LogSupervisor.of(context);
    this.coordinator(context).recover();
  }

  forgetNode(context: NodeContext, caller: ErlangProcess, node: string, done: () => void): void {
    this.coordinator(context).forget(caller, node, done);
  }

  /** Hands the coordinator's leader to another node. Writers stay until this node stops (S4-17). */
  drain(context: NodeContext, caller: ErlangProcess, done: () => void): void {
    const { database, node, vm } = context;
    const others = database.runningNodes().filter((name) => name !== node);
    const [to] = excludeDrained(database, others);
    const coordinator = this.coordinator(context);
    if (!context.config.drainsStreamCoordinator || to === undefined || !coordinator.isLedHere) return done();
    vm.markRule(S4_17);
    coordinator.handOver(caller, to, done);
  }

  /** Ra stops before Osiris, so a coordinator that is led here does not see this node's writers end. */
  stop(context: NodeContext, caller: ErlangProcess, done: () => void): void {
    this.coordinator(context).stop(caller, () => {
      LogSupervisor.running(context)?.exit('shutdown');
      done();
    });
  }
}

/** Nodes for a new stream: all, and the writer on the declaring node, unless configured otherwise (S4-17). */
function placeStream(
  context: NodeContext,
  record: QueueRecord,
  running: readonly string[],
): readonly string[] {
  context.vm.markRule(S4_17);
  const asked = readSetting(record, 'initial-cluster-size');
  const size = typeof asked === 'number' ? asked : Infinity;
  const listMemberNodes = (other: QueueRecord): readonly string[] =>
    isStream(other) ? getStreamIdentity(other).nodes : [];
  const getWriterNode = (other: QueueRecord): string | undefined =>
    isStream(other) ? other.pid?.node : undefined;
  const balance = (members: readonly string[]): string =>
    findLeastLeading(context, members.filter((name) => running.includes(name)).toSorted(), getWriterNode);
  return placeMembers(context, size, listMemberNodes, (members) =>
    isBalanced(context, record) ? balance(members) : context.node,
  );
}

/** The error if the coordinator has no majority (S4-16). */
function unavailable({ vm, node }: NodeContext, what: string, queue: string): ChannelError {
  vm.markRule(S4_16);
  const text = `Cannot ${what} ${formatQueue(queue)} on node 'rabbit@${node}': {error,coordinator_unavailable}`;
  return { code: 541, text };
}

/** The error for a stream with unsupported properties, or null. */
function checkStreamProperties(record: QueueRecord): ChannelError | null {
  const segment = record.arguments['x-stream-max-segment-size-bytes'];
  const isTooLarge = typeof segment === 'number' && segment > LARGEST_SEGMENT_BYTES;
  const refusal = isTooLarge
    ? preconditionFailed('Exceeded max value for x-stream-max-segment-size-bytes')
    : null;
  return checkReplicatedProperties(record) ?? refusal;
}
