/**
 * Classic queues as a queue type: how a node declares, deletes, recovers and stops them. The processes that this file
 * starts handle the messages.
 */
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import { deleteQueueRecords } from '../../broker/routing/binding.ts';
import {
  declarationTimedOut,
  homeNodeDown,
  CHANNEL_CRASHED,
  QUEUE_DELETION_TIMED_OUT,
  queueInUse,
  queueNotEmpty,
  formatQueue,
  type ChannelError,
} from '../../broker/errors.ts';
import { castToAll } from '../../broker/delegates/fan-out.ts';
import { isSkippedAsStopped } from '../../broker/queue-facts.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { rabbitDurableQueue, rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import type {
  ChannelPid,
  ChannelPort,
  DeclareResult,
  DeleteOptions,
  DeleteResult,
  PurgeResult,
  QueueClient,
  QueueLeadership,
  QueueType,
  StatisticsResult,
} from '../../broker/queue-type.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { assumePid } from '../../../world/erlang/message.ts';
import { perform, wait, type Task } from '../../../kernel/task.ts';
import { contentErased, queueDeleted } from '../../../world/records/cluster.ts';
import type { CopyLoss } from '../../../world/records/messages.ts';
import { rulesByName, type Rule } from '../../../catalog/rules/registry.ts';
import type { BackingQueue } from './backing-queue.ts';
import { ClassicQueueClient } from './client.ts';
import { createContent } from './content.ts';
import { CopyRecords } from './copy-records.ts';
import { Leader } from './leader.ts';
import { locateLeader } from './leader-location.ts';
import { listQueueLocks } from '../shared/queue-store.ts';
import { anyAlive, askLeader, callSupervisor } from './calls.ts';
import type { DeliverToQueue, InitAnswer, QueueCall, QueuePid, ToLeader } from './leader-messages.ts';
import type { Mirroring, Promotion } from './mirroring.ts';
import { QueueIndex } from './queue-index.ts';
import { getLeadership, type QueueProcess } from './queue-process.ts';
import { QueueSupervisor } from './queue-supervisor.ts';
import { asksForVersion2, chooseStorage, readStorageVersion } from './storage.ts';
import { getLeaderPid, getMirrors } from './mirror-lists.ts';

const { C4_13, C4_27, U_41, CLU_22, MIR_20, MIR_23, MIR_46 } = rulesByName;

const DELETE_POLL_US = 100_000;

/** Opens an empty store for a new mirror. Old content of the queue on this node's disk is erased (MIR-23). */
export function openMirror(
  context: NodeContext,
  process: QueueProcess,
  record: QueueRecord,
  mirroring: Mirroring | null,
): BackingQueue {
  QueueSupervisor.of(context, mirroring).adopt(record.name, process);
  eraseFile(context, record.name, MIR_23);
  const { vm, config } = context;
  return createContent(vm, record, chooseStorage(config, readStorageVersion(config, record)));
}

/** Makes a leader of a mirror's process. The caller hands the result to `process.become` at once. */
export function promoteMirror(
  context: NodeContext,
  process: QueueProcess,
  record: QueueRecord,
  mirroring: Mirroring | null,
  promotion: Promotion,
): Leader {
  const leader = new Leader(context, process, record, mirroring, promotion.backingQueue);
  leader.life.promote(promotion);
  return leader;
}

/** The queue type `classic`; without mirroring every queue has a leader only. */
export function createClassicQueueType(mirroring: Mirroring | null): QueueType {
  return new ClassicQueueType(mirroring);
}

class ClassicQueueType implements QueueType {
  readonly name = 'classic';
  readonly leadership?: QueueLeadership;

  constructor(private readonly mirroring: Mirroring | null) {
    if (mirroring?.leadership !== undefined) this.leadership = mirroring.leadership;
  }

  declare(
    context: NodeContext,
    caller: ErlangProcess,
    record: QueueRecord,
    done: (result: DeclareResult) => void,
  ): void {
    this.supervisor(context);
    const eligible = this.mirroring?.eligibleLeaders(context, record) ?? null;
    locateLeader(context, caller, record, eligible, (node) =>
      this.declareOn(node, context, caller, record, done),
    );
  }

  private declareOn(
    node: string,
    context: NodeContext,
    caller: ErlangProcess,
    record: QueueRecord,
    done: (result: DeclareResult) => void,
  ): void {
    const failed = (): void =>
      done({ code: 541, text: `Cannot declare a queue '${record.name}' on node '${node}'` });
    const initialised = (answer: InitAnswer): void => {
      if (answer.outcome === 'owner_died') failed();
      else if (answer.outcome === 'timed_out')
        done(declarationTimedOut(formatQueue(record.name), context.node));
      else if (answer.outcome === 'absent') done(homeNodeDown(answer.record));
      else done({ record: answer.record, existing: answer.outcome === 'existing' });
    };
    const initialise = (pid: QueuePid): void => {
      const init: QueueCall = { type: 'init', mode: 'new' };
      caller.call(pid, init, { reply: initialised, failed });
    };
    callSupervisor(caller, node, { type: 'start_leader', record }, initialise, failed);
  }

  /** Deletes a queue. A live leader deletes itself; a live mirror that could be promoted is waited for (MIR-46). */
  delete(
    context: NodeContext,
    caller: ErlangProcess,
    record: QueueRecord,
    options: DeleteOptions,
    done: (result: DeleteResult) => void,
  ): void {
    perform(this.deletion(context, caller, record.name, options), done);
  }

  private *deletion(
    context: NodeContext,
    caller: ErlangProcess,
    name: string,
    options: DeleteOptions,
  ): Task<DeleteResult> {
    for (;;) {
      const record = context.database.read(rabbitQueue, name);
      if (record === undefined) return { messageCount: 0 };
      if (isSkippedAsStopped(context, record))
        return yield* wait<DeleteResult>((deleted) => this.deleteStopped(context, caller, record, deleted));
      const leaders = record.pid === null ? [] : [record.pid];
      const isLeaderAlive = yield* wait<boolean>((known) => anyAlive(context, caller, leaders, known));
      if (isLeaderAlive)
        return yield* wait<DeleteResult>((deleted) => this.askToDelete(caller, record, options, deleted));
      context.vm.markRule(MIR_46);
      const mirrors = getMirrors(record).slavePids;
      const isMirrorAlive = yield* wait<boolean>((known) => anyAlive(context, caller, mirrors, known));
      if (!isMirrorAlive) break;
      yield* wait((rested) => caller.sleep(DELETE_POLL_US, rested));
    }
    if (options.ifEmpty) return queueNotEmpty(name);
    return yield* wait<DeleteResult>((deleted) => this.deleteAbandoned(context, caller, name, deleted));
  }

  /** Deletes a stopped queue unconditionally, if the VM of its node answers (C4-27). */
  private deleteStopped(
    context: NodeContext,
    caller: ErlangProcess,
    { name, pid }: QueueRecord,
    done: (result: DeleteResult) => void,
  ): void {
    context.vm.markRule(C4_27);
    const answered = (hasAnswered = false): void => {
      if (hasAnswered) this.deleteAbandoned(context, caller, name, done);
      else done({ ...CHANNEL_CRASHED, queue: name });
    };
    caller.callNode(pid!.node, () => true, answered);
  }

  purge(
    _context: NodeContext,
    caller: ErlangProcess,
    record: QueueRecord,
    done: (result: PurgeResult) => void,
  ): void {
    askLeader(caller, record, { type: 'purge' }, done);
  }

  statistics(
    _context: NodeContext,
    caller: ErlangProcess,
    record: QueueRecord,
    done: (result: StatisticsResult) => void,
  ): void {
    askLeader(caller, record, { type: 'stat' }, done);
  }

  policyChanged(context: NodeContext, caller: ErlangProcess, record: QueueRecord, done: () => void): void {
    const changed: ToLeader = { type: 'policy_changed', because: context.vm.why.acts(caller) };
    const leader = getLeaderPid(record);
    if (leader !== null) context.vm.send(leader, changed, POLICY_CHANGED_BYTES);
    done();
  }

  client(port: ChannelPort): QueueClient {
    return new ClassicQueueClient(port);
  }

  /**
   * Sends a dead letter to each leader and, directly, to each mirror, like a publish of a channel without confirms
   * (MIR-8, BRK-40). Replicas treat the sender as its channel.
   */
  deliverUntracked(
    { config }: NodeContext,
    sender: ErlangProcess,
    queues: readonly QueueRecord[],
    message: BasicMessage,
  ): void {
    const delivery = { message, confirmNumber: 0, mandatory: false };
    // The sender is no channel, but a dead letter gets neither a confirm nor credit.
    const channel = assumePid<ChannelPid>(sender.pid);
    const copy = (asMirror: boolean): DeliverToQueue => ({
      type: 'deliver',
      delivery,
      channel,
      asMirror,
    });
    const bytes = message.wireBytes;
    const leaders = queues.flatMap((record) => getLeaderPid(record) ?? []);
    const mirrors = queues.flatMap((record) => getMirrors(record).slavePids);
    castToAll(sender, leaders, { message: copy(false), bytes, content: message }, config.delegatesEveryCast);
    castToAll(sender, mirrors, { message: copy(true), bytes, content: message }, config.delegatesEveryCast);
  }

  /** True if the durable record names this node and no process of the queue lives here (MIR-20). */
  isRecoverable(context: NodeContext, record: QueueRecord): boolean {
    const { pid } = record;
    if (pid === null || pid.node !== context.node) return false;
    context.vm.markRule(MIR_20);
    const live = context.database.read(rabbitQueue, record.name);
    return live === undefined || !context.vm.isProcessAlive(pid);
  }

  recover(context: NodeContext, caller: ErlangProcess, record: QueueRecord, done: () => void): void {
    // Queues of version 2 need no conversion (U-41).
    if (context.losesJournals === true && !asksForVersion2(context.config, record))
      loseJournal(context, record);
    const { pid } = this.supervisor(context).startLeader(record);
    const init: QueueCall = { type: 'init', mode: 'recover' };
    caller.call(pid, init, { reply: () => done(), failed: () => done() });
  }

  virtualHostUp(context: NodeContext): void {
    this.supervisor(context).recoveryIsOver();
    this.mirroring?.virtualHostUp(context);
  }

  /**
   * Erases the queues on this disk that the node does not recover, because another node leads them or they are gone.
   * Each boot does this, also the boot after autoheal.
   */
  eraseStale(context: NodeContext, recovering: readonly string[]): void {
    this.supervisor(context);
    const kept = new Set(recovering);
    const decidedBy = this.mirroring === null ? C4_13 : MIR_23;
    for (const queue of QueueIndex.queues(context.vm.disk)) {
      if (!kept.has(queue)) eraseFile(context, queue, decidedBy);
    }
  }

  /** Stops leaders and mirrors under the supervisor first, then the rest of mirroring (CLU-22). */
  stop(context: NodeContext, caller: ErlangProcess, done: () => void): void {
    context.vm.markRule(CLU_22);
    const rest = (): void => {
      if (this.mirroring === null) done();
      else this.mirroring.stop(context, caller, done);
    };
    callSupervisor(caller, context.node, { type: 'stop_all' }, rest, rest);
  }

  private supervisor(context: NodeContext): QueueSupervisor {
    return QueueSupervisor.of(context, this.mirroring);
  }

  private askToDelete(
    caller: ErlangProcess,
    record: QueueRecord,
    { ifUnused, ifEmpty, isUnwanted }: DeleteOptions,
    done: (outcome: { messageCount: number } | ChannelError | 'retry') => void,
  ): void {
    // The request is built field by field: callers pass whole AMQP methods, which have a type of their own.
    const request: QueueCall = { type: 'delete', ifUnused, ifEmpty, isUnwanted };
    askLeader(caller, record, request, (answer) => {
      if (answer === 'in_use') done(queueInUse(record.name));
      else if (answer === 'not_empty') done(queueNotEmpty(record.name));
      else if (answer === 'timed_out') done(QUEUE_DELETION_TIMED_OUT);
      else done(answer);
    });
  }

  /** Deletes only the records of a queue: no process is left that could delete the content. */
  private deleteAbandoned(
    context: NodeContext,
    caller: ErlangProcess,
    name: string,
    done: (outcome: { messageCount: number } | ChannelError) => void,
  ): void {
    context.database.transaction(
      caller,
      { locks: listQueueLocks(name) },
      (transaction) => deleteQueueRecords(transaction, name),
      () => {
        const { journal } = context.vm.simulation;
        const why = this.mirroring === null ? 'home_away' : 'abandoned';
        journal.record(queueDeleted, {
          queue: context.queueId(name),
          node: context.node,
          why,
          because: context.vm.why.acts(caller),
        });
        done({ messageCount: 0 });
      },
      () => done(QUEUE_DELETION_TIMED_OUT),
    );
  }
}

const POLICY_CHANGED_BYTES = 120;

/** Loses the entries in a queue's journal, because a newer version converts the queue's file (U-41). */
function loseJournal(context: NodeContext, { name: queue, pid }: QueueRecord): void {
  const { vm } = context;
  const lost = QueueIndex.loseJournal(vm.disk, queue);
  if (lost.length === 0) return;
  vm.markRule(U_41);
  const records = new CopyRecords(context, queue, QueueIndex.leftAs(vm.disk, queue), ['publish', 'recover']);
  const ended = QueueIndex.replicaEnded(vm.disk, queue);
  const erased = records.journal.record(contentErased, {
    queue: records.queue,
    node: records.node,
    leadership: getLeadership(pid),
    ended,
  });
  records.destroyed(lost, 'erased', U_41, erased);
}

/** Destroys the queue's content on this disk. Old content is never merged with new content (MIR-23, C4-13). */
function eraseFile(context: NodeContext, queue: string, decidedBy: Rule): void {
  const content = QueueIndex.content(context.vm.disk, queue);
  if (content === undefined) return;
  const { vm, database } = context;
  vm.markRule(decidedBy);
  const records = new CopyRecords(context, queue, QueueIndex.leftAs(vm.disk, queue), ['publish', 'recover']);
  const record = database.read(rabbitQueue, queue) ?? database.read(rabbitDurableQueue, queue);
  // The number of this record was kept on the disk, so the chain of `because` leads back over the restart.
  const ended = QueueIndex.replicaEnded(vm.disk, queue);
  const leadership = getLeadership(record?.pid ?? null);
  const erased = records.journal.record(contentErased, {
    queue: records.queue,
    node: records.node,
    leadership,
    ended,
  });
  records.destroyed(content, explainErasure(context, record), decidedBy, erased);
  QueueIndex.remove(vm.disk, queue);
}

/** The reason for which a node erases its copy of a queue. `record` is the queue as the node knows it. */
function explainErasure({ node, database }: NodeContext, record: QueueRecord | undefined): CopyLoss {
  if (record === undefined) return 'queue_unknown';
  const leader = record.pid?.node ?? node;
  return leader === node || database.isRunning(leader) ? 'erased' : 'leader_away';
}
