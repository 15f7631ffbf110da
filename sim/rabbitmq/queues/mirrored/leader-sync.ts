/**
 * The leader's side of an eager synchronisation. The leader announces the round through the ring. Then it only passes
 * its messages to the syncer, batch by batch, until all are sent or the round is stopped (MIR-28, MIR-29). It looks at
 * its mailbox only between two batches, so a cancellation or a shutdown has to wait for that moment.
 */
import type { QueueTerm } from '../classic/leader-messages.ts';
import type { MirroredLeader } from '../classic/mirroring.ts';
import type { CallFrom, ExitMessage } from '../../../world/erlang/message.ts';
import { Priority } from '../../../kernel/virtual-clock.ts';
import {
  syncCancelled,
  syncCrashed,
  syncFinished,
  syncStarted,
  syncThrottled,
} from '../../../world/records/cluster.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import type { HeldMessage } from '../classic/backing-queue.ts';
import type { LeaderQueue } from './leader-queue.ts';
import type { CancelSyncMirrors, SyncMirrors } from './operator-calls.ts';
import { readPolicyKey } from './placement.ts';
import type {
  SyncerOrder,
  SyncerPid,
  SyncerSignal,
  SyncItem,
  SyncMessages,
  SyncRound,
} from './sync-messages.ts';
import { SyncSpace } from './sync-space.ts';
import { SyncThrottle } from './sync-throttle.ts';
import { Syncer } from './syncer.ts';
import { getMirrors } from '../classic/mirror-lists.ts';
import { cite } from '../../../world/records/reasons.ts';

const { MIR_28, MIR_29, MIR_57, MIR_58 } = rulesByName;

/** Processor time to read one message and put it into a batch. */
const ITEM_COST_US = 10;
/**
 * Processor time to hand a batch to the syncer and get its answer. In three recordings, a throttled leader sent 650 to
 * 1,000 batches of one message in its first 50 ms.
 */
const BATCH_COST_US = 45;
/** `classic_queue_shutdown_timeout`, after which the supervisor kills a leader. */
const SHUTDOWN_TIMEOUT_US = 600_000_000;
const BATCH_OVERHEAD_BYTES = 200;

export class LeaderSync {
  private readonly leader: MirroredLeader;
  private readonly queue: LeaderQueue;
  private readonly from: CallFrom<SyncMirrors>;
  private readonly syncer: SyncerPid;
  private readonly round: SyncRound;
  private readonly items: IterableIterator<HeldMessage>;
  private readonly total: number;
  private readonly batchSize: number;
  private readonly throttle: SyncThrottle;
  private read = 0;
  /** The priority of the last message read. */
  private priority: number | undefined;
  /** The batch that waits for the syncer's request; undefined if all are sent. */
  private batch: SyncMessages | undefined;
  /** The number of the record `sync_started`; `NO_RECORD` while the syncer waits for the mirrors' answers. */
  private started = NO_RECORD;
  /** True while the leader waits for those answers, reads or sleeps. */
  private isBusy = true;
  /** What has arrived meanwhile, in order. */
  private readonly postponed: (() => void)[] = [];

  /** Starts a round. `from` gets its answer at the end of the round. */
  constructor(leader: MirroredLeader, queue: LeaderQueue, from: CallFrom<SyncMirrors>) {
    const { process, context } = leader;
    this.leader = leader;
    this.queue = queue;
    this.from = from;
    this.round = { request: process.vm.why.acts(from.pid.process), obstacle: NO_RECORD };
    this.total = queue.depth;
    this.items = queue.all();
    const record = leader.record();
    const batchSize = record === undefined ? undefined : readPolicyKey(record, 'ha-sync-batch-size');
    const { mirroringSyncBatchSize, mirroringSyncMaxThroughput } = context.config;
    this.batchSize = typeof batchSize === 'number' && batchSize > 1 ? batchSize : mirroringSyncBatchSize;
    this.throttle = new SyncThrottle(mirroringSyncMaxThroughput, process.nowUs);
    const mirrors = record === undefined ? [] : getMirrors(record).slavePids;
    context.vm.markRule(MIR_28);
    this.syncer = new Syncer(context, leader.work.records.queue, process.pid, this.round, mirrors, () =>
      this.recordStart(),
    ).pid;
    process.link(this.syncer);
    queue.broadcast({ type: 'sync_start', round: this.round, syncer: this.syncer, mirrors });
    process.receiveOnly((message) => this.accepts(message));
  }

  handle(signal: SyncerSignal): void {
    if (signal.round !== this.round) return;
    if (signal.type === 'syncer_next') this.whenReceiving(() => this.sendBatch());
    else this.readBatch();
  }

  /** Handles an exit signal. Returns true if it came from the syncer. */
  handleExit(exit: ExitMessage): boolean {
    if (exit.from !== this.syncer) return false;
    if (this.started === NO_RECORD) this.end();
    else this.whenReceiving(() => this.interrupt('syncer_died', this.leader.context.vm.why.now.lostPeer));
    return true;
  }

  /** Stops the round on request of the operator. The mirrors of the round then empty themselves. */
  cancel(from: CallFrom<CancelSyncMirrors>): void {
    const { process } = this.leader;
    this.whenReceiving(() => {
      if (this.isOver) return process.reply(from, 'not_syncing');
      this.order('syncer_cancel');
      process.reply(from, 'ok');
      this.interrupt('operator', process.vm.why.acts(from.pid.process));
    });
  }

  /** Ends the round for a shutdown, which `then` continues. The syncer is linked to the leader and ends with it. */
  abandon(then: () => void): void {
    const { process } = this.leader;
    const { simulation, why } = process.vm;
    const deadline = simulation.after(SHUTDOWN_TIMEOUT_US, Priority.timer, () => process.kill());
    this.whenReceiving(() => {
      simulation.cancel(deadline);
      this.interrupt('leader_ended', why.now.outage);
      if (process.alive) then();
    });
  }

  private get isOver(): boolean {
    return this.queue.eagerSync !== this;
  }

  private whenReceiving(action: () => void): void {
    if (this.isBusy) this.postponed.push(action);
    else action();
  }

  private receive(): void {
    this.isBusy = false;
    while (!this.isBusy && this.leader.process.alive && this.postponed.length > 0) this.postponed.shift()!();
  }

  private beBusy(durationUs: number, then: () => void): void {
    const { process } = this.leader;
    this.isBusy = true;
    process.vm.simulation.after(durationUs, Priority.timer, () => process.deliverUrgent(then));
  }

  private accepts(message: QueueTerm): boolean {
    switch (message.type) {
      case 'info':
      case 'cancel_sync_mirrors':
        return true;
      case 'syncer_ready':
      case 'syncer_next':
        return message.round === this.round;
      case 'EXIT':
        return message.from === this.syncer;
      default:
        return false;
    }
  }

  /** Answers the syncer's request. */
  private sendBatch(): void {
    if (this.isOver) return;
    const { process, work } = this.leader;
    const { journal, queue, node } = work.records;
    if (this.batch === undefined) {
      this.order('syncer_done');
      journal.record(syncFinished, { queue, node });
      return this.end();
    }
    process.send(this.syncer, this.batch);
    this.batch = undefined;
    const pauseUs = this.throttle.takePauseUs(process.nowUs);
    if (pauseUs === 0) return this.readBatch();
    this.recordPause();
    this.beBusy(pauseUs, () => this.readBatch());
  }

  private readBatch(): void {
    if (this.read >= this.total) return this.receive();
    const items: SyncItem[] = [];
    let bytes = BATCH_OVERHEAD_BYTES;
    do {
      const { message, pending, expiresAtUs, priority } = this.items.next().value as HeldMessage;
      items.push({ message, pending, expiresAtUs });
      bytes += message.wireBytes;
      this.throttle.count(message.bodyBytes);
      this.priority = priority;
      this.read += 1;
    } while (this.read < this.total && this.read % this.batchSize !== 0 && !this.throttle.isExceeded);
    this.batch = { type: 'sync_messages', round: this.round, items, bytes };
    SyncSpace.countBatch(this.leader.process.vm, this.leader.work.queue, 'leader', bytes);
    this.beBusy(BATCH_COST_US + items.length * ITEM_COST_US, () => this.receive());
  }

  /** Ends the round early. If a lower priority has yet to be read, the leader crashes (MIR-58). */
  private interrupt(why: 'syncer_died' | 'operator' | 'leader_ended', because: RecordNumber): void {
    if (this.isOver) return;
    const { process, work } = this.leader;
    const { journal, queue, node } = work.records;
    process.vm.markRule(MIR_29);
    journal.record(syncCancelled, { queue, node, why });
    if (!this.hasLowerPriorityLeft()) return this.end();
    process.vm.markRule(MIR_58);
    this.round.obstacle = journal.record(syncCrashed, { queue, node, because });
    process.vm.why.noteRequest(process, this.round.obstacle);
    process.exit('crash');
  }

  private hasLowerPriorityLeft(): boolean {
    if (this.priority === undefined) return false;
    for (const { priority } of this.items) if (priority !== this.priority) return true;
    return false;
  }

  private order(type: SyncerOrder['type']): void {
    const { process } = this.leader;
    process.unlink(this.syncer);
    const order: SyncerOrder = { type };
    process.send(this.syncer, order);
  }

  private end(): void {
    this.queue.eagerSync = undefined;
    this.leader.process.receiveAll();
    this.leader.process.reply(this.from, 'ok');
    this.leader.work.confirmSafeMessages();
    if (this.isBusy) this.receive();
  }

  private recordStart(): RecordNumber {
    const { process, work } = this.leader;
    const { journal, queue, node } = work.records;
    const because = process.vm.why.acts(this.from.pid.process);
    this.started = journal.record(syncStarted, { queue, node, messages: this.total, because });
    const record = this.leader.record();
    if (record !== undefined && readPolicyKey(record, 'ha-sync-mode') === 'automatic')
      cite(journal, this.started, 'queue', journal.text(queue), { 'ha-sync-mode': 'automatic' });
    return this.started;
  }

  /** One record stands for all pauses in a row. */
  private recordPause(): void {
    if (this.round.obstacle !== NO_RECORD) return;
    const { context, work } = this.leader;
    const { journal, queue, node } = work.records;
    context.vm.markRule(MIR_57);
    this.round.obstacle = journal.record(syncThrottled, { queue, node, because: this.started });
    cite(journal, this.round.obstacle, 'node', context.node, {
      mirroring_sync_max_throughput: this.throttle.bytesPerSecond,
    });
  }
}
