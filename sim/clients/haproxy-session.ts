/**
 * One connection through HAProxy. The client's connection is accepted at once, and a second one is opened to a server.
 * Data from one side is written to the other. When one side ends, the other is closed, too: in order if the server's
 * side has ended, and with a reset if the client's side was reset. If the proxy itself ends the session, it resets the
 * server's side (CLI-17, CLI-18), even after an orderly close of the client. The proxy passes bytes and heartbeats on
 * and knows nothing of the protocol. While one side takes no more data, it does not read the other (NET-31).
 *
 * Measured on HAProxy 2.6: after a refused connection, the proxy tries the same server again, `retries` times at
 * intervals of 1 s. With `option redispatch` it tries another server at once. After the last try the client's
 * connection is closed.
 */
import { estimateWireBytes, type ClientMethod, type ServerMethod } from '../rabbitmq/broker/amqp/methods.ts';
import { RingQueue } from '../kernel/ring-queue.ts';
import type { RecordNumber } from '../kernel/record-values.ts';
import type { Dialling, DialFailure } from '../world/network/dial.ts';
import { IdleLimit } from '../world/network/idle-limit.ts';
import { CLIENT_SOCKET } from '../world/network/socket-buffer.ts';
import type { CloseReason, TcpEnd } from '../world/network/tcp.ts';
import type { ProxyProcess, ProxyServer } from './haproxy.ts';
import { KERNEL_CONNECT_TIMEOUT_US } from './library-socket.ts';
import type { Packet } from '../rabbitmq/protocols/packet.ts';

/** The longest pause before the next try on a server that has refused; `timeout connect` may be shorter. */
const TURN_AROUND_US = 1_000_000;

export interface SessionLimits {
  /** The setting `timeout connect`. */
  readonly connectUs: number;
  /** The shorter one of `timeout client` and `timeout server`. A byte in either direction counts for both. */
  readonly idleUs: number;
  readonly retries: number;
  readonly redispatch: boolean;
}

export class ProxySession {
  server: ProxyServer | null = null;
  private back: TcpEnd | undefined;
  private dialling: Dialling | undefined;
  /** All that the idle timer holds. It runs for hours, and must not keep an ended session and its connections. */
  private readonly watched: { session: ProxySession | null } = { session: this };
  private retriesLeft: number;
  /** Payloads from the client that wait for the connection to a server. */
  private readonly waiting = new RingQueue<object>();
  private readonly idleLimit: IdleLimit;
  private clientWroteUs: number;
  private serverWroteUs = 0;
  private isOver = false;
  /** True if the client has closed normally while a fault held up its data on the way to the server. */
  private isHalfClosed = false;
  /** The server that was last reported to the client as not answering, so that each is reported once. */
  private awaited: ProxyServer | null = null;

  constructor(
    private readonly proxy: ProxyProcess,
    private readonly limits: SessionLimits,
    readonly front: TcpEnd,
    private readonly port: number,
  ) {
    this.retriesLeft = limits.retries;
    this.clientWroteUs = proxy.nowUs;
    this.idleLimit = front.idleLimit = new IdleLimit(limits.idleUs, proxy.nowUs);
    this.own(front, (payload) => this.toServer(payload));
  }

  get client(): string {
    return this.front.remoteHost.name;
  }

  /** True if the client has left, and the server has yet to receive some of its data. */
  get isDelivering(): boolean {
    return this.isHalfClosed && this.back!.bytesWaiting > 0;
  }

  begin(): void {
    if (this.limits.idleUs < Infinity) this.watchIdleness(this.limits.idleUs);
    this.assign(null);
  }

  /**
   * The proxy itself ends the session, because of the record `decision`. It resets the server's side, which discards
   * what the server has not received.
   */
  shutDown(decision: RecordNumber): void {
    if (this.isOver) return this.discardRest(decision);
    const { front, back } = this;
    // No discard is recorded if the server has no power, because that data is lost with or without the reset.
    const discards = back !== undefined && back.bytesWaiting > 0 && back.remoteHost.powered;
    const because = discards ? this.proxy.discarded(this, decision) : decision;
    front.close('fin', because);
    back?.close('reset', because);
    this.end('fin', 'reset');
  }

  private discardRest(decision: RecordNumber): void {
    if (!this.isDelivering) return;
    this.isHalfClosed = false;
    this.back!.resetAfterClose(this.proxy.discarded(this, decision));
  }

  /** Ends the session with the proxy's process. The kernel closes both sides, with a reset if bytes are unread. */
  abandon(because: RecordNumber): void {
    for (const end of [this.front, this.back]) end?.close(end.hasUnreadData ? 'reset' : 'fin', because);
    this.isOver = true;
    this.watched.session = null;
    this.dialling?.cancel();
  }

  /** Stops or resumes reading on both sides, when the proxy's process is frozen or runs again. */
  mute(muted: boolean): void {
    this.front.mute(muted);
    this.back?.mute(muted);
  }

  // --- finding a server ----------------------------------------------------------------------------------------

  private assign(avoid: ProxyServer | null): void {
    const server = this.proxy.choose(avoid);
    this.leaveServer();
    if (server === null) return this.turnAway(this.proxy.describeNoServer());
    this.server = server;
    server.sessions += 1;
    this.connect(server);
  }

  private connect(server: ProxyServer): void {
    if (this.isOver) return;
    this.dialling = this.proxy.dial({
      to: server.name,
      port: this.port,
      timeoutUs: Math.min(this.limits.connectUs, KERNEL_CONNECT_TIMEOUT_US),
      options: { chatterIntervalUs: this.front.chatterIntervalUs, ...CLIENT_SOCKET },
      opened: (end) => this.connected(end),
      failed: (reason) => this.proxy.whenAwake(() => this.refused(server, reason)),
    });
    this.reportSilentServer();
  }

  /** Records that the server does not answer, once a client has begun its handshake. The record explains its wait. */
  private reportSilentServer(): void {
    const { server } = this;
    if (this.waiting.length === 0 || this.dialling?.isUnanswered !== true || server === this.awaited) return;
    this.awaited = server;
    this.front.farEnd.owner.serverAwaited?.(server!.name, this.proxy.awaited(server!));
  }

  private refused(server: ProxyServer, reason: DialFailure): void {
    if (this.isOver) return;
    if (this.retriesLeft === 0)
      return this.turnAway(`${server.name}: ${reason === 'refused' ? 'connection refused' : 'timeout'}`);
    this.retriesLeft -= 1;
    if (this.limits.redispatch && this.proxy.hasOthers()) this.assign(server);
    else if (reason === 'timeout') this.connect(server);
    else {
      const pauseUs = Math.min(TURN_AROUND_US, this.limits.connectUs);
      this.proxy.after(pauseUs, () => this.connect(server));
    }
  }

  private connected(back: TcpEnd): void {
    this.own(back, (payload) => this.toClient(payload));
    if (this.isOver) return back.close('reset');
    this.back = back;
    if (!this.proxy.isAwake) back.mute(true);
    this.front.relay(back);
    this.proxy.whenAwake(() => {
      if (this.isOver) return;
      this.proxy.established(this);
      for (let payload = this.waiting.shift(); payload !== undefined; payload = this.waiting.shift())
        this.toServer(payload);
    });
  }

  private turnAway(reason: string): void {
    this.shutDown(this.proxy.turnedAway(this, reason));
  }

  // --- passing on ----------------------------------------------------------------------------------------------

  private own(end: TcpEnd, read: (payload: object) => void): void {
    end.owner = {
      hasReceiveWindow: true,
      receive: (payload) => {
        if (this.proxy.isAwake) return read(payload);
        this.proxy.whenAwake(() => {
          if (!this.isOver) read(payload);
        });
      },
      drained: () => this.back?.stopReading(this.front.isFull),
      roomMade: () => this.front.stopReading(false),
      closed: (reason) => this.proxy.whenAwake(() => this.sideEnded(end, reason)),
    };
  }

  private toServer(payload: object): void {
    this.clientWroteUs = this.proxy.nowUs;
    this.idleLimit.noteData(this.proxy.nowUs);
    if (this.back === undefined) {
      this.waiting.push(payload);
      return this.reportSilentServer();
    }
    this.back.send(payload, measurePayload(payload));
    if (this.back.awaitsRoom()) this.front.stopReading(true);
  }

  private toClient(payload: object): void {
    this.serverWroteUs = this.proxy.nowUs;
    this.idleLimit.noteData(this.proxy.nowUs);
    this.front.send(payload, measurePayload(payload));
    if (this.front.isFull) this.back!.stopReading(true);
  }

  // --- its end -------------------------------------------------------------------------------------------------

  private sideEnded(side: TcpEnd, reason: CloseReason): void {
    const { front, back } = this;
    if (this.isOver) return;
    const isHeldUp = back !== undefined && back.bytesWaiting > 0 && back.isHeldUp && back.remoteHost.powered;
    this.isHalfClosed = side === front && reason === 'fin' && isHeldUp;
    this.end('fin', side === front && reason !== 'fin' ? 'reset' : 'fin');
  }

  private end(front: 'fin' | 'reset', back: 'fin' | 'reset'): void {
    if (this.isOver) return;
    this.isOver = true;
    this.dialling?.cancel();
    this.front.close(front);
    this.back?.close(back);
    const { server } = this;
    this.leaveServer();
    if (this.isHalfClosed) this.server = server;
    else this.watched.session = null;
    this.proxy.ended(this);
  }

  private leaveServer(): void {
    if (this.server !== null) this.server.sessions -= 1;
    this.server = null;
  }

  /** Closes the connection when no byte has passed for the time of `timeout client` or `timeout server` (CLI-18). */
  private watchIdleness(limitUs: number): void {
    if (this.isOver && !this.isDelivering) return;
    const leftUs = this.lastActiveUs(limitUs) + limitUs - this.proxy.nowUs;
    if (leftUs <= 0) return this.shutDown(this.proxy.cutForIdleness(this));
    const { watched } = this;
    this.proxy.after(leftUs, () => watched.session?.watchIdleness(limitUs));
  }

  /** The time of the latest byte. A heartbeat that is due just when the limit ends comes too late. */
  private lastActiveUs(limitUs: number): number {
    const { front, back, clientWroteUs, serverWroteUs } = this;
    const dataUs = this.idleLimit.lastDataUs;
    if (back === undefined || front.chatterIntervalUs >= limitUs) return dataUs;
    return Math.max(
      dataUs,
      front.findLastHeartbeatUs(clientWroteUs),
      back.findLastHeartbeatUs(serverWroteUs),
    );
  }
}

function measurePayload(payload: object): number {
  return (payload as Packet).message?.wireBytes ?? estimateWireBytes(payload as ClientMethod | ServerMethod);
}
