/**
 * Start and end of a queue process. A queue process is declared, recovered, promoted, or restarted after a crash. It is
 * stopped, dropped or deleted, crashes, or dies with its VM. This file writes the records in the metadata, opens and
 * closes the content on disk, and records the messages that each end destroys.
 */
import { deleteQueueRecords } from '../../broker/routing/binding.ts';
import { haveSameSettings } from '../../broker/policies/queue-settings.ts';
import { rabbitDurableQueue, rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import type { Transaction } from '../../metadata/database.ts';
import type { CallFrom, ExitReason, Message } from '../../../world/erlang/message.ts';
import {
  formerPolicyApplied,
  queueDeclared,
  queueDeleted,
  queueDown,
  queuePrioritised,
  queueRecovered,
  queueUp,
} from '../../../world/records/cluster.ts';
import type { CopyLoss } from '../../../world/records/messages.ts';
import { rulesByName, type Rule } from '../../../catalog/rules/registry.ts';
import { listQueueLocks, storeQueue, storeState } from '../shared/queue-store.ts';
import { createContent, loseVm, readMaxPriority, recoverContent } from './content.ts';
import { DROPPED, isOrderly } from './exit-reasons.ts';
import type { Leader } from './leader.ts';
import type { InitAnswer, QueueCall } from './leader-messages.ts';
import type { MirroredLeader, Promotion } from './mirroring.ts';
import { QueueIndex } from './queue-index.ts';
import { QueueLimits } from './queue-limits.ts';
import { removeRecord } from './record-removal.ts';
import { endReplica, type ReplicaEnd } from './replica-end.ts';
import { cite, type CitedSettings } from '../../../world/records/reasons.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';

const { BRK_13, BRK_14, BRK_16, BRK_17, BRK_21, BRK_52, C4_14, CLU_23, K_4, MIR_22, MIR_33 } = rulesByName;
const { MIR_50, MIR_55, MIR_61, SP_11 } = rulesByName;

/**
 * `new`: a client declared the queue. `recover`: the node boots and reads the queue from disk. `restart`: the
 * supervisor restarts the process after a crash and reads the queue from disk.
 */
type InitMode = 'new' | 'recover' | 'restart';

/** The parts of the leader that its start and end use, and the field that they change. */
type LeaderParts = Readonly<
  Pick<
    Leader,
    'afterMessage' | 'consumerLoss' | 'declared' | 'depth' | 'expiry' | 'limit' | 'mirroring' | 'schedule'
  >
> &
  MirroredLeader &
  Pick<Leader, 'awaitsLimits'>;

export class LeaderLifecycle {
  /** `gone`: the end of all content is recorded, only the process is left. */
  private phase: 'starting' | 'running' | 'ending' | 'gone' = 'starting';
  private held: (() => void)[] = [];

  constructor(private readonly leader: LeaderParts) {}

  get isRunning(): boolean {
    return this.phase === 'running';
  }

  /**
   * Keeps an action until the queue is ready. Once the end of the process has begun, the action is dropped; callers
   * learn of the end from their monitors.
   */
  hold(action: () => void): void {
    if (this.phase === 'starting') this.held.push(action);
  }

  // --- beginnings --------------------------------------------------------------------------------------------

  /** Starts the queue. `from` gets an `InitAnswer` when the queue is ready, mirrors included (MIR-9). */
  initialise(mode: InitMode, from: CallFrom<QueueCall & Message<'init'>> | null): void {
    const { process, context, declared } = this.leader;
    const answer = (value: InitAnswer): void => {
      if (from !== null) process.reply(from, value);
    };
    const owner = declared.exclusiveOwner;
    if (owner !== null) {
      if (!context.vm.isProcessAlive(owner)) {
        context.vm.markRule(BRK_16);
        answer({ outcome: 'owner_died' });
        return process.exit('{shutdown, missing_owner}');
      }
      process.monitor(owner);
    }
    const record: QueueRecord = { ...declared, pid: process.pid, state: 'live' };
    context.database.transaction(
      process,
      { locks: listQueueLocks(declared.name) },
      (transaction) => this.writeRecord(transaction, record, mode),
      (outcome) => {
        if (outcome.outcome === 'created') this.start(record, mode, () => answer(outcome));
        else {
          answer(outcome);
          process.exit('normal');
        }
      },
      () => {
        context.vm.markRule(K_4);
        this.ended('never_recorded');
        answer({ outcome: 'timed_out' });
        process.exit('normal');
      },
    );
  }

  private writeRecord(transaction: Transaction, record: QueueRecord, mode: InitMode): InitAnswer {
    if (mode === 'new') {
      const existing = transaction.read(rabbitQueue, record.name);
      if (existing !== undefined) return { outcome: 'existing', record: existing };
      const absent = transaction.read(rabbitDurableQueue, record.name);
      if (absent !== undefined) {
        this.leader.context.vm.markRule(BRK_14);
        return { outcome: 'absent', record: absent };
      }
    }
    storeQueue(transaction, record);
    return { outcome: 'created', record };
  }

  private start(record: QueueRecord, mode: InitMode, done: () => void): void {
    const { leader } = this;
    const { context, work, mirroring } = leader;
    const { vm } = context;
    const { journal, queue, node } = work.records;
    const fromDisk = mode !== 'new' && record.durable;
    const ended = QueueIndex.replicaEnded(vm.disk, record.name);
    const { storage } = work.backingQueue;
    work.backingQueue = fromDisk ? recoverContent(vm, record, storage) : createContent(vm, record, storage);
    if (mode === 'new') {
      vm.markRule(BRK_13);
      const { durable } = record;
      leader.process.leadership = journal.record(queueDeclared, { queue, node, type: 'classic', durable });
      const highest = readMaxPriority(record, storage);
      if (highest !== null) journal.record(queuePrioritised, { queue, node, highest });
    } else {
      const { records, backingQueue } = work;
      for (const { message } of backingQueue.all()) records.stored(message, 'recover');
      const { forcedBoot } = vm.why.now;
      const { length } = backingQueue;
      leader.process.leadership = journal.record(queueRecovered, {
        queue,
        node,
        messages: length,
        ended,
        forced: forcedBoot,
      });
      // Consumers lost the queue at that end, and may never come back.
      leader.consumerLoss.because = ended;
      journal.record(queueUp, { queue, node });
    }
    const running = (): void => {
      this.phase = 'running';
      if (mode !== 'recover') leader.limit();
      else if (QueueLimits.needsConfiguring(record, work.backingQueue)) leader.awaitsLimits = true;
      leader.afterMessage();
      done();
      const { held } = this;
      this.held = [];
      for (const action of held) if (this.isRunning) action();
    };
    if (mirroring?.isMirrored(record) === true) mirroring.startMirroring(leader, running);
    else running();
  }

  /** Makes a mirror's process the leader, without consumers (MIR-33). */
  promote(promotion: Promotion): void {
    const { leader } = this;
    const { context, process, declared } = leader;
    context.vm.markRule(MIR_33);
    this.phase = 'running';
    if (declared.exclusiveOwner !== null) process.monitor(declared.exclusiveOwner);
    const { journal, queue, node } = leader.work.records;
    journal.record(queueUp, { queue, node });
    const isOutdated = !haveSameSettings(promotion.startedWith, declared);
    if (isOutdated) {
      context.vm.markRule(MIR_55);
      // The present policy applies only after the messages that are already in the mailbox.
      process.deliver({ type: 'mirrors_changed' });
    }
    const because = process.leadership;
    leader.work.takeOver(
      promotion,
      isOutdated ? journal.record(formerPolicyApplied, { queue, node, because }) : NO_RECORD,
    );
    leader.expiry.configure(leader.work.limits.expiresUs);
    leader.afterMessage();
    leader.schedule.takeOver();
  }

  // --- ends --------------------------------------------------------------------------------------------------

  /**
   * Ends the process in order. `shutdown`: the application stops; durable messages are flushed, together with numbering
   * and watermark. `{shutdown, dropped}`: the policy does not want this replica any more (MIR-22), by the rule
   * `dropped`; the replica leaves nothing on disk.
   */
  shutDown(reason: ExitReason, dropped: Rule = MIR_22): void {
    const { process } = this.leader;
    if (this.phase === 'ending' || this.phase === 'gone') return;
    if (this.phase === 'starting' || !isOrderly(reason)) return process.exit(reason);
    this.phase = 'ending';
    if (reason === DROPPED) {
      this.discardContent(dropped);
      this.down('dropped');
      return process.exit(reason);
    }
    const close = (): void => this.closeContent(reason);
    if (reason !== 'shutdown') close();
    else storeState(this.leader.context, process, this.leader.declared.name, 'stopped', close);
  }

  private closeContent(reason: ExitReason): void {
    const { mirroring, process, context, work } = this.leader;
    const flush = (obstacles?: CitedSettings): void => {
      process.sleep(context.vm.disk.beginSync(), () => {
        context.vm.markRule(CLU_23);
        const ended = this.ended('shutdown');
        work.backingQueue.terminate('shutdown');
        this.loseMemory('transient', BRK_21, ended);
        this.phase = 'gone';
        this.down('shutdown', obstacles);
        process.exit(reason);
      });
    };
    if (mirroring === null) flush();
    else mirroring.beforeShutdown(this.leader, flush);
  }

  /**
   * Deletes the queue for good. `then` is called when the records are gone, just before the process ends; `timedOut` is
   * called instead if the records could not be removed. Messages end as purged if a user deleted the queue (BRK-52), or
   * if the owner of an exclusive queue left by itself. Otherwise they count as destroyed. `because` is the record
   * of the event behind the deletion; `NO_RECORD` if the users of the queue left by their own wish. If the metadata
   * store can give up, a queue that no user deleted does not wait for its records: the process ends, and `removeRecord`
   * removes them.
   */
  delete(
    cause:
      | 'deleted'
      | 'subscription_failed'
      | 'auto_delete'
      | 'expired'
      | 'exclusive_owner_down'
      | 'rival_leader',
    because: RecordNumber,
    then: () => void,
    timedOut = then,
  ): void {
    const { leader } = this;
    const { context, process, work, mirroring } = leader;
    if (this.phase !== 'running') return;
    // The STOMP plugin's deletion is handled as an ordinary one, because the broker treats the plugin like any client.
    const why = cause === 'subscription_failed' ? 'deleted' : cause;
    this.phase = 'ending';
    context.vm.why.noteRequest(process, because);
    work.outbox.flush();
    work.confirmSafeMessages();
    const isGivenUp = leader.declared.exclusiveOwner !== null && because === NO_RECORD;
    const remove = (): void => {
      const isOutlived = why !== 'deleted' && context.database.group?.lacksMajority() === true;
      const ended = this.ended(isOutlived ? 'outlived_by_record' : why);
      cite(work.records.journal, ended, 'queue', work.records.journal.text(work.records.queue), {
        'x-expires': why === 'expired' ? work.limits.expiresUs! / 1_000 : undefined,
        auto_delete: why === 'auto_delete' || undefined,
        exclusive: why === 'exclusive_owner_down' || undefined,
      });
      for (const { message } of work.backingQueue.all()) {
        const byUser = why === 'exclusive_owner_down' ? BRK_16 : BRK_17;
        if (cause === 'subscription_failed') work.records.destroyed([message], cause, SP_11, ended);
        else if (why === 'deleted') work.records.ended(message, 'purged', BRK_52);
        else if (why === 'rival_leader') work.records.destroyed([message], why, MIR_61, ended);
        else if (isGivenUp) work.records.ended(message, 'purged', byUser);
        else work.records.destroyed([message], why, byUser, ended);
      }
      work.backingQueue.terminate('delete');
      this.phase = 'gone';
      leader.depth.deleted();
      if (why !== 'deleted' && context.database.group !== undefined) {
        context.vm.markRule(C4_14);
        then();
        process.exit('normal');
        return removeRecord(context, leader.declared, why, ended);
      }
      context.database.transaction(
        process,
        { locks: listQueueLocks(leader.declared.name) },
        (transaction) => deleteQueueRecords(transaction, leader.declared.name),
        () => {
          const { journal, queue, node } = work.records;
          journal.record(queueDeleted, { queue, node, why, because: ended });
          if (context.counters !== undefined) context.counters.queuesDeleted += 1;
          then();
          process.exit('normal');
        },
        () => {
          context.vm.markRule(C4_14);
          timedOut();
          process.exit('normal');
        },
      );
    };
    if (mirroring === null) remove();
    else mirroring.beforeDelete(leader, remove);
  }

  /**
   * Crashes the process because an assumption of its code does not hold. The record says `crashed` before the process
   * ends, and later requests to the queue are refused (MIR-50).
   */
  crash(): void {
    const { context, process, declared } = this.leader;
    if (this.phase !== 'running') return;
    storeState(context, process, declared.name, 'crashed', () => process.exit('crash'));
  }

  /** Handles any end of the process. After a crash the content stays as the disk has it (MIR-50). */
  onExit(reason: ExitReason): void {
    const { work, context, expiry, schedule, depth } = this.leader;
    for (const timer of [work.limits, expiry, schedule, depth]) timer.stop();
    if (this.phase === 'starting' || this.phase === 'gone') return;
    this.phase = 'gone';
    context.vm.markRule(MIR_50);
    const ended = this.ended('crash');
    work.backingQueue.terminate('crash');
    this.loseMemory('crash', MIR_50, ended);
    this.down(reason);
  }

  /** Handles the death of the VM. Messages that had not reached the disk are lost (BRK-23). */
  onVmDeath(): void {
    if (this.phase === 'starting' || this.phase === 'gone') return;
    const { context, work } = this.leader;
    const losing = loseVm(context.vm, work.backingQueue);
    context.vm.markRule(losing);
    const ended = this.ended('vm_died');
    const { version } = work.backingQueue.storage;
    const { journal, queue } = work.records;
    if (version > context.config.classicStorage)
      cite(journal, ended, 'queue', journal.text(queue), { 'x-queue-version': version });
    this.loseMemory('vm_died', losing, ended);
    this.down('vm_died');
  }

  private loseMemory(why: CopyLoss, decidedBy: Rule, ended: RecordNumber): void {
    const { work, declared } = this.leader;
    work.records.lostFromMemory(work.backingQueue.unsaved(), declared.durable, why, decidedBy, ended);
  }

  private discardContent(decidedBy: Rule): void {
    const { work, context } = this.leader;
    context.vm.markRule(MIR_22);
    const ended = this.ended('dropped');
    const messages = Array.from(work.backingQueue.all(), ({ message }) => message);
    work.records.destroyed(messages, 'dropped', decidedBy, ended);
    work.backingQueue.terminate('delete');
    this.phase = 'gone';
  }

  private ended(kind: ReplicaEnd): RecordNumber {
    const { context, process, declared } = this.leader;
    return endReplica(context, process, declared.name, kind, process.leadership);
  }

  private down(why: string, obstacles?: CitedSettings): void {
    const { work, context, process } = this.leader;
    const { journal, queue, node } = work.records;
    const down = journal.record(queueDown, { queue, node, why, because: context.vm.why.ended(process) });
    cite(journal, down, 'queue', journal.text(queue), { ...obstacles, type: 'classic' });
  }
}
