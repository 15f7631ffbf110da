/**
 * Consumers of a channel: how they start, are cancelled, and start again when the leader of their queue is gone.
 * `basic.get` is here, too. All these operations wait while the leader is being replaced (MIR-45).
 */
import {
  estimateWireBytes,
  type BasicCancel,
  type BasicConsume,
  type BasicGet,
  type BasicGetOk,
} from '../amqp/methods.ts';
import { inTurn } from '../../../kernel/callbacks.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import { acknowledgementTimedOut, CHANNEL_CRASHED, type ChannelError } from '../errors.ts';
import { checkExclusivity } from '../queue-facts.ts';
import { consumeComplaint } from '../policies/queue-arguments.ts';
import { expandQueueName } from '../declarations/queue-methods.ts';
import { rabbitQueue, type QueueRecord } from '../queue-record.ts';
import type { ConsumeRequest } from '../queue-type.ts';
import type { Channel } from './channel.ts';
import { tryOnQueue } from '../declarations/with-queue.ts';
import { toReportedType } from '../../../world/records/queue-types.ts';

const { BRK_28, BRK_34, C4_11, MIR_43, MIR_44 } = rulesByName;

export interface ChannelConsumer {
  readonly queue: string;
  readonly spec: ConsumeRequest;
}

export function consume(channel: Channel, method: BasicConsume): void {
  const queue = expandQueueName(channel, method.queue);
  if (queue === null) return;
  if (channel.consumers.has(method.consumerTag))
    return channel.refuse({ code: 530, text: `attempt to reuse consumer tag '${method.consumerTag}'` });
  const consumerTag = method.consumerTag === '' ? channel.inventName('amq.ctag') : method.consumerTag;
  // A consumer without acknowledgements gets no prefetch limit. Nothing would free the places that its messages take
  // (BRK-28).
  const prefetch = method.noAck ? 0 : channel.prefetch;
  if (prefetch > 0) channel.context.vm.markRule(BRK_28);
  const { noAck, exclusive } = method;
  const spec: ConsumeRequest = {
    consumerTag,
    noAck,
    exclusive,
    prefetch,
    ...(noAck && { prefetchAsked: channel.prefetch }),
    arguments: method.arguments,
    ...(method.isCredited && { isCredited: true }),
  };
  subscribe(
    channel,
    queue,
    spec,
    () => channel.finish({ type: 'basic.consume-ok', channel: channel.channel, consumerTag }),
    (error) => channel.refuse(error),
  );
}

function subscribe(
  channel: Channel,
  queue: string,
  spec: ConsumeRequest,
  succeeded: () => void,
  failed: (error: ChannelError) => void,
): void {
  const attempt = (record: QueueRecord, retry: () => void): void => {
    const refusal =
      checkExclusivity(channel.context.vm, record, channel.connection) ??
      consumeComplaint(queue, toReportedType(record.type), spec.arguments, channel.context.config);
    if (refusal !== null) return failed(refusal);
    const crashes = channel.hasForeignState(record);
    // Newer versions touch the state only after a classic queue has accepted the consumer.
    const crashesLate = channel.context.config.trustsQueueState && record.type === 'classic';
    if (crashes && !crashesLate) return failed(CHANNEL_CRASHED);
    const limiter = channel.limit.pid;
    const limited = limiter === null ? spec : { ...spec, limiter };
    channel.getQueueClient(record).consume(record, limited, (outcome) => {
      if (outcome === 'retry') retry();
      else if (outcome !== null) failed(outcome);
      else if (crashes) failed(CHANNEL_CRASHED);
      else {
        channel.consumers.set(spec.consumerTag, { queue, spec });
        succeeded();
      }
    });
  };
  tryOnQueue(channel, queue, attempt, (_why, error) => failed(error));
}

/** Cancels a consumer. An unknown tag is not an error. If the leader is dead, there is nothing left to cancel. */
export function cancel(channel: Channel, method: BasicCancel): void {
  const { consumerTag } = method;
  const cancelled = (): void =>
    channel.finish({ type: 'basic.cancel-ok', channel: channel.channel, consumerTag });
  const consumer = channel.consumers.get(consumerTag);
  channel.consumers.delete(consumerTag);
  const record = consumer && channel.context.database.read(rabbitQueue, consumer.queue);
  if (record === undefined) cancelled();
  else
    channel
      .getQueueClient(record)
      .cancel(record, consumerTag, (error) => (error === undefined ? cancelled() : channel.refuse(error)));
}

/**
 * Restarts the consumers of a queue whose leader is gone (MIR-43). The consumers subscribe again one after the other,
 * with the same tags. A consumer is cancelled instead if it asked for that or if it cannot subscribe. If no other
 * replica can lead, all consumers are cancelled (C4-11).
 */
export function recoverConsumers(channel: Channel, queue: string, because: RecordNumber): void {
  const { vm, config } = channel.context;
  const isCancelled = config.cancelsLostConsumers;
  vm.markRule(isCancelled ? C4_11 : MIR_43);
  const lost = [...channel.consumers.values()].filter((consumer) => consumer.queue === queue);
  lost.sort((a, b) => (a.spec.consumerTag < b.spec.consumerTag ? -1 : 1));
  if (isCancelled) {
    for (const { spec } of lost) cancelByServer(channel, spec.consumerTag, because);
    return channel.end();
  }
  const recover = ({ queue, spec }: ChannelConsumer, next: () => void): void => {
    const give = (): void => {
      cancelByServer(channel, spec.consumerTag, because);
      next();
    };
    const restarted = (): void => {
      channel.owner.consumerRestarted?.(queue, because);
      next();
    };
    if (spec.arguments['x-cancel-on-ha-failover'] === true) give();
    else subscribe(channel, queue, spec, restarted, give);
  };
  inTurn(lost, recover, () => channel.end());
}

/** Cancels a consumer from the server's side. Only clients that support `basic.cancel` are notified (MIR-44). */
function cancelByServer(channel: Channel, consumerTag: string, because: RecordNumber): void {
  channel.consumers.delete(consumerTag);
  if (!channel.owner.consumerCancelNotify) return;
  channel.context.vm.markRule(MIR_44);
  notifyOfCancel(channel, consumerTag, because);
}

function notifyOfCancel(channel: Channel, consumerTag: string, because: RecordNumber): void {
  const notice: BasicCancel = { type: 'basic.cancel', channel: channel.channel, consumerTag, because };
  channel.owner.write(notice, estimateWireBytes(notice));
}

/**
 * Notifies the client that a queue has taken back messages that a consumer held for too long (Q4-30). Clients that
 * support `basic.cancel` are notified that the consumer is cancelled, although the broker keeps the consumer and its
 * tag (Q4-31). For other clients, and for messages from `basic.get`, the channel is closed.
 */
export function notifyTimedOut(channel: Channel, consumerTag: string): void {
  const { owner, consumers } = channel;
  if (owner.consumerCancelNotify && consumers.has(consumerTag))
    notifyOfCancel(channel, consumerTag, channel.vm.why.silent(channel));
  else channel.fail(acknowledgementTimedOut(channel.channel, -1));
}

export function get(channel: Channel, method: BasicGet): void {
  const queue = expandQueueName(channel, method.queue);
  if (queue === null) return;
  const { context } = channel;
  context.vm.markRule(BRK_34);
  tryOnQueue(channel, queue, (record, retry) => {
    const locked = checkExclusivity(context.vm, record, channel.connection);
    if (locked !== null) return channel.refuse(locked);
    if (channel.hasForeignState(record)) return channel.refuse(CHANNEL_CRASHED);
    const client = channel.getQueueClient(record);
    client.get(record, method.noAck, (answer) => {
      if (answer === 'retry') retry();
      else if (answer === null) {
        channel.counters?.foundEmpty(toReportedType(record.type), queue);
        channel.finish({ type: 'basic.get-empty', channel: channel.channel });
      } else if ('code' in answer) channel.refuse(answer);
      else {
        const { message, redelivered } = answer.delivery;
        const deliveryTag = channel.delivering.take(client, answer.delivery, method.noAck, true);
        channel.counters?.delivered(
          toReportedType(record.type),
          method.noAck ? 'getAutomatic' : 'getManual',
          answer.delivery,
        );
        const found: BasicGetOk = {
          type: 'basic.get-ok',
          channel: channel.channel,
          deliveryTag,
          redelivered,
          messageCount: answer.messagesReady,
          message,
        };
        if (method.noAck) {
          channel.owner.writeAutoAcked(found, queue);
          channel.end();
        } else channel.finish(found);
      }
    });
  });
}
