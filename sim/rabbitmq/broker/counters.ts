/**
 * The counters of a node for its metrics, since its application started (`rabbit_core_metrics`,
 * `rabbit_global_counters`). Each channel has its own counts, which end with the channel. Runs without metrics have no
 * counters.
 */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { QueueTypeName } from '../../world/records/queue-types.ts';
import { toResourceName } from '../../world/records/resource-name.ts';
import type { DeathReason } from '../../world/records/messages.ts';
import type { BasicMessage } from './amqp/basic-message.ts';
import type { QueueDelivery } from './queue-type.ts';
import type { Route } from './routing/router.ts';

/** Publishes to an exchange. */
export class ExchangeCounts {
  published = 0;
  bytes = 0;
  confirmed = 0;
  returned = 0;
  dropped = 0;
}

/** Deliveries from a queue. `manual`: the client must acknowledge them. `automatic`: it must not. */
export class DeliveryCounts {
  getManual = 0;
  getAutomatic = 0;
  deliveredManual = 0;
  deliveredAutomatic = 0;
  redelivered = 0;
  acknowledged = 0;
  getEmpty = 0;
}

/** Publishes that went from an exchange to a queue. `isMissing`: the default exchange found no queue of this name. */
export interface RouteCount {
  readonly exchange: string;
  readonly queue: string;
  readonly isMissing: boolean;
  published: number;
  bytes: number;
  persistent: number;
}

/** The counts of a channel, or those of all channels of a node. Names are those of `toResourceName`. */
class TrafficCounts {
  readonly exchanges = new Map<string, ExchangeCounts>();
  readonly queues = new Map<string, DeliveryCounts>();
  readonly routes = new Map<string, RouteCount>();

  exchange(name: string): ExchangeCounts {
    return getOrInsert(this.exchanges, name, () => new ExchangeCounts());
  }

  queue(name: string): DeliveryCounts {
    return getOrInsert(this.queues, name, () => new DeliveryCounts());
  }

  route(exchange: string, queue: string, isMissing = false): RouteCount {
    const create = (): RouteCount => ({ exchange, queue, isMissing, published: 0, bytes: 0, persistent: 0 });
    return getOrInsert(this.routes, `${exchange}\0${queue}\0${isMissing}`, create);
  }

  /** Begins all counts about queues again. A real node does this whenever another node goes down. */
  forgetQueues(): void {
    this.queues.clear();
    this.routes.clear();
  }

  /** Removes the counts of queues and exchanges that no longer exist. */
  forget(queueExists: (queue: string) => boolean, exchangeExists: (exchange: string) => boolean): void {
    for (const name of this.queues.keys()) if (!queueExists(name)) this.queues.delete(name);
    for (const name of this.exchanges.keys()) if (!exchangeExists(name)) this.exchanges.delete(name);
    for (const [key, { queue, isMissing }] of this.routes)
      if (!isMissing && !queueExists(queue)) this.routes.delete(key);
  }
}

/** Messages of AMQP 0-9-1 clients that were published to this node. */
export class PublishTotals {
  received = 0;
  receivedForConfirm = 0;
  routed = 0;
  dropped = 0;
  returned = 0;
  confirmed = 0;
  publishers = 0;
}

/** `disabled`: the queue has no dead letters, and the message was only dropped. */
export type DeadLetterStrategy = 'disabled' | 'at_most_once' | 'at_least_once';

export class NodeCounters {
  /** `countsMissing`: publishes to the default exchange are counted for a queue even if no such queue exists. */
  constructor(readonly countsMissing: boolean) {}

  connectionsOpened = 0;
  connectionsClosed = 0;
  channelsOpened = 0;
  channelsClosed = 0;
  queuesDeclared = 0;
  queuesCreated = 0;
  queuesDeleted = 0;
  loginsAccepted = 0;
  loginsRefused = 0;
  readonly published = new PublishTotals();
  readonly deliveredByType = new Map<QueueTypeName, DeliveryCounts>();
  /** Dead messages by the type of their queue, the strategy and the reason. `confirmed`: their targets have them. */
  readonly dead = new Map<string, number>();
  /** Sizes of published messages in bytes, by the upper limit of their class. */
  readonly sizes = new Map<number, number>();
  sizeSum = 0;
  /** The counts of all channels since the application started, those that are closed included. */
  readonly traffic = new TrafficCounts();

  connectionOpened(): void {
    this.connectionsOpened += 1;
  }

  /** Connections count here even if they never came through the handshake, such as probes of a load balancer. */
  connectionClosed(): void {
    this.connectionsClosed += 1;
  }

  loggedIn(isAccepted: boolean): void {
    if (isAccepted) this.loginsAccepted += 1;
    else this.loginsRefused += 1;
  }

  getTypeCounts(type: QueueTypeName): DeliveryCounts {
    return getOrInsert(this.deliveredByType, type, () => new DeliveryCounts());
  }

  died(type: QueueTypeName, strategy: DeadLetterStrategy, reason: DeathReason | 'confirmed'): void {
    const key = `${type} ${strategy} ${reason}`;
    this.dead.set(key, (this.dead.get(key) ?? 0) + 1);
  }
}

/** Counts the events of one channel, for the channel and for its node. */
export class ChannelCounters {
  readonly traffic = new TrafficCounts();
  private isPublisher = false;
  /** The exchanges of publishes that are not confirmed yet, by the number of the publish. */
  private readonly unconfirmed = new Map<number, string>();
  /** The types of the queues whose messages this channel has delivered. */
  private readonly types = new Map<string, QueueTypeName>();

  constructor(private readonly node: NodeCounters) {
    node.channelsOpened += 1;
  }

  closed(): void {
    this.node.channelsClosed += 1;
    if (this.isPublisher) this.node.published.publishers -= 1;
  }

  /** A client has published a message, whatever becomes of it. */
  received(bodyBytes: number, wantsConfirm: boolean): void {
    const { node } = this;
    const { published } = node;
    if (!this.isPublisher) published.publishers += 1;
    this.isPublisher = true;
    published.received += 1;
    if (wantsConfirm) published.receivedForConfirm += 1;
    const limit = SIZES.find((bytes) => bodyBytes <= bytes) ?? Infinity;
    node.sizes.set(limit, (node.sizes.get(limit) ?? 0) + 1);
    node.sizeSum += bodyBytes;
  }

  /** A message was routed to queues, or to none: then it is returned (`mandatory`) or dropped. */
  published(
    vhost: string,
    { exchange, routingKey, bodyBytes, properties }: BasicMessage,
    { names }: Route,
    { mandatory, confirmNumber }: { readonly mandatory: boolean; readonly confirmNumber: number },
  ): void {
    const { published: totals, traffic } = this.node;
    const source = toResourceName(vhost, exchange);
    if (confirmNumber !== 0) this.unconfirmed.set(confirmNumber, source);
    totals.routed += names.length;
    const outcome = mandatory ? 'returned' : 'dropped';
    if (names.length === 0) totals[outcome] += 1;
    for (const counts of [this.traffic, traffic]) {
      const ofExchange = counts.exchange(source);
      ofExchange.published += 1;
      ofExchange.bytes += bodyBytes;
      if (names.length === 0) ofExchange[outcome] += 1;
      for (const queue of names) {
        const route = counts.route(source, queue);
        route.published += 1;
        route.bytes += bodyBytes;
        if (properties.persistent) route.persistent += 1;
      }
      if (names.length === 0 && exchange === '' && this.node.countsMissing)
        counts.route(source, toResourceName(vhost, routingKey), true).published += 1;
    }
  }

  confirmed(numbers: readonly number[]): void {
    this.node.published.confirmed += numbers.length;
    for (const number of numbers) {
      const exchange = this.unconfirmed.get(number);
      if (exchange === undefined) continue;
      this.unconfirmed.delete(number);
      for (const counts of [this.traffic, this.node.traffic]) counts.exchange(exchange).confirmed += 1;
    }
  }

  refused(numbers: readonly number[]): void {
    for (const number of numbers) this.unconfirmed.delete(number);
  }

  delivered(
    type: QueueTypeName,
    how: 'getManual' | 'getAutomatic' | 'deliveredManual' | 'deliveredAutomatic',
    { queue, redelivered }: Pick<QueueDelivery, 'queue' | 'redelivered'>,
  ): void {
    for (const counts of this.getCounts(type, queue)) {
      counts[how] += 1;
      if (redelivered) counts.redelivered += 1;
    }
  }

  redeliveredInBulk(queue: string, rounds: number): void {
    const type = this.types.get(queue);
    for (const counts of type === undefined ? [] : this.getCounts(type, queue)) {
      counts.deliveredManual += rounds;
      counts.redelivered += rounds;
    }
  }

  acknowledged(queue: string, messages: number): void {
    const type = this.types.get(queue);
    if (type !== undefined) for (const counts of this.getCounts(type, queue)) counts.acknowledged += messages;
  }

  foundEmpty(type: QueueTypeName, queue: string): void {
    for (const counts of this.getCounts(type, queue)) counts.getEmpty += 1;
  }

  private getCounts(type: QueueTypeName, queue: string): readonly DeliveryCounts[] {
    this.types.set(queue, type);
    return [this.traffic.queue(queue), this.node.traffic.queue(queue), this.node.getTypeCounts(type)];
  }
}

/** The upper limits of the classes into which RabbitMQ sorts messages by size. */
export const SIZES: readonly number[] = [
  100, 1_000, 10_000, 100_000, 1_000_000, 10_000_000, 50_000_000, 100_000_000,
];
