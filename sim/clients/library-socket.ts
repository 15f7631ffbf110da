/**
 * What the connections of all simulated client libraries share: dialling, the time limit of the handshake, freezing,
 * and abrupt ends. A subclass speaks the protocol.
 */
import { rulesByName } from '../catalog/rules/registry.ts';
import { Priority, type EventHandle, type Simulation } from '../kernel/virtual-clock.ts';
import { NO_RECORD, type RecordNumber } from '../kernel/record-values.ts';
import type { Dialling } from '../world/network/dial.ts';
import type { CloseReason, TcpEnd, TcpOwner } from '../world/network/tcp.ts';
import { CLIENT_SOCKET } from '../world/network/socket-buffer.ts';
import type { ClientContext, ConnectionOptions, ConnectionOwner } from './connection.ts';
import { announceWait, type MeasuredWaitEnd } from '../world/records/measured-waits.ts';
import { LIBRARIES, type Library } from './library.ts';

const { CLI_34 } = rulesByName;

/** The time after which Linux gives up a connection that nothing answers (`tcp_syn_retries`). */
export const KERNEL_CONNECT_TIMEOUT_US = 131_000_000;

type LibrarySocketState = 'dialling' | 'handshake' | 'open' | 'closing' | 'closed';

/** Where a protocol connects to, and how long a healthy side can be silent (0: it sends its pings one by one). */
interface SocketTarget {
  readonly port: number;
  readonly chatterIntervalUs: number;
}

export abstract class LibrarySocket<Received extends object> implements TcpOwner {
  readonly hasReceiveWindow = true;
  protected readonly simulation: Simulation;
  protected readonly library: Library;
  protected state: LibrarySocketState = 'dialling';
  protected end: TcpEnd | undefined;
  private readonly dialling: Dialling;
  private readonly dialledUs: number;
  private timer: EventHandle = 0;
  /** True while the action of the timer runs, which ends the connection if the server has been silent for too long. */
  private isTimerDue = false;
  /** Events that arrived while the client was frozen. Undefined while the client runs. */
  private inbox: (() => void)[] | undefined;

  constructor(
    protected readonly context: ClientContext,
    protected readonly options: ConnectionOptions,
    protected readonly owner: ConnectionOwner,
    { port, chatterIntervalUs }: SocketTarget,
  ) {
    this.simulation = context.internet.simulation;
    this.library = options.library ?? LIBRARIES.default;
    this.dialledUs = this.simulation.nowUs;
    const { connectTimeoutUs, userTimeoutUs } = this.library;
    if (connectTimeoutUs !== Infinity) this.rearm(connectTimeoutUs, () => this.giveUpConnecting());
    this.dialling = context.internet.dial({
      from: options.from,
      to: options.node,
      port,
      timeoutUs: Math.min(connectTimeoutUs + 1, KERNEL_CONNECT_TIMEOUT_US),
      options: { chatterIntervalUs, userTimeoutUs, ...CLIENT_SOCKET },
      opened: (end) => this.tcpOpened(end),
      failed: (failure) => {
        const code = failure === 'timeout' ? 'ETIMEDOUT' : 'ECONNREFUSED';
        this.whenAwake(() => this.failConnecting(`connect ${code} ${options.node}:${port}`));
      },
    });
  }

  /** Writes the first bytes of the handshake. */
  protected abstract greet(): void;
  protected abstract handle(received: Received): void;

  get node(): string {
    return this.options.node;
  }

  get isOpen(): boolean {
    return this.state === 'open';
  }

  get bytesWaiting(): number {
    return this.end?.bytesQueued ?? 0;
  }

  awaitsRoom(): boolean {
    return this.end?.awaitsRoom() === true;
  }

  stopReading(stopped: boolean): void {
    this.end?.readSlowly();
    this.end?.stopReading(stopped);
  }

  roomMade(): void {
    this.owner.roomMade?.();
  }

  get heldUpEnd(): TcpEnd | undefined {
    return this.because === NO_RECORD ? this.end?.remoteHost.heldUpEnd : this.end;
  }

  abort(because = NO_RECORD): void {
    if (this.state === 'closed') return;
    this.dialling.cancel();
    this.leave(this.inbox === undefined ? 'fin' : 'reset', because);
  }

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
    if (this.inbox === undefined) this.handle(payload as Received);
    else this.inbox.push(() => this.handle(payload as Received));
  }

  serverAwaited(server: string, because: RecordNumber): void {
    if (this.state === 'handshake') this.owner.serverAwaited?.(server, because);
  }

  silenced(wait: number): void {
    this.owner.silenced?.(wait);
  }

  closed(reason: CloseReason): void {
    if (reason === 'timeout' && this.library.userTimeoutUs !== undefined) this.context.markRule(CLI_34);
    this.whenAwake(() => this.peerGone(reason));
  }

  /** Ends the handshake and its time limit. The caller then notifies the owner. */
  protected opened(): void {
    this.announceAttempt('done');
    this.state = 'open';
    this.simulation.cancel(this.timer);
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
      this.greet();
    });
  }

  private giveUpConnecting(): void {
    if (this.state === 'dialling' || this.state === 'handshake') this.failConnecting('connect ETIMEDOUT');
  }

  protected failConnecting(text: string): void {
    if (this.state !== 'dialling' && this.state !== 'handshake') return;
    this.announceAttempt(this.isTimerDue ? 'timed_out' : 'abandoned');
    this.dialling.cancel();
    this.leave('fin');
    this.owner.connectFailed(text, this.because);
  }

  private announceAttempt(ending: MeasuredWaitEnd): void {
    const { from, node } = this.options;
    announceWait(this.simulation, this.dialledUs, ending, () => ({
      kind: 'connect',
      host: from.name,
      on: [node],
      client: from.name,
    }));
  }

  private peerGone(reason: CloseReason): void {
    const was = this.state;
    if (was === 'closed') return;
    if (was === 'handshake' || was === 'dialling')
      return this.failConnecting('Socket closed abruptly during opening handshake');
    this.leave('fin');
    if (was === 'open') this.owner.connectionLost(0, this.library.closeTexts[reason], this.because);
  }

  protected get because(): RecordNumber {
    return this.end?.because ?? NO_RECORD;
  }

  protected leave(how: 'fin' | 'reset', because = NO_RECORD): void {
    // The same timer also limits the handshakes that open and close a connection.
    if (this.end !== undefined) this.end.hasTimedOut = this.isTimerDue && this.state === 'open';
    this.state = 'closed';
    this.simulation.cancel(this.timer);
    this.end?.close(how, because || this.because);
    this.inbox = undefined;
  }

  /** Sets the connection's only timer. */
  protected rearm(delayUs: number, action: () => void): void {
    this.simulation.cancel(this.timer);
    this.timer = this.simulation.after(delayUs, Priority.timer, () =>
      this.whenAwake(() => {
        this.isTimerDue = true;
        action();
        this.isTimerDue = false;
      }),
    );
  }

  private whenAwake(action: () => void): void {
    if (this.inbox === undefined) action();
    else this.inbox.push(action);
  }
}
