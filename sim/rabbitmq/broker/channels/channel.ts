/**
 * A channel process (`rabbit_channel`). It handles the methods of a client on one channel in the order in which they
 * were sent. Work that takes longer than a moment is an `Operation`. During an operation the channel takes nothing from
 * its mailbox.
 *
 * RabbitMQ has a writer process for each channel. Here the writer is part of the channel, and methods go to the socket
 * at once. While the socket is full, queues are not notified that their deliveries have been written (BRK-27).
 */
import {
  estimateWireBytes,
  type BasicConsume,
  type BasicQos,
  type ChannelMethodFromClient,
  type ChannelMethodFromServer,
  DIRECT_REPLY_TO,
} from '../amqp/methods.ts';
import { endsConnection, formatReplyText } from '../amqp/reply-codes.ts';
import type { ExitReason, Incoming, Message, Pid } from '../../../world/erlang/message.ts';
import { Priority } from '../../../kernel/virtual-clock.ts';
import type { TcpEnd } from '../../../world/network/tcp.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import type { BrokerNode } from '../broker-node.ts';
import { INITIAL_CREDIT, type ChannelExit, type ChannelMailbox } from '../channel-messages.ts';
import { ChannelCounters } from '../counters.ts';
import { cancel, consume, get, recoverConsumers, notifyTimedOut, type ChannelConsumer } from './consuming.ts';
import { ChannelLimit } from './channel-limit.ts';
import type { ChannelOwner } from './channel-owner.ts';
import { Delivering } from './delivering.ts';
import { toPlainName } from '../../../world/records/resource-name.ts';
import { qualifyNames } from './local-names.ts';
import { changeBinding, declareExchange, deleteExchange } from '../declarations/exchange-methods.ts';
import { Publishing } from './publishing.ts';
import { declareQueue, deleteQueue, purgeQueue } from '../declarations/queue-methods.ts';
import { ChannelEvents } from './channel-events.ts';
import { QueueClientProcess } from './queue-client-process.ts';
import type { ChannelError } from '../errors.ts';
import type { Operation } from '../declarations/operation.ts';
import type { FromQueue } from '../queue-type.ts';
import { endTransaction, selectConfirms, selectTransactions } from './transaction.ts';
import { PUBLISH_COST_US, SLICE_PUBLISHES, SLICE_US } from './time-slice.ts';
import { DirectReplies } from './direct-reply.ts';
import { isDenied } from '../declarations/deprecated-features.ts';
import { explainMissingExchange } from '../removal-records.ts';
import { requestRefused } from '../../../world/records/cluster.ts';
import { cite } from '../../../world/records/reasons.ts';

const { B4_8, BRK_36, BRK_37, BRK_79 } = rulesByName;

/** Estimates of the processor time for messages other than publishes. */
const ACK_COST_US = 10;
const OTHER_COST_US = 5;

/**
 * The number of supervisors between the reader of a connection and a channel. When the reader ends, each supervisor
 * passes the end on at its turn, after one slice of the busy channel.
 */
const SUPERVISORS = 4;

const CONFIRM_PRIORITY = 5;

const READY_FOR_CLOSE: Message<'ready_for_close'> = { type: 'ready_for_close' };

/** The time that the supervisor waits for a busy channel before it kills the channel. */
const SHUTDOWN_PATIENCE_US = 70_000_000;

export class Channel extends QueueClientProcess<ChannelMailbox> implements Operation {
  readonly consumers = new Map<string, ChannelConsumer>();
  lastDeclared = '';
  /** The prefetch limit for consumers that start from now on. 0 means no limit. */
  prefetch = 0;
  /** The channel is closing. It ignores everything that the client still sends. */
  closing = false;
  /** False once the channel closes, except for deliveries that are ahead of its `close-ok` (BRK-79). */
  writesDeliveries = true;
  /** The number of publishes that the connection may still hand over (BRK-46). */
  credit = INITIAL_CREDIT;
  readonly publishing = new Publishing(this);
  readonly delivering = new Delivering(this);
  readonly limit = new ChannelLimit(this);
  readonly replies = new DirectReplies(this);
  /** Null: nobody asks for metrics. */
  readonly counters: ChannelCounters | null;
  protected readonly queueEvents = new ChannelEvents(this);
  /** The type of the latest message. An error names the method that caused it. */
  private handling = '';
  private opened = false;
  /** True while the end of the reader is on its way through the supervisors. */
  private isReaderGone = false;
  /** The number of messages that the channel handles in the same time slice as its close. See `queueClose`. */
  private lastSlice = 0;

  constructor(
    node: BrokerNode,
    readonly owner: ChannelOwner,
    readonly channel: number,
  ) {
    super(node, `channel ${channel} of ${owner.pid.process.name}`);
    const { counters } = node.context;
    this.counters = counters === undefined ? null : new ChannelCounters(counters);
    this.vm.why.noteRequest(this, this.vm.why.acts(owner));
  }

  get connection(): Pid {
    return this.owner.pid;
  }

  override get clientSocket(): TcpEnd {
    return this.owner.clientSocket;
  }

  // --- the process --------------------------------------------------------------------------------------------

  /** The priority of a message, from 0 to 9. Confirms and rejections of classic queues come first (OVR-2). */
  protected override getPriority({ type }: Incoming<ChannelMailbox>): number {
    return type === 'queue_confirm' || type === 'queue_rejection' ? CONFIRM_PRIORITY : 0;
  }

  protected override costUs({ type }: Incoming<ChannelMailbox>): number {
    if (type === 'basic.publish') return this.mailboxLength < this.lastSlice ? 0 : PUBLISH_COST_US;
    return type === 'basic.ack' ? ACK_COST_US : OTHER_COST_US;
  }

  protected handleMessage(message: ChannelMailbox): void {
    this.handling = message.type;
    if (message.type === 'basic.publish') this.publishing.publish(message);
    else {
      // Confirms that result from messages of queues are collected. They are sent when the mailbox is empty, or after
      // the next message of another kind (BRK-42).
      if (this.passToQueueClients(message)) return;
      switch (message.type) {
        case 'tick':
          this.delivering.tick();
          break;
        case 'ready_for_close':
          this.confirmClose();
          break;
        case 'direct_reply':
          this.replies.deliver(message);
          break;
        case 'grant_credit': {
          const { queue = '' } = this.consumers.get(message.consumerTag) ?? {};
          this.findPort(queue)?.client.grantCredit?.(queue, message.consumerTag, message.link);
          break;
        }
        case 'terminate':
          this.operate(() => this.closeClients(() => this.exit('normal')));
          break;
        default:
          if ('channel' in message) this.handleMethod(message);
          else message satisfies FromQueue;
      }
    }
    this.publishing.sendConfirms();
  }

  protected override onIdle(): void {
    this.publishing.sendConfirms();
    if (this.isReaderGone) this.hearOfReadersEnd();
  }

  private handleMethod(method: ChannelMethodFromClient): void {
    if (method.type === 'channel.close-ok') this.exit('normal');
    else if (method.type === 'channel.close') this.closeForClient();
    else if (this.closing) return;
    else if (method.type === 'unimplemented')
      this.fail({ code: 540, text: method.option, during: method.method });
    else this.handleWhileOpen(method);
  }

  private handleWhileOpen(asWritten: ChannelMethodFromClient): void {
    const { transaction } = this.publishing;
    if (transaction?.isEnding === true) return transaction.refuseMore();
    if (asWritten.type === 'basic.consume' && asWritten.queue === DIRECT_REPLY_TO)
      return this.operate(() => this.consumeReplies(asWritten));
    const method = qualifyNames(asWritten, this.owner.vhost);
    const { access, topics } = this.owner;
    const refusal =
      access?.findRefusal(asWritten, toPlainName(this.lastDeclared)) ?? topics?.refusalOfMethod(method);
    if (refusal) return this.fail(refusal);
    switch (method.type) {
      case 'basic.ack':
        return this.delivering.settle('complete', method.deliveryTag, method.multiple);
      case 'basic.nack':
        return this.delivering.settle(
          method.requeue ? 'release' : 'pass_over',
          method.deliveryTag,
          method.multiple,
          method.computedRounds,
        );
      case 'basic.reject':
        return this.delivering.settle(
          method.requeue ? 'requeue' : 'discard',
          method.deliveryTag,
          false,
          method.computedRounds,
        );
      case 'basic.recover':
        return this.delivering.recover();
      case 'basic.qos':
        return this.operate(() => this.limitPrefetch(method));
      case 'confirm.select':
        return selectConfirms(this);
      case 'tx.select':
        return selectTransactions(this);
      case 'tx.commit':
      case 'tx.rollback':
        return endTransaction(method.type, this);
      case 'channel.open':
        return this.open();
      case 'basic.consume':
        return this.operate(() => consume(this, method));
      case 'basic.cancel':
        this.replies.end(NO_RECORD, method.consumerTag);
        return this.operate(() => cancel(this, method));
      case 'basic.get':
        return this.operate(() => get(this, method));
      case 'queue.declare':
        return this.operate(() => declareQueue(this, method));
      case 'queue.delete':
        if (method.because !== undefined) this.vm.why.noteRequest(this, method.because);
        return this.operate(() => deleteQueue(this, method));
      case 'queue.purge':
        return this.operate(() => purgeQueue(this, method));
      case 'queue.bind':
      case 'queue.unbind':
      case 'exchange.bind':
      case 'exchange.unbind':
        return this.operate(() => changeBinding(this, method));
      case 'exchange.declare':
        return this.operate(() => declareExchange(this, method));
      case 'exchange.delete':
        return this.operate(() => deleteExchange(this, method));
      // This answers the server's own `basic.cancel` and needs no reaction.
      case 'basic.cancel-ok':
      // These are handled before this method is called.
      case 'basic.publish':
      case 'channel.close':
      case 'channel.close-ok':
      case 'unimplemented':
        return;
      default:
        return method satisfies never;
    }
  }

  private limitPrefetch(asked: BasicQos): void {
    const { vm, config } = this.context;
    // If `global_qos` is denied, the limit applies to each later consumer instead of the whole channel. The client gets
    // the usual answer and does not notice the change (B4-8).
    const isTurned = asked.global === true && isDenied(config, 'global_qos');
    if (isTurned) vm.markRule(B4_8);
    const method = isTurned ? { ...asked, global: false } : asked;
    if (method.global !== true) this.prefetch = method.prefetchCount;
    const clients = this.ports.map(({ client }) => client);
    this.limit.set(method, this.delivering.unacked.size, clients, () =>
      this.finish({ type: 'basic.qos-ok', channel: this.channel }),
    );
  }

  private consumeReplies(method: BasicConsume): void {
    const tag = this.replies.consume(method);
    if (typeof tag === 'string')
      this.finish({ type: 'basic.consume-ok', channel: this.channel, consumerTag: tag });
    else this.refuse(tag);
  }

  private open(): void {
    if (this.opened) this.fail({ code: 504, text: "second 'channel.open' seen" });
    else {
      this.opened = true;
      this.write({ type: 'channel.open-ok', channel: this.channel });
    }
  }

  /** Returns whether the channel is handling a method of this type. */
  isHandling(type: ChannelMethodFromClient['type']): boolean {
    return this.handling === type;
  }

  write(method: ChannelMethodFromServer): void {
    this.owner.write(method, estimateWireBytes(method));
  }

  // --- operations ---------------------------------------------------------------------------------------------

  finish(reply: ChannelMethodFromServer): void {
    this.write(reply);
    this.end();
  }

  pause(durationUs: number, then: () => void): void {
    this.sleep(durationUs, then);
  }

  inventName(prefix: string): string {
    return this.node.inventName(prefix);
  }

  own(queue: string): void {
    this.owner.own(queue);
  }

  // --- ends ---------------------------------------------------------------------------------------------------

  fail(error: ChannelError): void {
    this.operate(() => this.refuse(error));
  }

  /** Closes the channel, or the connection if the error concerns it. Queues are notified before the client (BRK-36). */
  refuse(error: ChannelError): void {
    const { code, text, during = this.handling } = error;
    const because = this.noteRefusal(error);
    // The queues take back what its consumers hold, and ask why.
    if (this.consumers.size > 0) this.vm.why.noteEndUnlessKnown(this, because);
    this.closeClients(() => {
      if (endsConnection(code)) {
        const exit: ChannelExit = { type: 'channel_exit', error: { ...error, during }, because };
        this.send(this.owner.pid, exit);
        return this.exit('normal');
      }
      const { channel } = this;
      this.write({
        type: 'channel.close',
        channel,
        code,
        text: formatReplyText(code, text),
        because,
        during,
      });
      this.end();
    });
  }

  private noteRefusal({
    code,
    queue,
    exchange = '',
    settings = {},
    because = NO_RECORD,
  }: ChannelError): RecordNumber {
    const { simulation, why } = this.vm;
    const queueId = queue === undefined ? '' : this.context.queueId(queue);
    const refusal = simulation.journal.record(requestRefused, {
      node: this.node.nodeId,
      queue: queueId,
      code,
      because: why.ended(this) || because || explainMissingExchange(this.context, exchange),
    });
    return cite(simulation.journal, refusal, 'node', this.vm.node, settings);
  }

  private closeForClient(): void {
    const wasClosing = this.closing;
    this.operate(() =>
      this.closeClients(() => {
        if (wasClosing || this.mailboxLength === 0) return this.confirmClose();
        this.vm.markRule(BRK_79);
        this.writesDeliveries = true;
        this.deliver(READY_FOR_CLOSE);
        this.end();
      }),
    );
  }

  private confirmClose(): void {
    this.owner.released(this.channel);
    this.write({ type: 'channel.close-ok', channel: this.channel });
    this.exit('normal');
  }

  /** Notifies the queues once that this channel is closed, one queue type after the other. */
  private closeClients(done: () => void): void {
    if (this.closing) return done();
    this.closing = true;
    this.writesDeliveries = false;
    this.vm.markRule(BRK_36);
    this.consumers.clear();
    this.closeQueueClients(done);
  }

  /**
   * Puts an orderly close into the mailbox. What a busy channel sends within one time slice reaches a queue together.
   * That matters only for the slice that ends with the close (QQ-31), so only that slice is simulated as one instant.
   */
  queueClose(close: Extract<ChannelMethodFromClient, Message<'channel.close'>> | Message<'terminate'>): void {
    if (this.mailboxLength > 0)
      this.lastSlice = this.vm.simulation.random
        .stream(`${this.vm.node}/last-slice`)
        .integer(SLICE_PUBLISHES + 1);
    this.deliver(close);
  }

  /** Handles the end of the reader. A busy channel goes on until it is idle or the supervisors have run (BRK-37). */
  readerEnded(): void {
    const { vm } = this;
    const hear = (): void => this.hearOfReadersEnd();
    this.isReaderGone = true;
    if (this.mailboxLength === 0) return hear();
    vm.simulation.after(SUPERVISORS * SLICE_US, Priority.timer, () => vm.whenRunning(hear));
  }

  private hearOfReadersEnd(): void {
    if (!this.isReaderGone) return;
    this.isReaderGone = false;
    this.shutdown('shutdown');
  }

  /** Handles the end of the connection before all waiting messages, but after a running call (BRK-37). */
  protected override onShutdown(reason: ExitReason): void {
    if (this.exitWhenFree(reason)) return;
    this.vm.simulation.after(SHUTDOWN_PATIENCE_US, Priority.timer, () => this.kill());
  }

  /** Records the loss of the messages in the mailbox: publishes, and deliveries that no queue holds any more. */
  protected override onExit(_reason: ExitReason): void {
    this.closing = true;
    this.counters?.closed();
    this.limit.end();
    this.abandonMailbox();
  }

  /** Records the loss of the messages in the mailbox, also when the VM dies and its processes cannot clean up. */
  abandonMailbox(): void {
    this.closing = true;
    this.writesDeliveries = false;
    this.replies.end(this.vm.why.gaveUp(this));
    this.publishing.transaction?.abandon();
    for (
      let message = this.takeWaiting<ChannelMailbox>();
      message !== undefined;
      message = this.takeWaiting<ChannelMailbox>()
    ) {
      if (message.type === 'basic.publish') {
        this.vm.markRule(BRK_37);
        this.publishing.drop(message, BRK_37);
      } else this.passToQueueClients(message);
    }
  }

  // --- what queues do to the channel ----------------------------------------------------------------------------

  consumersLost(queue: string, because: RecordNumber): void {
    if (!this.closing) this.operate(() => recoverConsumers(this, queue, because));
  }

  consumerTimedOut(consumerTag: string): void {
    if (!this.closing) notifyTimedOut(this, consumerTag);
  }
}
