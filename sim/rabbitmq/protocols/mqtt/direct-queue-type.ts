/**
 * The queue type of clean QoS 0 sessions (`rabbit_mqtt_qos0_queue`, MQ-14). Its record names the subscriber's
 * connection, and there is no queue process. Records and observations show it as a transient classic queue: one node
 * has it, and nothing survives that node.
 */
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { fail } from '../../../kernel/invariant.ts';
import { NO_RECORD } from '../../../kernel/record-values.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { assumePid, type Message, type Pid } from '../../../world/erlang/message.ts';
import { queueDeclared, queueDeleted, replicaEnded } from '../../../world/records/cluster.ts';
import { publishHeldUp } from '../../../world/records/messages.ts';
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import { deleteQueueRecords } from '../../broker/routing/binding.ts';
import { declarationTimedOut, formatQueue, QUEUE_DELETION_TIMED_OUT } from '../../broker/errors.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import type { ChannelPort, QueueClient, QueueType } from '../../broker/queue-type.ts';
import { listQueueLocks, storeQueue } from '../../queues/shared/queue-store.ts';

const { MQ_14 } = rulesByName;

/** Message to a subscriber's connection. Without a message: its queue was deleted. */
export interface DirectDelivery extends Message<'direct_delivery'> {
  readonly queue: string;
  readonly message: BasicMessage | null;
}

function getSubscriber({ pid }: QueueRecord): Pid<DirectDelivery> {
  return assumePid<Pid<DirectDelivery>>(pid!);
}

function sendDirectly(
  context: NodeContext,
  sender: ErlangProcess,
  queues: readonly QueueRecord[],
  message: BasicMessage,
): void {
  const { why, simulation } = context.vm;
  context.vm.markRule(MQ_14);
  for (const record of queues) {
    const subscriber = getSubscriber(record);
    const { name: queue } = record;
    // Nothing notices if the message never arrives, so the obstacle is recorded now.
    const because = why.ended(subscriber.process) || why.apart(subscriber.node);
    if (because !== NO_RECORD || !subscriber.process.alive)
      simulation.journal.record(publishHeldUp, {
        message,
        queue: context.queueId(queue),
        node: subscriber.node,
        rule: MQ_14,
        because,
      });
    sender.send(subscriber, { type: 'direct_delivery', queue, message }, message.wireBytes);
  }
}

function recordDeletion(context: NodeContext, caller: ErlangProcess, record: QueueRecord): void {
  const { why, simulation } = context.vm;
  const { node, process } = getSubscriber(record);
  const place = { queue: context.queueId(record.name), node };
  const because = why.ended(process) || why.acts(caller);
  const kind = 'exclusive_owner_down';
  const ended = simulation.journal.record(replicaEnded, { ...place, kind, leadership: NO_RECORD, because });
  simulation.journal.record(queueDeleted, { ...place, why: kind, because: ended });
}

/** Only its owner could consume from such a queue, and the owner gets the messages without that. */
function refuseConsumers(): never {
  return fail('a clean QoS 0 session has no consumers');
}

function createClient(port: ChannelPort): QueueClient {
  return {
    deliver: (queues, { message, confirmNumber }) => {
      sendDirectly(port.context, port.process, queues, message);
      if (confirmNumber !== 0) for (const { name } of queues) port.confirmed(name, [confirmNumber]);
    },
    consume: refuseConsumers,
    cancel: refuseConsumers,
    get: refuseConsumers,
    settle: refuseConsumers,
    handleMessage: () => false,
    close: (done) => done(),
  };
}

export const DIRECT_QUEUE_TYPE: QueueType = {
  name: 'mqtt_qos0',
  declare: (context, caller, asked, done) =>
    context.database.transaction(
      caller,
      { locks: listQueueLocks(asked.name) },
      (transaction) =>
        transaction.read(rabbitQueue, asked.name) ?? storeQueue(transaction, { ...asked, pid: caller.pid }),
      (record) => {
        const existing = record.pid !== caller.pid;
        const queue = context.queueId(record.name);
        const { journal } = context.vm.simulation;
        if (!existing)
          journal.record(queueDeclared, { queue, node: context.node, type: 'classic', durable: false });
        done({ record, existing });
      },
      () => done(declarationTimedOut(formatQueue(asked.name), context.node)),
    ),
  delete: (context, caller, record, _options, done) =>
    context.database.transaction(
      caller,
      { locks: listQueueLocks(record.name) },
      (transaction) => {
        // A newer connection of the client may have replaced the record meanwhile.
        const isPresent = transaction.read(rabbitQueue, record.name)?.pid === record.pid;
        if (isPresent) deleteQueueRecords(transaction, record.name);
        return isPresent;
      },
      (wasPresent) => {
        const subscriber = getSubscriber(record);
        if (wasPresent) recordDeletion(context, caller, record);
        caller.send(subscriber, { type: 'direct_delivery', queue: record.name, message: null });
        done({ messageCount: 0 });
      },
      () => done(QUEUE_DELETION_TIMED_OUT),
    ),
  purge: (_context, _caller, _record, done) => done(0),
  statistics: (_context, _caller, _record, done) =>
    done({ messagesReady: 0, messagesUnacknowledged: 0, consumers: 0 }),
  policyChanged: (_context, _caller, _record, done) => done(),
  client: createClient,
  deliverUntracked: sendDirectly,
  isRecoverable: () => false,
  recover: (_context, _caller, _record, done) => done(),
  virtualHostUp: () => {},
  eraseStale: () => {},
  stop: (_context, _caller, done) => done(),
};
