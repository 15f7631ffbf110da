/**
 * The behaviour of client libraries where they differ: RabbitMQ's Java client with its automatic recovery, Spring AMQP
 * (listener containers and `RabbitTemplate`), which replaces that recovery by its own, RabbitMQ's .NET client, Bunny
 * and aio-pika with their automatic recovery, and amqplib, pika and amqp091-go in an application that reconnects.
 * `default` is a careful application on amqplib. py-amqp, php-amqp and MassTransit's use of the .NET client serve their
 * frameworks. This table is about connections; `catalog/clients/message-handling.ts` has what becomes of messages.
 *
 * Not modelled: features that only cost processor time, blocked-connection listeners, and Spring's own handling of
 * publisher confirms.
 */
import type { MessageHandling } from '../catalog/clients/handling-questions.ts';
import { rulesByName, type Rule } from '../catalog/rules/registry.ts';
import type { HeartbeatRhythm } from '../world/network/heartbeat-rhythm.ts';
import type { CloseReason } from '../world/network/tcp.ts';
import { SECOND_US } from '../time.ts';
import type { ShutdownPolicy } from './workload-options.ts';

const { CLI_23, CLI_24, CLI_25, CLI_33 } = rulesByName;

export type LibraryName =
  | 'default'
  | 'amqplib'
  | 'java'
  | 'spring'
  | 'spring-3'
  | 'dotnet'
  | 'dotnet-7.0'
  | 'pika'
  | 'aio-pika'
  | 'bunny'
  | 'go'
  | 'py-amqp'
  | 'php-amqp'
  | 'masstransit';

export interface Library {
  /** The name of the library, the same for all its versions. */
  readonly name: Exclude<LibraryName, 'default' | 'spring-3' | 'dotnet-7.0'> | 'mqtt.js' | 'stompit' | 'rhea';
  /** The rule that describes the whole library, if there is one. */
  readonly rule?: Rule;
  /**
   * The time limit for the TCP connection, or Infinity. If `handshakeTimeoutUs` is null, the limit covers the
   * handshake, too.
   */
  readonly connectTimeoutUs: number;
  readonly handshakeTimeoutUs: number | null;
  /**
   * The use of several addresses (CLI-1). `one`: an attempt tries one address, and the next attempt tries the next.
   * `all-shuffled`: an attempt tries all in random order. `all-listed`: an attempt tries all in the listed order.
   * `shuffled-once`: the order is drawn once, and recovery continues with the rest of that list (CLI-24).
   */
  readonly addresses: 'one' | 'all-shuffled' | 'all-listed' | 'shuffled-once';
  /** If the first attempt to connect fails, it is not repeated: the application does not start (CLI-1). */
  readonly firstAttemptOnly: boolean;
  /**
   * Which heartbeat timeout applies (CLI-2). `lower`: the lower one that is not 0. `lower-or-off`: the same, but the
   * client's 0 disables heartbeats. `client`: the client's, whatever the server proposes.
   */
  readonly negotiation: 'lower' | 'lower-or-off' | 'client';
  /**
   * How a silent server is detected (CLI-3): by checks in a row that find no new data, one every heartbeat timeout plus
   * `slackUs`, or by a read that times out after a multiple of the heartbeat timeout.
   */
  readonly heartbeat:
    | { readonly missedChecks: number; readonly slackUs: number }
    | { readonly silentIntervals: number };
  /** Which heartbeats the client skips (NET-30). Absent: it is assumed to skip none. */
  readonly heartbeatRhythm?: HeartbeatRhythm;
  /** The library's `TCP_USER_TIMEOUT` (CLI-34). Absent: the kernel retransmits for about 15 minutes. */
  readonly userTimeoutUs?: number;
  /** After a heartbeat timeout, the client only shuts down the writing side of its socket (NET-28). */
  readonly halfClosesOnTimeout?: true;
  /** A consumer neither reads nor sends heartbeats while it processes a message (CLI-23). */
  readonly blocksWhileProcessing?: true;
  /** The library does not recover by itself. The model assumes code around it that does. */
  readonly needsRecoveryCode?: true;
  /**
   * When a channel that the server has closed because of an error is open again (CLI-6): after the application's
   * reconnect delay, when the library next recovers the connection, or never.
   */
  readonly reopensChannels: 'after-delay' | 'with-connection' | 'never';
  /** The failures while it restores a consumer for which the library drops the connection and starts over (CLI-27). */
  readonly repeatsRecoveryAfter?: readonly ('channel-error' | 'timeout')[];
  /** How often and when a consumer asks again for a missing queue, before it gives up (CLI-11). Null: it never asks. */
  readonly declarations: { readonly retries: number; readonly intervalUs: number } | null;
  /** The time that a stopped consumer has to finish its messages (CLI-13). 0: it stops at once. */
  readonly shutdownTimeoutUs: number;
  /** The error texts of the library for a closed socket and for a silent server. */
  readonly closeTexts: Readonly<Record<CloseReason, string>>;
  readonly heartbeatText: (seconds: number, host: string) => string;
  /** The error text with which the library ends a connection after a delivery for an unknown consumer. */
  readonly unknownConsumerText: (tag: string) => string;
  /** A second cancel of a consumer ends the connection, too. 4.3 sends one for each overdue message (Q4-30). */
  readonly failsOnSecondCancel: boolean;
  /**
   * The time that a consumer waits for the answer to a request, such as `basic.consume`. The library then goes on
   * without the answer, and drops deliveries to a consumer that the library does not know. Null: the
   * consumer waits for as long as its connection lasts.
   */
  readonly answerTimeoutUs: number | null;
}

/** A library without recovery, in an application that reconnects and reopens its channel after any error. */
const recoveredByApplication = {
  needsRecoveryCode: true,
  firstAttemptOnly: false,
  reopensChannels: 'after-delay',
  declarations: null,
  shutdownTimeoutUs: 0,
  failsOnSecondCancel: false,
  answerTimeoutUs: null,
} as const;

const JAVA_CLOSE_TEXTS = {
  fin: 'connection error: java.io.EOFException',
  reset: 'connection error: java.net.SocketException: Connection reset',
  timeout: 'connection error: java.net.SocketException: Connection timed out',
};

const PHP_SOCKET_ERROR = 'Library error: a socket error occurred';

const javaConnection = {
  connectTimeoutUs: 60 * SECOND_US,
  // Each step of the handshake gets half of the library's 10 s, and a silent node fails the first.
  handshakeTimeoutUs: 5 * SECOND_US,
  negotiation: 'lower',
  // Reads time out every quarter of the heartbeat timeout, and the ninth in a row ends the connection.
  heartbeat: { silentIntervals: 9 / 4 },
  heartbeatRhythm: 'after_data',
  closeTexts: JAVA_CLOSE_TEXTS,
  heartbeatText: (seconds: number, host: string) =>
    `connection error: com.rabbitmq.client.MissedHeartbeatException: Heartbeat missing with heartbeat = ${seconds} seconds, for ${host}`,
  unknownConsumerText: () => 'connection error: java.lang.IllegalStateException: Unsolicited delivery',
  failsOnSecondCancel: false,
  answerTimeoutUs: null,
} as const;

const spring: Library = {
  ...javaConnection,
  name: 'spring',
  addresses: 'all-listed',
  firstAttemptOnly: false,
  reopensChannels: 'after-delay',
  declarations: { retries: 3, intervalUs: 5 * SECOND_US },
  shutdownTimeoutUs: 5 * SECOND_US,
};

/** Version 7.2.2, from its source. */
const dotnet: Library = {
  name: 'dotnet',
  connectTimeoutUs: 30 * SECOND_US,
  handshakeTimeoutUs: 10 * SECOND_US,
  addresses: 'all-shuffled',
  firstAttemptOnly: true,
  negotiation: 'lower',
  heartbeat: { missedChecks: 3, slackUs: 0 },
  reopensChannels: 'with-connection',
  repeatsRecoveryAfter: ['channel-error', 'timeout'],
  declarations: null,
  shutdownTimeoutUs: 0,
  closeTexts: {
    fin: 'System.IO.EndOfStreamException: Reached the end of the stream',
    reset: 'System.IO.IOException: Connection reset by peer',
    timeout: 'System.IO.IOException: Connection timed out',
  },
  heartbeatText: (seconds, host) => `Heartbeat missing with heartbeat == ${seconds} seconds, for ${host}`,
  unknownConsumerText: (tag) => `No consumer ${tag}`,
  failsOnSecondCancel: false,
  answerTimeoutUs: 20 * SECOND_US,
};

const amqplib: Library = {
  ...recoveredByApplication,
  name: 'amqplib',
  connectTimeoutUs: Infinity,
  handshakeTimeoutUs: null,
  addresses: 'one',
  negotiation: 'lower-or-off',
  heartbeat: { missedChecks: 2, slackUs: 0 },
  heartbeatRhythm: 'skipping',
  halfClosesOnTimeout: true,
  // The texts of Node.js.
  closeTexts: { fin: 'Unexpected close', reset: 'read ECONNRESET', timeout: 'read ETIMEDOUT' },
  heartbeatText: () => 'Heartbeat timeout',
  unknownConsumerText: (tag) => `Unknown consumer: ${tag}`,
  failsOnSecondCancel: true,
};

export const LIBRARIES: Readonly<Record<LibraryName, Library>> = {
  default: { ...amqplib, connectTimeoutUs: 4 * SECOND_US },
  amqplib,
  java: {
    ...javaConnection,
    name: 'java',
    addresses: 'all-shuffled',
    firstAttemptOnly: true,
    reopensChannels: 'with-connection',
    declarations: null,
    shutdownTimeoutUs: 0,
  },
  spring,
  // Spring AMQP shuffles the addresses since 3.0. Spring Boot switches the shuffling off.
  'spring-3': { ...spring, addresses: 'all-shuffled' },
  dotnet,
  // 7.0.0 to 7.2.1 take a request that timed out for one that the application cancelled.
  'dotnet-7.0': { ...dotnet, repeatsRecoveryAfter: ['channel-error'] },
  // MassTransit switches the client's automatic recovery off, and recovers by itself.
  masstransit: { ...dotnet, ...recoveredByApplication, name: 'masstransit', repeatsRecoveryAfter: [] },
  pika: {
    ...recoveredByApplication,
    name: 'pika',
    rule: CLI_23,
    connectTimeoutUs: 10 * SECOND_US,
    handshakeTimeoutUs: 15 * SECOND_US,
    addresses: 'all-listed',
    negotiation: 'client',
    heartbeat: { missedChecks: 1, slackUs: 5 * SECOND_US },
    blocksWhileProcessing: true,
    closeTexts: {
      fin: 'StreamLostError: Transport indicated EOF',
      reset: "StreamLostError: Stream connection lost: ConnectionResetError(104, 'Connection reset by peer')",
      timeout: "StreamLostError: Stream connection lost: TimeoutError(110, 'Connection timed out')",
    },
    heartbeatText: (seconds) =>
      `AMQPHeartbeatTimeout: No activity or too many missed heartbeats in the last ${seconds} seconds`,
    unknownConsumerText: (tag) => `Unexpected delivery: ${tag}`,
  },
  'aio-pika': {
    name: 'aio-pika',
    rule: CLI_33,
    connectTimeoutUs: Infinity,
    handshakeTimeoutUs: null,
    addresses: 'one',
    firstAttemptOnly: true,
    negotiation: 'client',
    heartbeat: { silentIntervals: 3 },
    reopensChannels: 'after-delay',
    declarations: null,
    shutdownTimeoutUs: 0,
    closeTexts: {
      fin: 'AMQPConnectionError: Server connection unexpectedly closed',
      reset: 'ConnectionResetError: [Errno 104] Connection reset by peer',
      timeout: 'TimeoutError: [Errno 110] Connection timed out',
    },
    heartbeatText: () => 'Server connection was stuck',
    unknownConsumerText: (tag) => `No consumer ${tag}`,
    failsOnSecondCancel: false,
    answerTimeoutUs: null,
  },
  bunny: {
    name: 'bunny',
    rule: CLI_24,
    connectTimeoutUs: 30 * SECOND_US,
    handshakeTimeoutUs: 30 * SECOND_US,
    addresses: 'shuffled-once',
    firstAttemptOnly: true,
    negotiation: 'lower-or-off',
    heartbeat: { silentIntervals: 2.2 },
    reopensChannels: 'never',
    declarations: null,
    shutdownTimeoutUs: 0,
    closeTexts: {
      fin: 'AMQ::Protocol::EmptyResponseError: Empty response received from the server.',
      reset: 'Errno::ECONNRESET: Connection reset by peer',
      timeout: 'Errno::ETIMEDOUT: Connection timed out',
    },
    heartbeatText: () => 'Timeout::Error: IO timeout when reading 7 bytes',
    unknownConsumerText: (tag) => `No consumer for tag ${tag}`,
    failsOnSecondCancel: false,
    answerTimeoutUs: null,
  },
  go: {
    ...recoveredByApplication,
    name: 'go',
    rule: CLI_25,
    connectTimeoutUs: 30 * SECOND_US,
    handshakeTimeoutUs: 30 * SECOND_US,
    addresses: 'one',
    negotiation: 'lower',
    heartbeat: { silentIntervals: 1.5 },
    heartbeatRhythm: 'after_data',
    closeTexts: {
      fin: 'Exception (501) Reason: "EOF"',
      reset: 'Exception (501) Reason: "read: connection reset by peer"',
      timeout: 'Exception (501) Reason: "read: connection timed out"',
    },
    heartbeatText: (_seconds, host) => `Exception (501) Reason: "read tcp ${host}: i/o timeout"`,
    unknownConsumerText: (tag) => `No consumer ${tag}`,
  },
  'py-amqp': {
    ...recoveredByApplication,
    name: 'py-amqp',
    connectTimeoutUs: 4 * SECOND_US,
    userTimeoutUs: SECOND_US,
    handshakeTimeoutUs: null,
    addresses: 'one',
    negotiation: 'lower-or-off',
    heartbeat: { silentIntervals: 2 },
    closeTexts: {
      fin: 'OSError: Server unexpectedly closed connection',
      reset: 'ConnectionResetError: [Errno 104] Connection reset by peer',
      timeout: 'TimeoutError: [Errno 110] Connection timed out',
    },
    heartbeatText: () => 'ConnectionForced: Too many heartbeats missed',
    unknownConsumerText: (tag) => `No consumer ${tag}`,
  },
  'php-amqp': {
    ...recoveredByApplication,
    name: 'php-amqp',
    connectTimeoutUs: 60 * SECOND_US,
    handshakeTimeoutUs: 12 * SECOND_US,
    addresses: 'one',
    negotiation: 'lower-or-off',
    heartbeat: { silentIntervals: 2 },
    blocksWhileProcessing: true,
    closeTexts: { fin: PHP_SOCKET_ERROR, reset: PHP_SOCKET_ERROR, timeout: PHP_SOCKET_ERROR },
    heartbeatText: () => 'Library error: heartbeat timeout, connection closed',
    unknownConsumerText: (tag) => `No consumer ${tag}`,
  },
};

/** The library of a client, with the application's own limit for connecting, if it sets one. Null: no limit. */
export function getLibrary(client: {
  readonly library?: LibraryName;
  readonly connectionTimeoutUs?: number | null;
}): Library {
  const { connectionTimeoutUs: timeoutUs } = client;
  const library = LIBRARIES[client.library ?? 'default'];
  if (timeoutUs === undefined) return library;
  return { ...library, connectTimeoutUs: timeoutUs ?? Infinity, handshakeTimeoutUs: null };
}

/** What a consumer waits for when it is told to stop: as the application says, or else as its library does. */
export function getShutdownPolicy(
  { shutdownTimeoutUs: timeoutUs }: Library,
  own?: ShutdownPolicy,
): ShutdownPolicy {
  return own ?? { mode: timeoutUs === 0 ? 'immediate' : 'finish_prefetched', timeoutUs };
}

/** The heartbeat timeout on which a client and the broker agree (CLI-2). */
export function negotiateHeartbeatUs(
  { negotiation }: Library,
  client: { readonly heartbeatUs: number; readonly acceptsServerHeartbeat?: boolean | undefined },
  serverUs: number,
): number {
  const { heartbeatUs: clientUs, acceptsServerHeartbeat } = client;
  if (acceptsServerHeartbeat) return serverUs;
  if (negotiation === 'client' || (clientUs === 0 && negotiation === 'lower-or-off')) return clientUs;
  return serverUs === 0 || clientUs === 0 ? Math.max(serverUs, clientUs) : Math.min(serverUs, clientUs);
}

/** True if a publisher connects only when it has something to send (CLI-12). */
export function connectsLazily(
  { disconnected }: MessageHandling,
  {
    buffer,
    messages,
    ratePerSecond,
  }: { readonly buffer?: unknown; readonly messages: number | null; readonly ratePerSecond: number | null },
): boolean {
  const connects = disconnected.kind === 'connects';
  return connects && buffer === undefined && messages === null && ratePerSecond !== null;
}
