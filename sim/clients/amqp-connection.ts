/**
 * The connection of a client library to a node, modelled after `amqplib`: the handshake of AMQP 0-9-1, heartbeats, and
 * the orderly end. The owner of the connection handles the methods of channels.
 *
 * Heartbeats are not sent one by one. TCP is told how long a healthy side can be silent (`chatterIntervalUs`), and the
 * client only wakes up when it might have to give up. Not modelled: credentials, frames and TLS.
 */
import {
  AMQP_PORT,
  METHOD_BYTES,
  estimateWireBytes,
  type ClientMethod,
  type ServerMethod,
} from '../rabbitmq/broker/amqp/methods.ts';
import { rulesByName } from '../catalog/rules/registry.ts';
import { NO_RECORD } from '../kernel/record-values.ts';
import type { HeartbeatRhythm } from '../world/network/heartbeat-rhythm.ts';
import { LibrarySocket } from './library-socket.ts';
import type { ClientConnection, ClientContext, ConnectionOptions, ConnectionOwner } from './connection.ts';
import { negotiateHeartbeatUs } from './library.ts';

/** The time that an orderly close waits for the server's answer. */
const CLOSE_TIMEOUT_US = 2_000_000;
const ACCESS_REFUSED = 403;
const { CLI_2, CLI_3, CLI_26 } = rulesByName;

/** Opens a connection in the client's protocol, to a simulated or a real node. */
export function connect(
  context: ClientContext,
  options: ConnectionOptions,
  owner: ConnectionOwner,
): ClientConnection {
  if (options.connector !== undefined) return options.connector(context, options, owner);
  return context.connect?.(options, owner) ?? new AmqpConnection(context, options, owner);
}

export class AmqpConnection extends LibrarySocket<ServerMethod> implements ClientConnection {
  private openedAtUs = 0;
  private wroteAtUs = 0;
  heartbeatUs = 0;

  constructor(context: ClientContext, options: ConnectionOptions, owner: ConnectionOwner) {
    super(context, options, owner, {
      port: AMQP_PORT,
      chatterIntervalUs: Math.floor(options.heartbeatUs / 2),
    });
  }

  send(method: ClientMethod): void {
    this.wroteAtUs = this.simulation.nowUs;
    this.end?.send(method, estimateWireBytes(method));
  }

  sendSmall(method: ClientMethod): void {
    this.wroteAtUs = this.simulation.nowUs;
    this.end?.send(method, METHOD_BYTES);
  }

  close(): void {
    if (this.state === 'closed' || this.state === 'closing') return;
    if (this.state !== 'open') return this.abort();
    this.state = 'closing';
    this.send({ type: 'connection.close', code: 200, text: 'Goodbye' });
    this.rearm(CLOSE_TIMEOUT_US, () => this.leave('reset'));
  }

  get heartbeatRhythm(): HeartbeatRhythm {
    return this.library.heartbeatRhythm ?? 'steady';
  }

  /** Heartbeats go out at every second check after the last write (CLI-26). */
  untilChatterUs(): number | undefined {
    if (this.heartbeatRhythm !== 'skipping' || !this.isOpen) return undefined;
    this.context.markRule(CLI_26);
    const checkUs = Math.floor(this.heartbeatUs / 2);
    const checksBeforeWrite = Math.floor(Math.max(0, this.wroteAtUs - this.openedAtUs) / checkUs);
    const elapsedUs = this.simulation.nowUs - this.openedAtUs - checksBeforeWrite * checkUs;
    return 2 * checkUs - (elapsedUs % (2 * checkUs));
  }

  protected greet(): void {
    this.send({ type: 'protocol-header' });
  }

  protected handle(method: ServerMethod): void {
    if (this.state === 'open') {
      const isClose = method.type === 'connection.close' || method.type === 'channel.close';
      if (isClose && this.owner.missesClose?.(this.because || (method.because ?? NO_RECORD)) === true) return;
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
      this.owner.connectionLost(method.code, method.text, this.because || (method.because ?? NO_RECORD));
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
      this.opened();
      this.openedAtUs = this.simulation.nowUs;
      this.watchHeartbeats();
      this.owner.connected();
    } else if (method.type === 'connection.close') {
      this.send({ type: 'connection.close-ok' });
      this.owner.connectionRefused?.(
        method.text,
        method.code === ACCESS_REFUSED ? method.because : NO_RECORD,
      );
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
      this.end!.isHalfClosed = this.library.halfClosesOnTimeout === true;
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
}
