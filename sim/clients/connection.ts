/**
 * A connection as applications see it. They use the methods of AMQP 0-9-1 whatever their protocol: the connection of
 * another protocol translates publishes, deliveries and their settlements, and answers the rest by itself.
 */
import type { RecordNumber } from '../kernel/record-values.ts';
import type { Internet } from '../world/network/dial.ts';
import type { NetworkHost, TcpEnd } from '../world/network/tcp.ts';
import type { ChannelMethodFromServer, ClientMethod } from '../rabbitmq/broker/amqp/methods.ts';
import type { QueueId } from '../world/records/names.ts';
import { toQueueKey } from '../world/records/queue-key.ts';
import { toResourceName } from '../world/records/resource-name.ts';
import type { Library } from './library.ts';
import type { RequeuePacer } from './requeue-pacer.ts';

/** The surroundings that every client needs. */
export interface ClientContext {
  readonly internet: Internet;
  /** Marks a rule of the registry as used in this run. */
  readonly markRule: (rule: { readonly index: number }) => void;
  /** The time that a client with a single question waits for the answer. */
  readonly answerTimeoutUs: number;
  /** The key of the cluster to which a node or proxy belongs (`toQueueKey`). Absent if there is only one cluster. */
  readonly findCluster?: (host: string) => string;
  /** The node behind the name of a Service, for a new connection; other names stay. Absent: there is no Service. */
  readonly resolveEndpoint?: (name: string) => string;
  /** Absent: each rejection is sent at once. */
  readonly requeuePacer?: RequeuePacer;
  /** Opens a connection to a real node. Absent: connections are simulated. */
  readonly connect?: (options: ConnectionOptions, owner: ConnectionOwner) => ClientConnection;
}

/** The journal's number for a queue that is reached through this node or proxy. */
export function resolveQueueId(
  { internet, findCluster }: ClientContext,
  node: string,
  vhost: string,
  queue: string,
): QueueId {
  return internet.simulation.journal.intern(
    toQueueKey(findCluster?.(node) ?? '', toResourceName(vhost, queue)),
  );
}

/** The client to which a connection reports. */
export interface ConnectionOwner {
  connected(): void;
  /** The server refuses the connection with this text. `connectFailed` is called afterwards. */
  connectionRefused?(text: string, because?: RecordNumber): void;
  /** The proxy that has accepted the connection gets no answer from `server`. Only for journal records. */
  serverAwaited?(server: string, because: RecordNumber): void;
  /** The attempt to connect has failed. No further call follows. */
  connectFailed(text: string, because?: RecordNumber): void;
  /** A method has arrived on a channel. Methods come in the order in which the server wrote them. */
  channelMethod(method: ChannelMethodFromServer): void;
  blocked?(reason: string, because?: RecordNumber): void;
  /** A fault has silenced the connection. Only for citing settings for the record `wait`. */
  silenced?(wait: number): void;
  unblocked?(): void;
  roomMade?(): void;
  /** True if the library does not read now, and so misses that the broker closes its channel or connection. */
  missesClose?(because: RecordNumber): boolean;
  /** The connection has ended by itself. `code` is AMQP's reply code, or 0. `because`: the record of the cause. */
  connectionLost(code: number, text: string, because: RecordNumber): void;
}

export interface ConnectionOptions {
  readonly from: NetworkHost;
  readonly node: string;
  /** The proposed heartbeat. 0: no heartbeats or the server's value, depending on the library (CLI-2). */
  readonly heartbeatUs: number;
  /** The client proposes no heartbeat of its own, and accepts the server's instead of `heartbeatUs`. */
  readonly acceptsServerHeartbeat?: true;
  /** The largest frame that the client asks for. Absent: the broker's value. */
  readonly frameMaxBytes?: number | undefined;
  /** The user that logs in. Absent: a client that may do everything. */
  readonly user?: string;
  /** The client library. Absent: amqplib. */
  readonly library?: Library;
  /** The virtual host. Absent: the default one. */
  readonly vhost?: string;
  /** False if the client does not support `basic.cancel` from the broker. Absent: the client supports it. */
  readonly consumerCancelNotify?: false;
  /** Opens the connections of a client that speaks another protocol. Absent: it speaks AMQP 0-9-1. */
  readonly connector?: Connector;
}

export type Connector = (
  context: ClientContext,
  options: ConnectionOptions,
  owner: ConnectionOwner,
) => ClientConnection;

/** A connection as its owner uses it, simulated or real. */
export interface ClientConnection {
  readonly node: string;
  readonly isOpen: boolean;
  /** The number of written bytes that have not reached the server's host. */
  readonly bytesWaiting: number;
  /** The socket whose fault keeps answers away: this connection's own, or else one of the server's machine. */
  readonly heldUpEnd: TcpEnd | undefined;
  /** As negotiated; 0 if heartbeats are disabled. */
  readonly heartbeatUs?: number;
  /** The messages that the library itself keeps, unsent or unanswered. Absent: it keeps none. */
  readonly messagesHeld?: number;
  /** Leaves the socket unread, or reads it again. The kernel takes what fits into its buffer meanwhile. */
  stopReading?(stopped: boolean): void;
  /** True if the socket is full because the server does not read. The owner then gets `roomMade`. */
  awaitsRoom?(): boolean;
  /** Writes a method. If the connection has ended, the method is lost. */
  send(method: ClientMethod): void;
  /** Writes a method of the usual small size. A separate function, because every message needs it. */
  sendSmall(method: ClientMethod): void;
  /** Closes the connection in order. The owner gets no further calls. */
  close(): void;
  /**
   * Drops the connection without a word, as a killed process does. The owner gets no further calls. The kernel still
   * sends the written data. But if the process has left received data unread, the kernel sends a reset.
   */
  abort(because?: RecordNumber): void;
  /** Lets no packet of a real connection pass any more, so that the server misses its end. */
  cutOff?(): void;
  /** Freezes the client's process or lets it run again. Its kernel continues to answer TCP. */
  freeze(frozen: boolean): void;
}
