/** Writes what an outside client does and observes to the journal, as the model's own clients do. */
import type { Journal } from '../../../model/kernel/journal.ts';
import type { MessageId } from '../../../model/world/clients/job-headers.ts';
import type { BasicNack } from '../../../model/world/rabbitmq/broker/amqp/message-methods.ts';
import { clientRefused } from '../../../model/world/records/applications.ts';
import {
  channelClosed,
  connectionBlocked,
  connectionLost,
  connectionOpened,
  connectionUnblocked,
  consumerCancelled,
  consumerStarted,
} from '../../../model/world/records/cluster.ts';
import {
  acked,
  confirmed,
  delivered,
  nacked,
  published,
  publishRepeated,
  rejectSent,
  returned,
  rolledBack,
} from '../../../model/world/records/messages.ts';

/**
 * Records the events of one connection. A `sequence` numbers a message among those of its publisher, from 1. Queues
 * are named by `getQueueKey`.
 */
export class ClientRecorder {
  private readonly nodeId: number;
  private clientId = 0;

  /** `findCause` returns the record of the event behind the end of the connection. */
  constructor(
    private readonly journal: Journal,
    node: string,
    private readonly findCause: () => number,
  ) {
    this.nodeId = journal.intern(node);
  }

  /** The `publisher` of the client's messages. */
  get publisher(): number {
    return this.clientId;
  }

  // --- the connection -------------------------------------------------------------------------------------------

  /** Connections with the same name count as one client. */
  nameClient(name: string): void {
    this.clientId = this.journal.intern(name);
  }

  connectionOpened(): void {
    this.journal.write(connectionOpened, this.clientId, this.nodeId);
  }

  /** The node has refused the login or the virtual host. */
  connectionRefused(text: string): void {
    const { journal, clientId } = this;
    journal.write(clientRefused, clientId, clientId, this.nodeId, journal.intern(text));
  }

  /** `code` is 0 if the connection has ended without a reply code. */
  connectionLost(code: number, text: string): void {
    const { journal, clientId, nodeId } = this;
    journal.write(connectionLost, clientId, nodeId, code, journal.intern(text), clientId, this.findCause());
  }

  connectionBlocked(): void {
    this.journal.write(connectionBlocked, this.clientId, this.nodeId);
  }

  connectionUnblocked(): void {
    this.journal.write(connectionUnblocked, this.clientId, this.nodeId);
  }

  channelClosed(code: number, text: string): void {
    this.journal.write(channelClosed, this.clientId, this.nodeId, code, this.journal.intern(text));
  }

  // --- publishing -----------------------------------------------------------------------------------------------

  /** `attempt` counts from 1. */
  published(sequence: number, attempt: number): void {
    const { journal, clientId } = this;
    if (attempt > 1) journal.write(publishRepeated, clientId, sequence, 0);
    journal.write(published, clientId, clientId, sequence, attempt, this.nodeId);
  }

  confirmed(sequence: number): void {
    this.journal.write(confirmed, this.clientId, this.clientId, sequence, this.nodeId);
  }

  nacked(sequence: number, { because }: BasicNack): void {
    this.journal.write(nacked, this.clientId, this.clientId, sequence, this.nodeId, because);
  }

  returned({ publisher, sequence }: MessageId, code: number): void {
    this.journal.write(returned, this.clientId, publisher, sequence, this.nodeId, code);
  }

  rolledBack(sequence: number): void {
    this.journal.write(rolledBack, this.clientId, this.clientId, sequence, this.nodeId);
  }

  // --- consuming ------------------------------------------------------------------------------------------------

  /**
   * Writes no record, but adds the queue's name to the trace hash, even if the node refuses the consumer. Without this
   * call, the hashes of existing recordings would change.
   */
  consumerRequested(queue: string): void {
    this.journal.intern(queue);
  }

  consumerStarted(queue: string): void {
    this.journal.write(consumerStarted, this.clientId, this.journal.intern(queue), this.nodeId);
  }

  /** The node has cancelled a consumer. */
  consumerCancelled(queue: string): void {
    this.journal.write(consumerCancelled, this.clientId, this.journal.intern(queue));
  }

  delivered({ publisher, sequence }: MessageId, queue: string, redelivered: boolean): void {
    const { journal, clientId, nodeId } = this;
    journal.write(
      delivered,
      clientId,
      publisher,
      sequence,
      journal.intern(queue),
      nodeId,
      Number(redelivered),
    );
  }

  settled({ publisher, sequence }: MessageId, queue: string, how: 'ack' | 'reject' | 'requeue'): void {
    const { journal, clientId } = this;
    const queueId = journal.intern(queue);
    if (how === 'ack') journal.write(acked, clientId, publisher, sequence, queueId);
    else journal.write(rejectSent, clientId, publisher, sequence, queueId, Number(how === 'requeue'));
  }
}
