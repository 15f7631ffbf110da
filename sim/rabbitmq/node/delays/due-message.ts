/** The single attempt with which the delayed message plugin routes a message that is due (DM-4). */
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { Simulation } from '../../../kernel/virtual-clock.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { SECOND_US } from '../../../time.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { delayEnded, delayRepeated, delayOverdue } from '../../../world/records/delays.ts';
import { linkRouted } from '../../../world/records/links.ts';
import { recordRouted } from '../../../world/records/message-path.ts';
import { deadLetterRouted, deadLetterUnrouted } from '../../../world/records/messages.ts';
import type { QueueId, NodeId, NodeName } from '../../../world/records/names.ts';
import { getVhost, toDisplayName, toPlainName } from '../../../world/records/resource-name.ts';
import { BasicMessage, type FieldTable } from '../../broker/amqp/basic-message.ts';
import type { BrokerNode } from '../../broker/broker-node.ts';
import type { NodeContext } from '../../broker/node-context.ts';
import { getQueueType } from '../../broker/queue-facts.ts';
import { DELAY_HEADER, type DelaySource } from '../../broker/routing/delayed-exchange.ts';
import type { Route } from '../../broker/routing/router.ts';
import { findMissedQueue, UnroutableRecords } from '../../broker/routing/unroutable.ts';

const { DM_4, DM_5 } = rulesByName;

export interface DelayedMessage {
  readonly message: BasicMessage;
  /** The resource name of the exchange that delays it. */
  readonly exchange: string;
  /** The headers by which it will be routed. Their delay is negative, so that no exchange delays it again. */
  readonly dueHeaders: FieldTable;
  readonly sinceUs: number;
  readonly delayUs: number;
  /** Null for a client's publish. For records only, as are the following fields. */
  readonly source: DelaySource | null;
  /** The queues to which the bindings led when the delay began. */
  readonly queues: readonly QueueId[];
  /** The record of the crash that brought it back after it had been routed; otherwise 0. */
  restoredBy: RecordNumber;
}

const NO_ROUTE: Route = { internal: false, names: [], wantedNames: [], nameIds: [], groups: [] };

/** The route that the message would take if it were due now. */
export function findDueRoute(
  { router }: NodeContext,
  { exchange, message, dueHeaders }: Pick<DelayedMessage, 'exchange' | 'message' | 'dueHeaders'>,
): Route {
  return router.route(exchange, message.routingKey, dueHeaders) ?? NO_ROUTE;
}

export function routeDueMessage(broker: BrokerNode, process: ErlangProcess, row: DelayedMessage): void {
  const { context } = broker;
  context.vm.markRule(DM_4);
  const message = createDueMessage(context, row);
  const route = findDueRoute(context, row);
  if (route.names.length === 0 && row.restoredBy === NO_RECORD) recordUnrouted(broker, route, row);
  for (const queue of route.nameIds) recordDue(broker, queue, row);
  announceIfOverdue(context.vm.simulation, broker.nodeId, route.nameIds, row);
  for (const { queues } of route.groups)
    getQueueType(context, queues[0]!).deliverUntracked(context, process, queues, message);
}

/** `because` is the record of what keeps the node from routing the message; `NO_RECORD` if it has just done so. */
export function announceIfOverdue(
  { journal, nowUs }: Simulation,
  node: NodeId | NodeName,
  queues: readonly QueueId[],
  { sinceUs, delayUs, restoredBy }: DelayedMessage,
  because = NO_RECORD,
): void {
  const elapsedUs = nowUs - sinceUs - delayUs;
  if (elapsedUs < SECOND_US || restoredBy !== NO_RECORD) return;
  for (const queue of queues) journal.announce(delayOverdue, { queue, node, elapsedUs, because });
}

function createDueMessage({ serials }: NodeContext, { message, delayUs }: DelayedMessage): BasicMessage {
  const { publisher, sequence, exchange, routingKey, properties, bodyBytes, failures, due } = message;
  return new BasicMessage(
    publisher,
    sequence,
    exchange,
    routingKey,
    { ...properties, headers: { ...properties.headers, [DELAY_HEADER]: -delayUs / 1_000 } },
    bodyBytes,
    serials.next(),
    false,
    failures,
    due?.addDelay(delayUs) ?? null,
  );
}

function recordDue({ context, nodeId: node }: BrokerNode, queue: QueueId, row: DelayedMessage): void {
  const { journal } = context.vm.simulation;
  const { message, source, restoredBy } = row;
  if (source?.reason !== undefined)
    journal.record(deadLetterRouted, { message, queue, node, from: source.from, reason: source.reason });
  else {
    if (source !== null) journal.record(linkRouted, { message, queue, from: source.from });
    recordRouted(journal, message, queue, node);
  }
  const exchange = toDisplayName(row.exchange);
  journal.record(delayEnded, { message, queue, node, exchange, rule: DM_4 });
  if (restoredBy !== NO_RECORD)
    journal.record(delayRepeated, { message, queue, node, rule: DM_5, because: restoredBy });
}

function recordUnrouted(broker: BrokerNode, route: Route, row: DelayedMessage): void {
  const { context } = broker;
  const { exchange, source } = row;
  const message = row.message.copyForBroker(toPlainName(exchange), row.message.serial);
  if (source?.reason === undefined)
    return new UnroutableRecords(broker).record(getVhost(exchange), route, message, DM_4);
  context.vm.simulation.journal.record(deadLetterUnrouted, {
    message,
    from: source.from,
    node: context.node,
    rule: DM_4,
    queue: findMissedQueue(context, exchange, message),
    exchange: toDisplayName(exchange),
    key: message.routingKey,
  });
}
