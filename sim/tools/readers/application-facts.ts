/** What an application's code and settings state about its use of RabbitMQ. Types only. */
import type { DataMap } from '../../scenario/text/document.ts';
import type { FindingLocation } from '../../analysis/result/finding.ts';
import type { MissingEvidence } from './value-origin.ts';

/** A value that a line states, or a verified default that applies at that line. */
export interface Stated<Value> {
  readonly value: Value;
  readonly location: FindingLocation;
  /** How the value follows from the line, as a sentence. */
  readonly evidence: string;
  /** How to make the value safe, in the library's own syntax. */
  readonly advice: string;
  /** The framework's settings that give the value; empty for its default. Absent if code gives it. */
  readonly settings?: DataMap;
}

/** A name that only the running application knows is written as `${EXPRESSION}`. */
export interface QueueName {
  readonly text: string;
  readonly isLiteral: boolean;
  /** Tells variables of the same name apart. It is never shown. */
  readonly variable?: string;
  /** What settings, the environment or a default make of the expression. */
  readonly configured?: string | undefined;
  /** The expression, once `text` is the configured name. An accepted risk may name the queue by it. */
  readonly written?: string;
}

/** Here and below, null means that the value cannot be determined. */
export interface AppQueue {
  readonly name: QueueName;
  readonly location: FindingLocation;
  readonly durable: Stated<boolean> | null;
  readonly autoDelete: Stated<boolean> | null;
  readonly arguments: DataMap | null;
  /** Its `x-queue-type`, if only other arguments are unknown. */
  readonly type?: string | undefined;
  /** A reply queue, or another one whose messages are not meant to outlast their consumer. */
  readonly isShortLived?: boolean;
  /** A flag that is only known at run time may make it exclusive. */
  readonly mayBeExclusive?: boolean;
  /** Those that could be read in full. */
  readonly bindings?: readonly AppBinding[];
}

export interface AppBinding {
  readonly exchange: string;
  readonly type: string;
  readonly key: string;
}

export interface ClientAddress {
  readonly setting: string;
  /** Never print them: an unescaped password can look like a host. */
  readonly hosts: readonly string[];
  readonly location: FindingLocation;
}

interface AppClient {
  /** The shortest end of its file's path that no other client has. */
  readonly name: string;
  readonly location: FindingLocation;
  readonly queue: QueueName | null;
  /** The queue that its framework's annotations, settings or defaults select. */
  readonly configuredQueue?: string | undefined;
  /** Its library or framework, as a scenario names it under `client`. Absent if that is not modelled. */
  readonly client?: string | undefined;
  /** Absent unless its framework's settings name the brokers, in one way and without placeholders. */
  readonly address?: ClientAddress | undefined;
  /** True if that reconnects by itself. */
  readonly reconnects?: boolean;
  /** Further settings of its framework. */
  readonly settings?: DataMap;
  /** The modelled settings whose value is a placeholder, is not understood, or differs between profiles. */
  readonly skippedSettings?: readonly string[];
}

/** Here and below, a value is absent if it does not matter for this client. */
export interface AppPublisher extends AppClient {
  readonly confirms?: Stated<boolean> | null;
  readonly persistent?: Stated<boolean> | null;
  /** Undefined where they are only known at run time. */
  readonly exchange?: string | undefined;
  readonly routingKey?: string | undefined;
  /** True if the code binds queues to its exchange, and all of them end with their consumers. */
  readonly feedsTemporaryQueues?: boolean;
}

export interface AppConsumer extends AppClient {
  /** Whether it fetches each message with `basic.get`. */
  readonly polls?: boolean;
  /** True if its queue is unnamed or a reply address, or may be a temporary one that its file declares. */
  readonly mayHaveTemporaryQueue?: boolean;
  readonly autoAck?: Stated<boolean> | null;
  /** 0 means unlimited. */
  readonly prefetch?: Stated<number> | null;
  /** Whether a failed message is requeued again and again. */
  readonly requeuesFailures?: Stated<boolean> | null;
  /** Whether a framework acknowledges a message before its handler runs. */
  readonly acknowledgesEarly?: Stated<boolean> | null;
  /** What a framework does with a message once it stops retrying, if nothing else was configured. */
  readonly givesUp?: Stated<'drops' | 'parks_at_once' | 'keeps'> | null;
  /** Whether any code acknowledges messages. */
  readonly acknowledges?: Stated<boolean> | null;
  /** The calls that reject a message without requeueing it, and that may be in its handler. */
  readonly rejections?: readonly Stated<true>[];
}

/** Exclusive and server-named queues are left out. */
export interface Application {
  readonly queues: readonly AppQueue[];
  readonly publishers: readonly AppPublisher[];
  readonly consumers: readonly AppConsumer[];
  /** Code that uses RabbitMQ, but was not understood. */
  readonly unread: readonly MissingEvidence[];
  /** Code that was understood, but to which rules were not applied, each with the reason. */
  readonly exempt: readonly MissingEvidence[];
  /** Files that mention quorum queues, and so may declare them in a way that was not read. */
  readonly quorumMentions?: readonly { readonly location: FindingLocation }[];
}
