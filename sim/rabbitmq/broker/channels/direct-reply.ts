/**
 * Direct reply-to (B4-12). A client that wants replies consumes from the pseudo-queue `amq.rabbitmq.reply-to`. Its
 * requests then carry a reply address that names its channel. A message that is published to this address goes directly
 * to the channel, on whatever node the channel is. No queue stores the reply. If the channel is gone, the reply is
 * lost, although the replier's channel has confirmed it.
 */
import { BasicDeliver } from '../amqp/message-methods.ts';
import type { BasicMessage, BasicProperties } from '../amqp/basic-message.ts';
import { type BasicConsume, DIRECT_REPLY_TO } from '../amqp/methods.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { defineName } from '../../../world/erlang/message.ts';
import { deliveryLost } from '../../../world/records/messages.ts';
import { recordRouted } from '../../../world/records/message-path.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { BrokerNode } from '../broker-node.ts';
import type { DirectReply } from '../channel-messages.ts';
import type { Channel } from './channel.ts';
import { preconditionFailed, type ChannelError } from '../errors.ts';

const { B4_12 } = rulesByName;

/** The error for a request that wants direct replies although its channel has no consumer for them. */
export const NO_REPLY_CONSUMER = preconditionFailed('fast reply consumer does not exist');

/** The pattern of reply addresses: a prefix, the node, the node's incarnation and a number. */
const nameOfChannel = /^amq\.rabbitmq\.reply-to-(.+)\.\d+\.\d+$/;

export class DirectReplies {
  private consumer: { readonly tag: string; readonly name: string } | null = null;

  constructor(private readonly channel: Channel) {}

  /** Starts the consumer of replies. Returns its tag, or the error if it cannot start. */
  consume({ noAck, consumerTag }: BasicConsume): string | ChannelError {
    if (!noAck) return preconditionFailed('reply consumer cannot acknowledge');
    if (this.consumer !== null) return preconditionFailed('reply consumer already set');
    const { channel } = this;
    const { vm } = channel.node.context;
    vm.markRule(B4_12);
    const tag = consumerTag === '' ? channel.inventName('amq.ctag') : consumerTag;
    const name = channel.inventName(DIRECT_REPLY_TO);
    vm.register(defineName<DirectReply>(name), channel);
    this.consumer = { tag, name };
    return tag;
  }

  /**
   * Ends the consumer of replies if it has the tag `consumerTag`. Without `consumerTag`, the consumer ends whatever its
   * tag is. `because` is the record of the event that caused the end.
   */
  end(because: RecordNumber, consumerTag?: string): void {
    const { consumer } = this;
    if (consumer === null || (consumerTag !== undefined && consumer.tag !== consumerTag)) return;
    const { vm, missingTopology } = this.channel.node.context;
    vm.unregister(consumer.name);
    missingTopology?.channelsGone.set(consumer.name, because);
    this.consumer = null;
  }

  /** Returns whether the channel has a consumer of replies. */
  get isOpen(): boolean {
    return this.consumer !== null;
  }

  /** Adds the reply address of this channel to the properties of a request. */
  named(properties: BasicProperties): BasicProperties {
    return this.consumer === null ? properties : { ...properties, replyTo: this.consumer.name };
  }

  deliver({ message }: DirectReply): void {
    const { consumer, channel } = this;
    if (consumer === null || channel.closing) return;
    const method = new BasicDeliver(
      channel.channel,
      consumer.tag,
      channel.delivering.nextTag(),
      false,
      message,
    );
    channel.owner.writeAutoAcked(method, DIRECT_REPLY_TO);
  }
}

/** Hands a message to the channel whose reply address is the routing key. False: the key is no reply address. */
export function replyDirectly(
  { context, nodeId }: BrokerNode,
  from: ErlangProcess,
  message: BasicMessage,
): boolean {
  const [name, node] = message.exchange === '' ? (nameOfChannel.exec(message.routingKey) ?? []) : [];
  if (name === undefined || node === undefined) return false;
  const { vm } = context;
  vm.markRule(B4_12);
  const { journal } = vm.simulation;
  const queue = context.queueId(DIRECT_REPLY_TO);
  recordRouted(journal, message, queue, nodeId);
  const because = context.missingTopology?.channelsGone.get(name);
  if (because !== undefined)
    journal.record(deliveryLost, { message, queue, node: nodeId, rule: B4_12, because });
  const reply: DirectReply = { type: 'direct_reply', message };
  from.send({ node, name: defineName<DirectReply>(name) }, reply, message.wireBytes);
  return true;
}
