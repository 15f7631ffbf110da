/** The client's end of a simulated connection, for a client that the scenario does not describe. */
import { NO_RECORD } from '../../../kernel/record-values.ts';
import { Pid } from '../../../world/erlang/message.ts';
import type { DialFailure, Dialling, Internet } from '../../../world/network/dial.ts';
import type { CloseReason, TcpEnd } from '../../../world/network/tcp.ts';
import { AMQP_PORT, type ClientMethod, estimateWireBytes } from '../../../rabbitmq/broker/amqp/methods.ts';
import { BrokerSocket } from '../../../rabbitmq/broker/connections/broker-socket.ts';
import { Connection } from '../../../rabbitmq/broker/connections/connection.ts';
import type { PacketFromMqttClient } from '../../../rabbitmq/protocols/mqtt/packets.ts';
import { measurePacket } from '../../../rabbitmq/protocols/packet.ts';
import { PROTOCOL_PORTS } from '../../../world/records/protocols.ts';
import { ClientRecorder } from './client-recorder.ts';
import { Heartbeats } from './heartbeats.ts';
import { identify } from './identify.ts';

/** The simulated machine on which all outside clients run. */
export const CLIENTS_HOST = 'client-applications';

/** The data that the operating systems on both sides buffer for a reader that does not read. */
const SOCKET_BUFFER_BYTES = 4_194_304;
const CONNECT_TIMEOUT_US = 127_000_000;

export const MQTT_PORT = PROTOCOL_PORTS.mqtt;

/** How a protocol uses TCP. */
interface WireProtocol<Sent> {
  readonly port: number;
  /** The interval of heartbeats that are not sent one by one. 0: there are none. */
  readonly chatterIntervalUs: number;
  measure(payload: Sent): number;
}

export const AMQP_WIRE: WireProtocol<ClientMethod> = {
  port: AMQP_PORT,
  chatterIntervalUs: 5_000_000,
  measure: estimateWireBytes,
};
export const MQTT_WIRE: WireProtocol<PacketFromMqttClient> = {
  port: MQTT_PORT,
  chatterIntervalUs: 0,
  measure: measurePacket,
};

/** Its methods are called while the clock advances, never from within `connect`. */
export interface ConnectionListener<Received> {
  /** The TCP connection is established. */
  opened(): void;
  failed(reason: DialFailure): void;
  received(payload: Received): void;
  /** The connection was full, and has room again. */
  drained(): void;
  /** The node or the network has closed the connection. */
  closed(reason: CloseReason): void;
}

/** Carries the methods or packets of a protocol unchanged. Until it is established, sending has no effect. */
export class NodeConnection<Sent extends object> {
  /** The run is judged only by what the client reports here. */
  readonly recorder: ClientRecorder;
  private readonly simulation: Internet['simulation'];
  private readonly heartbeats: Heartbeats;
  private readonly dialling: Dialling;
  private end: TcpEnd | undefined;

  constructor(
    internet: Internet,
    node: string,
    from: 'outside' | 'node',
    private readonly wire: WireProtocol<Sent>,
    listener: ConnectionListener<never>,
  ) {
    const { simulation } = internet;
    this.recorder = new ClientRecorder(simulation.journal, node, () => this.end?.because ?? NO_RECORD);
    this.simulation = simulation;
    this.heartbeats = new Heartbeats(simulation);
    this.dialling = internet.dial({
      from: internet.host(from === 'node' ? node : CLIENTS_HOST),
      to: node,
      port: wire.port,
      timeoutUs: CONNECT_TIMEOUT_US,
      options: {
        chatterIntervalUs: wire.chatterIntervalUs,
        highWatermarkBytes: SOCKET_BUFFER_BYTES,
        lowWatermarkBytes: SOCKET_BUFFER_BYTES / 2,
      },
      opened: (end) => {
        this.end = end;
        end.owner = {
          receive: (payload) => listener.received(payload as never),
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

  get port(): number {
    return this.wire.port;
  }

  send(payload: Sent): void {
    this.end?.send(payload, this.wire.measure(payload));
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

  /** For a protocol without heartbeats: the client has written bytes, and counts as silent until the next call. */
  noteLastActivity(): void {
    this.end?.silentSince(null);
    this.end?.silentSince(this.simulation.nowUs);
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
