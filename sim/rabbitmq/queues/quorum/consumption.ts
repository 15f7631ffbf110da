/**
 * The consumers of one quorum queue in a channel, and the last delivery that each has received. Deliveries are numbered
 * for each consumer. So repeated deliveries are dropped, and lost ones are requested again (QQ-17).
 */
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import { CHANNEL_CRASHED } from '../../broker/errors.ts';
import type { ChannelPort, QueueDelivery, SettleOperation } from '../../broker/queue-type.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { ConsumerId, type AskCheckedOut, type DeliveryItem } from './commands.ts';
import { toMemberName } from './queue-group.ts';
import type { ClientParts } from './quorum-parts.ts';
import { countReportedDeliveries, type QueuedMessage } from './waiting-messages.ts';

const { QQ_17, QQ_50 } = rulesByName;

/** Time to wait for the answer to a request for lost deliveries. */
const QUERY_TIMEOUT_US = 30_000_000;

interface ConsumerProgress {
  readonly id: ConsumerId;
  readonly noAck: boolean;
  lastId: number;
}

export class Consumption {
  /** Settles messages that need no acknowledgement, and returns those that arrive for a cancelled consumer. */
  private readonly settle: (how: SettleOperation, tag: string, ids: readonly number[]) => void;
  private readonly consumers = new Map<string, ConsumerProgress>();

  constructor(
    private readonly port: ChannelPort,
    private readonly parts: ClientParts,
    private readonly queue: string,
    settle: Consumption['settle'],
  ) {
    this.settle = settle;
  }

  get isEmpty(): boolean {
    return this.consumers.size === 0;
  }

  /** Adds a consumer, or changes the settings of a consumer that subscribes again. Its last delivery stays known. */
  add(tag: string, noAck: boolean): void {
    const id = this.getConsumerId(tag);
    this.consumers.set(tag, { id, noAck, lastId: this.consumers.get(tag)?.lastId ?? -1 });
  }

  /** The identity of the consumer with this tag: the same object while it subscribes, because tables find it faster. */
  getConsumerId(tag: string): ConsumerId {
    return this.consumers.get(tag)?.id ?? new ConsumerId(tag, this.port.process.pid);
  }

  remove(tag: string): void {
    this.consumers.delete(tag);
  }

  /** Handles a delivery from the member on node `from`. */
  take(from: string, tag: string, items: readonly DeliveryItem[]): void {
    const consumer = this.consumers.get(tag);
    if (consumer === undefined) return this.settle('requeue', tag, listIds(items));
    const news = selectNewItems(consumer.lastId, items);
    const first = news[0];
    if (first === undefined) return;
    const next = consumer.lastId + 1;
    consumer.lastId = news.at(-1)!.id;
    if (first.id === next) this.hand(tag, consumer, news);
    else {
      this.fetchMissing(from, tag, next, first.id - 1, (missing) =>
        this.hand(tag, consumer, [...missing, ...news]),
      );
    }
  }

  /** Requests deliveries that were lost on the way. The member sends those that the consumer still holds. */
  private fetchMissing(
    node: string,
    tag: string,
    from: number,
    to: number,
    then: (missing: readonly DeliveryItem[]) => void,
  ): void {
    const { process, context } = this.port;
    context.vm.markRule(QQ_17);
    const consumer = this.getConsumerId(tag);
    const request: AskCheckedOut = { type: 'checked_out', consumer, from, to };
    const failed = (): void => {
      context.vm.markRule(QQ_50);
      this.port.failed?.(CHANNEL_CRASHED);
    };
    process.call(toMemberName(this.queue, node), request, {
      reply: (missing) => (missing === null ? failed() : then(missing)),
      failed,
      timeoutUs: QUERY_TIMEOUT_US,
    });
  }

  private hand(tag: string, { noAck }: ConsumerProgress, items: readonly DeliveryItem[]): void {
    const deliveries = items.map((item) => this.delivery(tag, item));
    this.port.deliver(noAck, deliveries);
    if (noAck) this.settle('complete', tag, listIds(items));
  }

  /** The delivery in the form that the channel uses. */
  delivery(consumerTag: string, { id, queued, redelivered }: DeliveryItem): QueueDelivery {
    const { queue, port } = this;
    const message = redelivered ? addDeliveryCount(queued, this.parts.tellsAcquiredCount) : queued.message;
    return { queue, consumerTag, queuePid: port.process.pid, messageId: id, redelivered, message };
  }
}

/**
 * The message with the number of its returns in a header (QQ-22). With `tellsAcquired`, one header has the number of
 * deliveries, and a second one the number of failures, if there were any (Q4-27).
 */
function addDeliveryCount(queued: QueuedMessage, tellsAcquired: boolean): BasicMessage {
  const { message, deliveryCount } = queued;
  const deliveries = countReportedDeliveries(queued);
  if (!tellsAcquired) return message.copyWithHeaders({ 'x-delivery-count': deliveries });
  return message.copyWithHeaders({
    'x-acquired-count': deliveries,
    ...(deliveryCount > 0 && { 'x-delivery-count': deliveryCount }),
  });
}

/** The items that have not arrived before. Their ids ascend. */
function selectNewItems(lastId: number, items: readonly DeliveryItem[]): readonly DeliveryItem[] {
  return (items[0]?.id ?? Infinity) > lastId ? items : items.filter(({ id }) => id > lastId);
}

function listIds(items: readonly DeliveryItem[]): number[] {
  return items.map(({ id }) => id);
}
