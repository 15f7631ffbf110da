/**
 * The queue process of a classic queue: the leader, mirrored or not (`rabbit_amqqueue_process`). This file decides the
 * order in which messages are handled, and their cost. `queue-messages` handles publishes, deliveries and
 * acknowledgements; `leader-lifecycle` starts and ends the process.
 */
import type { NodeContext } from '../../broker/node-context.ts';
import type { QueueStatistics } from '../../broker/queue-type.ts';
import { rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import type {
  CallFrom,
  DownMessage,
  ExitReason,
  Incoming,
  Message,
  Pid,
} from '../../../world/erlang/message.ts';
import { fail } from '../../../kernel/invariant.ts';
import { consumerLost } from '../../../world/records/cluster.ts';
import { rulesByName, type Rule } from '../../../catalog/rules/registry.ts';
import { NO_RECORD } from '../../../kernel/record-values.ts';
import { ConsumerStateNotifier } from '../shared/consumer-state.ts';
import { DepthRecorder } from '../shared/depth-recorder.ts';
import type { BackingQueue } from './backing-queue.ts';
import { LeaderLifecycle } from './leader-lifecycle.ts';
import type {
  DeleteAnswer,
  MirroringCall,
  MirroringMessage,
  QueueCall,
  QueueMailbox,
  QueueRequest,
} from './leader-messages.ts';
import type { LeaderProcess } from './leader-process.ts';
import type { Mirroring } from './mirroring.ts';
import type { QueueBehaviour, QueueProcess } from './queue-process.ts';
import { QueueExpiry } from './queue-expiry.ts';
import { QueueMessages } from './queue-messages.ts';
import { chooseStorage, readStorageVersion } from './storage.ts';
import { LEADER_SYNC_INTERVAL_US, SyncSchedule } from './sync-schedule.ts';
import { recordRecipientLost } from '../shared/recipients.ts';

const { BRK_16, BRK_17, BRK_36, BRK_38, MIR_40, OVR_2 } = rulesByName;

/** Processor time to take in one publish. */
const PUBLISH_COST_US = 40;
/** Processor time to settle messages: for the message that brings the tags, and for each tag. */
const SETTLE_COST_US = 15;
const SETTLE_EACH_COST_US = 5;
const CALL_COST_US = 10;

export class Leader implements QueueBehaviour, LeaderProcess {
  readonly work: QueueMessages;
  readonly depth: DepthRecorder;
  readonly schedule: SyncSchedule;
  readonly expiry: QueueExpiry;
  readonly life: LeaderLifecycle;
  private readonly decorators: ConsumerStateNotifier;
  private exclusiveConsumer: { readonly channel: Pid; readonly tag: string } | null = null;
  private hasHadConsumers = false;
  /** The loss of the last consumer. It has no cause if the consumer left by its own wish, or if a new one came. */
  readonly consumerLoss = { because: NO_RECORD };
  /** True after a recovery until the queue applies its limits. */
  awaitsLimits = false;
  /** Publishes wait for that, as they do behind `recovery_barrier`. */
  private readonly earlyPublishes: Extract<QueueMailbox, Message<'deliver'>>[] = [];

  /** `backingQueue` is empty until the process is told to recover or declare. */
  constructor(
    readonly context: NodeContext,
    readonly process: QueueProcess,
    readonly declared: QueueRecord,
    readonly mirroring: Mirroring | null,
    backingQueue: BackingQueue,
  ) {
    this.work = new QueueMessages(this, backingQueue);
    this.depth = new DepthRecorder(process, this.work.records.queue, this.work.records.node);
    this.schedule = new SyncSchedule(
      process,
      LEADER_SYNC_INTERVAL_US,
      () => this.backingQueue,
      () => this.afterMessage(),
    );
    this.expiry = new QueueExpiry(this);
    this.life = new LeaderLifecycle(this);
    this.decorators = new ConsumerStateNotifier(context, process, declared.name);
  }

  get queueId(): QueueBehaviour['queueId'] {
    return this.work.records.queue;
  }

  get backingQueue(): BackingQueue {
    return this.work.backingQueue;
  }

  get hasConsumers(): boolean {
    return this.work.consumers.count > 0;
  }

  /** The queue's record in the local metadata, or undefined if the record is gone. */
  record(): QueueRecord | undefined {
    return this.context.database.read(rabbitQueue, this.declared.name);
  }

  /** Undefined while the queue starts or ends: nobody can use it, and its content may not be read yet. */
  statistics(): QueueStatistics | undefined {
    if (!this.life.isRunning) return undefined;
    const { length, depth } = this.backingQueue;
    const consumers = this.work.consumers.count;
    return { messagesReady: length, messagesUnacknowledged: depth - length, consumers };
  }

  /** Reads limits, expiry and storage version from the present record. */
  limit(): void {
    this.awaitsLimits = false;
    const record = this.record() ?? this.declared;
    this.work.limits.configure(record);
    this.expiry.configure(this.work.limits.expiresUs);
    const { config } = this.context;
    const version = readStorageVersion(config, record);
    if (version !== this.backingQueue.storage.version)
      this.backingQueue.convert(chooseStorage(config, version));
    for (const publish of this.earlyPublishes.splice(0)) if (this.life.isRunning) this.work.publish(publish);
  }

  // --- order and cost of messages ----------------------------------------------------------------------------

  /** Priority of a message, 0 to 9 (OVR-2). */
  getPriority(message: Incoming<QueueMailbox, QueueRequest>): number {
    const content = message.type === '$call' ? message.request : message;
    switch (content.type) {
      case 'info':
        return 9;
      case 'drop_expired':
      case 'maybe_expire':
        return 8;
      case 'stat':
        return 7;
      case 'run_backing_queue':
      case 'sync_timeout':
        return 6;
      case 'ack':
        this.context.vm.markRule(OVR_2);
        return 4;
      case 'resume':
        return 3;
      // The real process raises this only while publishes outnumber deliveries, which a backlog of publishes implies.
      // 3.x means to raise `basic_consume` and `basic_cancel` too, but its patterns do not match those calls.
      case 'notify_sent':
        return 2;
      case 'DOWN':
        return content.target === this.declared.exclusiveOwner ? 8 : 0;
      default:
        return 0;
    }
  }

  /** Processor time of a message before it is handled. Handling can add more. */
  costUs(message: Incoming<QueueMailbox, QueueRequest>): number {
    switch (message.type) {
      case 'deliver':
        return PUBLISH_COST_US;
      case 'ack':
      case 'reject':
        return SETTLE_COST_US + SETTLE_EACH_COST_US * message.ackTags.length;
      case '$call':
        return CALL_COST_US;
      default:
        return 0;
    }
  }

  handleMessage(message: QueueMailbox): void {
    if (!this.life.isRunning) {
      if (message.type === 'init') this.life.initialise('restart', null);
      else if (this.mirroring?.handleLeaderMessage(this, message) !== true) {
        this.life.hold(() => this.handleMessage(message));
      }
      return;
    }
    switch (message.type) {
      case 'deliver':
        if (this.awaitsLimits) this.earlyPublishes.push(message);
        else this.work.publish(message);
        break;
      case 'ack':
        this.work.ack(message);
        break;
      case 'reject':
        this.work.reject(message);
        break;
      case 'resume':
        this.work.limited.resume(message.channel);
        break;
      case 'notify_sent':
        if (this.work.consumers.notifySent(message.channel, message.count)) this.work.run();
        break;
      case 'link_credit':
        this.work.grantCredit(message);
        break;
      case 'limit_channel':
        this.work.limited.set(message.channel, message.limiter);
        break;
      case 'sync_timeout':
        this.schedule.onTimeout(message.reason);
        break;
      case 'depth_timeout':
        this.depth.onTimeout();
        return this.noteDepth();
      case 'policy_changed':
        this.context.vm.why.noteRequest(this.process, message.because);
        this.mirroring?.policyChanged(this);
        this.limit();
        break;
      case 'limit':
        this.limit();
        break;
      case 'mirrors_changed':
        if (!this.awaitsLimits) this.limit();
        break;
      case 'drop_expired':
        this.work.limits.onTimeout(message.version);
        break;
      case 'maybe_expire':
        if (this.expiry.onTimeout()) this.life.delete('expired', this.consumerLoss.because, () => {});
        break;
      case 'notify_decorators':
        this.decorators.forget();
        break;
      case 'DOWN':
        this.handleDown(message);
        break;
      case 'EXIT':
        if (this.mirroring?.handleLeaderMessage(this, message) === true) return;
        this.context.vm.why.noteExitSignal(this.process, message.from);
        return this.life.shutDown(message.reason, message.rule);
      case 'init':
      case 'decide':
        return this.unknown(message);
      default:
        if (this.mirroring?.handleLeaderMessage(this, message satisfies MirroringMessage) !== true)
          this.unknown(message);
    }
    this.afterMessage();
  }

  private unknown({ type }: Message): never {
    return fail(`the queue process of ${this.declared.name} does not know the message ${type}`);
  }

  handleCall(request: QueueRequest, from: CallFrom<QueueRequest>): void {
    if (request.type === 'init') return this.life.initialise(request.mode, from);
    if (!this.life.isRunning) return this.life.hold(() => this.handleCall(request, from));
    const { process } = this;
    switch (request.type) {
      case 'basic_consume':
        process.reply(from, this.consume(request));
        break;
      case 'basic_cancel':
        this.cancel(request, from);
        break;
      case 'basic_get': {
        this.expiry.touch();
        const answer = this.work.get(request.channel, request.noAck);
        process.reply(from, answer, answer?.delivery.message.wireBytes);
        break;
      }
      case 'notify_down': {
        const reply = (): void => process.reply(from, 'ok');
        if (!this.channelDown(request.channel, BRK_36, reply)) reply();
        break;
      }
      case 'stat':
        this.expiry.touch();
        process.reply(from, this.statistics()!);
        break;
      case 'info':
        process.reply(from, this.statistics()!);
        break;
      case 'purge':
        process.reply(from, this.work.purge());
        break;
      case 'delete':
        this.delete(request, from);
        break;
      default:
        if (this.mirroring?.handleLeaderMessage(this, request satisfies MirroringCall, from) !== true)
          process.reply(from, 'not_mirrored');
    }
    this.afterMessage();
  }

  onIdle(): void {
    if (this.life.isRunning) this.schedule.onIdle();
  }

  onShutdown(reason: ExitReason): void {
    if (this.mirroring === null) this.life.shutDown(reason);
    else this.mirroring.endSynchronisation(this, () => this.life.shutDown(reason));
  }

  onExit(reason: ExitReason): void {
    this.life.onExit(reason);
  }

  onVmDeath(): void {
    this.life.onVmDeath();
  }

  private noteDepth(): void {
    const { length, depth } = this.backingQueue;
    this.depth.note(length, depth - length);
  }

  /** Runs after every message: sends deliveries and confirms, starts timers, records the depth. */
  afterMessage(): void {
    this.work.outbox.flush();
    if (!this.life.isRunning) return;
    this.work.confirmSafeMessages();
    this.schedule.afterMessage();
    this.noteDepth();
    if (this.context.consumerStateChanged !== undefined)
      this.decorators.tell(this.backingQueue.length === 0 && this.work.consumers.hasReady(0));
  }

  crash(): void {
    this.life.crash();
  }

  /** RabbitMQ means to stop only this leader, but its exit reason deletes the queue (MIR-61). */
  deleteAsRival(): void {
    this.life.delete('rival_leader', this.process.leadership, () => {});
  }

  resumeWork(work: () => void): void {
    if (!this.life.isRunning) return;
    work();
    this.afterMessage();
  }

  // --- consumers ---------------------------------------------------------------------------------------------

  /** Adds a consumer. An exclusive consumer keeps others out, and is refused if the queue has consumers (BRK-38). */
  private consume({ channel, spec }: QueueCall & { type: 'basic_consume' }): 'ok' | 'exclusive' {
    const { consumers } = this.work;
    const shared = consumers.isSingleActive || consumers.count > 0;
    if (this.exclusiveConsumer !== null || (spec.exclusive && shared)) {
      this.context.vm.markRule(BRK_38);
      return 'exclusive';
    }
    if (spec.exclusive) this.exclusiveConsumer = { channel, tag: spec.consumerTag };
    this.hasHadConsumers = true;
    this.consumerLoss.because = NO_RECORD;
    this.work.consume(channel, spec);
    return 'ok';
  }

  private cancel(
    { channel, consumerTag }: QueueCall & { type: 'basic_cancel' },
    from: CallFrom<QueueRequest>,
  ): void {
    const reply = (): void => this.process.reply(from, 'ok');
    const removed = this.work.cancel(channel, consumerTag);
    const exclusive = this.exclusiveConsumer;
    if (exclusive?.channel === channel && exclusive.tag === consumerTag) this.exclusiveConsumer = null;
    if (removed && this.isToBeAutoDeleted()) return this.life.delete('auto_delete', NO_RECORD, reply);
    if (removed) this.expiry.touch();
    reply();
    // In older versions, the next single active consumer gets no ready messages until the next event (BRK-38).
    if (!removed || !this.context.config.deliversAfterCancel) return;
    this.work.limits.afterConsumerLeft();
    this.work.run();
  }

  /** Handles the end of a channel. Returns true if the queue goes with its last consumer, and then calls `then`. */
  private channelDown(channel: Pid, decidedBy: Rule, then: () => void): boolean {
    const wasConsuming = this.work.consumers.has(channel);
    const ends = this.work.channelDown(channel, decidedBy, () => {
      if (this.exclusiveConsumer?.channel === channel) this.exclusiveConsumer = null;
      return this.isToBeAutoDeleted();
    });
    const because = this.context.vm.why.gone(channel);
    if (wasConsuming) this.consumerLoss.because = because;
    const { journal, queue, node } = this.work.records;
    if (because !== NO_RECORD)
      recordRecipientLost(channel, queue, journal.record(consumerLost, { queue, node, because }));
    if (ends) this.life.delete('auto_delete', because, then);
    else if (wasConsuming) this.expiry.touch();
    return ends;
  }

  /** True if the queue is to be deleted: an auto-delete queue goes with its last consumer, if it had any (BRK-17). */
  private isToBeAutoDeleted(): boolean {
    if (!this.declared.autoDelete || !this.hasHadConsumers || this.hasConsumers) return false;
    this.context.vm.markRule(BRK_17);
    return true;
  }

  private handleDown(down: DownMessage): void {
    const { target } = down;
    if (target === this.declared.exclusiveOwner) {
      this.context.vm.markRule(BRK_16);
      this.life.delete('exclusive_owner_down', this.context.vm.why.gone(target), () => {});
    } else if (this.work.knows(target)) {
      this.channelDown(target, MIR_40, () => {});
    } else this.mirroring?.handleLeaderMessage(this, down);
  }

  private delete(request: QueueCall & { type: 'delete' }, from: CallFrom<QueueRequest>): void {
    const { ifUnused, ifEmpty, isUnwanted } = request;
    const messageCount = this.backingQueue.length;
    const answer = (value: DeleteAnswer): void => this.process.reply(from, value);
    if (ifEmpty && messageCount > 0) return answer('not_empty');
    if (ifUnused && this.hasConsumers) return answer('in_use');
    const { why } = this.context.vm;
    const caller = from.pid.process;
    this.life.delete(
      isUnwanted ? 'subscription_failed' : 'deleted',
      why.acts(caller) || why.ended(caller),
      () => answer({ messageCount }),
      () => answer('timed_out'),
    );
  }
}
