/** Deliveries and confirms of a queue process that leave together, in one message for each channel. */
import type { ChannelPid, QueueDelivery } from '../../broker/queue-type.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { NumberBatch } from '../../../kernel/number-batch.ts';
import type { ToChannel } from './leader-messages.ts';
import type { QueueProcess } from './queue-process.ts';

/** Deliveries to one channel. They leave at the end of the message that the process is handling. */
export class DeliveryOutbox {
  private deliveries: QueueDelivery[] = [];
  private channel: ChannelPid | undefined;
  private noAck = false;
  private bytes = 0;

  constructor(private readonly process: QueueProcess) {}

  /** Adds a delivery. Deliveries for another channel, or with the other `noAck`, are sent first. */
  add(channel: ChannelPid, noAck: boolean, delivery: QueueDelivery): void {
    if (this.channel !== channel || this.noAck !== noAck) {
      this.flush();
      this.channel = channel;
      this.noAck = noAck;
    }
    if (this.deliveries.length === 0) this.deliveries = [delivery];
    else this.deliveries.push(delivery);
    this.bytes += delivery.message.wireBytes;
  }

  flush(): void {
    if (this.channel === undefined) return;
    const deliver: ToChannel = { type: 'queue_deliver', noAck: this.noAck, deliveries: this.deliveries };
    this.process.send(this.channel, deliver, this.bytes);
    this.deliveries = [];
    this.channel = undefined;
    this.bytes = 0;
  }
}

/** Confirms by channel. Usually all of them belong to one channel. */
export class ConfirmBatch {
  private first: ChannelPid | undefined;
  private readonly numbers = new NumberBatch();
  private others: Map<ChannelPid, NumberBatch> | undefined;

  add(channel: ChannelPid, confirmNumber: number): void {
    this.first ??= channel;
    (channel === this.first ? this.numbers : this.other(channel)).add(confirmNumber);
  }

  private other(channel: ChannelPid): NumberBatch {
    return getOrInsert((this.others ??= new Map()), channel, () => new NumberBatch());
  }

  /** Sends the confirms. Channels come in the order of their first confirms. */
  send(toChannel: (channel: ChannelPid, confirmNumbers: readonly number[]) => void): void {
    if (this.first === undefined) return;
    toChannel(this.first, this.numbers.take());
    for (const [channel, numbers] of this.others ?? []) toChannel(channel, numbers.take());
  }
}
