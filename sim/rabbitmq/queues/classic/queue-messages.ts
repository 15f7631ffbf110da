/**
 * Message handling of a queue process: publishes, deliveries to consumers, acknowledgements, requeues and confirms (the
 * middle part of `rabbit_amqqueue_process`). `queue-limits` applies the limits.
 */
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import type { ChannelPid, ConsumeRequest, QueueDelivery } from '../../broker/queue-type.ts';
import type { MonitorRef, Pid } from '../../../world/erlang/message.ts';
import { IntMap } from '../../../kernel/int-map.ts';
import { rulesByName, type Rule } from '../../../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import type { BackingQueue, MessageProperties } from './backing-queue.ts';
import { CopyRecords } from './copy-records.ts';
import type { DeliverToQueue, GetAnswer, SettleMessages, ToChannel, ToLeader } from './leader-messages.ts';
import type { LeaderProcess } from './leader-process.ts';
import { LimitedChannels } from './limited-channels.ts';
import type { Promotion } from './mirroring.ts';
import { ConfirmBatch, DeliveryOutbox } from './outbox.ts';
import { QueueConsumers, type QueueConsumer } from './queue-consumers.ts';
import { QueueLimits } from './queue-limits.ts';
import type { QueueProcess } from './queue-process.ts';

const { BRK_27, BRK_30, BRK_31, BRK_32, BRK_33, BRK_34, BRK_38, BRK_52, BRK_73, MIR_31, MIR_37 } =
  rulesByName;

/** Processor time to hand one message to a consumer. */
const DELIVER_COST_US = 20;
const CONFIRM_BYTES = 100;

const WANTS_CONFIRM: MessageProperties = { needsConfirming: true, expiresAtUs: 0 };
const WANTS_NOTHING: MessageProperties = { needsConfirming: false, expiresAtUs: 0 };

/** A publish whose confirm waits for the disk. */
interface AwaitingConfirm {
  readonly channel: ChannelPid;
  readonly delivery: { readonly confirmNumber: number; readonly message: BasicMessage };
}

export class QueueMessages {
  readonly process: QueueProcess;
  readonly context: NodeContext;
  readonly consumers: QueueConsumers;
  readonly records: CopyRecords;
  readonly queue: string;
  readonly limits: QueueLimits = new QueueLimits(this);
  private readonly durable: boolean;
  readonly limited: LimitedChannels;
  readonly outbox: DeliveryOutbox;
  /** Monitors of channels that publish or consume here. */
  private readonly monitors = new Map<Pid, MonitorRef>();
  private readonly awaitingConfirm = new IntMap<AwaitingConfirm>();

  constructor(
    private readonly leader: LeaderProcess,
    public backingQueue: BackingQueue,
  ) {
    const { process, context } = leader;
    const { name: queue, durable, arguments: args } = leader.declared;
    this.process = process;
    this.context = context;
    this.queue = queue;
    this.durable = durable;
    this.consumers = new QueueConsumers(args['x-single-active-consumer'] === true);
    this.limited = new LimitedChannels(leader, this.consumers, () => this.run());
    this.outbox = new DeliveryOutbox(process);
    this.records = new CopyRecords(context, queue, 'leader', ['publish', 'recover']);
  }

  knows(channel: Pid): boolean {
    return this.monitors.has(channel);
  }

  // --- publishing --------------------------------------------------------------------------------------------

  publish({ delivery, channel, asMirror }: DeliverToQueue): void {
    if (delivery.message.flow) {
      this.process.credit.acknowledge(this.process, channel);
      // A channel that took this replica for a mirror spent two credits (MIR-47).
      if (asMirror) this.process.credit.acknowledge(this.process, channel);
      this.watch(channel);
    }
    this.deliverOrEnqueue(delivery, channel, asMirror);
  }

  /** Takes over the state of a promoted mirror (MIR-33) and applies its limits. `because` is as in `configure`. */
  takeOver(promotion: Promotion, because: RecordNumber): void {
    for (const channel of promotion.senders) this.watch(channel);
    if (promotion.awaitingConfirm.length > 0) {
      const waiting = new Map(promotion.awaitingConfirm.map((entry) => [entry.serial, entry]));
      for (const { message } of this.backingQueue.all()) {
        const entry = waiting.get(message.serial);
        if (entry === undefined) continue;
        const { channel, confirmNumber } = entry;
        this.awaitingConfirm.set(message.serial, { channel, delivery: { confirmNumber, message } });
      }
    }
    this.limits.configure(promotion.startedWith, because);
    for (const { delivery, channel } of promotion.unmatched) this.deliverOrEnqueue(delivery, channel, true);
  }

  private deliverOrEnqueue(
    delivery: DeliverToQueue['delivery'],
    channel: ChannelPid,
    delivered: boolean,
  ): void {
    const { message, confirmNumber } = delivery;
    const { limits } = this;
    if (limits.refuses(message)) return this.refuse(message, channel, confirmNumber);
    if (this.backingQueue.isDuplicate?.(message) === true) {
      // The duplicate is dropped before its confirm is noted. So the publisher never gets a confirm.
      return this.context.vm.markRule(MIR_37);
    }
    let properties = WANTS_NOTHING;
    if (confirmNumber > 0) {
      if (this.durable && message.properties.persistent) {
        this.awaitingConfirm.set(message.serial, { channel, delivery });
        properties = WANTS_CONFIRM;
      } else this.confirmAtOnce(message, channel, confirmNumber);
    }
    const expiresAtUs = limits.startTtl(message);
    if (expiresAtUs !== 0) properties = { needsConfirming: properties.needsConfirming, expiresAtUs };
    const consumer = this.consumers.next();
    if (consumer === undefined || consumer.channel.limiter === null)
      return this.place(delivery, properties, channel, delivered, consumer);
    this.outbox.flush();
    this.limited.ask(consumer, this.place.bind(this, delivery, properties, channel, delivered));
  }

  /** Gives a message to the consumer, or stores it in the queue if there is no consumer. */
  private place(
    { message, confirmNumber }: DeliverToQueue['delivery'],
    properties: MessageProperties,
    channel: ChannelPid,
    delivered: boolean,
    consumer: QueueConsumer | undefined,
  ): void {
    const { limits } = this;
    if (consumer === undefined) {
      if (limits.dropsWhatNobodyTakes) {
        this.discard(message, channel, confirmNumber);
        return limits.expireAtOnce(message);
      }
      limits.beforePublish(message);
      this.backingQueue.publish(message, properties, delivered, channel);
      this.records.stored(message, 'publish');
      limits.afterPublish(properties.expiresAtUs);
    } else if (consumer.noAck) {
      this.context.vm.markRule(BRK_33);
      this.discard(message, channel, confirmNumber);
      this.hand(consumer, message, -1, delivered);
    } else if (
      this.consumers.isSingleActive &&
      this.backingQueue.length > 0 &&
      this.context.config.crashesWhenOvertaken
    ) {
      // A consumer that became active by a cancel has not been given the ready messages. Old versions assume this
      // state to be impossible and crash. In later ones, the new message overtakes those that wait.
      this.context.vm.markRule(BRK_38);
      this.leader.crash();
    } else {
      const ackTag = this.backingQueue.publishDelivered(message, properties, channel);
      this.records.stored(message, 'publish');
      this.hand(consumer, message, ackTag, delivered);
    }
  }

  /** Drops a message that is not stored. Its confirm does not wait for the disk. */
  private discard(message: BasicMessage, channel: ChannelPid, confirmNumber: number): void {
    if (this.awaitingConfirm.delete(message.serial)) this.confirmAtOnce(message, channel, confirmNumber);
    this.backingQueue.discard?.(message, channel);
  }

  /**
   * Refuses a publish because the queue is full. The publisher is notified if it waits for a confirm. Mirrors are
   * notified too, because their copy would wait for ever (MIR-38).
   */
  private refuse(message: BasicMessage, channel: ChannelPid, confirmNumber: number): void {
    this.limits.refuse(message);
    if (confirmNumber === 0) return;
    const { process } = this;
    const rejection: ToChannel = { type: 'queue_rejection', replica: process.pid, confirmNumber };
    process.send(channel, rejection, CONFIRM_BYTES);
    this.awaitingConfirm.delete(message.serial);
    this.backingQueue.discard?.(message, channel);
  }

  private confirmAtOnce(message: BasicMessage, channel: ChannelPid, confirmNumber: number): void {
    this.context.vm.markRule(MIR_31);
    this.records.confirmed(message);
    this.sendConfirm(channel, [confirmNumber]);
  }

  /** Confirms the messages that the backing queue reports as safe, in one message for each channel. */
  confirmSafeMessages(): void {
    const serials = this.backingQueue.drainConfirmed();
    if (serials.length === 0) return;
    const batch = new ConfirmBatch();
    for (const serial of serials) {
      const awaiting = this.awaitingConfirm.get(serial);
      if (awaiting === undefined) continue;
      this.awaitingConfirm.delete(serial);
      this.records.confirmed(awaiting.delivery.message);
      batch.add(awaiting.channel, awaiting.delivery.confirmNumber);
    }
    batch.send(this.sendConfirm);
  }

  private readonly sendConfirm = (channel: ChannelPid, confirmNumbers: readonly number[]): void => {
    const { process } = this;
    const confirm: ToChannel = { type: 'queue_confirm', replica: process.pid, confirmNumbers };
    process.send(channel, confirm, CONFIRM_BYTES + 4 * confirmNumbers.length);
  };

  // --- delivering --------------------------------------------------------------------------------------------

  /** Delivers while there are a ready message and a consumer that can take it. */
  run(): void {
    if (this.limited.isAsking) return;
    while (this.backingQueue.length > 0) {
      const consumer = this.consumers.next();
      if (consumer === undefined) return;
      if (consumer.channel.limiter !== null) return this.serveLimited(consumer);
      this.serve(consumer);
    }
  }

  private serveLimited(consumer: QueueConsumer): void {
    this.outbox.flush();
    this.limited.ask(consumer, (granted) => {
      if (granted === undefined) return;
      this.serve(granted);
      this.run();
    });
  }

  private serve(consumer: QueueConsumer): void {
    const fetched = this.backingQueue.fetch(!consumer.noAck)!;
    if (this.backingQueue.mayExpire) this.limits.dropExpired();
    this.hand(consumer, fetched.message, fetched.ackTag, fetched.redelivered);
  }

  /** Hands a message to a consumer. From now on it is unacknowledged, wherever it is on its way (BRK-30). */
  private hand(consumer: QueueConsumer, message: BasicMessage, ackTag: number, redelivered: boolean): void {
    this.context.vm.markRule(BRK_27);
    this.context.vm.markRule(BRK_30);
    this.process.spend(DELIVER_COST_US);
    this.records.taken(message, redelivered, consumer.noAck, consumer.channel.pid);
    if (consumer.noAck) this.records.finished(message);
    else this.consumers.recordDelivery(consumer, ackTag);
    consumer.channel.unsent += 1;
    consumer.link?.spend();
    this.outbox.add(
      consumer.channel.pid,
      consumer.noAck,
      this.delivery(consumer.tag, message, ackTag, redelivered),
    );
  }

  private delivery(tag: string, message: BasicMessage, ackTag: number, redelivered: boolean): QueueDelivery {
    const { queue, process } = this;
    return { queue, consumerTag: tag, queuePid: process.pid, messageId: ackTag, redelivered, message };
  }

  consume(channel: ChannelPid, spec: ConsumeRequest): void {
    this.watch(channel);
    this.consumers.add(channel, spec);
    if (spec.limiter !== undefined) this.limited.set(channel, spec.limiter);
    this.run();
  }

  /** The plugin of AMQP 1.0 leaves deliveries out of account that are on their way to the channel. */
  grantCredit({ channel, consumerTag, link }: ToLeader & { type: 'link_credit' }): void {
    if (this.consumers.grantCredit(channel, consumerTag, link, this.context.config.hasNativeAmqp10))
      this.run();
  }

  /** Removes a consumer. Returns false if there is no such consumer. */
  cancel(channel: Pid, tag: string): boolean {
    if (!this.consumers.remove(channel, tag)) return false;
    if (!this.consumers.consumesOn(channel)) this.limited.set(channel, null);
    return true;
  }

  /** Takes the message at the head for a `basic.get`, regardless of consumers (BRK-34). */
  get(channel: ChannelPid, noAck: boolean): GetAnswer | null {
    this.context.vm.markRule(BRK_34);
    const fetched = this.backingQueue.fetch(!noAck);
    if (fetched === undefined) return null;
    const { message, ackTag, redelivered } = fetched;
    this.limits.dropExpired();
    this.records.taken(message, redelivered, noAck, channel);
    if (noAck) this.records.finished(message);
    else {
      this.watch(channel);
      this.consumers.channel(channel).unacked.add(ackTag, null);
    }
    return {
      delivery: this.delivery('', message, ackTag, redelivered),
      messagesReady: this.backingQueue.length,
    };
  }

  // --- coming back -------------------------------------------------------------------------------------------

  ack({ ackTags, channel }: SettleMessages): void {
    const effect = this.consumers.subtract(channel, ackTags);
    if (effect === 'unknown') return;
    for (const ackTag of ackTags) {
      const message = this.backingQueue.outstanding(ackTag);
      if (message !== undefined) this.records.finished(message);
    }
    this.backingQueue.ack(ackTags);
    if (effect === 'unblocked') this.run();
  }

  /** Handles rejected messages. Without requeue and without a dead-letter exchange they are gone (BRK-31, BRK-40). */
  reject({ ackTags, channel, requeue, isFailure }: SettleMessages): void {
    const effect = this.consumers.subtract(channel, ackTags);
    if (effect === 'unknown') return;
    if (isFailure === true) this.limits.countFailures(ackTags);
    if (requeue) this.requeue(ackTags, BRK_32, NO_RECORD);
    else {
      this.context.vm.markRule(BRK_31);
      if (!this.limits.reject(ackTags, BRK_31)) {
        this.context.vm.markRule(BRK_73);
        return this.leader.crash();
      }
    }
    if (effect === 'unblocked') this.run();
  }

  private requeue(ackTags: readonly number[], decidedBy: Rule, because: RecordNumber): void {
    if (ackTags.length === 0) {
      this.limits.afterConsumerLeft();
      // The active consumer may have changed even if no message is requeued (BRK-38).
      if (this.consumers.isSingleActive) this.run();
      return;
    }
    for (const ackTag of ackTags) {
      const message = this.backingQueue.outstanding(ackTag);
      if (message !== undefined) this.records.requeued(message, decidedBy, because);
    }
    this.backingQueue.requeue(ackTags);
    this.limits.afterRequeue();
    this.run();
  }

  /**
   * Handles the end of a channel: removes its consumers and requeues its unacknowledged messages (MIR-40, BRK-36).
   * `endsWithIt` is called in between. If it returns true, the queue is deleted with its last consumer, and nothing is
   * requeued.
   */
  channelDown(channel: Pid, decidedBy: Rule, endsWithIt: () => boolean): boolean {
    this.context.vm.markRule(decidedBy);
    const monitor = this.monitors.get(channel);
    if (monitor !== undefined) this.process.demonitor(monitor);
    this.monitors.delete(channel);
    this.process.credit.forget(channel);
    const ackTags = this.consumers.erase(channel);
    if (ackTags === undefined) return false;
    if (endsWithIt()) return true;
    this.limits.countFailures(ackTags);
    const { why } = this.context.vm;
    // A channel that is told to close gives its messages back before it ends.
    this.requeue(ackTags, decidedBy, why.gone(channel) || why.acts(channel.process));
    return false;
  }

  /** Removes ready messages and returns their number. Unacknowledged messages stay (BRK-52). */
  purge(): number {
    this.context.vm.markRule(BRK_52);
    for (const { message, pending } of this.backingQueue.all()) {
      if (!pending) this.records.ended(message, 'purged', BRK_52);
    }
    return this.backingQueue.purge();
  }

  private watch(channel: Pid): void {
    if (!this.monitors.has(channel)) this.monitors.set(channel, this.process.monitor(channel));
  }
}
