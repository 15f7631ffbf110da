/** The process of a STOMP client (`rabbit_stomp_reader` and `rabbit_stomp_processor`). */
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { NO_RECORD } from '../../../kernel/record-values.ts';
import { requestRefused } from '../../../world/records/cluster.ts';
import { publishDropped } from '../../../world/records/messages.ts';
import { PROTOCOL_PORTS } from '../../../world/records/protocols.ts';
import { cite } from '../../../world/records/reasons.ts';
import { toResourceName } from '../../../world/records/resource-name.ts';
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import { BasicAck, BasicNack } from '../../broker/amqp/message-methods.ts';
import type { ChannelMethodFromServer, ConnectionMethodFromServer } from '../../broker/amqp/methods.ts';
import { formatReplyText } from '../../broker/amqp/reply-codes.ts';
import type { Protocol } from '../../broker/connections/protocol.ts';
import type { ChannelError } from '../../broker/errors.ts';
import { rabbitQueue } from '../../broker/queue-record.ts';
import { PUBLISH_COST_US } from '../../broker/channels/time-slice.ts';
import { CHANNEL, ChannelPlugin, CONSUMER_TAG } from '../channel-plugin.ts';
import {
  describeStompQueue,
  type FrameFromStompClient,
  type FrameFromStompServer,
  type StompSubscription,
} from './frames.ts';

const { SP_1, SP_2, SP_3, SP_4, SP_5, SP_6, SP_7, SP_9, SP_10, SP_11 } = rulesByName;

/** An estimate of the command and the headers of a SEND frame. */
const SEND_HEADER_BYTES = 100;
/** The channel on which the plugin deletes the queue of a failed subscription. */
const CLEANUP_CHANNEL = CHANNEL + 1;

type StompError = Omit<FrameFromStompServer & { type: 'ERROR' }, 'type'>;

export const STOMP: Protocol = {
  port: PROTOCOL_PORTS.stomp,
  accept: (accepted) => new StompConnection(accepted),
};

class StompConnection extends ChannelPlugin<FrameFromStompClient, FrameFromStompServer> {
  /** An estimate: a frame of text takes as long to parse as to publish, so the channel keeps up (NET-28). */
  readonly parseCostUs = PUBLISH_COST_US;
  private hasSent = false;
  private queue = '';
  private acksCumulatively = false;
  /** True while a subscription to a topic or an exchange is being set up. */
  private isBinding = false;
  /** The error of a failed SUBSCRIBE. It ends the connection once the queue is deleted. */
  private failure: StompError | undefined;

  protected handleFrame(frame: FrameFromStompClient): void {
    switch (frame.type) {
      case 'CONNECT':
        this.vm.markRule(SP_6);
        if (frame.heartbeatUs > 0) this.vm.markRule(SP_9);
        return this.connect(frame, frame.heartbeatUs);
      case 'SEND':
        if (frame.message.bodyBytes + SEND_HEADER_BYTES > this.maxFrameBytes)
          return this.refuseOversized(frame.message);
        if (!this.hasSent) this.prepareToSend(frame);
        return this.publish(frame.message, { confirm: frame.wantsReceipt, mandatory: false });
      case 'SUBSCRIBE':
        return this.subscribe(frame);
      case 'ACK':
        return this.request(new BasicAck(CHANNEL, frame.id, this.acksCumulatively));
      case 'NACK':
        return this.request(new BasicNack(CHANNEL, frame.id, this.acksCumulatively, frame.requeue));
      case 'DISCONNECT':
        return this.request({ type: 'connection.close', code: 200, text: 'Goodbye' });
    }
  }

  private get maxFrameBytes(): number {
    const { stompMaxFrameBytes, defaultStompFrameBytes } = this.node.context.config;
    return defaultStompFrameBytes === null ? Infinity : (stompMaxFrameBytes ?? defaultStompFrameBytes);
  }

  private refuseOversized(message: BasicMessage): void {
    const { vm, node } = this;
    const { journal } = vm.simulation;
    const because = this.recordDismissal('frame_too_large', '', NO_RECORD);
    cite(journal, because, 'node', vm.node, { 'stomp.max_frame_size': this.maxFrameBytes });
    vm.markRule(SP_10);
    journal.record(publishDropped, { message, node: node.nodeId, rule: SP_10, because });
    this.closeSocket(because);
  }

  /** All SENDs of a simulated client have the same destination, and all or none want a receipt. */
  private prepareToSend({ destination, wantsReceipt }: FrameFromStompClient & { type: 'SEND' }): void {
    this.hasSent = true;
    this.vm.markRule(SP_1);
    if (destination.kind === 'queue') {
      const declaration = describeStompQueue(destination, true, false)!;
      const { routingKey: queue } = destination;
      this.request({ type: 'queue.declare', channel: CHANNEL, queue, passive: false, ...declaration });
    }
    if (!wantsReceipt) return;
    this.vm.markRule(SP_2);
    this.request({ type: 'confirm.select', channel: CHANNEL });
  }

  /** No request has to wait for the answer to the one before: a channel that has failed ignores the rest. */
  private subscribe({ destination, queue: wanted, isDurable, ack, prefetch }: StompSubscription): void {
    const { exchange, routingKey, kind } = destination;
    const source = toResourceName(this.vhost, exchange);
    const refusal = kind === 'topic' ? this.topics?.findRefusal('read', source, routingKey) : null;
    if (refusal) return this.refuseTopic(refusal);
    const channel = CHANNEL;
    const { stompTopicQueuesAreExclusive } = this.node.context.config;
    const declaration = describeStompQueue(destination, isDurable, stompTopicQueuesAreExclusive);
    const queue = declaration?.autoDelete === true ? this.findFreeName(wanted) : wanted;
    this.queue = queue;
    this.acksCumulatively = ack === 'client';
    this.vm.markRule(SP_1);
    this.vm.markRule(SP_4);
    if (declaration !== null)
      this.request({ type: 'queue.declare', channel, queue, passive: false, ...declaration });
    if (prefetch > 0) this.request({ type: 'basic.qos', channel, prefetchCount: prefetch });
    const consumer = { consumerTag: CONSUMER_TAG, noAck: ack === 'auto', exclusive: false, arguments: {} };
    this.request({ type: 'basic.consume', channel, queue, ...consumer });
    this.isBinding = kind === 'topic' || kind === 'exchange';
    if (this.isBinding)
      this.request({ type: 'queue.bind', channel, queue, exchange, routingKey, arguments: {} });
  }

  private refuseTopic({ code, text }: ChannelError): void {
    const refusal = { node: this.node.nodeId, queue: '', code, because: NO_RECORD } as const;
    const because = this.vm.simulation.journal.record(requestRefused, refusal);
    this.fail({ code, text: formatReplyText(code, text), because });
  }

  /** Deletes the queue of a subscription whose consumer or binding was refused, with all its messages (SP-11). */
  private cleanUp({ code, text, because }: StompError): void {
    const queue = toResourceName(this.vhost, this.queue);
    this.vm.markRule(SP_11);
    this.failure = {
      code,
      text,
      because: this.recordDismissal('subscription_deleted', queue, because, text),
    };
    this.request({ type: 'channel.open', channel: CLEANUP_CHANNEL });
  }

  private deleteQueue({ because }: StompError): void {
    const channel = CLEANUP_CHANNEL;
    this.vm.why.noteRequest(this.byNumber[channel]!, because);
    const options = { ifUnused: false, ifEmpty: false, isUnwanted: true } as const;
    this.request({ type: 'queue.delete', channel, queue: this.queue, ...options });
  }

  private fail(error: StompError): void {
    this.vm.markRule(SP_7);
    this.writeFrame({ type: 'ERROR', ...error });
    this.closeSocket(error.because);
  }

  /** RabbitMQ draws a name for each subscription. Reusing a free one does the same, and keeps results readable. */
  private findFreeName(wanted: string): string {
    const { database } = this.node.context;
    let name = wanted;
    for (
      let number = 2;
      database.read(rabbitQueue, toResourceName(this.vhost, name)) !== undefined;
      number += 1
    )
      name = `${wanted}-${number}`;
    return name;
  }

  protected translate(method: ChannelMethodFromServer | ConnectionMethodFromServer): void {
    switch (method.type) {
      case 'connection.open-ok':
        return this.openPluginChannel();
      case 'channel.open-ok':
        return this.failure ? this.deleteQueue(this.failure) : this.writeFrame({ type: 'CONNECTED' });
      case 'basic.consume-ok':
        return this.writeFrame({ type: 'SUBSCRIBED', queue: this.queue });
      case 'queue.bind-ok':
        this.isBinding = false;
        return;
      case 'queue.delete-ok':
        return this.fail(this.failure!);
      case 'basic.deliver': {
        const { message, deliveryTag: id, redelivered } = method;
        return this.writeFrame({ type: 'MESSAGE', message, id, redelivered });
      }
      case 'basic.ack':
        for (const [id] of this.takeAnswered(method)) this.writeFrame({ type: 'RECEIPT', id });
        return;
      case 'basic.nack':
        return this.closeSocket(this.recordRefusal(method, 'send_refused', SP_3));
      case 'basic.cancel': {
        this.vm.markRule(SP_5);
        const queue = toResourceName(this.vhost, this.queue);
        const because = this.recordDismissal('subscription_lost', queue, method.because ?? NO_RECORD);
        return this.writeFrame({ type: 'ERROR', code: 0, text: 'Server cancelled subscription', because });
      }
      case 'channel.close':
      case 'connection.close': {
        const { type, code, text, during, because = NO_RECORD } = method;
        const isRefused = type === 'channel.close' && (during === 'basic.consume' || during === 'queue.bind');
        if (isRefused && this.isBinding) return this.cleanUp({ code, text, because });
        return this.fail(this.failure ?? { code, text, because });
      }
      default:
    }
  }
}
