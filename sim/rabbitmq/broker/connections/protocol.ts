/**
 * A protocol that a node speaks with its clients. As in RabbitMQ, AMQP 0-9-1 belongs to the broker itself, and each
 * other protocol has its own process, in `protocols/`. All of them reach queues through `QueueClientProcess`.
 */
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { BrokerNode } from '../broker-node.ts';
import type { BrokerSocket } from './broker-socket.ts';
import type { Channel } from '../channels/channel.ts';
import type { QueueType } from '../queue-type.ts';

/** Stands in for `rabbit_direct`: the node's own links connect to this port, which no real listener can have. */
export const DIRECT_PORT = 0;

/** A socket that a listener has just accepted. */
export interface AcceptedSocket {
  readonly node: BrokerNode;
  readonly socket: BrokerSocket;
  /** The name for the connection's process. */
  readonly name: string;
  /** Must be called when the connection is gone. */
  readonly ended: (connection: ProtocolConnection) => void;
}

export interface Protocol {
  readonly port: number;
  /** For a protocol that shares the port of AMQP 0-9-1: the type of a client's first packet. */
  readonly header?: string;
  /** A queue type that comes with the protocol. */
  readonly queueType?: QueueType;
  accept(accepted: AcceptedSocket): ProtocolConnection;
  /** Called when the application stops, after the last connection has ended. */
  stop?(): void;
}

/** A client's connection of any protocol, as listeners, limits and operators see it. */
export interface ProtocolConnection extends Pick<ErlangProcess, 'alive' | 'shutdown'> {
  readonly vhost: string;
  readonly user: string | undefined;
  /** The broker itself serves this AMQP client, whose handshake is over. Autoheal counts only these (PAR-20). */
  readonly isRegistered: boolean;
  /** The client has been admitted to its virtual host. From then on the connection counts for limits. */
  readonly isAdmitted: boolean;
  /** A link of this node has connected without a listener (BRK-60). */
  readonly isDirect?: boolean;
  /** True if the connection stays open when its node is drained, because maintenance mode does not find it (A1-10). */
  readonly outlastsDrain?: boolean;
  readonly channelCount: number;
  /** Channels that are still alive, because they hang or have a backlog in their mailbox. */
  livingChannels(): readonly Channel[];
  /** Closes the connection for an operator. `because` is the record of the step, or `NO_RECORD`. */
  forceClose(explanation: string, because: RecordNumber): void;
  /** Records the messages that are lost when the VM dies at this instant, because its processes cannot clean up. */
  abandon(): void;
}
