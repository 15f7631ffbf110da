/**
 * A connection whose own process talks to the queues, without a channel. This class has what does not depend on the
 * protocol: reading the socket in turn with the mailbox, the login, operations on queues and bindings, and the end.
 */
import { rulesByName, type Rule } from '../../catalog/rules/registry.ts';
import { invariant } from '../../kernel/invariant.ts';
import { RingQueue } from '../../kernel/ring-queue.ts';
import { Priority } from '../../kernel/virtual-clock.ts';
import { perform, wait, type Task } from '../../kernel/task.ts';
import type { ExitReason, Message } from '../../world/erlang/message.ts';
import type { CloseReason, TcpEnd } from '../../world/network/tcp.ts';
import { clientGivenUp } from '../../world/records/cluster.ts';
import { publishDropped } from '../../world/records/messages.ts';
import { cite, Wait, type CitedSettings } from '../../world/records/reasons.ts';
import { DEFAULT_VHOST } from '../../world/records/resource-name.ts';
import { NO_RECORD, type RecordedMessage, type RecordNumber } from '../../kernel/record-values.ts';
import type { Access } from '../broker/access/access.ts';
import { admitConnection } from '../broker/access/admission.ts';
import type { Resource } from '../broker/alarms/alarms.ts';
import type { ConserveResources } from '../broker/channel-messages.ts';
import type { BasicMessage } from '../broker/amqp/basic-message.ts';
import { AutoAcked } from '../broker/connections/auto-acked.ts';
import type { BrokerSocket, SocketReader } from '../broker/connections/broker-socket.ts';
import type { Channel } from '../broker/channels/channel.ts';
import type { ChannelError } from '../broker/errors.ts';
import { HeartbeatMonitor } from '../broker/connections/heartbeat-monitor.ts';
import type { Operation } from '../broker/declarations/operation.ts';
import type { AcceptedSocket, ProtocolConnection } from '../broker/connections/protocol.ts';
import { QueueClientProcess } from '../broker/channels/queue-client-process.ts';
import { rabbitQueue, type QueueRecord } from '../broker/queue-record.ts';
import type { ConsumeRequest, FromQueue } from '../broker/queue-type.ts';
import { findTopicAccess, type TopicAccess } from '../broker/access/topic-access.ts';
import { tryOnQueue } from '../broker/declarations/with-queue.ts';
import { measurePacket, type Packet } from './packet.ts';
import { explainQueueAbsence } from './queue-absence.ts';

const { BRK_37, BRK_45 } = rulesByName;

/** The time that the listener's supervisor gives a connection to end. */
const SHUTDOWN_PATIENCE_US = 5_000_000;
/** Processor time for a packet. An estimate, the same as for a publish on a channel. */
const PACKET_COST_US = 80;

/** The socket has a packet or its end for the process, which takes one at a time. */
const SOCKET_READY: Message<'socket_ready'> = { type: 'socket_ready' };

interface ForcedClose extends Message<'forced_close'> {
  readonly explanation: string;
  readonly because: RecordNumber;
}

type CommonMailbox = typeof SOCKET_READY | ForcedClose | ConserveResources;

export abstract class NativeConnection<Received extends Packet, Sent extends Packet, Own extends Message>
  extends QueueClientProcess<CommonMailbox | Own>
  implements ProtocolConnection, SocketReader
{
  vhost = DEFAULT_VHOST;
  user: string | undefined;
  isAdmitted = false;
  abstract readonly isRegistered: boolean;
  readonly channelCount = 0;
  /** The permissions of the client's user, also for routing keys of topic exchanges. Null: everything is allowed. */
  access: Access | null = null;
  topics: TopicAccess | null = null;
  /** True from the decision to end the connection. */
  isEnding = false;
  protected hasClientLeft = false;
  private readonly socket: BrokerSocket;
  private readonly whenEnded: AcceptedSocket['ended'];
  private readonly unread = new RingQueue<Received>();
  private isReadDue = false;
  private isThrottled = false;
  private hasReadToEnd = false;
  /** A failed write in the last read ends the process at once, so it resends nothing to a queue's new leader. */
  private hasWriteFailed = false;
  private readonly shortages = new Set<Resource>();
  private readonly alarmWait: Wait;
  private heartbeat: HeartbeatMonitor | undefined;
  private writtenBytes = 0;
  private readonly autoAcked = new AutoAcked();

  constructor({ node, socket, name, ended }: AcceptedSocket) {
    super(node, name);
    this.socket = socket;
    this.whenEnded = ended;
    this.alarmWait = this.createWait();
    socket.reader = this;
  }

  protected abstract handlePacket(packet: Received): void;
  /** Handles a message of the protocol's own. Returns false for any other. */
  protected abstract handleOwn(message: Own | FromQueue): boolean;
  /** Called for each message that is left in the mailbox at the end. Returns false if it is not the protocol's own. */
  protected abstract abandonOwn(message: Own | FromQueue): boolean;
  /** True if the process must not read the socket now. */
  protected abstract mustThrottle(): boolean;
  /** Tells the client that an operator, or the node's shutdown, closes its connection. */
  protected abstract announceClose(explanation: string): void;

  override get clientSocket(): TcpEnd {
    return this.socket.end;
  }

  /** The client's host, for records. */
  get clientHost(): string {
    return this.clientSocket.farEnd.host.name;
  }

  livingChannels(): readonly Channel[] {
    return [];
  }

  /** A tracker for one series of the client's waits. */
  createWait(): Wait {
    return new Wait(this.vm.simulation.journal, 'host', this.clientHost);
  }

  // --- the socket ---------------------------------------------------------------------------------------------

  read(payload: object): void {
    if (!this.alive) return this.loseUnread(payload as Received);
    this.unread.push(payload as Received);
    this.hasReadToEnd = !this.clientSocket.isOpen && !this.isThrottled;
    this.readLater();
  }

  /** An orderly close is noticed behind the unread data. A reset discards that data. */
  socketClosed(reason: CloseReason): void {
    this.vm.why.noteEndUnlessKnown(this, this.clientSocket.because);
    this.hasClientLeft = true;
    if (reason !== 'fin') this.loseAllUnread();
    this.readLater();
  }

  socketDrained(): void {
    this.writerGoesOn();
  }

  /**
   * One read returns a whole backlog, and neither the mailbox nor flow control interrupts its handling (NET-28). That
   * is only simulated for a thawed node whose client has left, where it decides what is still published.
   */
  private get isInLastRead(): boolean {
    return this.hasReadToEnd && (this.unread.length > 0 || this.hasWriteFailed);
  }

  private readLater(): void {
    if (this.isReadDue || this.isThrottled || (this.unread.length === 0 && !this.hasClientLeft)) return;
    this.isReadDue = true;
    this.deliver(SOCKET_READY);
  }

  private readNext(): void {
    this.isReadDue = false;
    if (this.isThrottled || this.isEnding) return;
    const packet = this.unread.shift();
    if (packet === undefined) return this.stop();
    this.spend(PACKET_COST_US);
    this.handlePacket(packet);
    this.updateThrottle();
    this.readLater();
  }

  write(packet: Sent): void {
    // The client's host answers a write to a closed socket with a reset, which discards what the process has not read.
    if (this.hasClientLeft) {
      this.hasWriteFailed = true;
      this.loseAllUnread();
      this.isThrottled = false;
      return this.readLater();
    }
    const bytes = measurePacket(packet);
    this.writtenBytes += bytes;
    this.clientSocket.send(packet, bytes);
  }

  /** Writes a message that no queue holds any more. It is lost if the connection ends before it arrives. */
  writeSettled(packet: Sent, message: BasicMessage, queue: string): void {
    const { clientSocket, autoAcked } = this;
    const isOpen = clientSocket.isOpen && !this.isEnding;
    if (!this.isEnding) this.write(packet);
    if (isOpen) autoAcked.written(message, queue, this.writtenBytes, clientSocket);
    else autoAcked.loseOne(this.node, message, queue, this.vm.why.ended(this) || clientSocket.because);
  }

  /** Closes the connection when two checks, `intervalUs` apart, have found nothing new from the client. */
  watchClient(intervalUs: number, rule: Rule, settings: CitedSettings): void {
    this.heartbeat = new HeartbeatMonitor(this.vm, this, intervalUs, () =>
      this.whenIdle(() => {
        const { why, simulation } = this.vm;
        const fields = { node: this.node.nodeId, rule, because: why.silent(this) };
        const givenUp = simulation.journal.record(clientGivenUp, fields);
        this.vm.markRule(rule);
        this.announceTimeout();
        this.stop(cite(simulation.journal, givenUp, 'host', this.clientHost, settings));
      }),
    );
  }

  /** When the client last sent anything. This counts heartbeats that the network only implies. */
  lastHeardUs(): number {
    return this.clientSocket.lastHeardUs();
  }

  /** Tells the client that it was silent for too long. */
  protected announceTimeout(): void {}

  // --- flow control -------------------------------------------------------------------------------------------

  /** True while a node on this side of the cluster has a memory or disk alarm. */
  protected get isAlarmed(): boolean {
    return this.shortages.size > 0;
  }

  /** Records whether an alarm holds the client's publishes up. */
  protected noteBlocked(isBlocked: boolean): void {
    if (!isBlocked) return this.alarmWait.end();
    this.vm.markRule(BRK_45);
    if (this.alarmWait.kind === null) this.alarmWait.begin('blocked', this.node.alarms.oldest, this.vm.node);
  }

  /** Stops or resumes reading. Heartbeats may wait unread meanwhile, and are not expected. */
  updateThrottle(): void {
    const isThrottled = !this.isEnding && !this.isInLastRead && this.mustThrottle();
    if (isThrottled === this.isThrottled) return;
    this.isThrottled = isThrottled;
    this.clientSocket.stopReading(isThrottled);
    if (isThrottled) return this.heartbeat?.pause();
    if (!this.isEnding) this.heartbeat?.resume();
    this.readLater();
  }

  // --- the process --------------------------------------------------------------------------------------------

  protected override getPriority(message: object): number {
    return message === SOCKET_READY && this.isInLastRead ? 1 : 0;
  }

  protected handleMessage(received: CommonMailbox | Own | FromQueue): void {
    const message = received as CommonMailbox;
    if (message.type === 'socket_ready') this.readNext();
    else if (message.type === 'forced_close') this.closeFor(message.explanation, message.because);
    else if (message.type === 'conserve_resources') {
      if (message.conserve) this.shortages.add(message.resource);
      else this.shortages.delete(message.resource);
      this.updateThrottle();
    } else if (!this.handleOwn(received as Own)) this.passToQueueClients(received as FromQueue);
  }

  /** Runs a task as one operation: the process takes nothing from its mailbox meanwhile. */
  run(task: Task): void {
    this.operate(() => perform(task, () => this.end()));
  }

  /** Runs `action` in this process, after the present operation. */
  whenIdle(action: () => void): void {
    this.deliverUrgent(() => this.whenFree(() => void (this.isEnding || action())));
  }

  /** Does what a channel would do for a method, such as a binding. Returns the error that would close the channel. */
  *act(start: (operation: Operation, done: () => void) => void): Task<ChannelError | null> {
    return yield* wait<ChannelError | null>((done) => {
      const operation: Operation = {
        context: this.context,
        process: this,
        owner: this,
        connection: this.pid,
        lastDeclared: '',
        channel: 0,
        inventName: (prefix) => this.node.inventName(prefix),
        own: () => {},
        finish: () => done(null),
        refuse: done,
        pause: (durationUs, then) => this.sleep(durationUs, then),
      };
      start(operation, () => done(null));
    });
  }

  /** Starts a consumer, and waits while the queue's leader is being replaced (MIR-45). */
  consume(queue: string, request: ConsumeRequest): Task<ChannelError | null> {
    return this.act((operation, done) =>
      tryOnQueue(operation, queue, (record, retry) =>
        this.getQueueClient(record).consume(record, request, (outcome) => {
          if (outcome === 'retry') retry();
          else if (outcome === null) done();
          else operation.refuse(outcome);
        }),
      ),
    );
  }

  /** The record of what keeps this node from the process of a queue; `NO_RECORD` if nothing does. For records only. */
  explainAbsence(record: QueueRecord): RecordNumber {
    return explainQueueAbsence(this.vm, record);
  }

  /** The cause of a queue's refusal. The queue's client only knows it if the queue's process has really ended. */
  explainRejection(queue: string, known: RecordNumber): RecordNumber {
    const record = this.context.database.read(rabbitQueue, queue);
    return known || (record === undefined ? NO_RECORD : this.explainAbsence(record));
  }

  /** Checks the user, the virtual host and the limits on connections. Returns the reason for a refusal, or null. */
  *logIn(user: string | undefined, vhost = DEFAULT_VHOST, clientId?: string): Task<string | null> {
    const { node, context } = this;
    this.user = user;
    this.vhost = vhost;
    if (!node.users.admits(user, node.context.vm)) return `login refused for user '${user}'`;
    const refusal = yield* wait<ChannelError | null>((done) =>
      admitConnection(context, this, vhost, user, done),
    );
    const access = refusal ?? node.accessControl.enter(user, vhost);
    if (access !== null && 'code' in access) return access.text;
    this.access = access;
    if (user !== undefined) this.topics = findTopicAccess(context, user, vhost, clientId);
    return null;
  }

  /** Counts the connection as open. */
  admit(): void {
    this.isAdmitted = true;
    this.context.counters?.connectionOpened();
  }

  /** Lets the connection hear of alarms. Without `seesRemote`, it misses those that other nodes have already. */
  protected watchAlarms(seesRemote = true): void {
    const { alarms } = this.node;
    for (const resource of alarms.register(this.pid))
      if (seesRemote || alarms.isSet(resource)) this.shortages.add(resource);
  }

  // --- ends ---------------------------------------------------------------------------------------------------

  forceClose(explanation: string, because: RecordNumber): void {
    if (this.alive) this.deliver({ type: 'forced_close', explanation, because });
  }

  private closeFor(explanation: string, because: RecordNumber): void {
    if (this.isEnding) return;
    this.announceClose(explanation);
    this.stop(because);
  }

  protected override onShutdown(): void {
    const { why, simulation } = this.vm;
    why.noteEndUnlessKnown(this, why.now.outage);
    simulation.after(SHUTDOWN_PATIENCE_US, Priority.timer, () => this.kill());
    this.whenIdle(() => this.closeFor('shutdown', why.now.outage));
  }

  /** Closes the socket, cleans up and exits. `because` is the record of the cause, if the node decides the end. */
  stop(because = NO_RECORD): void {
    if (this.isEnding) return;
    this.isEnding = true;
    this.vm.why.noteEndUnlessKnown(this, because);
    this.closeSocket();
    this.operate(() =>
      perform(this.cleanUp(), () => {
        this.end();
        this.publishLast();
        this.whenFree(() => this.exit('normal'));
      }),
    );
  }

  /** What the process does after its socket has closed. */
  protected *cleanUp(): Task {}

  /** Publishes what the end of the connection causes. Nothing waits for a confirm. */
  protected publishLast(): void {}

  private closeSocket(): void {
    const { clientSocket } = this;
    const because = this.vm.why.ended(this);
    this.heartbeat?.pause();
    this.alarmWait.end();
    // Closing also causes a reset if received data is unread.
    const isOrderly = clientSocket.isOpen && this.unread.length === 0 && !clientSocket.discardsOnClose();
    const how = isOrderly ? 'fin' : 'reset';
    clientSocket.close(how, because || undefined);
    this.autoAcked.socketEnded(this.node, clientSocket, how, because);
    this.loseAllUnread();
  }

  protected override onExit(_reason: ExitReason): void {
    if (!this.isEnding) this.closeSocket();
    this.isEnding = true;
    this.node.alarms.unregister(this.pid);
    this.abandonMailbox();
    this.whenEnded(this);
  }

  abandon(): void {
    const { why } = this.vm;
    why.noteEnd(this, why.now.outage);
    this.isEnding = true;
    this.alarmWait.end();
    for (const payload of this.socket.abandonWaiting()) this.unread.push(payload as Received);
    this.loseAllUnread();
    this.autoAcked.socketEnded(this.node, this.clientSocket, 'reset', why.now.outage);
    this.abandonMailbox();
  }

  private abandonMailbox(): void {
    invariant(this.isEnding, 'a connection gives up its mailbox only when it ends');
    for (let left = this.takeWaiting<object>(); left !== undefined; left = this.takeWaiting<object>())
      if (!this.abandonOwn(left as Own)) this.passToQueueClients(left as FromQueue);
  }

  private loseAllUnread(): void {
    for (const packet of this.unread) this.loseUnread(packet);
    this.unread.clear();
  }

  private loseUnread({ message }: Received): void {
    if (message !== undefined) this.drop(message, BRK_37, this.vm.why.gaveUp(this));
  }

  /** Records a publish that goes no further, and for which the client gets no answer. Returns the record. */
  drop(message: RecordedMessage, rule: Rule, because: RecordNumber): RecordNumber {
    this.vm.markRule(rule);
    return this.vm.simulation.journal.record(publishDropped, {
      message,
      node: this.node.nodeId,
      rule,
      because,
    });
  }
}
