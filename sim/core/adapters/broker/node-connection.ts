/** The client's end of a simulated AMQP connection, for a client that the scenario does not describe. */
import { Pid } from '../../../model/world/erlang/message.ts';
import type { DialFailure, Dialling, Internet } from '../../../model/world/network/dial.ts';
import type { CloseReason, TcpEnd } from '../../../model/world/network/tcp.ts';
import {
  AMQP_PORT,
  type ClientMethod,
  estimateWireBytes,
  type ServerMethod,
} from '../../../model/world/rabbitmq/broker/amqp/methods.ts';
import { BrokerSocket } from '../../../model/world/rabbitmq/broker/broker-socket.ts';
import { Connection } from '../../../model/world/rabbitmq/broker/connection.ts';
import { ClientRecorder } from './client-recorder.ts';
import { Heartbeats } from './heartbeats.ts';
import { identify } from './identify.ts';

/** The simulated machine on which all outside clients run. */
export const CLIENTS_HOST = 'client-applications';

/** The data that the operating systems on both sides buffer for a reader that does not read. */
const SOCKET_BUFFER_BYTES = 4_194_304;
const CONNECT_TIMEOUT_US = 127_000_000;
const CHATTER_US = 5_000_000;

/** Its methods are called while the clock advances, never from within `connect`. */
export interface ConnectionListener {
  /** The TCP connection is established. */
  opened(): void;
  failed(reason: DialFailure): void;
  received(method: ServerMethod): void;
  /** The connection was full, and has room again. */
  drained(): void;
  /** The node or the network has closed the connection. */
  closed(reason: CloseReason): void;
}

/** Carries methods unchanged, beginning with the protocol header. Until it is established, sending has no effect. */
export class NodeConnection {
  /** The run is judged only by what the client reports here. */
  readonly recorder: ClientRecorder;
  private readonly heartbeats: Heartbeats;
  private readonly dialling: Dialling;
  private end: TcpEnd | undefined;

  constructor(internet: Internet, node: string, from: 'outside' | 'node', listener: ConnectionListener) {
    const { simulation } = internet;
    this.recorder = new ClientRecorder(simulation.journal, node, () => this.end?.because ?? 0);
    this.heartbeats = new Heartbeats(simulation);
    this.dialling = internet.dial({
      from: internet.host(from === 'node' ? node : CLIENTS_HOST),
      to: node,
      port: AMQP_PORT,
      timeoutUs: CONNECT_TIMEOUT_US,
      options: {
        chatterIntervalUs: CHATTER_US,
        highWatermarkBytes: SOCKET_BUFFER_BYTES,
        lowWatermarkBytes: SOCKET_BUFFER_BYTES / 2,
      },
      opened: (end) => {
        this.end = end;
        end.owner = {
          receive: (payload) => listener.received(payload as ServerMethod),
          closed: (reason) => listener.closed(reason),
          drained: () => {
            this.heartbeats.resetTimeout();
            listener.drained();
          },
        };
        end.tellsHeartbeats = true;
        listener.opened();
      },
      failed: (reason) => listener.failed(reason),
    });
  }

  /** The `id` of this connection in the statistics of its node; undefined until it is established. */
  get id(): number | undefined {
    return this.end && identify(this.end);
  }

  /** True once the TCP connection was established, even if it has ended since. */
  get wasEstablished(): boolean {
    return this.end !== undefined;
  }

  /** True while the client should not send, because the node has not read what was sent. */
  get isFull(): boolean {
    return this.end?.isFull === true;
  }

  send(method: ClientMethod): void {
    this.end?.send(method, estimateWireBytes(method));
  }

  /** Says whether the client reads from its socket. While it does not, the node's output backs up. */
  setReading(reads: boolean): void {
    this.end?.stopReading(!reads);
  }

  /** From now on, the node times out an idle client, and `onHeartbeat` is called for each heartbeat of the node. */
  startHeartbeats(timeoutUs: number, onHeartbeat: () => void): void {
    if (this.end !== undefined) this.heartbeats.start(this.end, timeoutUs, onHeartbeat);
  }

  sendHeartbeat(): void {
    this.end?.heartbeat();
  }

  /** The client has written bytes, even if they do not complete a method. */
  noteActivity(): void {
    this.heartbeats.received(this.end);
  }

  /** The Erlang process whose answer the node's side of this channel is waiting for. */
  findAwaitedProcess(channel: number): { readonly name: string; readonly node: string } | undefined {
    const socket = this.end?.farEnd.owner;
    if (!(socket instanceof BrokerSocket && socket.reader instanceof Connection)) return undefined;
    const callee = socket.reader.livingChannels().find((each) => each.channel === channel)?.awaitedCallee;
    return callee && { name: callee instanceof Pid ? callee.process.name : callee.name, node: callee.node };
  }

  /** Sends a FIN to the node, but leaves the timers running. The caller still has to call `close`. */
  shutDown(): void {
    this.end?.close('fin');
  }

  /** Ends the connection with its timers, or the attempt to connect. `reset` drops data in flight. */
  close(how: 'fin' | 'reset'): void {
    this.heartbeats.stop();
    this.dialling.cancel();
    this.end?.close(how);
  }
}
