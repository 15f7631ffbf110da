/**
 * The delivering half of a channel. It numbers deliveries, remembers the unacknowledged ones, and tells queues how the
 * client has settled them.
 */
import { BasicDeliver } from '../amqp/message-methods.ts';
import type { Message } from '../../../world/erlang/message.ts';
import { clientGivenUp } from '../../../world/records/cluster.ts';
import { announceAutoAckedWritten } from '../../../world/records/message-path.ts';
import { deliveryLost } from '../../../world/records/messages.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { Channel } from './channel.ts';
import { acknowledgementTimedOut, unknownDeliveryTag } from '../errors.ts';
import { rabbitQueue } from '../queue-record.ts';
import { readTimeSetting } from '../policies/queue-settings.ts';
import type { QueueClient, QueueDelivery, SettleOperation } from '../queue-type.ts';
import { groupByConsumer, Unacked, UnackedDeliveries } from './unacked.ts';
import { cite } from '../../../world/records/reasons.ts';

const { B4_10, BRK_31, BRK_32, BRK_35, BRK_64, BRK_65, MIR_42 } = rulesByName;

/** The interval at which a channel with unacknowledged deliveries checks the age of the oldest (BRK-35). */
const TICK_INTERVAL_US = 60_000_000;
const US_PER_MS = 1000;

/** Message of a channel to itself: check the age of the oldest delivery. */
const TICK: Message<'tick'> = { type: 'tick' };

export class Delivering {
  readonly unacked = new UnackedDeliveries();
  lastTag = 0;
  private ticking = false;

  constructor(private readonly channel: Channel) {}

  /** Sends messages to the client. A closed channel loses those that no queue holds any more (MIR-42). */
  deliver(client: QueueClient, noAck: boolean, deliveries: readonly QueueDelivery[]): void {
    const { owner, channel, writesDeliveries } = this.channel;
    for (let i = 0; i < deliveries.length; i += 1) {
      const delivery = deliveries[i]!;
      const { message } = delivery;
      if (!writesDeliveries) {
        if (noAck) this.lose(delivery);
        continue;
      }
      const tag = this.take(client, delivery, noAck);
      const method = new BasicDeliver(channel, delivery.consumerTag, tag, delivery.redelivered, message);
      if (noAck) {
        const { context } = this.channel.node;
        announceAutoAckedWritten(context.vm.simulation.journal, message, context.queueId(delivery.queue));
        owner.writeAutoAcked(method, delivery.queue);
      } else owner.write(method, message.wireBytes);
    }
  }

  /** The next delivery tag, for a message that needs no acknowledgement and is in no queue. */
  nextTag(): number {
    return ++this.lastTag;
  }

  /** Gives a message its delivery tag, and remembers the message if the client must acknowledge it. */
  take(client: QueueClient, delivery: QueueDelivery, noAck: boolean, isGet = false): number {
    this.lastTag += 1;
    if (!noAck) {
      const { nowUs } = this.channel.node.context.vm.simulation;
      this.unacked.add(new Unacked(client, delivery, this.lastTag, nowUs, isGet));
      if (!this.ticking) this.startTick();
    }
    return this.lastTag;
  }

  private lose({ message, queue }: QueueDelivery): void {
    const { context, nodeId } = this.channel.node;
    const { journal } = context.vm.simulation;
    const because = context.vm.why.ended(this.channel);
    journal.record(deliveryLost, {
      message,
      queue: context.queueId(queue),
      node: nodeId,
      rule: MIR_42,
      because,
    });
  }

  /** Settles one delivery, or all deliveries up to the tag. An unknown tag closes the channel (BRK-31). */
  settle(operation: SettleOperation, tag: number, multiple: boolean, computedRounds = 0): void {
    if (operation === 'requeue' || operation === 'release') this.channel.node.context.vm.markRule(BRK_32);
    const { transaction } = this.channel.publishing;
    if (!multiple) {
      const unacked = this.unacked.take(tag);
      if (unacked === undefined) this.failUnknown(tag);
      else if (transaction !== null) transaction.holdSettlement(operation, [unacked]);
      else {
        const { queue, queuePid, consumerTag, messageId } = unacked.delivery;
        if (operation === 'complete') this.channel.counters?.acknowledged(queue, 1);
        if (computedRounds > 0) this.channel.counters?.redeliveredInBulk(queue, computedRounds);
        const settler = this.channel.findSettler(unacked.client, queue);
        settler.settle(operation, queue, queuePid, consumerTag, [messageId]);
        this.channel.limit.settled(unacked.isGet ? 0 : 1);
      }
      return;
    }
    const taken = this.unacked.takeUpTo(tag);
    if (taken === undefined) this.failUnknown(tag);
    else if (transaction !== null) transaction.holdSettlement(operation, taken);
    else this.settleNow(operation, taken);
  }

  /** Requeues all unacknowledged deliveries at once, even in a transaction (BRK-65). */
  recover(): void {
    const { channel } = this;
    channel.vm.markRule(BRK_65);
    this.settleNow('release', this.unacked.takeUpTo(0)!);
    if (!channel.closing) channel.write({ type: 'basic.recover-ok', channel: channel.channel });
  }

  /** Tells the queues how the client has settled these deliveries. */
  settleNow(operation: SettleOperation, taken: readonly Unacked[]): void {
    const groups = groupByConsumer(taken);
    if (groups.length > 1 && operation !== 'complete') this.channel.vm.markRule(BRK_64);
    for (const { client, first, messageIds } of groups) {
      if (operation === 'complete') this.channel.counters?.acknowledged(first.queue, messageIds.length);
      const settler = this.channel.findSettler(client, first.queue);
      settler.settle(operation, first.queue, first.queuePid, first.consumerTag, messageIds);
    }
    if (this.channel.limit.pid === null) return;
    // Messages from `basic.get` have no consumer and do not count for the channel's limit.
    this.channel.limit.settled(taken.filter(({ isGet }) => !isGet).length);
  }

  private failUnknown(tag: number): void {
    this.channel.node.context.vm.markRule(BRK_31);
    this.channel.fail(unknownDeliveryTag(tag));
  }

  private startTick(): void {
    this.ticking = true;
    this.channel.startTimer(TICK_INTERVAL_US, TICK);
  }

  /** The time for which a client may hold a message of this queue: the limit of the queue, or else of the node. */
  private getTimeoutUs(queue: string): number | null {
    const { config, database } = this.channel.node.context;
    const record = config.hasConsumerTimeouts ? database.read(rabbitQueue, queue) : undefined;
    return (
      (record === undefined ? null : readTimeSetting(record, 'consumer-timeout')) ?? config.consumerTimeoutUs
    );
  }

  /** Closes the channel if its client has held a delivery for too long (BRK-35). */
  tick(): void {
    this.ticking = false;
    const { context } = this.channel.node;
    const oldest = this.unacked.oldest();
    if (oldest === undefined || this.channel.closing) return;
    if (context.config.queuesTimeConsumers) return context.vm.markRule(B4_10);
    const timeoutUs = this.getTimeoutUs(oldest.delivery.queue);
    if (timeoutUs !== null && context.vm.simulation.nowUs - oldest.deliveredAtUs > timeoutUs) {
      context.vm.markRule(BRK_35);
      const { journal } = context.vm.simulation;
      const { why } = context.vm;
      const { channel } = this;
      const givenUp = journal.record(clientGivenUp, {
        node: channel.node.nodeId,
        rule: BRK_35,
        because: why.silent(channel),
      });
      if (timeoutUs === context.config.consumerTimeoutUs)
        cite(journal, givenUp, 'node', context.node, { consumer_timeout: timeoutUs / US_PER_MS });
      else {
        const queue = journal.text(context.queueId(oldest.delivery.queue));
        cite(journal, givenUp, 'queue', queue, { 'x-consumer-timeout': timeoutUs / US_PER_MS });
      }
      why.noteEnd(channel, givenUp);
      channel.fail(acknowledgementTimedOut(channel.channel, Math.floor(timeoutUs / US_PER_MS)));
    } else this.startTick();
  }
}
