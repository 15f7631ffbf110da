/** What the connections of real clients have in common, whatever their protocol. */
import type { BasicMessage } from '../../../rabbitmq/broker/amqp/basic-message.ts';
import type { BasicPublish } from '../../../rabbitmq/broker/amqp/message-methods.ts';
import type { BrokerCluster } from '../../adapters/broker/broker-cluster.ts';
import type { ClientRecorder } from '../../adapters/broker/client-recorder.ts';
import type { ConnectionListener, NodeConnection } from '../../adapters/broker/node-connection.ts';
import type { SimulatedNode } from '../../adapters/broker/simulated-node.ts';
import { DEFAULT_VHOST } from '../../../world/records/resource-name.ts';
import type { ObservedClientState } from '../../../world/records/observation.ts';
import { type ClientSocket, SocketOutput } from './client-socket.ts';
import type { NegotiationHost } from './negotiation.ts';

/** The reason in the record of a lost connection that the application has closed itself. */
export const CLOSED_BY_APPLICATION = 'the application closed its socket';
export const CLOSED_BY_NODE = 'Socket closed unexpectedly';

/** What a connection needs of the cluster that owns it. */
export interface GatewayHost extends NegotiationHost {
  readonly broker: BrokerCluster;
  readonly nowUs: number;
  /** The clients' time at the engine's time 0, in seconds since 1970. */
  readonly epochSeconds: number;
  readonly maxMessageBytes: number;
  /** Called with each message that a client gets, and the key of its queue. */
  readonly onDelivery: ((queueKey: string, message: BasicMessage) => void) | undefined;
  /** Called with each message that a client publishes over AMQP 0-9-1. */
  readonly onPublish?: ((connection: ClientGateway, message: BasicPublish) => void) | undefined;
  /** Asks for a call of the connection's `flush` after this turn of the engine. */
  hasOutput(connection: ClientGateway): void;
  /** Forgets a connection that is over. Its last output is still flushed. */
  ended(connection: ClientGateway): void;
}

/** A request of the client that the broker has not answered yet. */
export interface OpenRequest {
  /** The name of the method or packet. */
  readonly method: string;
  readonly queue?: string | undefined;
  readonly sinceUs: number;
}

/** `channel` is 0 for what belongs to the connection itself. */
export type OfChannel<Item> = Item & { readonly channel: number };

export interface ConsumedQueue {
  readonly queue: string;
  readonly queueKey: string;
  readonly noAck: boolean;
}

/** Links the socket of a real client with the client's end of a simulated TCP connection to a node. */
export abstract class ClientGateway {
  vhost = DEFAULT_VHOST;
  isBlocked = false;
  readonly connectedUs: number;
  readonly traffic = { receivedBytes: 0, sentBytes: 0 };
  protected readonly target: SimulatedNode;
  protected readonly output: SocketOutput;

  /** The simulated connection to the node. */
  abstract readonly link: NodeConnection<never>;
  /** True for a connection of the node's own management plugin. Its opening and closing are not journalled. */
  abstract readonly isPlugin: boolean;
  /** As the HTTP API names it. */
  abstract readonly protocol: string;
  /** Empty until the client has introduced itself. */
  abstract readonly name: string;
  abstract readonly user: string;
  abstract readonly clientProperties: Readonly<Record<string, unknown>>;
  abstract readonly heartbeatUs: number;
  abstract readonly channelCount: number;
  abstract readonly isOpen: boolean;
  /** The client's state, as observations name states. */
  abstract readonly clientState: ObservedClientState;

  constructor(
    protected readonly cluster: GatewayHost,
    readonly number: number,
    readonly node: string,
    protected readonly socket: ClientSocket,
  ) {
    this.target = cluster.broker.node(node);
    this.connectedUs = cluster.nowUs;
    this.output = new SocketOutput(socket);
  }

  abstract listConsumers(): readonly OfChannel<ConsumedQueue>[];
  /** The oldest unanswered request of the connection, and of each of its channels. */
  abstract listOpenRequests(): readonly OfChannel<OpenRequest>[];
  abstract closedByClient(): void;
  abstract closedByOperator(reason: string): void;
  /** The run ends. What the client has sent is still carried out. */
  abstract closedByCluster(): void;
  protected abstract closedByNode(how: 'end' | 'reset'): void;
  /** Handles what the client has sent, unless it has to wait. */
  protected abstract readInbox(): void;

  protected createListener<Received>(received: (payload: Received) => void): ConnectionListener<Received> {
    const { socket } = this;
    return {
      opened: () => {
        socket.opened?.();
        this.readInbox();
      },
      failed: (reason) => {
        socket.failed?.(reason);
        this.closedByNode('reset');
      },
      received,
      drained: () => socket.read(true),
      closed: (reason) => this.closedByNode(reason === 'fin' ? 'end' : 'reset'),
    };
  }

  get recorder(): ClientRecorder {
    return this.link.recorder;
  }

  get nowUs(): number {
    return this.cluster.nowUs;
  }

  clientReads(reads: boolean): void {
    this.link.setReading(reads);
  }

  /** Sends the waiting output, and ends the socket if the connection is over. */
  flush(): void {
    this.traffic.sentBytes += this.output.flush();
  }

  write(...bytes: readonly Buffer[]): void {
    this.output.add(bytes);
    this.hasOutput();
  }

  /** Announces output: the cluster will soon call `flush`. */
  hasOutput(): void {
    this.cluster.hasOutput(this);
  }

  /** The simulator's name for a queue in the connection's virtual host. */
  getQueueKey(queue: string): string {
    return this.target.getQueueKey(this.vhost, queue);
  }

  reportPublish(message: BasicPublish): void {
    this.cluster.onPublish?.(this, message);
  }

  delivers(queueKey: string, message: BasicMessage): void {
    this.cluster.onDelivery?.(queueKey, message);
  }
}
