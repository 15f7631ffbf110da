/**
 * A mirror of a classic queue: the behaviour of its process from its start to its promotion or end
 * (`rabbit_mirror_queue_slave`). The mirror executes the leader's broadcasts on a queue of its own, pairs them with the
 * direct copies from channels, and confirms publishes. It also counts the messages that the leader has and the mirror
 * lacks. `execution`, `mirror-sync` and `promotion` say what they use of the mirror.
 */
import type {
  CallFrom,
  DownMessage,
  ExitReason,
  Incoming,
  MonitorRef,
  Pid,
} from '../../../world/erlang/message.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import type { ChannelPid } from '../../broker/queue-type.ts';
import { CachedCheck } from '../../metadata/cached-check.ts';
import { NumberBatch } from '../../../kernel/number-batch.ts';
import { IntMap } from '../../../kernel/int-map.ts';
import { invariant } from '../../../kernel/invariant.ts';
import { mirrorAdded, mirrorSynchronised } from '../../../world/records/cluster.ts';
import type { CopyLoss } from '../../../world/records/messages.ts';
import { rulesByName, type Rule } from '../../../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import type { BackingQueue } from '../classic/backing-queue.ts';
import { DROPPED, isOrderly } from '../classic/exit-reasons.ts';
import { CopyRecords } from '../classic/copy-records.ts';
import type { DeliverToQueue, QueueMailbox, QueueRequest, ToChannel } from '../classic/leader-messages.ts';
import { loseVm } from '../classic/content.ts';
import { openMirror } from '../classic/classic-queue-type.ts';
import type { Mirroring } from '../classic/mirroring.ts';
import { getLeadership, type QueueBehaviour, type QueueProcess } from '../classic/queue-process.ts';
import { endReplica, type ReplicaEnd } from '../classic/replica-end.ts';
import { MIRROR_SYNC_INTERVAL_US, SyncSchedule } from '../classic/sync-schedule.ts';
import { execute } from './execution.ts';
import { Gm } from './gm.ts';
import type { Batch } from './instructions.ts';
import { MirrorCallback } from './mirror-callback.ts';
import { maybeAutoSync, maybeDropLeader } from './mirror-set.ts';
import { MirrorSenders } from './mirror-senders.ts';
import { MirrorSync } from './mirror-sync.ts';
import type { SyncRound } from './sync-messages.ts';
import { CopyMatcher } from './copy-matcher.ts';
import { handleDeaths } from './promotion.ts';
import { listQueueLocks } from '../shared/queue-store.ts';
import { listMirror, storeUpdatedMirrors, type Listing } from './queue-store.ts';
import { recordRemoved } from './removal.ts';
import { isListedMirror, getMirrors, copyWithMirrors } from '../classic/mirror-lists.ts';
import { mirrorChanged, mirrorEnded } from '../../../world/records/announcements.ts';

const { MIR_8, MIR_11, MIR_22, MIR_23, MIR_26, MIR_27, MIR_50 } = rulesByName;

/** Processor time for one instruction from the ring, and for one direct copy. */
const INSTRUCTION_COST_US = 20;
const DIRECT_COPY_COST_US = 15;

export class Mirror implements QueueBehaviour {
  readonly records: CopyRecords;
  readonly copyMatcher: CopyMatcher;
  readonly senders: MirrorSenders;
  /** Ack tags in this mirror's queue, by serial, of messages that are unacknowledged at the leader. */
  readonly acks = new IntMap<number>();
  gm!: Gm;
  content!: BackingQueue;
  /** The leader, as far as this mirror knows. */
  leader: Pid | null = null;
  /** Number of messages that the leader has and this mirror lacks; undefined while unknown (MIR-27). */
  depthDelta: number | undefined;
  /** The incomplete synchronisation for which the mirror deleted its messages. Only used for records. */
  emptiedFor: SyncRound | undefined;
  /** The queue's record when this mirror started. */
  startedWith!: QueueRecord;
  private isStarted = false;
  /** The number of its `mirror_added` record; `NO_RECORD` before, and once it is no mirror any more. */
  private added = NO_RECORD;
  private isContentAccountedFor = false;
  private joining: { readonly monitor: MonitorRef; readonly done: () => void } | undefined;
  private schedule!: SyncSchedule;
  private sync: MirrorSync | undefined;
  private readonly isListed: CachedCheck;
  private readonly executed = (): void => this.settle();
  private confirmsTo: ChannelPid | undefined;
  private readonly confirms = new NumberBatch();

  constructor(
    readonly context: NodeContext,
    readonly process: QueueProcess,
    readonly queue: string,
    readonly mirroring: Mirroring,
    private readonly ringStarted: (gm: Gm) => void,
  ) {
    this.records = new CopyRecords(context, queue, 'mirror', ['gm', 'sync']);
    this.copyMatcher = new CopyMatcher({
      isDurable: () => this.startedWith.durable,
      markRule: (cited) => context.vm.markRule(cited),
      confirm: (copy) => this.confirm(copy),
    });
    this.senders = new MirrorSenders(process, this.copyMatcher);
    this.isListed = new CachedCheck(context.database, () => isListedMirror(this.record(), process.pid));
  }

  get queueId(): QueueBehaviour['queueId'] {
    return this.records.queue;
  }

  record(): QueueRecord | undefined {
    return this.context.database.read(rabbitQueue, this.queue);
  }

  // --- the behaviour of the process ------------------------------------------------------------------------------

  getPriority(message: Incoming<QueueMailbox, QueueRequest>): number {
    const ofRing = this.context.config.mirrorsKeepOrder ? 0 : 5;
    switch (message.type) {
      case 'run_backing_queue':
      case 'sync_timeout':
        return 6;
      case 'gm':
        return ofRing;
      case '$call': {
        const { type } = message.request;
        if (type === 'info') return 9;
        return type === 'gm_deaths' ? ofRing : 0;
      }
      default:
        return 0;
    }
  }

  costUs(message: Incoming<QueueMailbox, QueueRequest>): number {
    if (message.type === 'gm') return message.instructions.length * INSTRUCTION_COST_US;
    return message.type === 'deliver' ? DIRECT_COPY_COST_US : 0;
  }

  handleMessage(message: QueueMailbox): void {
    switch (message.type) {
      case 'gm':
        return this.handleBatch(message);
      case 'deliver':
        return this.handleDirect(message);
      case 'go':
        return this.start(() => {});
      case 'joined':
        return this.joined();
      case 'sync_timeout':
        return this.schedule.onTimeout(message.reason);
      case 'sync_start':
        invariant(this.sync === undefined, 'a mirror takes part in one synchronisation at a time');
        this.sync = MirrorSync.begin(this, message);
        return;
      case 'sync_messages':
      case 'sync_complete':
        return this.sync?.handle(message);
      case 'run_backing_queue':
        return this.senders.confirmDeath(message, this.gm.pid);
      case 'DOWN':
        return this.handleDown(message);
      case 'EXIT': {
        const { from, reason, rule: dropped } = message;
        this.context.vm.why.noteExitSignal(this.process, from);
        return this.end(reason, dropped);
      }
      // A mirror ignores what is meant for a leader, or for a process without a role.
      case 'ack':
      case 'reject':
      case 'resume':
      case 'notify_sent':
      case 'limit_channel':
      case 'link_credit':
      case 'policy_changed':
      case 'drop_expired':
      case 'init':
      case 'depth_timeout':
      case 'limit':
      case 'mirrors_changed':
      case 'maybe_expire':
      case 'notify_decorators':
      case 'syncer_ready':
      case 'syncer_next':
      case 'decide':
        return;
      default:
        return message satisfies never;
    }
  }

  handleCall(request: QueueRequest, from: CallFrom<QueueRequest>): void {
    switch (request.type) {
      case 'go':
        return this.start(() => this.process.reply(from, 'ok'));
      case 'gm_deaths':
        return handleDeaths(this, request, from);
      case 'info':
        return this.process.reply(from, { isSynchronised: this.depthDelta === 0 });
      // These calls are only for leaders. RabbitMQ's mirror crashes when it gets one.
      case 'init':
      case 'basic_consume':
      case 'basic_cancel':
      case 'basic_get':
      case 'notify_down':
      case 'stat':
      case 'purge':
      case 'delete':
      case 'sync_mirrors':
      case 'cancel_sync_mirrors':
        return this.crash();
      default:
        return request satisfies never;
    }
  }

  onIdle(): void {
    if (this.isStarted && this.sync === undefined) this.schedule.onIdle();
  }

  onShutdown(reason: ExitReason): void {
    this.end(reason);
  }

  /** Handles any end of the process. After an unplanned end, flushed messages stay on disk. */
  onExit(): void {
    if (!this.isStarted) return;
    this.schedule.stop();
    if (this.isContentAccountedFor) return;
    const ended = this.ended('crash');
    this.content.terminate('crash');
    this.records.lostFromMemory(this.content.unsaved(), this.startedWith.durable, 'crash', MIR_50, ended);
  }

  onVmDeath(): void {
    if (this.isStarted && !this.isContentAccountedFor) {
      const losing = loseVm(this.context.vm, this.content);
      const ended = this.ended('vm_died');
      this.records.lostFromMemory(this.content.unsaved(), this.startedWith.durable, 'vm_died', losing, ended);
    }
  }

  private ended(kind: ReplicaEnd): RecordNumber {
    this.announceEnd();
    return endReplica(this.context, this.process, this.queue, kind, getLeadership(this.leader));
  }

  // --- starting ----------------------------------------------------------------------------------------------------

  /** Joins the ring first and the queue's record second (MIR-13). Calls `done` when this mirror runs. */
  private start(done: () => void): void {
    const { process, context } = this;
    if (this.isStarted) return done();
    this.gm = new Gm(context, this.queue, new MirrorCallback(process.pid));
    this.ringStarted(this.gm);
    process.link(this.gm.pid);
    const monitor = process.monitor(this.gm.pid);
    this.joining = { monitor, done };
    process.receiveOnly(
      (message) => message.type === 'joined' || (message.type === 'DOWN' && message.ref === monitor),
    );
  }

  /**
   * Continues after the ring process has joined, or has died. If it has died, its exit signal will end this process
   * too; here the process only stops waiting for it.
   */
  private joined(): void {
    const { process, context, joining } = this;
    if (joining === undefined) return;
    this.joining = undefined;
    process.receiveAll();
    process.demonitor(joining.monitor);
    listMirror(context, process, this.queue, this.gm.pid, (listing) => this.listed(listing, joining.done));
  }

  private listed(listing: Listing, done: () => void): void {
    const { process, context } = this;
    if (listing.outcome !== 'new') {
      context.vm.markRule(MIR_26);
      process.unlink(this.gm.pid);
      process.send(this.gm.pid, { type: 'leave' });
      return process.exit(listing.outcome === 'stale' ? 'stale_master_pid' : 'normal');
    }
    const { record } = listing;
    if (listing.replacesDead) {
      recordRemoved(context, this.queue, context.node, 'failure', record.pid?.node);
    }
    for (const pid of listing.toStop) pid.process.kill();
    context.vm.markRule(MIR_23);
    invariant(!this.isStarted, 'a mirror joins its queue only once');
    this.isStarted = true;
    this.startedWith = record;
    this.leader = record.pid;
    this.content = openMirror(context, process, record, this.mirroring);
    this.schedule = new SyncSchedule(
      process,
      MIRROR_SYNC_INTERVAL_US,
      () => this.content,
      () => this.settle(),
    );
    this.added = this.recordMirror(mirrorAdded, record);
    this.announceState();
    process.send(this.gm.pid, { type: 'request_depth' });
    process.send(this.gm.pid, {
      type: 'validate_members',
      members: [this.gm.pid, ...listing.others],
    });
    maybeAutoSync(context, record);
    done();
  }

  // --- the two copies ------------------------------------------------------------------------------------------------

  private handleBatch(batch: Batch): void {
    if (!this.isListed.holds()) {
      this.context.vm.markRule(MIR_26);
      return this.end('shutdown');
    }
    this.context.vm.markRule(MIR_11);
    execute(this, batch.instructions, 0, this.executed);
  }

  private handleDirect(copy: DeliverToQueue): void {
    this.context.vm.markRule(MIR_8);
    if (copy.delivery.message.flow) this.process.credit.acknowledge(this.process, copy.channel);
    this.senders.note(copy.channel);
    this.copyMatcher.direct(copy);
    this.settle();
  }

  /** Runs at the end of a turn: sends confirms and schedules the disk sync. */
  settle(): void {
    if (!this.isStarted || !this.process.alive) return;
    for (const serial of this.content.drainConfirmed()) this.copyMatcher.safe(serial);
    this.sendConfirms();
    if (this.sync === undefined) this.schedule.afterMessage();
  }

  private confirm(copy: DeliverToQueue): void {
    if (this.confirmsTo !== copy.channel) this.sendConfirms();
    this.confirmsTo = copy.channel;
    this.confirms.add(copy.delivery.confirmNumber);
    this.records.confirmed(copy.delivery.message);
  }

  private sendConfirms(): void {
    if (this.confirms.length === 0) return;
    const { process } = this;
    const confirmNumbers = this.confirms.take();
    const confirm: ToChannel = { type: 'queue_confirm', replica: process.pid, confirmNumbers };
    process.send(this.confirmsTo!, confirm);
  }

  private handleDown(down: DownMessage): void {
    if (this.joining?.monitor === down.ref) this.joined();
    else if (this.sync?.handleDown(down) !== true) {
      this.senders.monitorFired(down.target);
      this.settle();
    }
  }

  // --- messages that this mirror lacks ---------------------------------------------------------------------

  /**
   * Sets the number of messages that this mirror lacks. Returns true if the mirror is synchronised by that; the caller
   * must then record it. Once the number is known, it never grows again.
   */
  setDelta(delta: number): boolean {
    const known = this.depthDelta;
    if (delta < 0 || (known !== undefined && delta > known)) {
      this.crash();
      return false;
    }
    this.depthDelta = delta;
    return delta === 0 && known !== 0;
  }

  /** Handles `count` messages that the leader removed and this mirror never had. Returns as `setDelta` does. */
  shrinkDelta(count: number): boolean {
    if (count === 0 || this.depthDelta === undefined) return false;
    return this.setDelta(this.depthDelta - count);
  }

  recordSynchronised(then: () => void): void {
    const { context, process } = this;
    this.announceState();
    context.database.transaction<QueueRecord | undefined>(
      process,
      { locks: listQueueLocks(this.queue) },
      (transaction) => {
        const record = transaction.read(rabbitQueue, this.queue);
        if (record === undefined) return undefined;
        const syncSlavePids = [process.pid, ...getMirrors(record).syncSlavePids];
        return storeUpdatedMirrors(transaction, context, copyWithMirrors(record, { syncSlavePids }));
      },
      (record) => {
        context.vm.markRule(MIR_27);
        this.emptiedFor = undefined;
        if (record !== undefined) {
          this.recordMirror(mirrorSynchronised, record);
          maybeDropLeader(context, process, record);
        }
        then();
      },
    );
  }

  /** Writes a record about this mirror and the node of its leader. */
  private recordMirror(type: typeof mirrorAdded, { pid }: QueueRecord): RecordNumber {
    const { journal, queue, node } = this.records;
    return journal.record(type, { queue, node, by: node, leader: pid?.node ?? '' });
  }

  announceState(): void {
    if (this.added === NO_RECORD) return;
    const { journal, queue, node } = this.records;
    const state = this.depthDelta === 0 ? 'synchronised' : 'unsynchronised';
    journal.announce(mirrorChanged, {
      queue,
      node,
      explains: this.added,
      leader: this.leader?.node ?? '',
      state,
    });
  }

  announceEnd(): void {
    const { journal, queue, node } = this.records;
    journal.announce(mirrorEnded, { queue, node, explains: this.added });
    this.added = NO_RECORD;
  }

  /** Ends the synchronisation in which this mirror took part. */
  syncEnded(): void {
    this.sync = undefined;
    this.process.receiveAll();
  }

  // --- ending ----------------------------------------------------------------------------------------------

  /** Stops the mirror's own work, because the process goes on as leader. */
  handedOver(): void {
    invariant(this.isStarted, 'only a running mirror is promoted');
    invariant(this.sync === undefined, 'a mirror is not promoted during its synchronisation');
    this.isStarted = false;
    this.schedule.stop();
  }

  /** Crashes, as RabbitMQ's mirror does when partial partitions break an invariant of the protocol. */
  crash(): void {
    this.end('badmatch');
  }

  /** Ends the mirror. `dropped` is the rule by which a dropped replica is not wanted any more. */
  end(reason: ExitReason, dropped: Rule = MIR_22): void {
    if (this.isStarted) {
      if (isOrderly(reason) && reason !== 'normal' && reason !== DROPPED) {
        this.isContentAccountedFor = true;
        const isStopped = this.context.vm.why.now.outage !== NO_RECORD;
        const ended = this.ended(isStopped ? 'shutdown' : 'outdated');
        this.content.terminate('shutdown');
        this.records.destroyed(this.content.unsaved(), 'mirror_stopped', MIR_23, ended);
      } else if (reason === DROPPED) this.deleteContent('dropped', dropped, 'dropped');
      else this.deleteContent('mirror_ended', MIR_22, 'outdated');
    }
    this.process.exit(reason);
  }

  /** Deletes the content of this mirror, in memory and on disk. */
  deleteContent(why: CopyLoss, decidedBy: Rule, kind: ReplicaEnd): void {
    this.isContentAccountedFor = true;
    this.recordLoss(why, decidedBy, this.ended(kind));
    this.content.terminate('delete');
  }

  /** Records the loss of all messages, just before they are deleted. */
  recordLoss(why: CopyLoss, decidedBy: Rule, because: RecordNumber): void {
    const messages = Array.from(this.content.all(), ({ message }) => message);
    this.records.destroyed(messages, why, decidedBy, because);
  }
}
