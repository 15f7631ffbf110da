/**
 * A consuming application: it takes deliveries from its channels, and starts as many handlers as its concurrency
 * allows. `DeliveryIntake` holds deliveries back, and `HandlerAttempts` runs the handlers.
 *
 * Acknowledgements belong to the channel on which the message came, and a library drops stale ones (CLI-6). When the
 * channel is gone, `OrphanedWork` decides which of its deliveries are still processed.
 */
import { rulesByName } from '../catalog/rules/registry.ts';
import { getOrInsert } from '../kernel/get-or-insert.ts';
import { NO_RECORD, type RecordNumber } from '../kernel/record-values.ts';
import type { BasicMessage } from '../rabbitmq/broker/amqp/basic-message.ts';
import type { ChannelMethodFromServer } from '../rabbitmq/broker/amqp/methods.ts';
import type { MessageRun } from '../rabbitmq/queues/shared/backlog.ts';
import { handlerBlocking } from '../world/records/applications.ts';
import { skipped } from '../world/records/messages.ts';
import { addCause } from '../world/records/reasons.ts';
import type { QueueId } from '../world/records/names.ts';
import { HandlerAttempts, type ConsumerOptions } from './attempts.ts';
import type { ClientContext } from './connection.ts';
import type { ClientChannel } from './client.ts';
import type { ClientOptions } from './client-process.ts';
import type { ConsumerHost } from './consumer-host.ts';
import { Deduplicator, remembersOnArrival } from './deduplicator.ts';
import type { DeliveryBuffer } from './delivery-buffer.ts';
import { FailurePolicy, giveUp } from './failure-policy.ts';
import { HandledMessages } from './handled-messages.ts';
import type { Handler } from './handler.ts';
import { DeliveryIntake } from './intake.ts';
import { Job, Lane } from './lane.ts';
import { getShutdownPolicy } from './library.ts';
import { OrphanedWork } from './orphaned-work.ts';
import { Outbox, type OutboxContext } from './outbox.ts';
import { countAttempts } from './retries.ts';
import { Settler } from './settler.ts';
import { type Received, type SourceQueue, Subscriber } from './subscriber.ts';
import type { ShutdownPolicy } from './workload-options.ts';

export type { ConsumerOptions };

const { CLI_13, CLI_20 } = rulesByName;

export class Consumer extends Subscriber {
  readonly lanes: readonly Lane[];
  private readonly handle: Handler | null;
  private readonly owner: ConsumerHost;
  private readonly settler: Settler;
  private readonly deduplicator: Deduplicator;
  private readonly intake: DeliveryIntake;
  private readonly attempting: HandlerAttempts;
  private readonly orphans: OrphanedWork;
  private readonly buffer: DeliveryBuffer;
  private readonly shutdown: ShutdownPolicy;
  /** Ends the process. Set while the application finishes its work after it was told to stop. */
  private leave: (() => void) | null = null;
  /** True while the application itself closes a channel. */
  private isRenewing = false;

  constructor(
    context: ClientContext,
    options: ClientOptions,
    spec: ConsumerOptions,
    createOutbox = (sender: OutboxContext, channel: ClientChannel) => new Outbox(sender, channel),
  ) {
    super(context, options, spec);
    const policy = new FailurePolicy(spec, this.simulation.random.stream(`client/${options.name}/jitter`));
    const owner = this.createOwner(spec);
    this.owner = owner;
    this.handle = spec.handle;
    this.lanes = this.channels.map(
      (channel) => new Lane(channel, createOutbox(owner, channel), this.createWait()),
    );
    this.settler = new Settler(owner, spec);
    this.deduplicator = new Deduplicator(owner, this.settler, spec.dedupe, (queueId) =>
      this.findDedupeStore(spec, queueId),
    );
    this.intake = new DeliveryIntake(owner, spec, policy);
    this.attempting = new HandlerAttempts(owner, spec, this.lanes, this.settler, policy, this.deduplicator);
    const { handling, metQuestions, intake, attempting, settler } = this;
    this.orphans = new OrphanedWork(owner, spec, { handling, metQuestions, intake, attempting, settler });
    this.buffer = this.orphans.buffer;
    this.shutdown = getShutdownPolicy(this.library, spec.shutdown);
  }

  override get messagesHeld(): number {
    return this.lanes.reduce((sum, lane) => sum + lane.messages, 0);
  }

  private createOwner({ usesTransactions, confirms, keepsId }: ConsumerOptions): ConsumerHost {
    const mode = confirms === true ? 'confirms' : 'plain';
    return {
      mode: usesTransactions === true ? 'transactions' : mode,
      simulation: this.simulation,
      nameId: this.nameId,
      keepsId: keepsId === true,
      published: 0,
      refused: new Map(),
      requeuePacer: this.context.requeuePacer,
      nodeId: () => this.nodeId,
      send: (method) => this.send(method),
      sendSmall: (method) => this.connection?.sendSmall(method),
      markRule: (rule) => this.markRule(rule),
      cite: (record, settings) => this.cite(record, settings),
      citeOnce: (record, settings) => this.citeOnce(record, settings),
      finished: ({ message, queueId }) => this.finishOffset(message, queueId),
      settledLater: (lane) => this.dispatch(lane),
      name: this.name,
      workloadId: this.workloadId,
      library: this.library,
      isLive: () => this.isLive,
      after: (delayUs, action) => this.after(delayUs, action),
      findCitation: (behaviour) => this.findCitation(behaviour),
      dispatch: (lane) => this.dispatch(lane),
      blockHeartbeats: (durationUs) => this.blockHeartbeats(durationUs),
      setBusy: (isBusy) => this.setBusy(isBusy),
      exit: (reason, settings, because) => this.exit(reason, settings, because),
      crash: (text, because) => this.crash(text, because),
    };
  }

  /** The readers of a stream share nothing, because each has to process every message. */
  private findDedupeStore(
    { sharesDedupeStore, dedupeStores }: ConsumerOptions,
    queueId: QueueId,
  ): HandledMessages | undefined {
    if (sharesDedupeStore !== true || dedupeStores === undefined || this.isStream(queueId)) return undefined;
    return getOrInsert(dedupeStores, queueId, () => new HandledMessages());
  }

  // --- faults ------------------------------------------------------------------------------------------------

  override setDependencyDown(because: RecordNumber): boolean {
    this.attempting.outage = because;
    return this.isLive;
  }

  override freeze(frozen: boolean): void {
    const { occupancy } = this.attempting;
    for (const lane of frozen === this.isFrozen ? [] : this.lanes) {
      const running = [...lane.running, ...lane.detached].flatMap(({ jobs }) => jobs);
      for (const job of running) {
        if (frozen) occupancy.stop(job);
        else if (job.outage === NO_RECORD) occupancy.start(job);
      }
      if (frozen) occupancy.interrupt(lane);
      else occupancy.update(lane);
      if (frozen) this.stopCollecting(lane);
    }
    super.freeze(frozen);
  }

  /** Collecting a batch counts as work on its messages. */
  private stopCollecting({ waiting }: Lane): void {
    if (this.spec.batch === undefined) return;
    for (const job of waiting) this.attempting.occupancy.stop(job);
  }

  /** Kills the handler that has run longest. Unless it runs in a pool, the whole process dies with it. */
  override killHandler(): boolean {
    const { lostHandler } = this.spec;
    if (lostHandler === undefined) return this.kill();
    const lane = this.lanes.find(({ running }) => running.length > 0);
    if (lane === undefined) return false;
    const { because } = this.simulation;
    for (const job of this.attempting.interrupt(lane.running.shift()!, because)) {
      job.failedRecord = because;
      this.settler.end(job, giveUp(lostHandler, this.findCitation('lost_handler')));
    }
    this.attempting.updateBusy();
    this.dispatch(lane);
    return true;
  }

  // --- fast-forward ------------------------------------------------------------------------------------------

  /** The time that all handlers together have spent so far. */
  get busyUs(): number {
    return this.attempting.busyUs;
  }

  /** True if the application is idempotent, and would recognise the message. */
  hasHandled(message: BasicMessage, queueId: QueueId): boolean {
    return this.deduplicator.hasHandled(message, queueId);
  }

  /** True if a message waits in the application for a later attempt. */
  get holdsRetries(): boolean {
    return this.lanes.some(
      ({ scheduled, running }) => scheduled.size > 0 || running.some((task) => task.isResting),
    );
  }

  override receiveInBulk(queueId: QueueId, run: MessageRun): void {
    super.receiveInBulk(queueId, run);
    this.deduplicator.addRun(run, queueId);
  }

  /** Reserves sequence numbers for computed outputs, and returns the first. */
  numberOutputs(count: number): number {
    this.owner.published += count;
    return this.owner.published - count + 1;
  }

  /** Hands an incomplete batch to the handler, as its timeout would. */
  closeBatch(lane: Lane): void {
    if (lane.waiting.length === 0) return;
    lane.isBatchDue = true;
    this.dispatch(lane);
  }

  // --- channels ----------------------------------------------------------------------------------------------

  /**
   * The outbox that publishes on this consuming channel. Undefined if the application publishes on another connection.
   */
  private findOutbox({ index }: ClientChannel): Outbox | undefined {
    const { outbox } = this.lanes[index]!;
    return outbox.ownRoute === undefined ? outbox : undefined;
  }

  protected override channelOpened(channel: ClientChannel): void {
    if (this.buffer.pausesReading) this.paceReading();
    if (this.findOutbox(channel)?.prepare() !== true) super.channelOpened(channel);
  }

  protected override subscribed(_queue: string, channel: ClientChannel): void {
    if (this.spec.pollUs !== undefined) this.dispatch(this.lanes[channel.index]!);
  }

  protected override method(method: ChannelMethodFromServer, channel: ClientChannel): void {
    if (method.type === 'basic.deliver') super.method(method, channel);
    else if (method.type === 'confirm.select-ok' || method.type === 'tx.select-ok')
      super.channelOpened(channel);
    else if (this.findOutbox(channel)?.handle(method) !== true) super.method(method, channel);
  }

  protected override channelLost(channel: ClientChannel): void {
    const lane = this.lanes[channel.index]!;
    const { acksOnNewChannel, finishesAfterDisconnect } = this.spec;
    super.channelLost(channel);
    lane.generation += 1;
    lane.lossRecord = this.channelLoss.because || lane.lossRecord;
    lane.unanswered = 0;
    lane.lastHoldRecord = lane.holdRecord;
    lane.holdRecord = NO_RECORD;
    lane.pause.end();
    this.findOutbox(channel)?.reset();
    if (acksOnNewChannel === true && this.leave === null) return;
    const byBroker = this.connection?.isOpen === true ? 'channel' : 'connection';
    this.orphans.release(lane, this.isRenewing ? 'application' : byBroker, this.channelLoss.because);
    if (finishesAfterDisconnect === true) this.leaveIfIdle();
    else if (this.channels.every(({ state }) => state !== 'open')) this.leave?.();
  }

  protected override renewChannel(channel: ClientChannel, because: RecordNumber): void {
    this.isRenewing = true;
    super.renewChannel(channel, because);
    this.isRenewing = false;
  }

  protected override channelRefused(text: string, channel: ClientChannel): number | null {
    if (this.spec.acksOnNewChannel === true && text.includes('unknown delivery tag')) {
      this.cite(this.channelError, { acks_on_new_channel: true });
      addCause(this.journal, this.channelError, this.lanes[channel.index]!.lossRecord);
    }
    // Only the client knows why it exceeded the consumer timeout.
    if (text.includes('delivery acknowledgement on channel'))
      addCause(this.journal, this.channelErrorCause, this.lanes[channel.index]!.lastHoldRecord);
    return super.channelRefused(text, channel);
  }

  // --- the process -------------------------------------------------------------------------------------------

  /** Moving an application restarts it. */
  override move(via: readonly string[]): void {
    super.move(via);
    const { because } = this.simulation;
    this.attempting.interruptDetached(because);
    for (const lane of this.lanes) this.orphans.interruptLeftOvers(lane, because);
  }

  protected override stop(): void {
    this.drain(() => {
      if (!this.isLive) return;
      this.processEnded(NO_RECORD);
      this.close();
    });
  }

  /** Cancels the consumers, and finishes the work that the shutdown policy waits for (CLI-13). */
  protected override drain(done: () => void): void {
    const { mode, timeoutUs } = this.shutdown;
    const canWork = this.hasChannel || this.spec.finishesAfterDisconnect === true;
    if (mode === 'immediate' || !canWork || this.isDrained) return done();
    if (this.library.name === 'spring') this.markRule(CLI_13);
    const earlier = this.leave;
    const leave = (): void => {
      if (this.leave === null) return;
      this.leave = null;
      earlier?.();
      done();
    };
    this.leave = leave;
    if (earlier === null) this.cancelConsumers();
    if (timeoutUs !== null) this.after(timeoutUs, () => void (this.leave === leave && leave()));
  }

  private get isDrained(): boolean {
    const finishesWaiting = this.shutdown.mode === 'finish_prefetched';
    return this.lanes.every((lane) => lane.isIdle && (!finishesWaiting || lane.waiting.length === 0));
  }

  private leaveIfIdle(): void {
    if (this.leave !== null && this.isDrained) this.leave();
  }

  protected override processEnded(because: RecordNumber): void {
    this.leave = null;
    this.attempting.interruptDetached(because);
    // This bug lives in a library that replaces its connection while the process goes on.
    if (this.spec.acksOnNewChannel === true && this.spec.ack === 'manual' && !this.isDown) return;
    const { mode, timeoutUs } = this.shutdown;
    const limit = mode === 'immediate' || timeoutUs === null ? undefined : { us: timeoutUs };
    const settings = this.isTerminating ? { shutdown: mode, shutdown_timeout: limit } : {};
    for (const lane of this.lanes) {
      this.stopCollecting(lane);
      const running = lane.running.splice(0).flatMap((task) => this.attempting.interrupt(task, because));
      for (const job of [...running, ...this.intake.takeWaiting(lane)])
        if (job.isAcked) this.settler.forget(job, because, settings);
    }
  }

  // --- receiving ---------------------------------------------------------------------------------------------

  protected override received(delivery: Received, queue: SourceQueue, channel: ClientChannel): void {
    const { message, deliveryTag, redelivered } = delivery;
    const { ack, retry, skipsRedelivered, failsRedelivered } = this.spec;
    const lane = this.lanes[channel.index]!;
    const job = new Job(lane, message, deliveryTag, redelivered, queue.name, queue.id);
    job.isAcked = ack === 'auto';
    if (message.properties.headers !== undefined) job.number = countAttempts(retry, message);
    const skipsHandler =
      this.handle === null || (redelivered && (skipsRedelivered ?? failsRedelivered) === true);
    if (skipsHandler || this.spec.batch !== undefined) this.attempting.occupancy.start(job);
    if (redelivered && skipsRedelivered === true) this.skip(job);
    else if (!remembersOnArrival(this.spec) || !this.deduplicator.remember(job)) {
      if (this.handle === null) this.settler.hold(job, { ack });
      else if (redelivered && failsRedelivered === true) this.attempting.fail(job);
      else if (!this.intake.schedule(job)) lane.waiting.push(job);
    }
    this.dispatch(lane);
  }

  /** The mistake of CLI-20: acknowledges a redelivered message unhandled, although the flag proves nothing. */
  private skip(job: Job): void {
    this.markRule(CLI_20);
    const drop = (): void => {
      if (this.spec.ack === 'manual') this.settler.acknowledge(job);
      this.journal.record(skipped, this.settler.identify(job));
    };
    if (this.owner.mode === 'transactions') this.settler.transact(job, drop);
    else drop();
  }

  // --- working -----------------------------------------------------------------------------------------------

  /** Starts as many handlers as can run. */
  private dispatch(lane: Lane): void {
    const { waiting, running } = lane;
    const { batch, pollUs } = this.spec;
    while (waiting.length > 0 && running.length < this.attempting.concurrency) {
      if (this.leave !== null && this.shutdown.mode !== 'finish_prefetched') break;
      if (batch !== undefined && this.intake.awaitBatch(lane, this.leave !== null)) break;
      const jobs = [this.buffer.take(lane)];
      while (jobs.length < (batch?.size ?? 1) && waiting.length > 0) jobs.push(waiting.shift()!);
      this.attempting.attempt(lane, { jobs, timer: 0, endUs: 0, isResting: false, isBlocking: false });
    }
    if (this.buffer.pausesReading) this.paceReading();
    if (this.leave !== null) this.leaveIfIdle();
    else if (pollUs !== undefined && running.length < this.attempting.concurrency && lane.outbox.isIdle)
      this.poll(lane.channel);
  }

  /** Leaves the socket unread while deliveries wait, as a library does whose only thread runs the handler. */
  private paceReading(): void {
    const isBehind = this.lanes.some(({ waiting, generation }) => waiting.peek()?.generation === generation);
    this.connection?.stopReading?.(isBehind && this.leave === null);
  }

  private blockHeartbeats(durationUs: number): void {
    const record = this.journal.record(handlerBlocking, { client: this.nameId, durationUs });
    const settings =
      this.connection?.heartbeatUs === 0
        ? { processing_time: { us: durationUs } }
        : { blocks_heartbeats: true };
    this.circumstances.blockingHandler = this.cite(record, settings);
    this.setBusy(true);
  }
}
