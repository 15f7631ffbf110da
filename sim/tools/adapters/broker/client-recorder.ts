/** Writes what an outside client does and observes to the journal, as the model's own clients do. */
import type { Journal } from '../../../kernel/journal.ts';
import type { MessageId } from '../../../clients/job-headers.ts';
import type { BasicNack } from '../../../rabbitmq/broker/amqp/message-methods.ts';
import { clientRefused } from '../../../world/records/applications.ts';
import {
  channelClosed,
  connectionBlocked,
  connectionLost,
  connectionOpened,
  connectionUnblocked,
  consumerCancelled,
  consumerStarted,
} from '../../../world/records/cluster.ts';
import {
  nacked,
  publishRepeated,
  rejectSent,
  returned,
  rolledBack,
} from '../../../world/records/messages.ts';
import type { NodeId } from '../../../world/records/names.ts';
import { protocolChosen, type ProtocolName } from '../../../world/records/protocols.ts';
import { NO_RECORD, type RecordNumber, type TextId } from '../../../kernel/record-values.ts';
import {
  recordAcked,
  recordConfirmed,
  recordDelivered,
  recordPublished,
} from '../../../world/records/message-path.ts';

/**
 * Records the events of one connection. A `sequence` numbers a message among those of its publisher, from 1. Queues
 * are named by `getQueueKey`.
 */
export class ClientRecorder {
  private readonly nodeId: NodeId;
  /** The client is also its own workload. */
  private clientId = 0 as TextId;

  /** `findCause` returns the record of the event behind the end of the connection. */
  constructor(
    private readonly journal: Journal,
    node: string,
    private readonly findCause: () => RecordNumber,
  ) {
    this.nodeId = journal.intern(node);
  }

  /** The `publisher` of the client's messages. */
  get publisher(): number {
    return this.clientId;
  }

  /** The `publisher` of messages that are sent under another name, such as a will. */
  numberPublisher(name: string): number {
    return this.journal.intern(name);
  }

  // --- the connection -------------------------------------------------------------------------------------------

  /** Connections with the same name count as one client. */
  nameClient(name: string): void {
    this.clientId = this.journal.intern(name);
  }

  /** Only for other protocols than AMQP 0-9-1. The latest call counts. */
  protocolChosen(protocol: ProtocolName, isAtMostOnce: boolean): void {
    const { journal, clientId } = this;
    journal.record(protocolChosen, { workload: clientId, client: clientId, protocol, autoAck: isAtMostOnce });
  }

  connectionOpened(): void {
    this.journal.record(connectionOpened, { workload: this.clientId, node: this.nodeId });
  }

  /** The node has refused the login or the virtual host. */
  connectionRefused(text: string): void {
    const { journal, clientId } = this;
    journal.record(clientRefused, { workload: clientId, client: clientId, node: this.nodeId, text });
  }

  /** `code` is 0 if the connection has ended without a reply code. */
  connectionLost(code: number, text: string): void {
    const { journal, clientId, nodeId } = this;
    journal.record(connectionLost, {
      workload: clientId,
      node: nodeId,
      code,
      text,
      client: clientId,
      because: this.findCause(),
    });
  }

  connectionBlocked(): void {
    this.journal.record(connectionBlocked, {
      workload: this.clientId,
      node: this.nodeId,
      because: NO_RECORD,
    });
  }

  connectionUnblocked(): void {
    this.journal.record(connectionUnblocked, { workload: this.clientId, node: this.nodeId });
  }

  channelClosed(code: number, text: string): void {
    this.journal.record(channelClosed, {
      workload: this.clientId,
      node: this.nodeId,
      code,
      text,
      because: NO_RECORD,
    });
  }

  // --- publishing -----------------------------------------------------------------------------------------------

  /** `attempt` counts from 1. */
  published(sequence: number, attempt: number): void {
    const { journal, clientId } = this;
    if (attempt > 1)
      journal.record(publishRepeated, { message: { publisher: clientId, sequence }, because: NO_RECORD });
    recordPublished(journal, clientId, sequence, this.nodeId, attempt);
  }

  confirmed(sequence: number): void {
    recordConfirmed(this.journal, this.clientId, sequence, this.nodeId);
  }

  nacked(sequence: number, { because }: Pick<BasicNack, 'because'>): void {
    this.journal.record(nacked, {
      workload: this.clientId,
      message: { publisher: this.clientId, sequence },
      node: this.nodeId,
      because,
    });
  }

  returned(message: MessageId, code: number): void {
    this.journal.record(returned, { workload: this.clientId, message, node: this.nodeId, code });
  }

  rolledBack(sequence: number): void {
    this.journal.record(rolledBack, {
      workload: this.clientId,
      message: { publisher: this.clientId, sequence },
      node: this.nodeId,
    });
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
    this.journal.record(consumerStarted, {
      workload: this.clientId,
      queue: this.journal.intern(queue),
      node: this.nodeId,
    });
  }

  /** The node has cancelled a consumer. */
  consumerCancelled(queue: string): void {
    this.journal.record(consumerCancelled, {
      workload: this.clientId,
      queue: this.journal.intern(queue),
      because: NO_RECORD,
    });
  }

  delivered(message: MessageId, queue: string, redelivered: boolean): void {
    const { journal, clientId, nodeId } = this;
    recordDelivered(journal, clientId, message, journal.intern(queue), nodeId, redelivered);
  }

  settled(message: MessageId, queue: string, how: 'ack' | 'reject' | 'requeue'): void {
    const { journal, clientId } = this;
    const queueId = journal.intern(queue);
    if (how === 'ack') recordAcked(journal, clientId, message, queueId);
    else
      journal.record(rejectSent, { workload: clientId, message, queue: queueId, requeue: how === 'requeue' });
  }
}
