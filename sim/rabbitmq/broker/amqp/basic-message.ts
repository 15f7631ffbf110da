/**
 * A published message, as all replicas of a queue share it. Each publish creates one object, which is never changed or
 * copied. State that differs between replicas (delivered, persisted) is kept by the replicas.
 */
import type { DueTime } from '../../../world/records/due-time.ts';

/** Values of headers and arguments: the part of AMQP's field tables that scenarios can write. */
export type FieldValue = string | number | boolean | null | readonly FieldValue[] | FieldTable;
export interface FieldTable {
  readonly [key: string]: FieldValue;
}

export function isTable(value: FieldValue | undefined): value is FieldTable {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Content that brokers pass on without reading it. Only the tools that let real clients take part use it. */
export interface OpaqueContent {
  readonly body: unknown;
  readonly messageId?: string | undefined;
  /** The size of the encoded properties, as a broker stores them. */
  measureProperties(message: BasicMessage): number;
  /** The reason why a broker refuses these properties (BRK-67). Absent: they are valid. */
  readonly complaint?: string | undefined;
}

/** The message whose `message_id` another one has taken over. */
export interface KeptId {
  readonly publisher: number;
  readonly sequence: number;
  /** The ID itself, if a real client chose it. */
  readonly text?: string | undefined;
}

interface SenderKeys {
  /** The keys of `CC` and `BCC` that still route the message. */
  readonly active: readonly string[];
  /** The keys of `BCC`. */
  readonly blind: readonly string[];
}

/** The properties of a message that brokers act on. */
export interface BasicProperties {
  readonly persistent: boolean;
  readonly headers?: FieldTable;
  readonly priority?: number;
  /** The time to live in milliseconds, as in AMQP. */
  readonly expirationMs?: number;
  readonly correlationId?: string;
  readonly replyTo?: string;
  /** Only applications read it. Records name a message by its own publisher and sequence number. */
  readonly keptId?: KeptId;
  /** True if clients see a delivery mode although the publisher may have set none (S4-22). */
  readonly statesDeliveryMode?: true;
  /** Routing keys from the headers, which the broker keeps apart from them (BRK-63). Clients do not see these. */
  readonly senderKeys?: SenderKeys | undefined;
  /** The content from a real client. Messages from simulated clients have none. */
  readonly content?: OpaqueContent;
}

/** A message as queues hold and deliver it. It has the size of its body instead of the body. */
export class BasicMessage {
  constructor(
    /** The application's id: the number of the publishing client and its sequence number. A repeat keeps the id. */
    readonly publisher: number,
    readonly sequence: number,
    readonly exchange: string,
    readonly routingKey: string,
    readonly properties: BasicProperties,
    readonly bodyBytes: number,
    /** The broker's own message id, unique for each publish. */
    readonly serial: number,
    /**
     * Returns whether the sender spends flow-control credit for the message. Channels do. Queues that dead-letter do
     * not (MIR-47, BRK-40).
     */
    readonly flow = true,
    /**
     * Number of failed deliveries that a dead letter carries along to its next quorum queue (V40-5). Clients do not see
     * the number.
     */
    readonly failures = 0,
    /** Null for the messages of real clients, of a starting backlog and of fast-forward. */
    readonly due: DueTime | null = null,
  ) {}

  /** A copy that carries this number of failed deliveries along. */
  copyWithFailures(failures: number): BasicMessage {
    const { publisher, sequence, exchange, routingKey, properties, bodyBytes, serial, flow } = this;
    if (failures === this.failures) return this;
    return new BasicMessage(
      publisher,
      sequence,
      exchange,
      routingKey,
      properties,
      bodyBytes,
      serial,
      flow,
      failures,
      this.due,
    );
  }

  /** The broker's copy of a message that a client has written in another protocol. */
  copyForBroker(exchange: string, serial: number): BasicMessage {
    const { publisher, sequence, routingKey, properties, bodyBytes } = this;
    return new BasicMessage(
      publisher,
      sequence,
      exchange,
      routingKey,
      properties,
      bodyBytes,
      serial,
      true,
      0,
      this.due,
    );
  }

  /** A copy with more headers. */
  copyWithHeaders(added: FieldTable): BasicMessage {
    return this.replaceProperties({ ...this.properties, headers: { ...this.properties.headers, ...added } });
  }

  replaceProperties(properties: BasicProperties): BasicMessage {
    const { publisher, sequence, exchange, routingKey, bodyBytes, serial, flow, failures } = this;
    return new BasicMessage(
      publisher,
      sequence,
      exchange,
      routingKey,
      properties,
      bodyBytes,
      serial,
      flow,
      failures,
      this.due,
    );
  }

  /** Estimated bytes on the wire, with framing and properties. */
  get wireBytes(): number {
    return this.bodyBytes + 160;
  }
}
