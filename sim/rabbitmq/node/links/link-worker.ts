/**
 * The common part of shovels and federation links: a process with one connection to its source and one to its
 * destination. It consumes from the source, publishes to the destination, and acknowledges to the source according to
 * its mode (BRK-53, BRK-54). If one connection is lost, the process closes the other one and ends, and its supervisor
 * restarts it.
 *
 * Left out: the memory of the messages that a link holds back, or that wait for its destination's socket.
 */
import type { BasicProperties, FieldTable } from '../../broker/amqp/basic-message.ts';
import { BasicAck, BasicNack, BasicPublish, type BasicDeliver } from '../../broker/amqp/message-methods.ts';
import type { ChannelMethodFromServer } from '../../broker/amqp/methods.ts';
import type { AmqpUri } from '../../broker/amqp/uri.ts';
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { ExitReason, Incoming, Message } from '../../../world/erlang/message.ts';
import {
  forwarded,
  linkCleanedUp,
  linkPassesAlarm,
  linkDropped,
  linkRefused,
  linkRequeued,
  linkRunning,
  linkTerminated,
  linkUnbinding,
} from '../../../world/records/links.ts';
import { toQueueKey } from '../../../world/records/queue-key.ts';
import { DEFAULT_VHOST, toResourceName } from '../../../world/records/resource-name.ts';
import { RingQueue } from '../../../kernel/ring-queue.ts';
import { rulesByName, type Rule } from '../../../catalog/rules/registry.ts';
import {
  LinkConnection,
  type Connected,
  type Disconnected,
  type FromLinkConnection,
  type LinkFlowControl,
} from './link-connection.ts';
import type { LinkContext, LinkStatus } from './link-context.ts';
import { declareQueue, type LinkMethod, type LinkSide } from './link-methods.ts';
import { cite, type CitedSettings } from '../../../world/records/reasons.ts';
import type { ConsumerState } from './queue-link.ts';
import type { LinkName, NodeId, QueueId } from '../../../world/records/names.ts';
import { NO_RECORD, type RecordNumber, type TextId } from '../../../kernel/record-values.ts';
import { UnconfirmedMessages } from './unconfirmed-messages.ts';

const { BRK_60, BRK_85 } = rulesByName;

/** Processor time for a forwarded message and for any other one: a link forwards some 15,000 messages per second. */
const FORWARD_COST_US = 60;
const OTHER_COST_US = 10;

/** The channel number of each side. Both sides send to the same mailbox, so the number tells them apart. */
const CHANNEL: Readonly<Record<LinkSide, number>> = { source: 1, destination: 2 };
/** Channels for a single question each. A refusal closes such a channel and leaves the main one open. */
const SCRATCH: Readonly<Record<LinkSide, number>> = { source: 3, destination: 4 };

/** The exit reason of a link whose node stops the AMQP client first, so that it cannot clean up (BRK-89). */
export const CLIENT_STOPPED: ExitReason = 'amqp_client_stopped';

export type LinkAckMode = 'on-confirm' | 'on-publish' | 'no-ack';

export interface LinkOptions extends Pick<LinkStatus, 'kind' | 'facts'> {
  /** The name of the link in the journal. */
  readonly name: string;
  /** The rule that explains how this kind of link forwards messages. */
  readonly decidedBy: Rule;
  readonly ackMode: LinkAckMode;
  /** Absent: the link publishes whatever state its destination is in. */
  readonly flowControl?: LinkFlowControl;
  /** True: the link closes each channel before its connection (BRK-93). */
  readonly closesChannels?: boolean;
}

/** The target and properties for a message that a link publishes. */
export interface Forwarding {
  readonly exchange: string;
  readonly routingKey: string;
  readonly properties: BasicProperties;
}

/** Messages for links of federation. A link ignores those for the other kind. */
export type FederationNews = ConsumerState | Message<'bindings_changed'>;

type RefusalCallback = (code: number) => void;

export abstract class LinkWorker extends ErlangProcess<FromLinkConnection | FederationNews> {
  private readonly linkId: TextId<LinkName>;
  private readonly nodeId: NodeId;
  private readonly ackModeId: TextId<LinkAckMode>;
  private sourceQueueId = 0 as QueueId;
  private readonly connections: Partial<Record<LinkSide, LinkConnection>> = {};
  private readonly uris: Partial<Record<LinkSide, AmqpUri>> = {};
  /** The record of the oldest alarm when the link connected to its destination, or `NO_RECORD`. */
  private earlierAlarm = NO_RECORD;
  /** The connection that is being opened: the actions after its success and after its failure. */
  private opening: { readonly done: () => void; readonly failed: (reason: string) => void } | undefined;
  /** The answer that the link waits for. */
  private awaited:
    | {
        readonly channel: number;
        readonly type: string;
        readonly answered: (answer: ChannelMethodFromServer) => void;
        readonly refused: RefusalCallback;
      }
    | undefined;
  private readonly unconfirmed = new UnconfirmedMessages();
  /** Deliveries that wait for a blocked destination. */
  private readonly pending = new RingQueue<BasicDeliver>();
  protected isRunning = false;
  private hasForwarded = false;
  /** The record of the latest refusal by a broker. */
  private refusal = NO_RECORD;
  private isSourceChannelClosed = false;
  private exitReason: ExitReason | undefined;

  constructor(
    protected readonly home: LinkContext,
    name: string,
    protected readonly options: LinkOptions,
  ) {
    super(home.context.vm, name);
    const { context } = home;
    this.linkId = context.intern(options.name);
    this.nodeId = context.intern(context.node);
    this.ackModeId = context.intern(options.ackMode);
    this.tell('starting', '');
    this.deliverUrgent(() => this.begin());
  }

  /** The first step of the link. Called as soon as the process runs. */
  protected abstract begin(): void;

  /** Handles a message from the source while the link runs. */
  protected abstract take(delivery: BasicDeliver): void;

  /** Handles all messages that are neither deliveries nor expected answers. */
  protected handleOther(_message: FederationNews): void {}

  private tell(state: LinkStatus['state'], reason: string): void {
    const { name, kind, facts } = this.options;
    this.home.statuses.set(name, { kind, facts, state, reason });
  }

  // --- connecting -------------------------------------------------------------------------------------------

  /** Connects one side and opens its channel. Tries the URIs one after the other, in random order. */
  protected connect(side: LinkSide, uris: readonly AmqpUri[], then: () => void): void {
    const uri = this.pickUri(uris);
    this.uris[side] = uri;
    if (side === 'destination') this.earlierAlarm = this.home.alarms.oldest;
    const flowControl = side === 'destination' ? this.options.flowControl : undefined;
    this.connections[side] = new LinkConnection(this.vm, this, uri, `${this.name} ${side}`, flowControl);
    this.opening = {
      done: () => this.rpc(side, { type: 'channel.open' }, then),
      failed: (reason) => {
        const others = uris.filter((other) => other !== uri);
        if (others.length > 0) this.connect(side, others, then);
        else {
          const because = this.vm.internet.findObstacle(this.vm.node, uri.host ?? this.vm.node);
          this.terminate(
            this.options.kind === 'shovel' ? 'shutdown' : 'restart',
            `${side} ${reason}`,
            because,
          );
        }
      },
    };
  }

  protected pickUri(uris: readonly AmqpUri[]): AmqpUri {
    if (uris.length === 1) return uris[0]!;
    return uris[this.vm.simulation.random.stream(`link/${this.options.name}/uri`).integer(uris.length)]!;
  }

  /** The host to which the source side is connected. */
  protected get sourceHost(): string {
    return this.uris.source?.host ?? this.vm.node;
  }

  protected get sourceVhost(): string {
    return this.uris.source?.vhost ?? DEFAULT_VHOST;
  }

  /** The URI of the source as headers show it. */
  protected get sourceUri(): string {
    return this.uris.source?.shown ?? '';
  }

  /** Switches on publisher confirms at the destination, if the link waits for them. */
  protected selectConfirms(then: () => void): void {
    if (this.options.ackMode !== 'on-confirm') then();
    else this.rpc('destination', { type: 'confirm.select' }, then);
  }

  /** Limits the number of unacknowledged deliveries. A link without acknowledgements needs no limit. */
  protected limitUnacknowledged(prefetchCount: number, then: () => void): void {
    if (this.options.ackMode === 'no-ack') then();
    else this.rpc('source', { type: 'basic.qos', prefetchCount }, then);
  }

  /** Begins to consume from the source. */
  protected consume(queue: string, consumerTag: string, args: FieldTable, then: () => void): void {
    const noAck = this.options.ackMode === 'no-ack';
    const settings = { noAck, exclusive: false, arguments: args };
    this.rpc('source', { type: 'basic.consume', queue, consumerTag, ...settings }, then);
  }

  /** Sends a method on the side's channel and continues with the answer. A refusal ends the link. */
  protected rpc(
    side: LinkSide,
    method: LinkMethod,
    answered: (answer: ChannelMethodFromServer) => void,
  ): void {
    this.request(side, CHANNEL[side], method, answered);
  }

  /** Sends a method on a separate channel, which is closed afterwards. Calls either `answered` or `refused` once. */
  protected probe(side: LinkSide, method: LinkMethod, answered: () => void, refused?: RefusalCallback): void {
    const channel = SCRATCH[side];
    const close = (): void =>
      this.request(side, channel, { type: 'channel.close', code: 200, text: 'Goodbye' }, answered);
    this.request(side, channel, { type: 'channel.open' }, () =>
      this.request(side, channel, method, close, refused),
    );
  }

  private request(
    side: LinkSide,
    channel: number,
    method: LinkMethod,
    answered: (answer: ChannelMethodFromServer) => void,
    refused: RefusalCallback = (code) => this.channelRefused(code),
  ): void {
    this.awaited = { channel, type: `${method.type}-ok`, answered, refused };
    if (side === 'source') this.noteUnbinding(method);
    this.connections[side]!.write({ ...method, channel });
  }

  /** Checks that the queue exists, and declares it as durable if it does not. Without `args`, the link fails then. */
  protected ensureQueue(side: LinkSide, queue: string, args: FieldTable | null, then: () => void): void {
    this.probe(side, declareQueue(queue, { passive: true }), then, (code) => {
      if (code === 404 && args !== null)
        this.probe(side, declareQueue(queue, { durable: true, arguments: args }), then);
      else this.channelRefused(code);
    });
  }

  /** Sends a method to the source without waiting for an answer. */
  protected notifySource(method: LinkMethod): void {
    this.noteUnbinding(method);
    this.connections.source?.write({ ...method, channel: CHANNEL.source });
  }

  private noteUnbinding({ type }: LinkMethod): void {
    if (this.sourceQueueId === 0 || (type !== 'exchange.delete' && type !== 'exchange.unbind')) return;
    const { why } = this.vm;
    // A link deletes an exchange when it ends, or when it starts: after a boot, or in the place of a lost peer's link.
    const because =
      why.ended(this) || (type === 'exchange.delete' ? why.now.outage || why.now.lostPeer : NO_RECORD);
    this.vm.simulation.journal.record(linkUnbinding, {
      link: this.linkId,
      node: this.nodeId,
      queue: this.sourceQueueId,
      because,
    });
  }

  /** Reports that the link is running: both sides are ready, and messages come from `queue`. */
  protected report(queue: string): void {
    const { context } = this.home;
    const { kind, decidedBy } = this.options;
    this.isRunning = true;
    this.tell('running', '');
    const key = toQueueKey(this.home.findCluster(this.sourceHost), toResourceName(this.sourceVhost, queue));
    this.sourceQueueId = context.intern(key);
    const { linkId, nodeId, sourceQueueId, ackModeId } = this;
    const { journal } = this.vm.simulation;
    journal.record(linkRunning, {
      link: linkId,
      type: kind,
      node: nodeId,
      queue: sourceQueueId,
      ackMode: ackModeId,
      rule: decidedBy,
    });
  }

  // --- the process ------------------------------------------------------------------------------------------

  protected override costUs(message: Incoming<FromLinkConnection | FederationNews>): number {
    return message.type === 'basic.deliver' ? FORWARD_COST_US : OTHER_COST_US;
  }

  protected handleMessage(message: FromLinkConnection | FederationNews): void {
    if ('channel' in message) this.handleMethod(message);
    else if (message.type === 'disconnected') this.disconnected(message);
    else if (this.exitReason !== undefined) return;
    else if (message.type === 'connected') this.connected(message);
    else if (message.type === 'unblocked') this.takePending();
    else this.handleOther(message);
  }

  private handleMethod(method: ChannelMethodFromServer): void {
    const isEnding = this.exitReason !== undefined;
    const awaited = this.awaited?.channel === method.channel ? this.awaited : undefined;
    if (awaited?.type === method.type) {
      this.awaited = undefined;
      awaited.answered(method);
    } else if (isEnding) {
      // Only the answers that `cleanUp` waits for still count.
      if (awaited !== undefined && method.type === 'channel.close') this.closeConnections();
    } else if (method.type === 'basic.deliver') {
      this.pending.push(method);
      this.takePending();
    } else if (method.type === 'channel.close') this.channelClosed(method);
    else if (method.type === 'basic.ack' || method.type === 'basic.nack') this.settle(method);
    else if (method.type === 'basic.cancel') this.terminate('restart', 'basic_cancel');
  }

  private channelClosed({
    channel,
    code,
    text,
    because = NO_RECORD,
  }: ChannelMethodFromServer & { type: 'channel.close' }): void {
    this.refusal = because;
    const side: LinkSide = channel % 2 === 1 ? 'source' : 'destination';
    this.connections[side]?.write({ type: 'channel.close-ok', channel });
    const { awaited } = this;
    // A refused binding means that the upstream has changed under a running link, so it is recorded.
    if (awaited?.channel === channel && awaited.type !== 'exchange.bind-ok') {
      this.awaited = undefined;
      awaited.refused(code);
      return;
    }
    this.vm.simulation.journal.record(linkRefused, { link: this.linkId, code, text });
    this.isSourceChannelClosed = channel === CHANNEL.source;
    this.channelRefused(code, this.endAfterRefusal(side));
  }

  private connected({ connection }: Connected): void {
    const isOurs = Object.values(this.connections).some((each) => each.pid === connection);
    const { opening } = this;
    if (!isOurs || opening === undefined) return;
    this.opening = undefined;
    opening.done();
  }

  private disconnected({ connection, reason }: Disconnected): void {
    const side = (['source', 'destination'] as const).find(
      (each) => this.connections[each]?.pid === connection,
    );
    if (side === undefined) return;
    delete this.connections[side];
    const { opening } = this;
    this.opening = undefined;
    if (this.exitReason !== undefined) this.exitWhenClosed();
    else if (opening !== undefined) opening.failed(reason);
    else
      this.terminate(this.endFor(side, reason), `${side} ${reason}`, this.vm.why.ended(connection.process));
  }

  // --- forwarding -------------------------------------------------------------------------------------------

  private takePending(): void {
    while (this.pending.length > 0 && this.exitReason === undefined) {
      if (this.connections.destination!.isBlocked) return this.vm.markRule(BRK_85);
      this.take(this.pending.shift()!);
    }
  }

  /** Records that the link publishes within its node in spite of an alarm. */
  private noteAlarm(): void {
    const { context, alarms } = this.home;
    const pauses = context.config.blocksDirectConnections && this.options.flowControl?.heedsAlarms;
    if (this.uris.destination?.isDirect !== true) return;
    if (pauses && (this.earlierAlarm === NO_RECORD || this.earlierAlarm !== alarms.oldest)) return;
    const [alarm] = alarms.list();
    if (alarm === undefined) return;
    this.vm.markRule(BRK_60);
    context.vm.simulation.journal.record(linkPassesAlarm, {
      link: this.linkId,
      node: this.nodeId,
      resource: alarm.resource,
    });
  }

  /** Publishes a message. If the link does not wait for a confirm, the message is settled at once. */
  protected forward(delivery: BasicDeliver, forwarding: Forwarding): void {
    const { message, deliveryTag } = delivery;
    const { publisher, sequence, bodyBytes } = message;
    const { exchange, routingKey, properties } = forwarding;
    const { decidedBy, ackMode } = this.options;
    this.vm.markRule(decidedBy);
    const { journal } = this.vm.simulation;
    const record = journal.record(forwarded, {
      message,
      queue: this.sourceQueueId,
      link: this.linkId,
      node: this.nodeId,
      ackMode: this.ackModeId,
      rule: decidedBy,
    });
    if (!this.hasForwarded) cite(journal, record, 'link', this.options.name, { 'ack-mode': ackMode });
    this.hasForwarded = true;
    this.noteAlarm();
    this.connections.destination!.write(
      new BasicPublish(
        CHANNEL.destination,
        exchange,
        routingKey,
        false,
        publisher,
        sequence,
        properties,
        bodyBytes,
        delivery.message.due,
        this.sourceQueueId,
      ),
    );
    if (ackMode === 'on-confirm') {
      this.unconfirmed.add(delivery);
      return;
    }
    if (ackMode === 'on-publish')
      this.connections.source?.writeSmall(new BasicAck(CHANNEL.source, deliveryTag, false));
    this.settled(1);
  }

  /** Removes a message from the source without forwarding it. */
  protected discard({ message, deliveryTag }: BasicDeliver, rule: Rule): void {
    this.vm.markRule(rule);
    const fields = {
      link: this.linkId,
      node: this.nodeId,
      queue: this.sourceQueueId,
      rule,
      because: NO_RECORD,
    };
    this.vm.simulation.journal.record(linkDropped, { message, ...fields });
    if (this.options.ackMode !== 'no-ack')
      this.connections.source?.writeSmall(new BasicAck(CHANNEL.source, deliveryTag, false));
    this.settled(1);
  }

  /** Called when `_count` more messages are settled. */
  protected settled(_count: number): void {}

  /** Passes a confirm or refusal of the destination on to the source, for the same range of messages. */
  private settle(answer: BasicAck | BasicNack): void {
    const { deliveryTag: number, multiple } = answer;
    const confirmed = answer.type === 'basic.ack';
    const deliveries = this.unconfirmed.settle(number, multiple);
    const tags = deliveries.map(({ deliveryTag }) => deliveryTag);
    if (tags.length === 0) return;
    if (confirmed) this.connections.source?.writeSmall(new BasicAck(CHANNEL.source, tags.at(-1)!, multiple));
    else {
      const fields = { link: this.linkId, queue: this.sourceQueueId, because: answer.because };
      for (const { message } of deliveries)
        this.vm.simulation.journal.record(linkRequeued, { message, ...fields });
      this.requeue(tags, multiple);
    }
    this.settled(tags.length);
  }

  /** Returns the messages that the destination has refused to the source. */
  protected requeue(tags: readonly number[], multiple: boolean): void {
    this.connections.source?.writeSmall(new BasicNack(CHANNEL.source, tags.at(-1)!, multiple, true));
  }

  /** Returns a message with `basic.reject`, which every release counts as a failed delivery. */
  protected requeueAsFailed(deliveryTag: number): void {
    const channel = CHANNEL.source;
    this.connections.source?.writeSmall({ type: 'basic.reject', channel, deliveryTag, requeue: true });
  }

  // --- ends -------------------------------------------------------------------------------------------------

  /** The exit reason of the worker after this side has lost its connection. */
  protected endFor(_side: LinkSide, reason: string): ExitReason {
    return reason === 'heartbeat_timeout' ? reason : 'crash';
  }

  /** The exit reason of the worker after a broker has closed the main channel of this side. */
  protected endAfterRefusal(_side: LinkSide): ExitReason {
    return 'crash';
  }

  /** Cleans up at the source while its connection is still open. */
  protected cleanUp(_reason: ExitReason, then: () => void): void {
    then();
  }

  /** Records that the link deletes its source queue, and returns that record. */
  protected recordCleanUp(settings: CitedSettings): RecordNumber {
    const {
      simulation: { journal },
      why,
    } = this.vm;
    const fields = {
      link: this.linkId,
      node: this.nodeId,
      queue: this.sourceQueueId,
      because: why.ended(this),
    };
    return cite(journal, journal.record(linkCleanedUp, fields), 'link', this.options.name, settings);
  }

  /** Ends the link, because a broker has closed a channel. */
  private channelRefused(code: number, reason: ExitReason = 'crash'): void {
    this.terminate(reason, `server_initiated_close ${code}`, this.refusal);
  }

  /** Closes all connections. `why` and `because` are for the journal. */
  protected terminate(reason: ExitReason, why: string, because = NO_RECORD): void {
    if (this.exitReason !== undefined) return;
    this.exitReason = reason;
    this.vm.markRule(this.options.decidedBy);
    this.awaited = undefined;
    const { linkId, nodeId, options } = this;
    const ended = this.vm.simulation.journal.record(linkTerminated, {
      link: linkId,
      type: options.kind,
      node: nodeId,
      reason: why,
      because,
    });
    this.vm.why.noteEnd(this, ended);
    // A shovel that could not connect keeps the status `starting`.
    if (reason !== 'shutdown') this.tell('terminated', why);
    if (this.connections.source?.isOpen !== true) this.closeConnections();
    else {
      this.close('destination');
      const cleanUp = (): void => this.cleanUp(reason, () => this.closeConnections());
      if (this.isSourceChannelClosed && reason === 'restart')
        this.rpc('source', { type: 'channel.open' }, cleanUp);
      else cleanUp();
    }
  }

  private closeConnections(): void {
    this.close('source');
    this.close('destination');
    this.exitWhenClosed();
  }

  private close(side: LinkSide): void {
    if (this.options.closesChannels && this.exitReason !== 'end_of_experiment')
      this.connections[side]?.closeAfterChannel(CHANNEL[side]);
    else this.connections[side]?.close();
  }

  private exitWhenClosed(): void {
    if (Object.keys(this.connections).length === 0) this.exit(this.exitReason!);
  }

  protected override onShutdown(reason: ExitReason): void {
    const { why } = this.vm;
    this.terminate(reason, reason === CLIENT_STOPPED ? 'shutdown' : reason, why.acts(this) || why.now.outage);
  }
}
