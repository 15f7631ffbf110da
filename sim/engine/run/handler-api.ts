/** The types of a handler module, as its author sees them: `import type { MessageHandler } from 'watership'`. */
import type { FieldTable } from '../../rabbitmq/broker/amqp/basic-message.ts';

/** Handles one attempt on one message, synchronously. Throwing fails the attempt; a ReferenceError ends the run. */
export type MessageHandler = (message: HandlerMessage, context: HandlerContext) => HandlerResult | void;

export interface HandlerMessage {
  /** The job's id, such as `shop-7`. Copies for retries keep it, and so does a service with `keep_id`. */
  readonly id: string;
  /** The number in the id: the job's place among the messages of its publisher, from 1. */
  readonly number: number;
  readonly queue: string;
  readonly exchange: string;
  readonly routingKey: string;
  readonly headers: FieldTable;
  readonly redelivered: boolean;
  /** Counts from 1. The workload's `retry` and copies with `retry: true` raise it; redeliveries do not. */
  readonly attempt: number;
}

export interface HandlerContext {
  /** The time since the start of the scenario. `Date.now()` returns the same. */
  readonly nowMs: number;
  /** Why the scenario makes this attempt fail, whatever the handler returns. `transient` is `fail` or `fail_first`. */
  readonly failure: 'poison' | 'dependency_down' | 'transient' | null;
  /** A number from 0 up to 1 that depends on the seed. `Math.random()` is the same function. */
  random(): number;
}

export interface HandlerResult {
  /** How long the attempt takes; `processing_time` by default. */
  readonly durationMs?: number;
  /** True if the work was not done. `reject`, `requeue` and `crash` imply it. */
  readonly failed?: boolean;
  /**
   * The answer to the broker; `none` leaves the delivery unacknowledged. By default a success is acknowledged, and a
   * failure goes to the workload's `retry`, `error_queue` and `refuse_with`, unless the handler publishes a retry.
   */
  readonly settle?: 'ack' | 'reject' | 'requeue' | 'crash' | 'none';
  /** Published when the attempt ends, before the answer. */
  readonly publish?: readonly HandlerPublication[];
}

export interface HandlerPublication {
  /** The default exchange by default. */
  readonly exchange?: string;
  readonly routingKey: string;
  readonly headers?: FieldTable;
  /** True by default. */
  readonly persistent?: boolean;
  readonly expirationMs?: number;
  /** True for a copy that carries the same job on, to a retry queue or an error queue. Otherwise it is a new job. */
  readonly retry?: boolean;
}
