/**
 * An application that polls a queue with `basic.get`. The client sends one request at a time, and skips its turns while
 * an answer is outstanding.
 */
import { BasicAck } from '../rabbitmq/broker/amqp/message-methods.ts';
import type { ChannelMethodFromServer } from '../rabbitmq/broker/amqp/methods.ts';
import type { EventHandle } from '../kernel/virtual-clock.ts';
import { pollingStarted } from '../world/records/applications.ts';
import type { QueueId } from '../world/records/names.ts';
import {
  announceIfLate,
  announceWorkStarted,
  recordAcked,
  recordDelivered,
} from '../world/records/message-path.ts';
import type { ClientContext } from './connection.ts';
import { Client } from './client.ts';
import type { ClientOptions } from './client-process.ts';
import type { GetOptions } from './workload-options.ts';
import { pollPlanned } from '../world/records/announcements.ts';

export class Getter extends Client {
  private queueId: QueueId;
  private asking = false;
  private isAnswered = false;
  private nextTurn: EventHandle = 0;

  constructor(
    context: ClientContext,
    options: ClientOptions,
    private readonly spec: GetOptions,
  ) {
    super(context, options);
    this.queueId = this.resolveQueueId(spec.queue);
  }

  override move(via: readonly string[]): void {
    super.move(via);
    this.queueId = this.resolveQueueId(this.spec.queue);
  }

  protected override channelOpened(): void {
    this.asking = false;
    this.isAnswered = false;
    this.turn();
  }

  protected override channelLost(): void {
    this.simulation.cancel(this.nextTurn);
  }

  private turn(): void {
    this.nextTurn = this.after(this.spec.everyUs, () => this.turn());
    if (this.asking) return;
    this.asking = true;
    this.journal.announce(pollPlanned, { client: this.nameId, durationUs: this.spec.everyUs });
    const { queue, ack } = this.spec;
    this.send({ type: 'basic.get', channel: this.channel, queue, noAck: ack === 'auto' });
  }

  protected override method(method: ChannelMethodFromServer): void {
    if (method.type !== 'basic.get-ok' && method.type !== 'basic.get-empty') return;
    this.asking = false;
    const { nameId, nodeId, queueId, journal } = this;
    if (!this.isAnswered) journal.record(pollingStarted, { workload: nameId, queue: queueId });
    this.isAnswered = true;
    if (method.type === 'basic.get-empty') return;
    announceWorkStarted(this.simulation, nameId, method.message, queueId, 0);
    announceIfLate(this.simulation, nameId, method.message, queueId, this.simulation.nowUs);
    recordDelivered(journal, nameId, method.message, queueId, nodeId, method.redelivered);
    if (this.spec.ack !== 'manual') return;
    recordAcked(journal, nameId, method.message, queueId);
    this.connection?.sendSmall(new BasicAck(this.channel, method.deliveryTag, false));
  }
}
