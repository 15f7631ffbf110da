/**
 * The options of applications. Scenarios define them (`scenario/workload-model.ts`). Simulated and real clients use
 * them.
 */
import type { FieldTable } from '../rabbitmq/broker/amqp/basic-message.ts';
import type { ExchangeDeclare, QueueBind, QueueDeclare } from '../rabbitmq/broker/amqp/methods.ts';

export interface PublishOptions {
  readonly exchange: string;
  /** The routing keys, used in turn. Never empty. */
  readonly routingKeys: readonly string[];
  /** Turn n happens at start + n/rate. Null: as fast as the connection accepts messages (`messages` is then set). */
  readonly ratePerSecond: number | null;
  /** Present if the turns come at random, as a Poisson process with that rate. */
  readonly arrivals?: 'random';
  /** The total number of messages. Null: the application publishes until `stop`. */
  readonly messages: number | null;
  readonly confirms: boolean;
  readonly persistent: boolean;
  readonly mandatory: boolean;
  readonly bodyBytes: number;
  /** The headers of messages, used in turn. Empty: no headers. */
  readonly headers: readonly FieldTable[];
  /** The time to live of each message. Null: no limit. */
  readonly expirationUs: number | null;
  /** The priorities of messages, used in turn. Empty: no priority. */
  readonly priorities: readonly number[];
  /** The time that the publisher waits for a confirm. Null: no limit. */
  readonly confirmTimeoutUs: number | null;
  readonly republishUnconfirmed: boolean;
  /** Whether a nacked message is published again. Absent: as `republishUnconfirmed`. */
  readonly republishNacked?: boolean;
  /** How long after a lost channel the library tries to republish. Absent: for ever. */
  readonly republishPatienceUs?: number;
  /** The largest number of unconfirmed publishes. Null: no limit. */
  readonly maxInFlight: number | null;
  /** The time without a confirm after which the publisher reconnects. Absent: it keeps waiting. */
  readonly watchdogUs?: number;
  /** True if the connection is neither read nor kept alive between two publishes (CLI-39). */
  readonly blocksHeartbeats?: true;
  /** True if each message begins a trace in its headers. Absent: no message does. */
  readonly trace?: boolean;
  /** The transactions in which the messages are published. Absent: no transactions. */
  readonly transaction?: ClientTransactionOptions;
  /**
   * The `queue.declare` that the publisher sends before each publish, for the queue with the routing key as its name.
   */
  readonly queueDeclaration?: QueueDeclaration;
  /** What the publisher declares on each new channel. Absent: nothing. */
  readonly topology?: ClientTopology;
  /** Where the application keeps its messages: so many in memory, or all in a durable outbox. Absent: nowhere. */
  readonly buffer?: number | 'outbox';
  /** True if the library has an unlimited buffer in memory. `buffer` takes its place. */
  readonly buffersWhileDisconnected?: true;
  /** How often and how long a publisher that connects on demand tries to send. Absent: once. Null: without limit. */
  readonly sendRetry?: { readonly intervalUs: number; readonly patienceUs: number | null };
  /** True if the publisher closes its connection whenever it has nothing to send. Absent: it keeps it. */
  readonly closesWhenIdle?: true;
  /** The time after its publish until which a consumer holds a message. Absent: none. */
  readonly countdownUs?: number;
  /**
   * Present if the process exits after its last message. With `losesLastTurn`, its library has not written what the
   * application has published since it last waited (CLI-35).
   */
  readonly exit?: { readonly losesLastTurn: boolean };
}

/** The objects that a framework declares for an application. */
export interface ClientTopology {
  readonly exchanges: readonly (Pick<ExchangeDeclare, 'exchange' | 'exchangeType'> &
    Partial<Pick<ExchangeDeclare, 'arguments'>>)[];
  readonly queues: readonly (QueueDeclaration & { readonly queue: string })[];
  readonly bindings: readonly (QueueBinding & { readonly queue: string })[];
}

export interface DeclareOptions {
  /** How many queues are declared, bound and deleted in a second. */
  readonly ratePerSecond: number;
}

export interface ClientTransactionOptions {
  readonly messages: number;
  /** The share of transactions that are rolled back, from 0 to 1. */
  readonly rollback: number;
}

/** The ways to acknowledge deliveries. `never`: the consumer accepts deliveries and never acknowledges them. */
export type AckMode = 'manual' | 'auto' | 'never';

export interface ConsumeOptions extends ApplicationOptions {
  readonly queue: string;
  /** Further queues from which the application consumes on the same channel. Absent: none. */
  readonly otherQueues?: readonly string[];
  /** The prefetch limit of each consumer (`basic.qos`). 0 means no limit. */
  readonly prefetch: number;
  /** The prefetch limit that all consumers of the channel share (`basic.qos` with global). Absent: no limit. */
  readonly globalPrefetch?: number;
  readonly ack: AckMode;
  /** The share of deliveries that are rejected, from 0 to 1. */
  readonly fail: number;
  /** The number of deliveries of each message that are rejected first, in addition to `fail`. Absent: none. */
  readonly failFirst?: number;
  /** The share of messages that fail on every delivery, from 0 to 1. Absent: none. */
  readonly poison?: number;
  readonly requeue: boolean;
  /** True if the consumer rejects with `basic.nack`. Absent: with `basic.reject`. */
  readonly nacks?: true;
  /** True if the consumer does not answer for a message on which it fails. Absent: it rejects the message. */
  readonly leavesUnanswered?: true;
  /** True if the consumer's process dies of a message on which it fails. Absent: it rejects the message. */
  readonly diesOfFailures?: true;
  /** The arguments of `basic.consume`. */
  readonly arguments: FieldTable;
  readonly exclusive: boolean;
  /** The `queue.declare` that the client sends first for each of its queues. Null: none. */
  readonly declare: QueueDeclaration | null;
  /** The bindings of the client's only queue, created after its declaration. Absent: none. */
  readonly bind?: readonly QueueBinding[];
  readonly dedupe: boolean;
  /** True if `dedupe` uses a unique key in a store that the queue's consumers share. Absent: its own list. */
  readonly sharesDedupeStore?: true;
  /** True if the consumer skips redelivered messages, taking the flag as proof of a repeat. Absent: it does not. */
  readonly skipsRedelivered?: boolean;
  readonly resubscribe: boolean;
  /** True if a process subscribes only on its first channel (CLI-37). Absent: on each new one. */
  readonly subscribesOnce?: true;
  /** The largest body that the library accepts (CLI-36). Absent: no limit. */
  readonly maxBodyBytes?: number;
  /** True if the handler's `settle` reaches the broker despite automatic acknowledgements (CLI-38). */
  readonly answersAutoAcked?: true;
  /** True if the consumer stores its offset in a stream and continues there. Absent: it starts by its arguments. */
  readonly tracksOffset?: true;
  /** True if messages from a lost channel are acknowledged on the next one. Absent: they are dropped (CLI-6). */
  readonly acksOnNewChannel?: true;
  /** The time without a message after which the consumer reconnects. Absent: it keeps waiting. */
  readonly watchdogUs?: number;
}

/** The parts of an application around its handler. Without them, it handles one message at a time and never retries. */
export interface ApplicationOptions {
  /** The number of handlers that run at once on each channel. 0 means no limit. */
  readonly concurrency?: number;
  /** The number of channels, each with its own consumers, prefetch and handlers. */
  readonly channels?: number;
  readonly batch?: BatchPolicy;
  /** True if a delivery is acknowledged when its handler starts. Only with manual acknowledgements. */
  readonly acksEarly?: true;
  /** True if a message on which the consumer has given up is acknowledged. Absent: it is rejected. */
  readonly acksFailures?: true;
  /** The time that a failed attempt takes. Absent: as long as one that succeeds. */
  readonly failureUs?: number;
  readonly timeLimit?: TimeLimit;
  readonly retry?: RetryPolicy;
  /** Retries through delay queues, each of which begins another round of the retries in process. */
  readonly redelivery?: RetryPolicy;
  /** Where a copy of a message goes when its attempts are used up. */
  readonly errorTarget?: ErrorTarget;
  /** True if `errorTarget` stands for a store in the handler's dependency, and is unavailable with it. */
  readonly errorsNeedDependency?: true;
  /** True if a delivery is rejected once a copy carries its job on. Absent: it is acknowledged. */
  readonly rejectsOriginals?: true;
  /** True if a redelivered message counts as a failed attempt, and never reaches the handler. */
  readonly failsRedelivered?: true;
  /** True if a delivery is settled only when the messages that result from it are confirmed. */
  readonly confirms?: true;
  /** Whether the connection is neither read nor kept alive while a handler runs. Absent: as the library does. */
  readonly blocksHeartbeats?: boolean;
  /**
   * What running handlers do after their channel is lost, when they cannot acknowledge any more. True: they finish, and
   * keep their place. False: they are cancelled. Absent: they finish beside the handlers of the next channel.
   */
  readonly finishesAfterDisconnect?: boolean;
  /** How a delivery is settled whose handler has died in a pool process. Absent: the whole process dies. */
  readonly lostHandler?: 'ack' | 'reject' | 'requeue';
  /** What the process waits for when it is told to stop. Absent: as the library does. */
  readonly shutdown?: ShutdownPolicy;
  /** The application polls with `basic.get`, and sleeps this long when its queues are empty. Absent: it subscribes. */
  readonly pollUs?: number;
  /** True if the application keeps asking for a missing queue, although its library would give up. */
  readonly waitsForMissingQueue?: true;
  /**
   * How long a listener container waits for a delivery before it looks at its channel. It then restarts a consumer that
   * has lost its channel. Absent: the application waits for `reconnect`.
   */
  readonly receiveTimeoutUs?: number;
  /** Present if the application publishes on a second connection. */
  readonly ownConnection?: OwnConnection;
  /** Declared on each new channel, after the application's own queues. */
  readonly topology?: ClientTopology;
  /** The user's own handler: the file as the scenario names it, and its code as CommonJS. */
  readonly handlerModule?: { readonly file: string; readonly code: string };
}

/** How the connection on which a consumer publishes differs from the one on which it consumes. */
export interface OwnConnection {
  readonly heartbeatUs?: number;
  /** Closes the connection whenever there is nothing to send. Only for an application with one channel. */
  readonly closesWhenIdle?: true;
}

/** An attempt that would take longer fails at this time. */
export interface TimeLimit {
  readonly us: number;
  /** How its delivery is settled. Absent: as after any other failure. */
  readonly settle?: 'ack' | 'requeue';
}

export interface BatchPolicy {
  readonly size: number;
  /** The time after which an incomplete batch is handled. Null: never. */
  readonly timeoutUs: number | null;
}

export interface RetryPolicy {
  /** The number of attempts, including the first. Null: no limit. */
  readonly attempts: number | null;
  /** The delays after the first attempts. Each further one is the last times `multiplier`. Never empty. */
  readonly delaysUs: readonly number[];
  readonly multiplier: number;
  readonly maxDelayUs: number | null;
  /** The share by which a delay varies either way. `full`: anything from zero to the delay. */
  readonly jitter: number | 'full';
  /**
   * Where the message waits. `in_process`: in the handler, unacknowledged. `delay_queue`: as a copy in a queue with a
   * TTL. `countdown`: as a copy with a due time, which a consumer holds unacknowledged. `delayed_exchange`: as a copy
   * that the delayed message plugin holds.
   */
  readonly mode: 'in_process' | 'delay_queue' | 'countdown' | 'delayed_exchange';
  /** An existing queue that decides the delay. Absent: the client declares one for each delay. */
  readonly queue?: string;
  /** True if attempts are read from the broker's `x-death` header. Absent: from a header of the application's own. */
  readonly countsDeaths?: true;
  readonly delayQueueType?: string;
  /** The time for which a delay queue outlives its last message. Absent: for ever. */
  readonly delayQueueLingerUs?: number;
}

export interface ErrorTarget {
  readonly exchange: string;
  readonly routingKey: string;
  /** Declares the queue that has the routing key as its name, before each use. */
  readonly queueDeclaration?: QueueDeclaration;
}

export interface ShutdownPolicy {
  readonly mode: 'immediate' | 'finish_running' | 'finish_prefetched';
  /** Null: until the process is killed. */
  readonly timeoutUs: number | null;
}

/** The life of a client's process. */
export interface ProcessOptions {
  /** The delays between attempts to reconnect, of which the last is repeated. Absent: always `reconnectUs`. */
  readonly reconnectBackoffUs?: readonly number[];
  /** The number of failed attempts to reconnect after which the process exits. Absent: no limit. */
  readonly maxReconnects?: number;
  readonly exitsOnChannelError?: true;
  /** Whether the application opens a new channel after a channel error. Absent: its library decides. */
  readonly reopensChannels?: boolean;
  /** True if the first address moves to the end after each connection (CLI-1). */
  readonly rotatesAddresses?: true;
  /** True if the client never tries again once a broker has refused its connection. */
  readonly stopsWhenRefused?: true;
  /** Starts the process again whenever it ends. `maxRestarts` is null if there is no limit. */
  readonly supervisor?: { readonly delayUs: number; readonly maxRestarts: number | null };
  /** The time until a killed process without a supervisor runs again. Absent: it reconnects after `reconnectUs`. */
  readonly restartUs?: number;
  /** The framework's own settings behind each general one. Explanations name them instead. */
  readonly citedAs?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

export type QueueBinding = Pick<QueueBind, 'exchange' | 'routingKey' | 'arguments'>;

export type QueueDeclaration = Pick<QueueDeclare, 'durable' | 'exclusive' | 'autoDelete' | 'arguments'>;

export interface GetOptions {
  readonly queue: string;
  readonly everyUs: number;
  readonly ack: AckMode;
}

/** The messages that a service publishes, one for each message that it has handled. */
export interface ServicePublish extends Pick<
  PublishOptions,
  'exchange' | 'routingKeys' | 'confirms' | 'persistent' | 'mandatory' | 'bodyBytes' | 'queueDeclaration'
> {
  /** True if publish and acknowledgement are in one transaction. Absent: no transactions. */
  readonly transaction?: boolean;
  /** True if applications see the ID of its input on each output. */
  readonly keepsId?: true;
  /** Set on top of the headers of the input, and used in turn. Absent: none. */
  readonly headers?: readonly FieldTable[];
}
