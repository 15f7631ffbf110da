/**
 * The Erlang client of shovels and federation links (`amqp_connection` over the network, merged with the processes of
 * its channels). The client connects from its VM, does the handshake, watches heartbeats, and passes the broker's
 * methods on channels to its owner, in order. The client and its owner are linked: if one dies, the other dies, too.
 *
 * RabbitMQ connects without TCP for `amqp://` and for the downstream side of federation (BRK-60). Here such a direct
 * connection goes to a port of its own over a perfect link, and has no heartbeats.
 */
import {
  AMQP_PORT,
  estimateWireBytes,
  METHOD_BYTES,
  type ChannelMethodFromServer,
  type ClientMethod,
  type ServerMethod,
} from '../../broker/amqp/methods.ts';
import type { AmqpUri } from '../../broker/amqp/uri.ts';
import { BrokerSocket, type SocketReader } from '../../broker/connections/broker-socket.ts';
import { INITIAL_CREDIT } from '../../broker/channel-messages.ts';
import { DIRECT_PORT } from '../../broker/connections/protocol.ts';
import { HeartbeatMonitor } from '../../broker/connections/heartbeat-monitor.ts';
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { ExitReason, Message, Pid } from '../../../world/erlang/message.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { Priority, type EventHandle } from '../../../kernel/virtual-clock.ts';
import type { Dialling } from '../../../world/network/dial.ts';
import { CLIENT_SOCKET } from '../../../world/network/socket-buffer.ts';
import type { CloseReason, TcpEnd } from '../../../world/network/tcp.ts';
import { SECOND_US } from '../../../time.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { NO_RECORD } from '../../../kernel/record-values.ts';

const { BRK_93 } = rulesByName;

/** The time limit for an orderly close. After this time the socket is dropped. */
const CLOSE_TIMEOUT_US = 10_000_000;
/** The client's time limit for a call to a channel. */
const CALL_TIMEOUT_US = 70_000_000;
/** The time limit for each step of the handshake. `connection_timeout` limits only the TCP connect. */
const HANDSHAKE_TIMEOUT_US = 60_000_000;
const US_PER_MS = 1_000;
/** The most publishes that credit flow lets wait for a full socket: the credit of the channel and of its writer. */
const CREDIT = 2 * INITIAL_CREDIT;

/** Message from the connection to its owner: the handshake is complete. */
export interface Connected extends Message {
  readonly type: 'connected';
  readonly connection: Pid;
}

/** Message from the connection to its owner: the connection has ended, before or after it was open. */
export interface Disconnected extends Message {
  readonly type: 'disconnected';
  readonly connection: Pid;
  /** The reason in the words of RabbitMQ's log: `econnrefused`, `heartbeat_timeout`, `socket_closed_unexpectedly` */
  readonly reason: string;
}

/** Message from the connection to its owner: an alarm has cleared, or the connection has credit again. */
const UNBLOCKED: Message<'unblocked'> = { type: 'unblocked' };

/** What makes a link stop publishing on a connection (BRK-85). */
export interface LinkFlowControl {
  readonly heedsAlarms: boolean;
  readonly needsCredit: boolean;
}

export type FromLinkConnection = Connected | Disconnected | typeof UNBLOCKED | ChannelMethodFromServer;

const STEPS = ['connection.start', 'connection.tune', 'connection.open-ok'] as const;

export class LinkConnection extends ErlangProcess implements SocketReader {
  private readonly owner: Pid<FromLinkConnection>;
  private readonly dialling: Dialling;
  private socket: BrokerSocket | undefined;
  private heartbeat: HeartbeatMonitor | undefined;
  private timer: EventHandle = 0;
  private step = 0;
  private hasAlarm = false;
  private credit = CREDIT;
  private readonly openChannels = new Set<number>();
  private state: 'connecting' | 'open' | 'closing_channel' | 'closing' | 'closed' = 'connecting';

  /** Begins to connect for `owner`, a process of the same VM. */
  constructor(
    vm: Vm,
    owner: ErlangProcess<FromLinkConnection>,
    private readonly uri: AmqpUri,
    name: string,
    private readonly flowControl?: LinkFlowControl,
  ) {
    super(vm, name);
    this.owner = owner.pid;
    this.link(owner.pid);
    const timeoutUs = uri.connectionTimeoutMs * US_PER_MS;
    this.setTimer(timeoutUs, () => this.leave('etimedout', 'reset'));
    const chatterIntervalUs = Math.floor((uri.heartbeatS * SECOND_US) / 2);
    this.dialling = vm.internet.dial({
      from: vm.machine,
      to: uri.host ?? vm.node,
      port: uri.isDirect ? DIRECT_PORT : AMQP_PORT,
      timeoutUs: timeoutUs + 1,
      options: { chatterIntervalUs, ...CLIENT_SOCKET },
      opened: (end) => this.opened(end),
      failed: () => vm.whenRunning(() => this.refused()),
    });
  }

  private refused(): void {
    this.deliverUrgent(() => this.leave('econnrefused', 'reset'));
  }

  get isOpen(): boolean {
    return this.state === 'open';
  }

  get isBlocked(): boolean {
    return this.hasAlarm || this.credit <= 0;
  }

  /** Sends a method. A closed connection drops the method. */
  write(method: ClientMethod): void {
    if (this.flowControl?.needsCredit && this.socket?.end.isFull) this.credit -= 1;
    this.socket?.end.send(method, estimateWireBytes(method));
  }

  /** Sends a method of the usual small size, without calculating its size. */
  writeSmall(method: ClientMethod): void {
    this.socket?.end.send(method, METHOD_BYTES);
  }

  /** Closes a channel, and the connection once the broker has answered or the call has timed out. */
  closeAfterChannel(channel: number): void {
    if (this.state === 'closing_channel') return;
    if (this.state !== 'open' || !this.openChannels.has(channel)) return this.close();
    this.vm.markRule(BRK_93);
    this.state = 'closing_channel';
    this.write({ type: 'channel.close', channel, code: 200, text: 'Goodbye' });
    this.setTimer(CALL_TIMEOUT_US, () => this.close());
  }

  /** Closes the connection in order. When the broker has answered, the owner gets `Disconnected`. */
  close(): void {
    if (this.state === 'closed' || this.state === 'closing') return;
    if (this.state === 'connecting') return this.leave('normal', 'reset');
    this.state = 'closing';
    this.heartbeat?.pause();
    this.write({ type: 'connection.close', code: 200, text: 'Goodbye' });
    this.setTimer(CLOSE_TIMEOUT_US, () => this.leave('normal', 'fin'));
  }

  // --- the socket -------------------------------------------------------------------------------------------

  private opened(end: TcpEnd): void {
    if (!this.alive) return end.close('reset');
    this.socket = new BrokerSocket(this.vm, end);
    this.socket.reader = this;
    this.awaitHandshakeStep();
    if (this.vm.isFrozen) end.mute(true);
    this.vm.whenRunning(() => this.write({ type: 'protocol-header' }));
  }

  read(payload: object): void {
    if (!this.alive) return;
    const method = payload as ServerMethod;
    if ('channel' in method) this.readOnChannel(method);
    else if (method.type === 'connection.close') {
      this.write({ type: 'connection.close-ok' });
      this.leave(`server_initiated_close ${method.code}`, 'fin', method.because);
    } else if (this.state === 'connecting') this.shakeHands(method);
    else if (method.type === 'connection.blocked') this.hasAlarm = true;
    else if (method.type === 'connection.unblocked') {
      this.hasAlarm = false;
      this.send(this.owner, UNBLOCKED);
    } else if (method.type === 'connection.close-ok' && this.state === 'closing') this.leave('normal', 'fin');
  }

  private readOnChannel(method: ChannelMethodFromServer): void {
    const isEnd = method.type === 'channel.close' || method.type === 'channel.close-ok';
    if (isEnd) this.openChannels.delete(method.channel);
    else if (method.type === 'channel.open-ok') this.openChannels.add(method.channel);
    if (this.state === 'open') this.send(this.owner, method);
    else if (this.state === 'closing_channel' && isEnd) this.close();
  }

  socketDrained(): void {
    if (this.alive && this.credit <= 0) this.send(this.owner, UNBLOCKED);
    this.credit = CREDIT;
  }

  socketClosed(reason: CloseReason): void {
    if (!this.alive) return;
    const died = reason === 'timeout' ? 'etimedout' : 'socket_closed_unexpectedly';
    this.leave(this.state === 'closing' ? 'normal' : died, 'fin');
  }

  private awaitHandshakeStep(): void {
    this.setTimer(HANDSHAKE_TIMEOUT_US, () => this.leave('etimedout', 'reset'));
  }

  private shakeHands(method: ServerMethod): void {
    if (method.type !== STEPS[this.step]) return;
    this.step += 1;
    this.awaitHandshakeStep();
    if (method.type === 'connection.start') {
      const { user } = this.uri;
      this.write({
        type: 'connection.start-ok',
        ...(user !== undefined && { user }),
        consumerCancelNotify: true,
        connectionBlocked: this.flowControl?.heedsAlarms === true,
        ...(this.uri.isDirect === true && { isDirect: true as const }),
      });
    } else if (method.type === 'connection.tune') {
      const ownUs = this.uri.heartbeatS * SECOND_US;
      const serverUs = method.heartbeatUs;
      const negotiatedUs =
        ownUs === 0 || serverUs === 0 ? Math.max(ownUs, serverUs) : Math.min(ownUs, serverUs);
      const heartbeatUs = this.uri.isDirect ? 0 : negotiatedUs;
      this.write({ type: 'connection.tune-ok', channelMax: method.channelMax, heartbeatUs });
      const { vhost } = this.uri;
      this.write({ type: 'connection.open', ...(vhost !== null && { virtualHost: vhost }) });
      const { end } = this.socket!;
      end.agreeOnChatter(Math.floor(heartbeatUs / 2));
      this.heartbeat = new HeartbeatMonitor(this.vm, end, heartbeatUs, () =>
        // The socket is closed normally. The kernel still sends the data that it has accepted, if the other
        // side can be reached again.
        this.deliverUrgent(() => this.leave('heartbeat_timeout', 'fin')),
      );
    } else {
      this.state = 'open';
      this.vm.simulation.cancel(this.timer);
      const connected: Connected = { type: 'connected', connection: this.pid };
      this.send(this.owner, connected);
    }
  }

  // --- ends -------------------------------------------------------------------------------------------------

  private leave(reason: string, how: 'fin' | 'reset', because = NO_RECORD): void {
    if (this.state === 'closed') return;
    this.vm.why.noteEnd(this, because || (this.socket?.end.because ?? NO_RECORD));
    this.closeSocket(how);
    this.unlink(this.owner);
    const disconnected: Disconnected = { type: 'disconnected', connection: this.pid, reason };
    this.send(this.owner, disconnected);
    this.exit('normal');
  }

  /** Closes the socket when the owner has died or the node's application ends. */
  protected override onExit(_reason: ExitReason): void {
    if (this.state !== 'closed') this.closeSocket('fin');
  }

  private closeSocket(how: 'fin' | 'reset'): void {
    this.state = 'closed';
    this.vm.simulation.cancel(this.timer);
    this.heartbeat?.pause();
    this.dialling.cancel();
    this.socket?.end.close(how);
  }

  private setTimer(delayUs: number, action: () => void): void {
    this.cancelTimer(this.timer);
    this.timer = this.vm.simulation.after(delayUs, Priority.timer, () =>
      this.vm.whenRunning(() => this.deliverUrgent(action)),
    );
  }

  protected handleMessage(_message: never): void {}
}
