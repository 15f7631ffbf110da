/**
 * The connection of a real AMQP 0-9-1 client. Methods pass unchanged. The gateway itself answers, as RabbitMQ does,
 * what the engine does not model: frames, passwords, `nowait`, `immediate`, `recover` and `flow`. It reports the
 * client's actions and observations to the simulator, which judges the run by them.
 */
import type { BasicMessage } from '../../../rabbitmq/broker/amqp/basic-message.ts';
import type {
  ClientMethod,
  ConnectionMethodFromServer,
  ServerMethod,
} from '../../../rabbitmq/broker/amqp/methods.ts';
import { formatReplyText } from '../../../rabbitmq/broker/amqp/reply-codes.ts';
import type { NodeConnection } from '../../adapters/broker/node-connection.ts';
import { DEFAULT_VHOST } from '../../../world/records/resource-name.ts';
import type { ObservedClientState } from '../../../world/records/observation.ts';
import { fail } from '../../../kernel/invariant.ts';
import { RingQueue } from '../../../kernel/ring-queue.ts';
import type { Version } from '../../../catalog/versions/versions.ts';
import { encodeMessageFrames } from '../protocol/message-frames.ts';
import { ProtocolError } from '../protocol/fields.ts';
import {
  type Frame,
  FRAME_SIZE_FUDGE_BYTES,
  FrameType,
  HEARTBEAT_FRAME,
  encodeMethodFrame,
  isKnownHeader,
  PROTOCOL_HEADER,
  formatTooLarge,
} from '../protocol/frames.ts';
import {
  type GivenFields,
  getMethodIds,
  isMethodName,
  type MethodName,
  readMethod,
  type WireMethod,
} from '../protocol/methods.ts';
import { GatewayChannel, type GatewayRefusal } from './channel.ts';
import {
  ClientGateway,
  CLOSED_BY_APPLICATION,
  CLOSED_BY_NODE,
  type ConsumedQueue,
  type GatewayHost,
  type OfChannel,
  type OpenRequest,
} from './client-gateway.ts';
import { describeFrame, formatErlangBinary } from './error-texts.ts';
import type { ClientIdentity } from './clients.ts';
import type { ClientSocket } from './client-socket.ts';
import { Negotiation } from './negotiation.ts';

/** The time that the client has to answer the server's `connection.close`. */
const CLOSING_TIMEOUT_US = 30_000_000;
const SILENT_CLOSE_DELAY_US = 3_000_000;

type GatewayState =
  /** The client has not named its virtual host yet. */
  | 'handshake'
  /** The client waits for its virtual host. Frames that the client sends are read afterwards. */
  | 'admission'
  | 'open'
  /** The gateway has refused a method. The node still answers earlier methods, and later ones are ignored. */
  | 'refusing'
  /** The server has sent `connection.close`, or an answer to the client's. Only the client's answer counts. */
  | 'closing'
  /** The socket will be closed without a reply. */
  | 'mute'
  | 'over';

export class GatewayConnection extends ClientGateway {
  readonly protocol = 'AMQP 0-9-1';
  readonly isPlugin: boolean;
  readonly channels = new Map<number, GatewayChannel>();
  readonly link: NodeConnection<ClientMethod>;
  private readonly inbox = new RingQueue<Frame>();
  private state: GatewayState = 'handshake';
  /** The error for a client whose state is `refusing`. */
  private refusal: GatewayRefusal | undefined;
  private readonly negotiation: Negotiation;
  private closeRequestedUs: number | undefined;
  private cancelClosingTimer: (() => void) | undefined;

  constructor(
    cluster: GatewayHost,
    number: number,
    { node, isPlugin = false }: { readonly node: string; readonly isPlugin?: boolean },
    socket: ClientSocket,
  ) {
    super(cluster, number, node, socket);
    this.isPlugin = isPlugin;
    const listener = this.createListener((method: ServerMethod) => this.receive(method));
    this.link = this.target.connect(isPlugin ? 'node' : 'outside', listener);
    this.negotiation = new Negotiation(cluster, this.target, this.recorder);
  }

  /** The client's identity, known after the handshake. */
  get identity(): ClientIdentity {
    return this.negotiation.identity ?? fail('a client without a name is past its handshake');
  }

  get user(): string {
    return this.negotiation.user;
  }

  get clientProperties(): Negotiation['clientProperties'] {
    return this.negotiation.clientProperties;
  }

  get heartbeatUs(): number {
    return this.negotiation.heartbeatUs;
  }

  get channelCount(): number {
    return this.channels.size;
  }

  /** The tags of the connection's user, such as `administrator`. */
  get tags(): readonly string[] {
    return this.target.getTags(this.user);
  }

  get model(): Version {
    return this.target.version;
  }

  get maxMessageBytes(): number {
    return this.cluster.maxMessageBytes;
  }

  channelIsGone(number: number): void {
    this.channels.delete(number);
  }

  get name(): string {
    return this.negotiation.identity?.name ?? '';
  }

  listConsumers(): readonly OfChannel<ConsumedQueue>[] {
    const open = [...this.channels.values()].filter(({ isOpen }) => isOpen);
    return open.flatMap((each) =>
      each.openConsumers().map((consumer) => ({ ...consumer, channel: each.number })),
    );
  }

  listOpenRequests(): readonly OfChannel<OpenRequest>[] {
    const sources = [[0, this] as const, ...(this.isOpen ? this.channels : [])];
    return sources.flatMap(([channel, { openRequest }]) =>
      openRequest ? [{ ...openRequest, channel }] : [],
    );
  }

  /** The request to open or close the connection, while the node has not answered it. */
  get openRequest(): OpenRequest | undefined {
    const { state, connectedUs, closeRequestedUs } = this;
    if (state === 'handshake' || state === 'admission')
      return { method: 'connection.open', sinceUs: connectedUs };
    if (state !== 'open' || closeRequestedUs === undefined) return undefined;
    return { method: 'connection.close', sinceUs: closeRequestedUs };
  }

  get isOpen(): boolean {
    return this.state === 'open';
  }

  get clientState(): ObservedClientState {
    if (!this.isOpen) return 'disconnected';
    for (const { isCancelled } of this.channels.values()) if (isCancelled) return 'cancelled';
    return this.isBlocked ? 'blocked' : 'connected';
  }

  // --- the client's socket ------------------------------------------------------------------------------------

  /**
   * Takes frames that the client has sent. `bytes` is the number of bytes received, which may end within the next
   * frame.
   */
  received(frames: readonly Frame[], bytes: number): void {
    if (this.state === 'over') return;
    this.traffic.receivedBytes += bytes;
    this.link.noteActivity();
    for (const frame of frames) this.inbox.push(frame);
    this.readInbox();
    if (this.link.isFull) this.socket.read(false);
  }

  closedByClient(): void {
    if (this.state === 'over') return;
    this.noteLoss(0, CLOSED_BY_APPLICATION);
    this.leave('end', 'reset');
  }

  /** Closes the connection for an operator. The client gets the reason. */
  closedByOperator(reason: string): void {
    if (this.state === 'open') this.refuse(320, reason);
  }

  override flush(): void {
    for (const channel of this.channels.values()) channel.sendConfirms();
    super.flush();
  }

  private say<Name extends MethodName>(name: Name, fields: GivenFields<Name>): void {
    this.write(encodeMethodFrame(0, name, fields));
  }

  writeMessage(channel: number, method: Buffer, message: BasicMessage): void {
    const { keptId } = message.properties;
    const id = keptId ?? message;
    const frames = encodeMessageFrames(message, {
      channel,
      payloadMax: this.negotiation.payloadMax,
      epochSeconds: this.cluster.epochSeconds,
      simulatedId: () => keptId?.text ?? `${this.cluster.broker.getPublisher(id)}-${id.sequence}`,
    });
    this.write(method, ...frames);
  }

  // --- frames -------------------------------------------------------------------------------------------------

  protected readInbox(): void {
    if (!this.link.wasEstablished) return;
    while (this.state !== 'over' && this.state !== 'admission' && this.state !== 'mute') {
      const frame = this.inbox.shift();
      if (frame === undefined) return;
      if (this.state === 'refusing') continue;
      try {
        this.take(frame);
      } catch (error) {
        if (!(error instanceof ProtocolError)) throw error;
        this.refuse(501, `cannot decode ${formatErlangBinary(frame.payload.subarray(4))}`);
      }
    }
  }

  /** A client with another protocol gets the name of the right one, and the connection ends. */
  private begin(header: Buffer): void {
    if (isKnownHeader(header)) this.toBroker({ type: 'protocol-header' });
    else {
      this.write(PROTOCOL_HEADER);
      this.leave('end');
    }
  }

  private take(frame: Frame): void {
    const { type, channel, payload, why } = frame;
    const { payloadMax } = this.negotiation;
    if (type === FrameType.protocol) this.begin(payload);
    else if (why !== undefined) this.refuseFrame(frame, why);
    else if (payload.length > payloadMax + FRAME_SIZE_FUDGE_BYTES)
      this.refuseFrame({ ...frame, payload: Buffer.alloc(0) }, formatTooLarge(payload.length, payloadMax));
    else if (type === FrameType.method) {
      const method = readMethod(payload);
      if (this.state === 'closing') this.takeClosing(method);
      else if (channel === 0) this.connectionMethod(method);
      else this.channelMethod(channel, method);
    } else if (this.state === 'closing') return;
    else if (type === FrameType.header || type === FrameType.body)
      this.channels.get(channel)?.takeContent(type, payload);
    else if (type !== FrameType.heartbeat) this.refuseFrame(frame, 'unknown_frame');
    else if (channel !== 0) this.refuse(505, describeFrame(frame));
    else this.link.sendHeartbeat();
  }

  private refuseFrame(frame: Frame, why: string): void {
    this.refuse(501, `${describeFrame(frame)}: ${why}`);
  }

  // --- methods of the client ----------------------------------------------------------------------------------

  private connectionMethod(method: WireMethod): void {
    switch (method.type) {
      case 'connection.start-ok':
        if (this.negotiation.identity !== undefined) return this.refuseUnexpected(method);
        return this.negotiated(this.negotiation.startOk(method));
      case 'connection.tune-ok': {
        const agreed = this.negotiation.tuneOk(method);
        this.negotiated(agreed);
        if (agreed !== null && this.heartbeatUs > 0)
          this.link.startHeartbeats(this.heartbeatUs, () => this.write(HEARTBEAT_FRAME));
        return;
      }
      case 'connection.open':
        this.vhost = method.virtualHost;
        this.state = 'admission';
        return this.toBroker({
          type: 'connection.open',
          ...(method.virtualHost !== DEFAULT_VHOST && { virtualHost: method.virtualHost }),
        });
      case 'connection.close':
        this.closeRequestedUs = this.nowUs;
        return this.toBroker({ type: 'connection.close', code: method.replyCode, text: method.replyText });
      case 'connection.close-ok':
        return this.toBroker({ type: 'connection.close-ok' });
      case 'connection.update-secret':
        return this.say('connection.update-secret-ok', {});
      default:
        this.refuseUnexpected(method);
    }
  }

  /** Forwards a step of the handshake, or drops a client with which there is no agreement. */
  private negotiated(method: ClientMethod | null): void {
    if (method === null) this.leaveSilently();
    else this.toBroker(method);
  }

  private refuseUnexpected({ type }: WireMethod): void {
    this.refuse(504, 'unexpected method in connection state running', type);
  }

  private channelMethod(number: number, method: WireMethod): void {
    if (this.state !== 'open') return this.leave('end');
    if (method.type.startsWith('connection.')) return this.refuse(503, 'unimplemented method', method.type);
    let channel = this.channels.get(number);
    if (channel === undefined) {
      if (method.type === 'channel.close-ok') return;
      if (method.type !== 'channel.open') return this.refuse(504, "expected 'channel.open'", method.type);
      const { channelMax } = this.negotiation;
      if (channelMax > 0 && this.channels.size >= channelMax) {
        const most = `has reached the negotiated channel_max (${channelMax})`;
        return this.refuse(530, `number of channels opened (${this.channels.size}) ${most}`);
      }
      channel = new GatewayChannel(number, this);
      this.channels.set(number, channel);
    }
    channel.take(method);
  }

  toBroker(method: ClientMethod): void {
    this.link.send(method);
  }

  // --- methods of the broker ----------------------------------------------------------------------------------

  private receive(method: ServerMethod): void {
    if (this.state === 'over') return;
    if (!('channel' in method)) this.connectionAnswer(method);
    else {
      const channel = this.channels.get(method.channel);
      if (channel !== undefined && this.state !== 'closing') channel.answered(method);
    }
  }

  private connectionAnswer(method: ConnectionMethodFromServer): void {
    const { recorder } = this;
    switch (method.type) {
      case 'connection.start':
        return this.say('connection.start', this.negotiation.start());
      case 'connection.tune':
        return this.say('connection.tune', this.negotiation.tune(method));
      case 'connection.open-ok':
        this.state = 'open';
        if (!this.isPlugin) recorder.connectionOpened();
        this.say('connection.open-ok', {});
        return this.readInbox();
      case 'connection.close': {
        const { code, text, isUnsaid = false, during } = method;
        const { state } = this;
        if (state === 'closing') return;
        if (state === 'open') this.noteLoss(code, text);
        else if (state !== 'refusing' && !this.isPlugin) recorder.connectionRefused(text);
        if (isUnsaid) return this.leave('end');
        if (state === 'handshake' && !this.negotiation.supports('authentication_failure_close'))
          return this.leaveSilently();
        if (state === 'admission') return this.sayLast(code, text, 'connection.open');
        return this.sayLast(code, text, isMethodName(during) ? during : undefined);
      }
      case 'connection.close-ok':
        if (this.state === 'closing') return this.link.shutDown();
        if (this.refusal !== undefined) {
          const { code, text, about } = this.refusal;
          this.refusal = undefined;
          return this.sayLast(code, text, about);
        }
        // The client closes the socket, as it does with a real broker.
        this.say('connection.close-ok', {});
        return this.awaitEnd();
      case 'connection.blocked':
        this.isBlocked = true;
        recorder.connectionBlocked();
        return this.say('connection.blocked', { reason: method.reason });
      case 'connection.unblocked':
        this.isBlocked = false;
        recorder.connectionUnblocked();
        return this.say('connection.unblocked', {});
    }
  }

  // --- what the simulator learns ------------------------------------------------------------------------------

  private noteLoss(code: number, text: string): void {
    if (this.state !== 'open' || this.isPlugin) return;
    const { habits } = this.identity;
    if (habits.acksAutomatically) habits.leftUnfinished = true;
    this.recorder.connectionLost(code, text);
  }

  // --- ends ---------------------------------------------------------------------------------------------------

  protected closedByNode(how: 'end' | 'reset'): void {
    if (this.state === 'over') return;
    this.noteLoss(0, CLOSED_BY_NODE);
    this.leave(how);
  }

  /**
   * Closes the connection with an error. Earlier methods are still carried out and answered; later ones are ignored.
   */
  refuse(code: number, explanation: string, about?: MethodName): void {
    if (this.state === 'closing' || this.state === 'refusing') return;
    const text = formatReplyText(code, explanation);
    this.noteLoss(code, text);
    if (this.state !== 'open') return this.sayLast(code, text, about);
    this.state = 'refusing';
    this.refusal = { code, text, ...(about && { about }) };
    this.toBroker({ type: 'connection.close', code, text });
  }

  private sayLast(replyCode: number, replyText: string, about?: MethodName): void {
    this.say('connection.close', { replyCode, replyText, ...(about && getMethodIds(about)) });
    this.awaitEnd();
  }

  /** Ends the connection after a delay, which keeps a client that cannot agree from reconnecting at once. */
  private leaveSilently(): void {
    this.state = 'mute';
    this.cancelClosingTimer = this.cluster.broker.setTimer(SILENT_CLOSE_DELAY_US, () => this.leave('end'));
  }

  private awaitEnd(): void {
    this.state = 'closing';
    this.cancelClosingTimer = this.cluster.broker.setTimer(CLOSING_TIMEOUT_US, () => this.leave('end'));
  }

  /** Earlier methods of the client are still carried out, but it only gets `connection.close`. */
  closedByCluster(): void {
    if (this.state !== 'open') return this.leave('end');
    const text = formatReplyText(320, "broker forced connection closure with reason 'shutdown'");
    this.toBroker({ type: 'connection.close', code: 320, text });
    this.sayLast(320, text);
    this.output.closeWith('end');
  }

  /** Handles methods after the server has sent `connection.close`. Only `close-ok` and `close` of the client count. */
  private takeClosing(method: WireMethod): void {
    if (method.type === 'connection.close') this.say('connection.close-ok', {});
    else if (method.type === 'connection.close-ok') {
      this.toBroker({ type: 'connection.close-ok' });
      this.leave('end');
    }
  }

  private leave(how: 'end' | 'reset', simulated: 'fin' | 'reset' = 'fin'): void {
    if (this.state === 'over') return;
    this.state = 'over';
    this.cancelClosingTimer?.();
    this.link.close(simulated);
    this.output.closeWith(how);
    if (this.negotiation.identity !== undefined) this.negotiation.identity.connections -= 1;
    this.cluster.hasOutput(this);
    this.cluster.ended(this);
  }
}
