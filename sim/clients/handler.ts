/**
 * The interface between a consumer and the application's code. A handler gets a message and returns how long it took,
 * how the message is settled and what it publishes. The consumer does the rest: concurrency, retries, confirms and
 * shutdown. Plain consumers, services, RPC servers and handler modules are all handlers.
 */
import type { RecordNumber } from '../kernel/record-values.ts';
import type { BasicMessage, BasicProperties, FieldTable } from '../rabbitmq/broker/amqp/basic-message.ts';
import type { QueueDeclaration } from './workload-options.ts';

export type Handler = (attempt: Attempt, context: HandlingContext) => Handling;

/** One attempt to process a delivery. */
export interface Attempt {
  readonly message: BasicMessage;
  readonly queue: string;
  readonly redelivered: boolean;
  /** Counts from 1. Retries raise it, and redeliveries do not. */
  readonly number: number;
}

export interface HandlingContext {
  /** The failure that the scenario holds for this attempt. It applies whether or not the handler asks. */
  findFailure(attempt: Attempt): HandlerFailure | null;
}

export interface HandlerFailure {
  readonly kind: 'poison' | 'dependency_down' | 'transient';
  /** The record of the fault behind the failure, or `NO_RECORD`. */
  readonly because: RecordNumber;
}

/** `crash` ends the process that runs the handler, and `none` leaves the delivery unacknowledged. */
export type Settlement = 'ack' | 'reject' | 'requeue' | 'crash' | 'none';

export interface Handling {
  readonly durationUs: number;
  /** True if the handler has failed of its own accord. */
  readonly failed?: boolean;
  /** The record of the exception with which it failed. */
  readonly because?: RecordNumber;
  /** Absent: a success is acknowledged, and a failure is left to the consumer's policy. */
  readonly settle?: Settlement;
  /** True if the handler's own code has made the call for `settle`. */
  readonly isSettledByHandler?: true;
  /** Published before the delivery is settled. After a failure, only if `settle` is given. */
  readonly publish?: readonly Publication[];
}

export interface Publication {
  readonly exchange: string;
  /** Used in turn, by the number of the client's message. Never empty. */
  readonly routingKeys: readonly string[];
  readonly properties: BasicProperties;
  /** Set on top of the headers in `properties`, and used in turn like `routingKeys`. */
  readonly addedHeaders?: readonly FieldTable[] | undefined;
  readonly mandatory: boolean;
  readonly bodyBytes: number;
  /** Declares the queue that has the routing key as its name, and waits for the answer before publishing. */
  readonly queueDeclaration?: QueueDeclaration | undefined;
  /** `copy`: the same job, for a retry or an error queue. `traced_output` also continues the trace of its cause. */
  readonly role: 'output' | 'traced_output' | 'copy';
  readonly isFromModule?: true;
}
