/**
 * The connection between a `QueueClientProcess` and the client of a queue type. The process has one port for each queue
 * type that it has used.
 */
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { ChannelError } from '../errors.ts';
import type { NodeContext } from '../node-context.ts';
import type { ChannelPort, FromQueue, QueueClient, QueueDelivery, QueueType } from '../queue-type.ts';

/** What queues report, for a protocol to translate. `ChannelPort` describes each event. */
export interface QueueEvents {
  readonly nextDeliveryTag: number;
  readonly isWriterStalled: boolean;
  confirmed(queue: string, confirmNumbers: readonly number[]): void;
  rejected(queue: string, confirmNumbers: readonly number[], because: RecordNumber): void;
  deliver(port: QueuePort, noAck: boolean, deliveries: readonly QueueDelivery[]): void;
  consumersLost(queue: string, because: RecordNumber, isDeleted: boolean): void;
  queueDeleted?(queue: string): void;
  consumerTimedOut(consumerTag: string): void;
  failed(error: ChannelError): void;
  /** A port has run out of credit, or has all of it back. */
  flowChanged(): void;
}

export class QueuePort implements ChannelPort {
  readonly client: QueueClient;
  /** One of this type's queues for which no credit is left, and since when. */
  hold: { readonly queue: string; readonly sinceUs: number } | null = null;

  constructor(
    readonly context: NodeContext,
    readonly process: ErlangProcess<FromQueue>,
    private readonly events: QueueEvents,
    readonly type: QueueType,
  ) {
    this.client = type.client(this);
  }

  confirmed(queue: string, confirmNumbers: readonly number[]): void {
    this.events.confirmed(queue, confirmNumbers);
  }

  rejected(queue: string, confirmNumbers: readonly number[], because = NO_RECORD): void {
    this.events.rejected(queue, confirmNumbers, because);
  }

  /** Counts the publishes in a deleted queue as confirmed (BRK-52), because nothing is left to report. */
  deleted(queue: string, confirmNumbers: readonly number[]): void {
    this.confirmed(queue, confirmNumbers);
  }

  queueDeleted(queue: string): void {
    this.events.queueDeleted?.(queue);
  }

  deliver(noAck: boolean, deliveries: readonly QueueDelivery[]): void {
    this.events.deliver(this, noAck, deliveries);
  }

  consumersLost(queue: string, reason: string, because = NO_RECORD): void {
    this.events.consumersLost(queue, because, reason === 'normal' || reason === 'eol');
  }

  consumerTimedOut(_queue: string, consumerTag: string): void {
    this.events.consumerTimedOut(consumerTag);
  }

  failed(error: ChannelError): void {
    this.events.failed(error);
  }

  get nextDeliveryTag(): number {
    return this.events.nextDeliveryTag;
  }

  get isWriterStalled(): boolean {
    return this.events.isWriterStalled;
  }

  flow(queue: string | undefined): void {
    const before = this.hold?.queue;
    if (queue === before) return;
    this.hold = queue === undefined ? null : { queue, sinceUs: this.context.vm.simulation.nowUs };
    if (before === undefined || queue === undefined) this.events.flowChanged();
  }
}
