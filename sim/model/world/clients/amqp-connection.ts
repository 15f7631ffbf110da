/**
 * The connection of a client library to a node, modelled after `amqplib`: dialling, handshake, heartbeats, and orderly
 * and abrupt ends. The owner of the connection handles the methods of channels.
 *
 * Heartbeats are not sent one by one. TCP is told how long a healthy side can be silent (`chatterIntervalUs`), and the
 * client only wakes up when it might have to give up. Not modelled: credentials, frames and TLS.
 */
import {
  AMQP_PORT,
  METHOD_BYTES,
  estimateWireBytes,
  type ChannelMethodFromServer,
  type ClientMethod,
  type ServerMethod,
} from '../rabbitmq/broker/amqp/methods.ts';
import { Priority, type EventHandle, type Simulation } from '../../kernel/simulation.ts';
import type { Dialling, Internet } from '../network/dial.ts';
import type { CloseReason, NetworkHost, TcpEnd, TcpOwner } from '../network/tcp.ts';
import { toQueueKey } from '../records/queue-key.ts';
import { toResourceName } from '../records/resource-name.ts';
import type { QueueId } from '../records/names.ts';
import { rulesByName } from '../../catalog/rules/registry.ts';
import { LIBRARIES, type Library, negotiateHeartbeatUs } from './library.ts';

/** The time that an orderly close waits for the server's answer. */
const CLOSE_TIMEOUT_US = 2_000_000;
/**
 * The bytes that the kernels at both ends of a connection hold for a client that does not read. Measured with a
 * consumer stopped by SIGSTOP: 3.5 MB of messages of 100 bytes, 4 to 7.6 MB of 1 kB, and 5.5 to 16 MB of 10 kB. The
 * values are higher if the consumer had been reading before, because buffers grow. Publishing clients are not
 * affected: they keep in memory the data that the kernel does not accept.
 */
const SOCKET_BUFFER_BYTES = 4_194_304;

const { CLI_2, CLI_3, CLI_26 } = rulesByName;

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
  connectionRefused?(text: string): void;
  /** The attempt to connect has failed. No further call follows. */
  connectFailed(text: string, because?: number): void;
  /** A method has arrived on a channel. Methods come in the order in which the server wrote them. */
  channelMethod(method: ChannelMethodFromServer): void;
  blocked?(reason: string, because?: number): void;
  /** A fault has silenced the connection. Only for citing settings for the record `wait`. */
  silenced?(wait: number): void;
  unblocked?(): void;
  /** The connection has ended by itself. `code` is AMQP's reply code, or 0. `because`: the record of the cause. */
  connectionLost(code: number, text: string, because: number): void;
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
}

/** A connection as its owner uses it, simulated or real. */
export type ClientConnection = Pick<
  AmqpConnection,
  'node' | 'isOpen' | 'bytesWaiting' | 'heldUpEnd' | 'send' | 'sendSmall' | 'close' | 'abort' | 'freeze'
> & { readonly heartbeatUs?: number };

export function connect(
  context: ClientContext,
  options: ConnectionOptions,
  owner: ConnectionOwner,
): ClientConnection {
  return context.connect?.(options, owner) ?? new AmqpConnection(context, options, owner);
}

type ClientConnectionState = 'dialling' | 'handshake' | 'open' | 'closing' | 'closed';

export class AmqpConnection implements TcpOwner {
  private readonly simulation: Simulation;
  private readonly library: Library;
  private state: ClientConnectionState = 'dialling';
  private readonly dialling: Dialling;
  private end: TcpEnd | undefined;
  private timer: EventHandle = 0;
  private openedAtUs = 0;
  private wroteAtUs = 0;
  /** As negotiated; 0 if heartbeats are disabled. */
  heartbeatUs = 0;
  /** Events that arrived while the client was frozen. Undefined while the client runs. */
  private inbox: (() => void)[] | undefined;

  constructor(
    private readonly context: ClientContext,
    private readonly options: ConnectionOptions,
    private readonly owner: ConnectionOwner,
  ) {
    this.simulation = context.internet.simulation;
    this.library = options.library ?? LIBRARIES.amqplib;
    const { connectTimeoutUs } = this.library;
    this.rearm(connectTimeoutUs, () => this.giveUpConnecting());
    this.dialling = context.internet.dial({
      from: options.from,
      to: options.node,
      port: AMQP_PORT,
      timeoutUs: connectTimeoutUs + 1,
      options: {
        chatterIntervalUs: Math.floor(options.heartbeatUs / 2),
        highWatermarkBytes: SOCKET_BUFFER_BYTES,
        lowWatermarkBytes: SOCKET_BUFFER_BYTES / 2,
      },
      opened: (end) => this.tcpOpened(end),
      failed: () =>
        this.whenAwake(() => this.failConnecting(`connect ECONNREFUSED ${options.node}:${AMQP_PORT}`)),
    });
  }

  get node(): string {
    return this.options.node;
  }

  get isOpen(): boolean {
    return this.state === 'open';
  }

  /** The number of written bytes that have not reached the server's host. */
  get bytesWaiting(): number {
    return this.end?.bytesWaiting ?? 0;
  }

  /** The socket whose fault keeps answers away: this connection's own, or else one of the server's machine. */
  get heldUpEnd(): TcpEnd | undefined {
    return this.because === 0 ? this.end?.remoteHost.heldUpEnd : this.end;
  }

  /** Writes a method. If the connection has ended, the method is lost. */
  send(method: ClientMethod): void {
    this.wroteAtUs = this.simulation.nowUs;
    this.end?.send(method, estimateWireBytes(method));
  }

  /** Writes a method of the usual small size. A separate function, because every message needs it. */
  sendSmall(method: ClientMethod): void {
    this.wroteAtUs = this.simulation.nowUs;
    this.end?.send(method, METHOD_BYTES);
  }

  /** Closes the connection in order. The owner gets no further calls. */
  close(): void {
    if (this.state === 'closed' || this.state === 'closing') return;
    if (this.state !== 'open') return this.abort();
    this.state = 'closing';
    this.send({ type: 'connection.close', code: 200, text: 'Goodbye' });
    this.rearm(CLOSE_TIMEOUT_US, () => this.leave('reset'));
  }

  /**
   * Drops the connection without a method, as a killed process does. The owner gets no further calls. The kernel still
   * sends the written data. But if the process has left received data unread, the kernel sends a reset.
   */
  abort(because = 0): void {
    if (this.state === 'closed') return;
    this.dialling.cancel();
    this.leave(this.inbox === undefined ? 'fin' : 'reset', because);
  }

  /** Freezes the client's process or lets it run again. Its kernel continues to answer TCP. */
  freeze(frozen: boolean): void {
    if (frozen) {
      this.inbox ??= [];
      return this.end?.mute(true);
    }
    const inbox = this.inbox;
    this.inbox = undefined;
    this.end?.mute(false);
    for (const action of inbox ?? []) action();
  }

  receive(payload: object): void {
    if (this.inbox === undefined) this.handle(payload as ServerMethod);
    else this.inbox.push(() => this.handle(payload as ServerMethod));
  }

  silenced(wait: number): void {
    this.owner.silenced?.(wait);
  }

  /** Heartbeats go out at every second check after the last write (CLI-26). */
  untilChatterUs(): number | undefined {
    if (this.library.skipsHeartbeatAfterWrite !== true || !this.isOpen) return undefined;
    this.context.markRule(CLI_26);
    const checkUs = Math.floor(this.heartbeatUs / 2);
    const checksBeforeWrite = Math.floor(Math.max(0, this.wroteAtUs - this.openedAtUs) / checkUs);
    const elapsedUs = this.simulation.nowUs - this.openedAtUs - checksBeforeWrite * checkUs;
    return 2 * checkUs - (elapsedUs % (2 * checkUs));
  }

  closed(reason: CloseReason): void {
    this.whenAwake(() => this.peerGone(reason));
  }

  private handle(method: ServerMethod): void {
    if (this.state === 'open') {
      if ('channel' in method) this.owner.channelMethod(method);
      else this.handleOpen(method);
    } else if (this.state === 'handshake') this.handshake(method);
    else if (
      this.state === 'closing' &&
      (method.type === 'connection.close-ok' || method.type === 'connection.close')
    ) {
      if (method.type === 'connection.close') this.send({ type: 'connection.close-ok' });
      this.leave('fin');
    }
  }

  private handleOpen(method: ServerMethod): void {
    if (method.type === 'connection.close') {
      this.send({ type: 'connection.close-ok' });
      this.leave('fin');
      this.owner.connectionLost(method.code, method.text, this.because || (method.because ?? 0));
    } else if (method.type === 'connection.blocked') this.owner.blocked?.(method.reason, method.because);
    else if (method.type === 'connection.unblocked') this.owner.unblocked?.();
  }

  private handshake(method: ServerMethod): void {
    const { user, vhost: virtualHost, frameMaxBytes, consumerCancelNotify = true } = this.options;
    if (method.type === 'connection.start')
      this.send({ type: 'connection.start-ok', user, consumerCancelNotify, connectionBlocked: true });
    else if (method.type === 'connection.tune') {
      const { channelMax } = method;
      const heartbeatUs = this.negotiated(method.heartbeatUs);
      this.heartbeatUs = heartbeatUs;
      this.end?.agreeOnChatter(Math.floor(heartbeatUs / 2));
      this.send({ type: 'connection.tune-ok', channelMax, heartbeatUs, frameMaxBytes });
      this.send({ type: 'connection.open', virtualHost });
    } else if (method.type === 'connection.open-ok') {
      this.state = 'open';
      this.simulation.cancel(this.timer);
      this.openedAtUs = this.simulation.nowUs;
      this.watchHeartbeats();
      this.owner.connected();
    } else if (method.type === 'connection.close') {
      this.send({ type: 'connection.close-ok' });
      this.owner.connectionRefused?.(method.text);
      this.failConnecting(method.text);
    }
  }

  private negotiated(serverUs: number): number {
    this.context.markRule(CLI_2);
    const { rule } = this.library;
    if (rule !== undefined) this.context.markRule(rule);
    return negotiateHeartbeatUs(this.library, this.options, serverUs);
  }

  /**
   * Waits for the heartbeat check at which the client would give up. Checks run at a fixed interval
   * after the connection has opened. The first check after the last byte still sees that byte. Later checks count as
   * missed.
   */
  private watchHeartbeats(): void {
    if (this.heartbeatUs === 0) return;
    this.rearm(this.giveUpAtUs() - this.simulation.nowUs, () => {
      if (this.state !== 'open') return;
      if (this.giveUpAtUs() > this.simulation.nowUs) return this.watchHeartbeats();
      this.context.markRule(CLI_3);
      this.leave('reset');
      const text = this.library.heartbeatText(Math.round(this.heartbeatUs / 1_000_000), this.node);
      this.owner.connectionLost(0, text, this.because);
    });
  }

  private giveUpAtUs(): number {
    const heardUs = Math.max(this.openedAtUs, this.end?.lastHeardUs() ?? 0);
    const { heartbeat } = this.library;
    if ('silentIntervals' in heartbeat)
      return heardUs + Math.ceil(heartbeat.silentIntervals * this.heartbeatUs);
    const intervalUs = this.heartbeatUs + heartbeat.slackUs;
    const checks = Math.floor((heardUs - this.openedAtUs) / intervalUs) + 1;
    return this.openedAtUs + (checks + heartbeat.missedChecks) * intervalUs;
  }

  private tcpOpened(end: TcpEnd): void {
    this.end = end;
    end.owner = this;
    if (this.inbox !== undefined) end.mute(true);
    this.whenAwake(() => {
      if (this.state !== 'dialling') return;
      this.state = 'handshake';
      const { handshakeTimeoutUs } = this.library;
      if (handshakeTimeoutUs !== null) this.rearm(handshakeTimeoutUs, () => this.giveUpConnecting());
      this.send({ type: 'protocol-header' });
    });
  }

  private giveUpConnecting(): void {
    if (this.state === 'dialling' || this.state === 'handshake') this.failConnecting('connect ETIMEDOUT');
  }

  private failConnecting(text: string): void {
    if (this.state !== 'dialling' && this.state !== 'handshake') return;
    this.dialling.cancel();
    this.leave('fin');
    this.owner.connectFailed(text, this.because);
  }

  private peerGone(reason: CloseReason): void {
    const was = this.state;
    if (was === 'closed') return;
    if (was === 'handshake' || was === 'dialling')
      return this.failConnecting('Socket closed abruptly during opening handshake');
    this.leave('fin');
    if (was === 'open') this.owner.connectionLost(0, this.library.closeTexts[reason], this.because);
  }

  private get because(): number {
    return this.end?.because ?? 0;
  }

  private leave(how: 'fin' | 'reset', because = 0): void {
    this.state = 'closed';
    this.simulation.cancel(this.timer);
    this.end?.close(how, because || this.because);
    this.inbox = undefined;
  }

  private rearm(delayUs: number, action: () => void): void {
    this.simulation.cancel(this.timer);
    this.timer = this.simulation.after(delayUs, Priority.timer, () => this.whenAwake(action));
  }

  private whenAwake(action: () => void): void {
    if (this.inbox === undefined) action();
    else this.inbox.push(action);
  }
}
