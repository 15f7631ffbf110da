/** Lets the model's clients work through connections that the caller opens. */
import type { Journal } from '../../../kernel/journal.ts';
import type { Simulation } from '../../../kernel/virtual-clock.ts';
import type {
  ClientConnection,
  ClientContext,
  ConnectionOptions,
  ConnectionOwner,
} from '../../../clients/connection.ts';
import { Internet } from '../../../world/network/dial.ts';
import { Network, PERFECT_LINK } from '../../../world/network/network.ts';
import type { ClientMethod } from '../../../rabbitmq/broker/amqp/methods.ts';
import { createClusterLookup } from '../../../engine/run/link-settings.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { formatMessageId, type MessageNumbers, parseMessageId } from '../events/message-id.ts';

const ANSWER_TIMEOUT_US = 15_000_000;

/** Where and how a client connects. One without a `user` sets up or drains the cluster, and needs all permissions. */
export type ConnectionRequest = Pick<
  ConnectionOptions,
  | 'node'
  | 'user'
  | 'vhost'
  | 'library'
  | 'heartbeatUs'
  | 'acceptsServerHeartbeat'
  | 'frameMaxBytes'
  | 'consumerCancelNotify'
>;

/** A client's connection to a broker outside the simulator. It calls its owner only through `ClientLoop.input`. */
export interface ExternalConnection {
  readonly isOpen: boolean;
  /** Bytes that were sent but have not left the client yet. */
  readonly bytesWaiting: number;
  send(method: ClientMethod): void;
  /** Closes the connection gracefully. The owner is not notified. */
  close(): void;
  /** Ends the connection as if the client had been killed. The owner is not notified. */
  abort(): void;
  /** Lets no packet pass any more, so that the broker misses a following `abort`. */
  cutOff(): void;
}

export type OpenConnection = (request: ConnectionRequest, owner: ConnectionOwner) => ExternalConnection;

/** Translates between the numbers by which methods identify a message, and an id that can pass through a broker. */
export interface MessageIds {
  format(message: MessageNumbers): string;
  parse(id: string): MessageNumbers;
}

export function createMessageIds(journal: Journal): MessageIds {
  return {
    format: (message) => formatMessageId(journal, message),
    parse: (id) => parseMessageId(journal, id),
  };
}

export function createExternalContext(
  simulation: Simulation,
  { nodes, proxies }: Scenario,
  connect: OpenConnection,
): ClientContext {
  return {
    // Clients need hosts, although nothing travels on this network.
    internet: new Internet(simulation, new Network(simulation, () => PERFECT_LINK)),
    markRule: () => {},
    answerTimeoutUs: ANSWER_TIMEOUT_US,
    findCluster: createClusterLookup(nodes, proxies),
    connect: (options, owner) => toClientConnection(options.node, connect(options, owner)),
  };
}

/** Adds what only a simulated connection can do. An external one is never frozen, and shows no cause for a delay. */
function toClientConnection(node: string, connection: ExternalConnection): ClientConnection {
  return {
    node,
    heldUpEnd: undefined,
    get isOpen() {
      return connection.isOpen;
    },
    get bytesWaiting() {
      return connection.bytesWaiting;
    },
    send: (method) => connection.send(method),
    sendSmall: (method) => connection.send(method),
    close: () => connection.close(),
    abort: () => connection.abort(),
    cutOff: () => connection.cutOff(),
    freeze: () => {},
  };
}
