/** Translates what queues report into the work of an AMQP 0-9-1 channel. */
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { Channel } from './channel.ts';
import { CHANNEL_CRASHED, type ChannelError } from '../errors.ts';
import type { QueueEvents, QueuePort } from './queue-port.ts';
import type { QueueDelivery } from '../queue-type.ts';
import { toReportedType } from '../../../world/records/queue-types.ts';

export class ChannelEvents implements QueueEvents {
  constructor(private readonly channel: Channel) {}

  get nextDeliveryTag(): number {
    return this.channel.delivering.lastTag + 1;
  }

  get isWriterStalled(): boolean {
    return this.channel.owner.isFull;
  }

  confirmed(queue: string, confirmNumbers: readonly number[]): void {
    this.channel.publishing.confirms.confirmed(queue, confirmNumbers);
  }

  rejected(queue: string, confirmNumbers: readonly number[], because: RecordNumber): void {
    this.channel.publishing.rejected(queue, confirmNumbers, because);
  }

  deliver({ type, client }: QueuePort, noAck: boolean, deliveries: readonly QueueDelivery[]): void {
    const { counters, writesDeliveries, delivering } = this.channel;
    if (counters !== null && writesDeliveries)
      for (const delivery of deliveries)
        counters.delivered(
          toReportedType(type.name),
          noAck ? 'deliveredAutomatic' : 'deliveredManual',
          delivery,
        );
    delivering.deliver(client, noAck, deliveries);
  }

  consumersLost(queue: string, because: RecordNumber): void {
    this.channel.consumersLost(queue, because);
  }

  consumerTimedOut(consumerTag: string): void {
    this.channel.consumerTimedOut(consumerTag);
  }

  failed(error: ChannelError): void {
    // `basic.recover` does not expect an error from a queue.
    this.channel.fail(this.channel.isHandling('basic.recover') ? CHANNEL_CRASHED : error);
  }

  flowChanged(): void {
    this.channel.publishing.flowChanged();
  }
}
