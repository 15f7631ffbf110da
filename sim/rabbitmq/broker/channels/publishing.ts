/**
 * The publishing half of a channel. It routes publishes, drops or returns them, sends confirms, and grants the
 * connection credit for further publishes.
 */
import { BasicMessage, type BasicProperties } from '../amqp/basic-message.ts';
import { DEFAULT_VHOST, toResourceName } from '../../../world/records/resource-name.ts';
import { BasicAck, BasicNack, type BasicPublish } from '../amqp/message-methods.ts';
import { METHOD_BYTES, estimateWireBytes, type BasicReturn, DIRECT_REPLY_TO } from '../amqp/methods.ts';
import { formatReplyText } from '../amqp/reply-codes.ts';
import { confirmsUnguarded } from '../../../world/records/cluster.ts';
import { NO_REPLY_CONSUMER, replyDirectly, type DirectReplies } from './direct-reply.ts';
import { linkRouted } from '../../../world/records/links.ts';
import type { WaitWatch } from '../../../world/records/measured-waits.ts';
import { publishDropped } from '../../../world/records/messages.ts';
import { rulesByName, type Rule } from '../../../catalog/rules/registry.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { Channel } from './channel.ts';
import { MORE_CREDIT_AFTER, type ChannelCredit } from '../channel-messages.ts';
import { Confirms } from './confirms.ts';
import {
  accessRefused,
  CHANNEL_CRASHED,
  exchangeNotFound,
  formatExchange,
  messageTooLarge,
  preconditionFailed,
  type ChannelError,
} from '../errors.ts';
import { explainMissingExchange } from '../removal-records.ts';
import { hasSenderSelectedKeys, listHeaderKeys, omitKey } from '../routing/headers-match.ts';
import type { Route } from '../routing/router.ts';
import type { ChannelTransaction } from './transaction.ts';
import { UnroutableRecords } from '../routing/unroutable.ts';

const { BRK_8, BRK_9, BRK_10, BRK_42, BRK_43, BRK_46, BRK_47, BRK_67, BRK_74, BRK_77 } = rulesByName;
const { PAR_10, PAR_41 } = rulesByName;

export class Publishing {
  readonly confirms = new Confirms();
  /** True if the channel is in confirm mode. */
  isConfirming = false;
  /** The channel's transaction, or null if the channel is not transactional. */
  transaction: ChannelTransaction | null = null;
  private lastNumber = 0;
  private guard: 'initial' | 'active' | 'bypassed' = 'initial';
  /** Measures for how long the guard withholds confirms. Created when it first does. */
  private guardWatch: WaitWatch | undefined;
  /** True once the channel can make up the IDs that classic queues need for their messages. */
  private hasIdSeed = false;
  /** The publishes until the next credit for the connection. `grantsDeferred`: grants held back by slow queues. */
  private untilGrant = MORE_CREDIT_AFTER;
  private grantsDeferred = 0;
  private readonly unroutable: UnroutableRecords;

  constructor(private readonly channel: Channel) {
    this.unroutable = new UnroutableRecords(channel.node);
  }

  publish(method: BasicPublish): void {
    const { channel } = this;
    this.untilGrant -= 1;
    if (this.untilGrant === 0) this.grantCredit();
    if (channel.closing) return this.drop(method, BRK_8);
    const { transaction } = this;
    if (transaction?.isEnding === true) {
      this.drop(method, BRK_43);
      return transaction.refuseMore();
    }
    const { exchange, routingKey, publisher, sequence } = method;
    const { node, owner, context } = channel;
    channel.counters?.received(method.bodyBytes, this.isConfirming || transaction !== null);
    if (owner.access !== null && !owner.access.mayPublish(exchange))
      return this.refuse(method, owner.access.onExchange('write', exchange)!);
    const { headers } = method.properties;
    const resource = owner.vhost === DEFAULT_VHOST ? exchange : toResourceName(owner.vhost, exchange);
    const route = context.router.route(resource, routingKey, headers);
    if (route === undefined || route.internal || method.bodyBytes > node.maxMessageBytes)
      return this.refuseToRoute(method, route === undefined);
    const forbidden = owner.topics === null ? null : owner.topics.findRefusal('write', resource, routingKey);
    if (forbidden !== null) return this.refuse(method, forbidden);
    const complaint = method.properties.content?.complaint;
    if (complaint !== undefined) {
      context.vm.markRule(BRK_67);
      return this.refuse(method, preconditionFailed(complaint), BRK_67);
    }
    if (method.properties.replyTo === DIRECT_REPLY_TO && !channel.replies.isOpen)
      return this.refuse(method, NO_REPLY_CONSUMER);
    const message = new BasicMessage(
      publisher,
      sequence,
      exchange,
      routingKey,
      toConsumerProperties(method.properties, channel.replies),
      method.bodyBytes,
      context.serials.next(),
      true,
      0,
      method.due,
    );
    if (route.delayedExchanges !== undefined) {
      const source = method.sourceQueueId === -1 ? null : { from: method.sourceQueueId };
      const failure = context.delayedMessages!.take(route.delayedExchanges, message, headers, source);
      if (failure !== null) return this.refuse(method, failure);
    }
    const confirmNumber = this.isConfirming || transaction !== null ? ++this.lastNumber : 0;
    if (method.sourceQueueId !== -1)
      for (const queueId of route.nameIds)
        channel.vm.simulation.journal.record(linkRouted, {
          message: method,
          queue: queueId,
          from: method.sourceQueueId,
        });
    if (transaction === null) this.dispatch(route, message, method.mandatory, confirmNumber);
    else transaction.hold({ route, message, mandatory: method.mandatory, confirmNumber });
  }

  /** Sends a message to its queues, or handles one without a queue. `confirmNumber` 0: no confirm is needed. */
  dispatch(route: Route, message: BasicMessage, mandatory: boolean, confirmNumber: number): void {
    const { counters, owner } = this.channel;
    // The publishes of a transaction have numbers, too, but the client gets no confirms for them.
    counters?.published(owner.vhost, message, route, {
      mandatory,
      confirmNumber: this.isConfirming ? confirmNumber : 0,
    });
    if (route.nameIds.length === 0) {
      const { channel } = this;
      if (!replyDirectly(channel.node, channel, message))
        this.publishNowhere(route, message, mandatory, confirmNumber);
      else if (confirmNumber !== 0) this.confirms.addSettled(confirmNumber);
    } else if (this.meetsForeignState(route)) {
      this.refuse(message, CHANNEL_CRASHED, BRK_74);
    } else {
      if (confirmNumber !== 0) this.confirms.add(confirmNumber, route.names);
      this.hasIdSeed ||= route.groups[0]!.type === 'classic';
      this.channel.dispatch(route, { message, confirmNumber, mandatory });
    }
  }

  private meetsForeignState({ groups }: Route): boolean {
    for (const { queues } of groups)
      for (const record of queues) if (this.channel.hasForeignState(record)) return true;
    return false;
  }

  /**
   * Blocks the channel for a local call, if this is its first route to a classic queue (BRK-77). Only a commit
   * needs the wait: elsewhere, other processes run between any two publishes.
   */
  fetchIdSeed({ groups }: Route): void {
    if (this.hasIdSeed || !groups.some(({ queues }) => queues[0]!.type === 'classic')) return;
    this.channel.vm.markRule(BRK_77);
    this.channel.sleep(0, () => void (this.hasIdSeed = true));
  }

  /** Drops a publish and closes the channel with the error. */
  private refuse(
    method: Pick<BasicPublish, 'publisher' | 'sequence'>,
    error: ChannelError,
    decidedBy = BRK_8,
  ): void {
    this.drop(method, decidedBy);
    this.channel.fail(error);
  }

  /** Refuses a publish to a missing or internal exchange (BRK-8), or a publish that is too large (BRK-47). */
  private refuseToRoute(method: BasicPublish, missing: boolean): void {
    const { node, vm, owner } = this.channel;
    const { bodyBytes } = method;
    const exchange = toResourceName(owner.vhost, method.exchange);
    const tooLarge = !missing && bodyBytes > node.maxMessageBytes;
    const decidedBy = tooLarge ? BRK_47 : BRK_8;
    vm.markRule(decidedBy);
    if (missing) vm.why.noteEndUnlessKnown(this.channel, explainMissingExchange(node.context, exchange));
    if (missing) this.refuse(method, exchangeNotFound(exchange));
    else if (tooLarge) this.refuse(method, messageTooLarge(bodyBytes, node.maxMessageBytes), decidedBy);
    else this.refuse(method, accessRefused(`cannot publish to internal ${formatExchange(exchange)}`));
  }

  private publishNowhere(
    route: Route,
    message: BasicMessage,
    mandatory: boolean,
    confirmNumber: number,
  ): void {
    const { channel, owner, vm } = this.channel;
    this.unroutable.record(owner.vhost, route, message, mandatory ? BRK_9 : BRK_10);
    if (mandatory) {
      const text = formatReplyText(312);
      const returned: BasicReturn = { type: 'basic.return', channel, code: 312, text, message };
      owner.write(returned, estimateWireBytes(returned));
      vm.markRule(BRK_9);
    }
    if (confirmNumber === 0) return;
    vm.markRule(BRK_10);
    this.confirms.addSettled(confirmNumber);
  }

  drop(method: Pick<BasicPublish, 'publisher' | 'sequence'>, decidedBy: Rule): void {
    const { node, vm } = this.channel;
    const { journal } = vm.simulation;
    journal.record(publishDropped, {
      message: method,
      node: node.nodeId,
      rule: decidedBy,
      because: vm.why.gaveUp(this.channel),
    });
  }

  // --- credit -----------------------------------------------------------------------------------------------

  private grantCredit(): void {
    this.untilGrant = MORE_CREDIT_AFTER;
    if (this.channel.slowedDown) this.grantsDeferred += 1;
    else this.bumpCredit();
  }

  /** Grants the connection credit for `MORE_CREDIT_AFTER` more publishes. */
  private bumpCredit(): void {
    const bump: ChannelCredit = { type: 'bump_credit', channel: this.channel.channel };
    this.channel.send(this.channel.owner.pid, bump);
  }

  /** Called when a queue is slow or fast again. Without slow queues, held-back credit is granted (BRK-46). */
  flowChanged(): void {
    this.channel.node.context.vm.markRule(BRK_46);
    if (this.channel.slowedDown) return;
    for (; this.grantsDeferred > 0; this.grantsDeferred -= 1) this.bumpCredit();
  }

  // --- confirms ---------------------------------------------------------------------------------------------

  rejected(queue: string, confirmNumbers: readonly number[], because: RecordNumber): void {
    this.confirms.reject(confirmNumbers, because, this.channel.context.queueId(queue));
    this.channel.counters?.refused(confirmNumbers);
    this.transaction?.fail();
  }

  /** Sends the collected confirms to the client, unless the node is about to pause (PAR-10). */
  sendConfirms(): void {
    // A transactional channel asks the guard after every message, and others only when they have confirms to send.
    if (this.transaction !== null) this.activateGuard();
    if (!this.confirms.hasNews) return;
    const { context } = this.channel.node;
    if (this.channel.closing) this.confirms.discard();
    else if (this.mayConfirm()) {
      this.guardWatch?.end();
      if (this.transaction === null) {
        const confirmed = this.confirms.flush(this.tell);
        this.channel.counters?.confirmed(confirmed);
      } else this.transaction.maybeComplete();
    } else {
      context.vm.markRule(PAR_10);
      (this.guardWatch ??= this.channel.watchWaits(() => ({ kind: 'confirm_guard', on: [] }))).begin();
    }
  }

  /** The guard starts from "no peers, and all is well", and looks again only when the peers change (PAR-41). */
  private activateGuard(): void {
    if (this.guard !== 'active' && this.channel.vm.netKernel.hasConnection) this.guard = 'active';
  }

  private mayConfirm(): boolean {
    const { context, vm } = this.channel;
    this.activateGuard();
    if (context.mayConfirm()) return true;
    if (this.guard === 'initial') {
      this.guard = 'bypassed';
      vm.markRule(PAR_41);
      vm.simulation.journal.record(confirmsUnguarded, { node: vm.node });
    }
    return this.guard === 'bypassed';
  }

  private readonly tell = (number: number, multiple: boolean, refused: boolean): void => {
    const { channel: channelNumber, owner, node } = this.channel;
    const { refusal } = this.confirms;
    if (multiple) node.context.vm.markRule(BRK_42);
    owner.write(
      refused
        ? new BasicNack(channelNumber, number, multiple, false, refusal.because, refusal.queueId)
        : new BasicAck(channelNumber, number, multiple),
      METHOD_BYTES,
    );
  };
}

/** The properties for consumers: without the BCC header (BRK-7), and with the reply address of the channel. */
function toConsumerProperties(properties: BasicProperties, replies: DirectReplies): BasicProperties {
  const { headers, replyTo } = properties;
  const addressed = replyTo === DIRECT_REPLY_TO ? replies.named(properties) : properties;
  if (headers === undefined || !hasSenderSelectedKeys(headers))
    // A shovel publishes the properties that it has received, and those may have keys of the earlier publish.
    return properties.senderKeys === undefined ? addressed : { ...addressed, senderKeys: undefined };
  const blind = listHeaderKeys(headers, 'BCC');
  const senderKeys = { active: [...listHeaderKeys(headers, 'CC'), ...blind], blind };
  return { ...addressed, headers: omitKey(headers, 'BCC'), senderKeys };
}
