/**
 * A connection of a client (`rabbit_reader`). RabbitMQ's writers, heartbeaters and the collector of exclusive queues
 * are part of the same process here. The connection handles the handshake, its channels, flow control and its own end.
 * Methods of a channel go to the channel's process unchanged. The socket is read as data comes in, unless a channel is
 * too slow.
 *
 */
import type { ChannelError } from '../errors.ts';
import type { BasicMessage } from '../amqp/basic-message.ts';
import type { BasicDeliver, BasicPublish } from '../amqp/message-methods.ts';
import {
  AMQP_PORT,
  estimateWireBytes,
  type BasicGetOk,
  type ChannelMethodFromClient,
  type ChannelMethodFromServer,
  type ClientMethod,
  type ConnectionOpen,
  type ConnectionMethodFromServer,
  type ServerMethod,
} from '../amqp/methods.ts';
import { DEFAULT_VHOST } from '../../../world/records/resource-name.ts';
import { formatReplyText } from '../amqp/reply-codes.ts';
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { DownMessage, ExitReason } from '../../../world/erlang/message.ts';
import { Priority, type EventHandle } from '../../../kernel/virtual-clock.ts';
import type { TcpEnd } from '../../../world/network/tcp.ts';
import { clientGivenUp } from '../../../world/records/cluster.ts';
import { publishDropped } from '../../../world/records/messages.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import type { Access } from '../access/access.ts';
import { admitChannel, admitConnection } from '../access/admission.ts';
import { AutoAcked } from './auto-acked.ts';
import type { BrokerNode } from '../broker-node.ts';
import type { BrokerSocket, SocketReader } from './broker-socket.ts';
import {
  MORE_CREDIT_AFTER,
  TERMINATE,
  type ChannelExit,
  type ConnectionMailbox,
} from '../channel-messages.ts';
import type { ChannelOwner } from '../channels/channel-owner.ts';
import { Channel } from '../channels/channel.ts';
import { takeOverflow } from './departed-publisher.ts';
import { shakeHands } from './handshake.ts';
import { HeartbeatMonitor } from './heartbeat-monitor.ts';
import { ReadThrottle } from './read-throttle.ts';
import { findTopicAccess, type TopicAccess } from '../access/topic-access.ts';
import { deleteQueues } from '../queue-facts.ts';
import { cite } from '../../../world/records/reasons.ts';
import type { AcceptedSocket, Protocol, ProtocolConnection } from './protocol.ts';

const { BRK_37, BRK_47, BRK_48, BRK_60, CLU_22 } = rulesByName;

const HANDSHAKE_TIMEOUT_US = 10_000_000;
/** The time limit for the orderly end of the channels. The limit is multiplied by the number of channels. */
const CHANNEL_TERMINATION_US = 3_000_000;
/** The time that the client has to close the socket after the server's last method. */
const CLOSING_TIMEOUT_US = 30_000_000;
const SILENT_CLOSE_DELAY_US = 3_000_000;

/** `closing`: the channels are ending in order. `closed`: the last method has been sent. */
type BrokerConnectionState = 'handshake' | 'running' | 'closing' | 'closed';

export const AMQP_091: Protocol = { port: AMQP_PORT, accept: (accepted) => new Connection(accepted) };

export class Connection
  extends ErlangProcess<ConnectionMailbox>
  implements SocketReader, ProtocolConnection, ChannelOwner
{
  /** The client wants `basic.cancel` when the server ends a consumer (MIR-44). */
  consumerCancelNotify = false;
  /** The permissions of the client's user, also for routing keys of topic exchanges. Null: everything is allowed. */
  access: Access | null = null;
  topics: TopicAccess | null = null;
  vhost = DEFAULT_VHOST;
  isAdmitted = false;
  user: string | undefined;
  /** The negotiated heartbeat timeout; 0 if heartbeats are disabled. */
  heartbeatUs = 0;
  /** Only the reader of AMQP 0-9-1 is known to do so (BRK-46). */
  protected readonly endsOnFailedHeartbeat: boolean = true;
  protected readonly node: BrokerNode;
  private readonly socket: BrokerSocket;
  private readonly end: TcpEnd;
  private readonly whenEnded: AcceptedSocket['ended'];
  private state: BrokerConnectionState = 'handshake';
  /** True from `connection.open` on. A reader that counts connections sees its handshake timer only afterwards. */
  private isOpening = false;
  /** The next method of the handshake. */
  expected: ClientMethod['type'] = 'protocol-header';
  protected readonly byNumber: (Channel | undefined)[] = [];
  private readonly channels = new Set<Channel>();
  /** The last channel that ended without credit, and so left publishes unread. They precede the next `channel.open`. */
  private endedSlowChannel: Channel | undefined;
  readonly gate = new ReadThrottle(this);
  /** True for a link of this node that connects without a socket. */
  isDirect = false;
  private hasClientLeft = false;
  private heartbeat: HeartbeatMonitor | undefined;
  private readonly exclusiveQueues = new Set<string>();
  private whenChannelsEnded: (() => void) | undefined;
  private writtenBytes = 0;
  private readonly autoAcked = new AutoAcked();

  constructor({ node, socket, name, ended }: AcceptedSocket) {
    super(node.context.vm, name);
    this.node = node;
    this.socket = socket;
    this.end = socket.end;
    this.vm.why.noteRequest(this, socket.end.remoteHost.circumstances.step);
    this.whenEnded = ended;
    socket.reader = this;
    this.later(HANDSHAKE_TIMEOUT_US, () => {
      if (this.state !== 'handshake' || this.isOpening) return;
      this.vm.markRule(BRK_47);
      this.stop('handshake_timeout');
    });
  }

  get isRegistered(): boolean {
    return this.state !== 'handshake';
  }

  // --- the socket ---------------------------------------------------------------------------------------------

  get hasDynamicBuffer(): boolean {
    return this.node.context.config.hasDynamicReadBuffer;
  }

  get usesClassicQueue(): boolean {
    return this.livingChannels().some((channel) => channel.usesClassicQueue);
  }

  /** While the connection does not read, only a failed write shows that the client is gone (NET-32). */
  socketClosed(): void {
    this.vm.why.noteEndUnlessKnown(this, this.end.because);
    if (!this.gate.isShut) return this.stop('normal');
    this.hasClientLeft = true;
    if (this.endsOnFailedHeartbeat) this.socket.whenHeartbeatFails(() => this.writeFailed());
  }

  private writeFailed(): void {
    this.vm.why.noteEndUnlessKnown(this, this.end.because);
    this.deliverUrgent(() => this.stop('normal'));
  }

  /** Drops what a departed client's host has discarded instead of sending it. */
  dropUnreadable(): void {
    if (!this.hasClientLeft) return;
    for (const method of takeOverflow(this.gate.unread, this.socket.readableBytes))
      if (method.type === 'basic.publish') this.drop(method);
  }

  /** Receives a method from the socket. The gate passes the method to `take`, at once or when it opens again. */
  read(payload: object): void {
    if (this.alive) this.gate.pass(payload as ClientMethod);
  }

  /** The socket accepts no more data for now. `writerGoesOn` tells the channels when it has room again. */
  get isFull(): boolean {
    return this.end.isFull;
  }

  override get clientSocket(): TcpEnd {
    return this.end;
  }

  socketDrained(): void {
    for (const channel of this.channels) channel.writerGoesOn();
  }

  write(method: ChannelMethodFromServer | ConnectionMethodFromServer, bytes: number): void {
    this.transmit(method, bytes);
  }

  protected transmit(payload: object, bytes: number): void {
    if (this.end.isOpen) this.writtenBytes += bytes;
    if (!this.socket.write(payload, bytes)) this.writeFailed();
  }

  say(method: ServerMethod): void {
    this.write(method, estimateWireBytes(method));
  }

  /** Writes a message that no queue holds any more, because it was acknowledged automatically (MIR-42). */
  writeAutoAcked(method: BasicDeliver | BasicGetOk, queue: string): void {
    const { message } = method;
    if (!this.end.isOpen) return this.autoAcked.loseOne(this.node, message, queue, this.vm.why.ended(this));
    this.write(method, message.wireBytes);
    this.noteAutoAcked(message, queue);
  }

  protected noteAutoAcked(message: BasicMessage, queue: string): void {
    this.autoAcked.written(message, queue, this.writtenBytes, this.end);
  }

  // --- methods ------------------------------------------------------------------------------------------------

  /** True between the handshake and the beginning of the connection's end. */
  get isRunning(): boolean {
    return this.state === 'running';
  }

  take(method: ClientMethod): void {
    if (this.state === 'running') {
      if ('channel' in method) this.forward(method);
      else if (method.type === 'connection.close') this.closeForClient();
    } else if (this.state === 'handshake') shakeHands(this, this.node.context, method);
    else if (method.type === 'basic.publish') this.drop(method);
    else if (this.state === 'closed') {
      if (method.type === 'connection.close-ok') this.stop('normal');
      else if (method.type === 'connection.close') this.say({ type: 'connection.close-ok' });
    }
  }

  refuseHandshake(): void {
    this.stop('handshake_error');
  }

  /** Accepts or refuses the login. Connections that set an experiment up have no user name and may do everything. */
  logIn(user: string | undefined): boolean {
    this.user = user;
    const isKnown = this.node.users.admits(user, this.node.context.vm);
    this.node.context.counters?.loggedIn(isKnown);
    if (isKnown) return true;
    const refusal =
      'Login was refused using authentication mechanism PLAIN. For details see the broker logfile.';
    const because = this.node.users.find(user!)?.changedBy ?? NO_RECORD;
    this.sayLast({ type: 'connection.close', code: 403, text: formatReplyText(403, refusal), because });
    return false;
  }

  private refuseClient(code: number, text: string, isUnsaid = false): void {
    this.sayLast({ type: 'connection.close', code, text: formatReplyText(code, text), isUnsaid });
  }

  /**
   * Refuses a client whose settings cannot be negotiated. The socket is closed after a pause without any message, so
   * that the client does not reconnect at once. RabbitMQ writes the reason to the node's log only. Here the client gets
   * the reason, too, so that the results can show it.
   */
  refuseSilently(code: number, text: string): void {
    this.state = 'closed';
    this.later(SILENT_CLOSE_DELAY_US, () => this.refuseClient(code, text, true));
  }

  /** Opens the virtual host if it has room for another connection and the user has any permission in it. */
  open({ virtualHost = DEFAULT_VHOST }: ConnectionOpen): void {
    const { node, user } = this;
    this.vhost = virtualHost;
    this.isOpening = true;
    admitConnection(node.context, this, virtualHost, user, (refusal) => {
      if (this.state !== 'handshake') return;
      this.state = 'running';
      const access = refusal ?? node.accessControl.enter(user, virtualHost);
      if (access !== null && 'code' in access) return this.closeWith(access);
      this.access = access;
      if (user !== undefined) this.topics = findTopicAccess(node.context, user, virtualHost);
      this.isAdmitted = true;
      this.node.context.counters?.connectionOpened();
      this.say({ type: 'connection.open-ok' });
      const { alarms } = node;
      if (!this.isDirect) this.gate.begin(alarms.register(this.pid));
      else if (node.context.config.blocksDirectConnections)
        this.gate.begin(alarms.register(this.pid).filter((resource) => alarms.isSet(resource)));
      else this.vm.markRule(BRK_60);
    });
  }

  watch(intervalUs: number): void {
    this.heartbeatUs = intervalUs;
    this.heartbeat = new HeartbeatMonitor(this.vm, this.end, intervalUs, () => {
      const { why, simulation } = this.vm;
      const givenUp = simulation.journal.record(clientGivenUp, {
        node: this.node.nodeId,
        rule: BRK_48,
        because: why.silent(this),
      });
      cite(simulation.journal, givenUp, 'host', this.end.farEnd.host.name, { heartbeat: { us: intervalUs } });
      why.noteEnd(this, givenUp);
      this.vm.markRule(BRK_48);
      this.stop('heartbeat_timeout');
    });
  }

  private forward(method: ChannelMethodFromClient): void {
    const channel = this.byNumber[method.channel];
    if (channel === undefined) {
      if (method.type === 'basic.publish') this.drop(method);
      if (method.type === 'channel.open') this.openChannel(method.channel, method);
      else if (method.type !== 'channel.close-ok')
        this.closeWith({ code: 504, text: "expected 'channel.open'" });
      return;
    }
    if (method.type === 'channel.close') channel.queueClose(method);
    else channel.deliver(method);
    // The reader frees the channel's number when it forwards `close-ok`, because the client's next method may open a
    // new channel with this number.
    if (method.type === 'channel.close-ok') this.released(method.channel);
    else if (method.type === 'basic.publish') {
      channel.credit -= 1;
      if (channel.credit === 0) this.gate.channelIsSlow();
    }
  }

  private openChannel(number: number, method: ChannelMethodFromClient): void {
    const asked = { user: this.user, number, open: this.channels.size };
    admitChannel(this.node.context, this, asked, (refusal) => {
      if (this.state !== 'running') return;
      if (refusal !== null) return this.closeWith(refusal);
      const channel = new Channel(this.node, this, number);
      this.channels.add(channel);
      this.byNumber[number] = channel;
      this.endedSlowChannel = undefined;
      this.monitor(channel.pid);
      channel.deliver(method);
    });
  }

  get channelCount(): number {
    return this.channels.size;
  }

  // --- flow ---------------------------------------------------------------------------------------------------

  /** The record of the oldest alarm that the node knows now; `NO_RECORD` if there is none. */
  get alarm(): RecordNumber {
    return this.node.alarms.oldest;
  }

  /** Stops reading. Heartbeats may then wait unread, and are not expected. */
  gateShut(): void {
    this.heartbeat?.pause();
    this.end.stopReading(true);
  }

  gateOpened(): void {
    this.heartbeat?.resume();
    this.end.stopReading(false);
    if (this.hasClientLeft) this.stop('normal');
  }

  // --- the process --------------------------------------------------------------------------------------------

  protected handleMessage(message: ConnectionMailbox): void {
    switch (message.type) {
      case 'bump_credit':
        return this.refill(message.channel);
      case 'conserve_resources':
        return this.gate.conserve(message);
      case 'channel_exit':
        return this.closeForTool(message);
      case 'DOWN':
        return this.channelEnded(message.target);
      default:
        return message satisfies never;
    }
  }

  /** Makes the number of a channel free for a new channel. */
  released(number: number): void {
    const channel = this.byNumber[number];
    this.byNumber[number] = undefined;
    if (channel === undefined || channel.credit > 0) return;
    this.endedSlowChannel = channel;
    this.gate.channelKeepsUp();
  }

  private refill(number: number): void {
    const channel = this.byNumber[number];
    if (channel === undefined) return;
    const wasSlow = channel.credit <= 0;
    channel.credit += MORE_CREDIT_AFTER;
    if (wasSlow && channel.credit > 0) this.gate.channelKeepsUp();
  }

  private channelEnded(target: DownMessage['target']): void {
    for (const channel of this.channels) {
      if (channel.pid !== target) continue;
      this.channels.delete(channel);
      if (this.byNumber[channel.channel] === channel) this.released(channel.channel);
      break;
    }
    if (this.channels.size === 0) this.whenChannelsEnded?.();
  }

  /** Called when a channel has consumed again by itself, after the queue's leader was lost for `because`. */
  consumerRestarted?(queue: string, because: RecordNumber): void;

  /** Registers an exclusive queue, which is deleted when the connection ends. */
  own(queue: string): void {
    this.exclusiveQueues.add(queue);
  }

  // --- ends ---------------------------------------------------------------------------------------------------

  /** Closes the connection at the client's request, after the methods that the client sent before (BRK-37). */
  private closeForClient(): void {
    this.endInOrder(() => this.sayLast({ type: 'connection.close-ok' }));
  }

  /** Closes the connection because of an error. */
  private closeWith(error: ChannelError, because = NO_RECORD): void {
    if (this.state !== 'running') return;
    const { code, text, during } = error;
    this.endInOrder(() =>
      this.sayLast({
        type: 'connection.close',
        code,
        text: formatReplyText(code, text),
        during,
        ...(because !== NO_RECORD && { because }),
      }),
    );
  }

  forceClose(explanation: string, because: RecordNumber): void {
    const exit: ChannelExit = { type: 'channel_exit', error: { code: 320, text: explanation }, because };
    if (this.alive) this.deliver(exit);
  }

  private closeForTool({ error, because = NO_RECORD }: ChannelExit): void {
    if (this.state === 'running') {
      const { why } = this.vm;
      why.noteEndUnlessKnown(this, because);
      for (const channel of this.channels)
        if (why.acts(channel) === NO_RECORD) why.noteRequest(channel, because);
    }
    this.closeWith(error, because);
  }

  private later(delayUs: number, action: () => void): EventHandle {
    return this.vm.simulation.after(delayUs, Priority.timer, () => this.deliverUrgent(action));
  }

  private sayLast(method: ConnectionMethodFromServer): void {
    this.state = 'closed';
    this.say(method);
    this.later(CLOSING_TIMEOUT_US, () => this.stop('normal'));
  }

  /** Ends the connection with the application (CLU-22). The client is notified, but its answer is not awaited. */
  protected override onShutdown(reason: ExitReason): void {
    this.vm.markRule(CLU_22);
    if (this.state === 'handshake' || this.state === 'closed') return this.stop(reason);
    const text = formatReplyText(320, `broker forced connection closure with reason '${reason}'`);
    const farewell = (): void => {
      this.say({ type: 'connection.close', code: 320, text });
      this.stop(reason, 'farewell');
    };
    if (this.state === 'closing') this.stop(reason);
    else this.endInOrder(farewell);
  }

  /** Ends the channels after the messages in their mailboxes, then deletes the exclusive queues, then calls `then`. */
  private endInOrder(then: () => void): void {
    this.state = 'closing';
    const patienceUs = CHANNEL_TERMINATION_US * this.channels.size;
    const timer = this.later(patienceUs, () => this.stop('channel_termination_timeout'));
    const end = (): void => {
      this.whenChannelsEnded = undefined;
      this.vm.simulation.cancel(timer);
      deleteQueues(this.node.context, this, [...this.exclusiveQueues], then, this.pid);
    };
    this.whenChannelsEnded = end;
    for (const channel of this.channels) channel.queueClose(TERMINATE);
    if (this.channels.size === 0) end();
  }

  /** Ends the connection now. Its channels end, too, before they process their mailboxes (BRK-37). */
  protected stop(reason: ExitReason, closeNotice: 'farewell' | null = null): void {
    if (!this.alive) return;
    const { why } = this.vm;
    why.noteEndUnlessKnown(this, why.now.outage);
    for (const channel of this.channels) {
      why.noteEndUnlessKnown(channel, why.ended(this));
      channel.readerEnded();
    }
    // Closing also causes a reset if received data is unread. A farewell still reaches the client before this reset,
    // even if an alarm has kept the connection from reading.
    const isRead = this.gate.unread.length === 0;
    const because = reason === 'heartbeat_timeout' || reason === 'dismissed' ? why.ended(this) : undefined;
    const isOrderly =
      this.end.isOpen && (isRead || closeNotice === 'farewell') && !this.end.discardsOnClose();
    const how = isOrderly ? 'fin' : 'reset';
    this.end.close(how, because);
    this.autoAcked.socketEnded(this.node, this.end, how, why.ended(this));
    this.exit(reason);
  }

  protected override onExit(_reason: ExitReason): void {
    this.heartbeat?.pause();
    this.node.alarms.unregister(this.pid);
    this.gate.endWait();
    this.loseUnread();
    this.whenEnded(this);
  }

  private loseUnread(): void {
    for (const payload of this.socket.abandonWaiting()) this.gate.unread.push(payload as ClientMethod);
    for (const method of this.gate.unread) if (method.type === 'basic.publish') this.drop(method);
    this.gate.unread.clear();
  }

  private drop(method: BasicPublish): void {
    this.vm.markRule(BRK_37);
    const { journal } = this.vm.simulation;
    const { why } = this.vm;
    const { node } = this;
    const channel = this.byNumber[method.channel];
    // A slow channel keeps the whole connection from reading. The cause of the slow channel is then the cause of the
    // loss.
    const because = why.ended(this) || (channel === undefined ? NO_RECORD : why.acts(channel));
    (channel ?? this.endedSlowChannel)?.announceHold();
    journal.record(publishDropped, { message: method, node: node.nodeId, rule: BRK_37, because });
  }

  livingChannels(): readonly Channel[] {
    return [...this.channels].filter((channel) => channel.alive);
  }

  abandon(): void {
    const { why } = this.vm;
    const { outage } = why.now;
    why.noteEnd(this, outage);
    this.gate.endWait();
    this.loseUnread();
    this.autoAcked.socketEnded(this.node, this.end, 'reset', outage);
    for (const channel of this.channels) {
      why.noteEnd(channel, outage);
      channel.abandonMailbox();
    }
  }
}
