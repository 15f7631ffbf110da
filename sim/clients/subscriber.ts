/**
 * An application that receives messages. On each of its channels it declares what it needs, and starts one consumer for
 * each of its queues, or polls them. It subscribes again after the server has cancelled a consumer and after an error
 * on a channel. Subclasses decide what happens to a delivery.
 */
import { rulesByName } from '../catalog/rules/registry.ts';
import { getOrInsert } from '../kernel/get-or-insert.ts';
import type { EventHandle } from '../kernel/virtual-clock.ts';
import { NO_RECORD, type RecordNumber } from '../kernel/record-values.ts';
import type { BasicMessage, FieldTable } from '../rabbitmq/broker/amqp/basic-message.ts';
import type { BasicDeliver } from '../rabbitmq/broker/amqp/message-methods.ts';
import type {
  BasicCancel,
  BasicConsumeOk,
  ChannelMethodFromClient,
  ChannelMethodFromServer,
} from '../rabbitmq/broker/amqp/methods.ts';
import type { MessageRun } from '../rabbitmq/queues/shared/backlog.ts';
import { deliveryLost } from '../world/records/messages.ts';
import {
  bodyRefused,
  requestAbandoned,
  returnsCounted,
  subscribedLate,
  traced,
} from '../world/records/applications.ts';
import { consumerCancelled, consumerLost, consumerStarted } from '../world/records/cluster.ts';
import type { Wait } from '../world/records/reasons.ts';
import type { QueueId } from '../world/records/names.ts';
import { recordDelivered } from '../world/records/message-path.ts';
import type { ClientContext } from './connection.ts';
import { Client, type ClientChannel, type ClientState } from './client.ts';
import type { ClientOptions } from './client-process.ts';
import { listDeclarations, PASSIVE } from './declarations.ts';
import { LIBRARIES } from './library.ts';
import { MissingQueues } from './missing-queues.ts';
import { StreamPosition } from './stream-position.ts';
import { findTraceRoot } from './trace.ts';
import type { ConsumeOptions } from './workload-options.ts';
import { pollPlanned } from '../world/records/announcements.ts';

const { CLI_5, CLI_7, CLI_11, CLI_27, CLI_36, CLI_37 } = rulesByName;

/** The options of a consumer that never fails and declares no queue. */
export const PLAIN_CONSUMER = {
  fail: 0,
  requeue: false,
  arguments: {},
  exclusive: false,
  declare: null,
  dedupe: false,
  resubscribe: true,
};

/** The shortest time limit for answers among the client libraries. */
const SHORTEST_ANSWER_TIMEOUT_US = LIBRARIES.dotnet.answerTimeoutUs ?? Infinity;

const ANSWERS: readonly string[] = [
  'exchange.declare-ok',
  'queue.declare-ok',
  'queue.bind-ok',
  'basic.qos-ok',
  'basic.consume-ok',
];

/** A message from `basic.deliver` or `basic.get-ok`. */
export type Received = Pick<BasicDeliver, 'deliveryTag' | 'redelivered' | 'message'>;

/** A queue by its name and by the journal's number. */
export interface SourceQueue {
  readonly name: string;
  readonly id: QueueId;
}

/** The consumers of one channel. */
class ChannelSubscription {
  /** The server's name for the first queue. For an empty name, the server invents one on each channel. */
  queue = '';
  readonly byTag = new Map<string, SourceQueue>();
  /** Tags that the server has cancelled, with the record of the cause. The library no longer knows them. */
  readonly cancelledTags = new Map<string, RecordNumber>();
  isCancelled = false;
  /** True once the application has subscribed. From then on, a library with automatic recovery does it again. */
  isRecorded = false;
  /** True once the present process has subscribed. */
  hasSubscribed = false;
  /** Requests that prepare the channel and were not sent yet. Each waits for the answer to the one before. */
  preparations: (() => ChannelMethodFromClient)[] = [];
  /** The request that waits for its answer. */
  awaited: ChannelMethodFromClient | null = null;
  askedUs = 0;
  /** The number of late answers to come, for which the library no longer waits. The next answers are theirs. */
  abandoned = 0;
  /** How often the broker has refused the passive declaration of a queue. */
  refusals = 0;
  /** True from the start of its consumers until the channel is lost. */
  isStarted = false;
  /** The place of the queue that is being polled; null if the application may poll. */
  polled: number | null = 0;
  /** Ends the wait for an answer, or the pause between two polls. */
  timer: EventHandle = 0;

  constructor(
    readonly channel: ClientChannel,
    readonly missing: MissingQueues,
  ) {}
}

export abstract class Subscriber extends Client {
  private readonly subscriptions: readonly ChannelSubscription[];
  private readonly queues: readonly string[];
  /** The first queue. Deliveries to unknown consumers count as coming from it. */
  private firstQueue: SourceQueue;
  /** The application's positions in the streams that it reads, by the journal's number for the queue. */
  private readonly positions = new Map<number, StreamPosition>();
  private heardUs = 0;
  /** The wait of a listener container that goes on without some of its queues. */
  private readonly withoutQueues: Wait;

  constructor(
    context: ClientContext,
    options: ClientOptions,
    protected readonly spec: ConsumeOptions,
  ) {
    super(context, options, spec.channels);
    this.queues = [spec.queue, ...(spec.otherQueues ?? [])];
    this.firstQueue = this.findQueue(spec.queue);
    this.subscriptions = this.channels.map(
      (channel) => new ChannelSubscription(channel, this.createMissingQueues(channel)),
    );
    this.withoutQueues = this.createWait();
  }

  private createMissingQueues({ index }: ClientChannel): MissingQueues {
    return new MissingQueues({
      nowUs: () => this.simulation.nowUs,
      after: (delayUs, action) => this.after(delayUs, action),
      send: (method) => this.send(method),
      // Leaves one round of channel numbers free, because the consuming channel may be reopened during the check.
      findFreeChannel: () => this.channels[index]!.number + 2 * this.channels.length,
      found: (queue) => this.addConsumer(this.subscriptions[index]!, queue),
    });
  }

  override mayReconnectAfter(timeUs: number): boolean {
    const mayFindQueue = ({ isStarted, missing }: ChannelSubscription): boolean =>
      isStarted && missing.names.size > 0 && missing.checkedUs < timeUs;
    return super.mayReconnectAfter(timeUs) || (!this.isFrozen && this.subscriptions.some(mayFindQueue));
  }

  /** The client's state. It is `cancelled` from the server's cancel until the application consumes again. */
  override state(): ClientState {
    const state = super.state();
    const isCancelled = state === 'connected' && this.subscriptions.every((each) => each.isCancelled);
    return isCancelled ? 'cancelled' : state;
  }

  /** Known from the first delivery on. */
  protected isStream(queueId: QueueId): boolean {
    return this.positions.has(queueId);
  }

  /** A cancelled consumer that does not subscribe again stays as it is. */
  override get isRecovering(): boolean {
    return super.isRecovering && (this.spec.resubscribe || this.state() !== 'cancelled');
  }

  override move(via: readonly string[]): void {
    this.forgetStart();
    super.move(via);
    this.firstQueue = this.findQueue(this.spec.queue);
  }

  protected override crash(text: string, because: RecordNumber): void {
    this.forgetStart();
    super.crash(text, because);
  }

  /** Forgets that the consumers had started, because a new process starts them anew instead of restarting them. */
  private forgetStart(): void {
    for (const subscription of this.subscriptions) {
      subscription.isStarted = false;
      subscription.hasSubscribed = false;
      subscription.channel.restartUs = undefined;
    }
  }

  /** Closes the client. A client that is still frozen never receives the deliveries in its socket. */
  override close(): void {
    if (this.isFrozen)
      this.journal.record(consumerLost, {
        queue: this.firstQueue.id,
        node: this.nodeId,
        because: this.circumstances.outage,
      });
    super.close();
  }

  /** Called for each message, after its delivery has been recorded. */
  protected abstract received(delivery: Received, queue: SourceQueue, channel: ClientChannel): void;

  /** Called when all consumers of the channel have started, or when it is ready for `poll`. */
  protected abstract subscribed(queue: string, channel: ClientChannel): void;

  protected cancelConsumers(): void {
    for (const { channel, byTag } of this.subscriptions) {
      if (channel.state !== 'open') continue;
      for (const consumerTag of byTag.keys())
        this.send({ type: 'basic.cancel', channel: channel.number, consumerTag });
    }
  }

  private findQueue(name: string): SourceQueue {
    return { name, id: this.resolveQueueId(name) };
  }

  // --- subscribing -------------------------------------------------------------------------------------------

  protected override channelOpened(channel: ClientChannel): void {
    const subscription = this.subscriptions[channel.index]!;
    const { queue, declare } = this.spec;
    subscription.queue = queue;
    subscription.byTag.clear();
    subscription.cancelledTags.clear();
    subscription.abandoned = 0;
    if (this.spec.subscribesOnce === true && subscription.hasSubscribed)
      return this.stayUnsubscribed(subscription);
    if (declare !== null && this.library.name === 'java') this.markRule(CLI_5);
    subscription.preparations = this.listPreparations(subscription);
    this.sendNext(subscription);
  }

  private stayUnsubscribed(subscription: ChannelSubscription): void {
    this.markRule(CLI_37);
    subscription.isCancelled = true;
    this.cite(this.recovery.begin('no_resubscribe', this.loss || this.channelError), {
      resubscribe: 'never',
    });
  }

  /**
   * True if the application first checks that its queues exist. With a single queue that it would wait for anyway, the
   * check is skipped.
   */
  private get asksForQueues(): boolean {
    const { declare, waitsForMissingQueue } = this.spec;
    const hasChoice = waitsForMissingQueue !== true || this.queues.length > 1;
    return declare === null && this.library.declarations !== null && hasChoice;
  }

  private listPreparations(subscription: ChannelSubscription): ChannelSubscription['preparations'] {
    const { queue, declare, bind = [], topology, prefetch, globalPrefetch, pollUs } = this.spec;
    const channel = subscription.channel.number;
    const queues = this.queues.filter((name) => !subscription.missing.names.has(name));
    const asked = this.asksForQueues ? queues.map((name) => ({ queue: name, ...PASSIVE })) : [];
    const declared =
      declare === null ? asked : this.queues.map((name) => ({ queue: name, passive: false, ...declare }));
    // The limit for each consumer comes first, because setting it removes the limit of the whole channel.
    const limits = [
      ...(prefetch === 0 ? [] : [{ prefetchCount: prefetch }]),
      ...(globalPrefetch === undefined ? [] : [{ prefetchCount: globalPrefetch, global: true }]),
    ];
    const consumed = pollUs === undefined ? queues : [];
    return [
      ...declared.map((each) => () => ({ type: 'queue.declare', channel, ...each }) as const),
      ...listDeclarations(topology, channel).map((method) => () => method),
      ...bind.map(
        (each) => () => ({ type: 'queue.bind', channel, queue: subscription.queue, ...each }) as const,
      ),
      ...limits.map((each) => () => ({ type: 'basic.qos', channel, ...each }) as const),
      ...consumed.map(
        (name) => () => this.requestConsumer(name === queue ? subscription.queue : name, channel),
      ),
    ];
  }

  private sendNext(subscription: ChannelSubscription): void {
    this.simulation.cancel(subscription.timer);
    const request = subscription.preparations.shift()?.() ?? null;
    subscription.awaited = request;
    if (request === null) return this.prepared(subscription);
    subscription.askedUs = this.simulation.nowUs;
    this.send(request);
    const { answerTimeoutUs } = this.library;
    if (answerTimeoutUs !== null)
      subscription.timer = this.after(answerTimeoutUs, () => this.abandon(subscription, request));
  }

  private prepared(subscription: ChannelSubscription): void {
    subscription.polled = null;
    subscription.isRecorded = true;
    subscription.hasSubscribed = true;
    if (!subscription.isStarted) subscription.missing.watch();
    subscription.isStarted = true;
    subscription.refusals = 0;
    if (subscription.missing.names.size === 0) this.withoutQueues.end();
    if (this.spec.pollUs !== undefined) for (const name of this.queues) this.started(this.findQueue(name));
    this.subscribed(subscription.queue, subscription.channel);
  }

  private addConsumer(subscription: ChannelSubscription, queue: string): void {
    if (!this.isWorking || this.spec.pollUs !== undefined) return;
    subscription.preparations.push(() => this.requestConsumer(queue, subscription.channel.number));
    if (subscription.awaited === null) this.sendNext(subscription);
  }

  /** Goes on without the answer to a request. The broker may still answer, and then has a consumer unknown here. */
  private abandon(subscription: ChannelSubscription, request: ChannelMethodFromClient): void {
    subscription.abandoned += 1;
    const isConsume = request.type === 'basic.consume';
    const abandoned = this.journal.record(requestAbandoned, {
      workload: this.workloadId,
      client: this.nameId,
      node: this.nodeId,
      queue: isConsume ? this.resolveQueueId(request.queue) : this.firstQueue.id,
      request: request.type,
      latencyUs: this.simulation.nowUs - subscription.askedUs,
    });
    if (this.repeatRecovery(subscription, 'timeout', abandoned)) return;
    this.markRule(CLI_5);
    if (isConsume) this.cite(this.recovery.begin('abandoned', abandoned), { client: this.library.name });
    this.sendNext(subscription);
  }

  /** Drops the connection if the library starts its recovery over after this failure. Returns true if it does. */
  private repeatRecovery(
    { isRecorded, awaited }: ChannelSubscription,
    failure: 'channel-error' | 'timeout',
    because: RecordNumber,
  ): boolean {
    const isRecovering = isRecorded && awaited !== null;
    if (!isRecovering || this.library.repeatsRecoveryAfter?.includes(failure) !== true) return false;
    this.markRule(CLI_27);
    this.breakOff('FailedAutoRecovery', because);
    return true;
  }

  protected override isRestorable({ index }: ClientChannel): boolean {
    return this.subscriptions[index]!.isRecorded;
  }

  protected override processRestarted(): void {
    for (const subscription of this.subscriptions) {
      subscription.isRecorded = false;
      subscription.hasSubscribed = false;
    }
    super.processRestarted();
  }

  /** A listener container notices the loss when its wait for the next delivery ends, and restarts at once (CLI-11). */
  protected override findRestartUs({ index }: ClientChannel): number | undefined {
    const { receiveTimeoutUs } = this.spec;
    if (receiveTimeoutUs === undefined || !this.subscriptions[index]!.isStarted) return undefined;
    if (this.isWorking) this.markRule(CLI_11);
    return receiveTimeoutUs - ((this.simulation.nowUs - this.heardUs) % receiveTimeoutUs);
  }

  /**
   * Handles a refusal. A listener container asks for its queues a few times. Then it goes on with those that exist, or
   * gives up if none does (CLI-11).
   */
  protected override channelRefused(text: string, channel: ClientChannel): number | null {
    const subscription = this.subscriptions[channel.index]!;
    const { awaited, missing } = subscription;
    const { declarations } = this.library;
    if (this.repeatRecovery(subscription, 'channel-error', this.channelError)) return null;
    if (awaited?.type !== 'queue.declare' || !awaited.passive || declarations === null) {
      this.forgetRefusals(subscription);
      return super.channelRefused(text, channel);
    }
    subscription.refusals += 1;
    if (subscription.refusals <= declarations.retries) return declarations.intervalUs;
    this.markRule(CLI_11);
    missing.names.add(awaited.queue);
    if (missing.names.size < this.queues.length) {
      this.cite(this.withoutQueues.begin('missing_queue', this.channelError, awaited.queue), {
        client: this.library.name,
      });
      return 0;
    }
    this.forgetRefusals(subscription);
    if (this.spec.waitsForMissingQueue === true) return super.channelRefused(text, channel);
    this.giveUp(`queue ${awaited.queue} is not available: ${text}`);
    return null;
  }

  private forgetRefusals(subscription: ChannelSubscription): void {
    subscription.refusals = 0;
    subscription.missing.clear();
    this.withoutQueues.end();
  }

  private requestConsumer(queue: string, channel: number): ChannelMethodFromClient {
    const { exclusive, ack, tracksOffset, arguments: given } = this.spec;
    const position = this.positions.size > 0 ? this.positions.get(this.resolveQueueId(queue)) : undefined;
    return {
      type: 'basic.consume',
      channel,
      queue,
      consumerTag: '',
      noAck: ack === 'auto',
      exclusive,
      arguments: position?.ask(given, tracksOffset === true, this.channelLoss.because) ?? given,
    };
  }

  private consumes(subscription: ChannelSubscription, { consumerTag, queue: chosen }: BasicConsumeOk): void {
    const { awaited, askedUs } = subscription;
    const queue =
      awaited?.type === 'basic.consume' ? this.findQueue(chosen ?? awaited.queue) : this.firstQueue;
    this.positions.get(queue.id)?.subscribed();
    subscription.isCancelled = false;
    subscription.byTag.set(consumerTag, queue);
    this.started(queue);
    const waitedUs = this.simulation.nowUs - askedUs;
    if (waitedUs >= SHORTEST_ANSWER_TIMEOUT_US)
      this.journal.record(subscribedLate, {
        workload: this.workloadId,
        client: this.nameId,
        node: this.nodeId,
        queue: queue.id,
        latencyUs: waitedUs,
      });
    this.sendNext(subscription);
  }

  private started(queue: SourceQueue): void {
    const { watchdogUs } = this.spec;
    this.heardUs = this.simulation.nowUs;
    if (watchdogUs !== undefined) this.watch(watchdogUs, () => this.heardUs);
    this.recovered();
    this.journal.record(consumerStarted, { workload: this.workloadId, queue: queue.id, node: this.nodeId });
  }

  override channelMethod(method: ChannelMethodFromServer): void {
    if (method.type === 'basic.deliver' || !this.subscriptions.some(({ missing }) => missing.handle(method)))
      super.channelMethod(method);
  }

  protected override method(method: ChannelMethodFromServer, channel: ClientChannel): void {
    const subscription = this.subscriptions[channel.index]!;
    if (subscription.abandoned > 0 && ANSWERS.includes(method.type)) {
      subscription.abandoned -= 1;
      return;
    }
    switch (method.type) {
      case 'basic.deliver':
        return this.take(subscription, method);
      case 'basic.get-ok': {
        const queue = this.findQueue(this.queues[subscription.polled ?? 0]!);
        subscription.polled = null;
        return this.accept(method, queue, channel);
      }
      case 'basic.get-empty':
        return this.get(subscription, (subscription.polled ?? 0) + 1);
      case 'queue.declare-ok':
        if (subscription.queue === '') {
          subscription.queue = method.queue;
          this.firstQueue = this.findQueue(method.queue);
        }
        return this.sendNext(subscription);
      case 'exchange.declare-ok':
      case 'queue.bind-ok':
      case 'basic.qos-ok':
        // A prefetch that changes while the application consumes is no preparation.
        if (subscription.awaited !== null) this.sendNext(subscription);
        return;
      case 'basic.consume-ok':
        return this.consumes(subscription, method);
      case 'basic.cancel':
        return this.cancelledByServer(subscription, method);
      default:
    }
  }

  private cancelledByServer(
    subscription: ChannelSubscription,
    { consumerTag, because = NO_RECORD }: BasicCancel,
  ): void {
    if (this.library.failsOnSecondCancel && subscription.cancelledTags.has(consumerTag))
      return this.breakOff(this.library.unknownConsumerText(consumerTag), because);
    subscription.isCancelled = true;
    subscription.cancelledTags.set(consumerTag, because);
    const queue = subscription.byTag.get(consumerTag) ?? this.firstQueue;
    const record = this.journal.record(consumerCancelled, {
      workload: this.workloadId,
      queue: queue.id,
      because,
    });
    if (this.spec.resubscribe) return this.renewChannel(subscription.channel, record);
    this.cite(this.recovery.begin('no_resubscribe', record), { resubscribe: false });
    if (this.library.name === 'java') this.markRule(CLI_7);
  }

  protected override channelLost(channel: ClientChannel): void {
    const subscription = this.subscriptions[channel.index]!;
    this.simulation.cancel(subscription.timer);
    subscription.polled = 0;
    if (subscription.isStarted) this.forgetRefusals(subscription);
    subscription.isStarted = false;
  }

  protected override reconnect(): void {
    for (const subscription of this.subscriptions) this.forgetRefusals(subscription);
    super.reconnect();
  }

  // --- receiving ---------------------------------------------------------------------------------------------

  /** Asks for the next message, unless a request is under way or the application sleeps. */
  protected poll(channel: ClientChannel): void {
    const subscription = this.subscriptions[channel.index]!;
    if (subscription.polled === null) this.get(subscription, 0);
  }

  /** Polls the queues in their order, and sleeps after the last. */
  private get(subscription: ChannelSubscription, place: number): void {
    const { channel } = subscription;
    const { ack, pollUs = 0 } = this.spec;
    const queue = this.queues[place];
    subscription.polled = place;
    if (queue !== undefined)
      return this.send({ type: 'basic.get', channel: channel.number, queue, noAck: ack === 'auto' });
    this.journal.announce(pollPlanned, { client: this.nameId, durationUs: pollUs });
    subscription.timer = this.after(pollUs, () => {
      if (channel.state === 'open' && subscription.polled === place) this.get(subscription, 0);
    });
  }

  private take({ cancelledTags, byTag, channel }: ChannelSubscription, delivery: BasicDeliver): void {
    const { consumerTag } = delivery;
    const cancelled = cancelledTags.size > 0 ? cancelledTags.get(consumerTag) : undefined;
    if (cancelled !== undefined)
      return this.breakOff(this.library.unknownConsumerText(consumerTag), cancelled);
    const queue = byTag.get(consumerTag);
    // The broker has a consumer of which the library knows nothing. The library drops this consumer's messages.
    if (queue === undefined && this.library.answerTimeoutUs !== null) return;
    this.accept(delivery, queue ?? this.firstQueue, channel);
  }

  private accept(delivery: Received, queue: SourceQueue, channel: ClientChannel): void {
    const { message, redelivered } = delivery;
    const { properties } = message;
    if (message.bodyBytes > (this.spec.maxBodyBytes ?? Infinity)) return this.refuseBody(message, queue);
    this.heardUs = this.simulation.nowUs;
    const offset = properties.headers?.['x-stream-offset'];
    if (typeof offset === 'number')
      this.findPosition(queue.id).got(
        offset,
        this.nodeId,
        this.spec.tracksOffset === true && this.spec.ack === 'manual',
      );
    recordDelivered(this.journal, this.nameId, message, queue.id, this.nodeId, redelivered);
    if (properties.headers !== undefined) this.noteHeaders(message, properties.headers);
    this.received(delivery, queue, channel);
  }

  /** The library closes its connection before the application sees the message (CLI-36). */
  private refuseBody(message: BasicMessage, { id: queue }: SourceQueue): void {
    const { journal, nodeId: node } = this;
    this.markRule(CLI_36);
    const because = journal.record(bodyRefused, { client: this.nameId, bytes: message.bodyBytes });
    if (this.spec.ack === 'auto')
      journal.record(deliveryLost, { message, queue, node, rule: CLI_36, because });
    this.breakOff('Message body is too large', because);
  }

  /** Notes deliveries that fast-forward has computed. */
  receiveInBulk(queueId: QueueId, { count }: MessageRun): void {
    this.heardUs = this.simulation.nowUs;
    this.positions.get(queueId)?.skip(count);
  }

  /** Lets the stored offset of a stream move past a message. */
  protected finishOffset({ properties }: BasicMessage, queueId: QueueId): void {
    const offset = properties.headers?.['x-stream-offset'];
    if (typeof offset === 'number') this.positions.get(queueId)?.finish(offset);
  }

  private findPosition(queueId: QueueId): StreamPosition {
    return getOrInsert(this.positions, queueId, () => new StreamPosition(this.journal, this.nameId, queueId));
  }

  private noteHeaders(message: BasicMessage, headers: FieldTable): void {
    const { 'x-acquired-count': acquired, 'x-delivery-count': failed = 0 } = headers;
    if (typeof acquired === 'number' && typeof failed === 'number')
      this.journal.record(returnsCounted, { workload: this.nameId, message, failed, acquired });
    const root = findTraceRoot(headers);
    if (root !== null) this.journal.record(traced, { workload: this.nameId, message: root });
  }
}
