/**
 * Dead letters (`rabbit_dead_letter`, BRK-40). A queue that gives up a message publishes it again from its own process.
 * There are no confirms, and nothing reports a failure.
 *
 * All queue types use this file. Each type decides what happens to the original message. A type that keeps the original
 * until the dead letter has arrived (QQ-25) uses only parts of this file.
 */
import { BasicMessage, type BasicProperties, type FieldTable } from '../amqp/basic-message.ts';
import { toDisplayName, toPlainName } from '../../../world/records/resource-name.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { deadLetterCycle } from '../../../world/records/cluster.ts';
import {
  deadLetterHeld,
  deadLetterRepeated,
  deadLetterRouted,
  deadLetterUnrouted,
  type DeathReason,
} from '../../../world/records/messages.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { isNameless, rabbitExchange } from '../routing/exchange.ts';
import { selectTables } from '../routing/federation-upstream.ts';
import { listHeaderKeys, omitKey } from '../routing/headers-match.ts';
import { findMissedQueue } from '../routing/unroutable.ts';
import type { NodeContext } from '../node-context.ts';
import { getQueueType } from '../queue-facts.ts';
import type { QueueRecord } from '../queue-record.ts';
import type { DeadLetterTarget } from './queue-settings.ts';
import { SECOND_US } from '../../../time.ts';
import { DueTime } from '../../../world/records/due-time.ts';

const { B4_13, BRK_40, BRK_100, BRK_59, BRK_63, QQ_25, QQ_47 } = rulesByName;

const NO_HEADERS: FieldTable = {};

/** Returns whether the exchange for this queue's dead letters exists now. Without it, dead messages are dropped. */
export function takesDeadLetters(context: NodeContext, target: DeadLetterTarget | null): boolean {
  return target !== null && context.database.read(rabbitExchange, target.exchange) !== undefined;
}

/**
 * Publishes a message that has died in `queue` to the existing exchange of `target`. Runs in `process`, the queue's own
 * process.
 *
 * The dead letter is a new message with the same application id. Its headers list the deaths, and it has no expiration.
 * A queue in which the message has died before does not get it again, unless a client has rejected the message since.
 */
export function publishDeadLetter(
  context: NodeContext,
  process: ErlangProcess,
  message: BasicMessage,
  reason: DeathReason,
  target: DeadLetterTarget,
  queue: string,
): void {
  context.vm.markRule(BRK_40);
  const letter = createDeadLetter(context, message, reason, target, queue);
  const { found, isDelayed } = routeDeadLetter(context, letter, target, queue, reason);
  if (found.length === 0 && !isDelayed) noteUnrouted(context, letter, target, queue, 'dropped');
  const queues = dropCycles(context, found, letter, reason);
  noteCycles(context, letter, queue, found, queues, 'dropped');
  sendDeadLetter(context, letter, reason, queue, queues, (group) =>
    getQueueType(context, group[0]!).deliverUntracked(context, process, group, letter),
  );
}

/** Publishes a dead letter a second time (QQ-47). What this copy fails to reach is no loss, and is not recorded. */
export const repeatDeadLetter: typeof publishDeadLetter = (
  context,
  process,
  message,
  reason,
  target,
  queue,
) => {
  const { vm, node } = context;
  vm.markRule(QQ_47);
  const letter = createDeadLetter(context, message, reason, target, queue);
  const { found } = routeDeadLetter(context, letter, target, queue, reason);
  const queues = dropCycles(context, found, letter, reason);
  sendDeadLetter(context, letter, reason, queue, queues, (group) =>
    getQueueType(context, group[0]!).deliverUntracked(context, process, group, letter),
  );
  const from = context.queueId(queue);
  for (const { name } of queues)
    vm.simulation.journal.record(deadLetterRepeated, {
      message: letter,
      queue: context.queueId(name),
      from,
      node,
    });
};

/** Records the queues that do not get a dead letter of `from`, because the message has died there before. */
export function noteCycles(
  context: NodeContext,
  message: BasicMessage,
  from: string,
  found: readonly QueueRecord[],
  left: readonly QueueRecord[],
  outcome: 'dropped' | 'kept',
): void {
  const { journal } = context.vm.simulation;
  for (const record of found) {
    if (left.includes(record)) continue;
    journal.record(deadLetterCycle, {
      message,
      queue: context.queueId(record.name),
      from: context.queueId(from),
      node: context.node,
      kept: outcome === 'kept',
    });
  }
}

/** Records that a dead letter of `from` has found no queue. */
export function noteUnrouted(
  context: NodeContext,
  message: BasicMessage,
  { exchange }: DeadLetterTarget,
  from: string,
  outcome: 'dropped' | 'kept',
): void {
  context.vm.simulation.journal.record(outcome === 'kept' ? deadLetterHeld : deadLetterUnrouted, {
    message,
    from: context.queueId(from),
    node: context.node,
    rule: outcome === 'kept' ? QQ_25 : BRK_40,
    queue: findMissedQueue(context, exchange, message),
    exchange: isNameless(exchange) ? '' : toDisplayName(exchange),
    key: message.routingKey,
  });
}

/**
 * Routes a dead letter of `from`. `found` has its queues, grouped by type, and is empty if the exchange is missing.
 * `isDelayed`: the delayed message plugin has taken it.
 */
export function routeDeadLetter(
  context: NodeContext,
  letter: BasicMessage,
  { exchange }: DeadLetterTarget,
  from: string,
  reason: DeathReason,
): { readonly found: readonly QueueRecord[]; readonly isDelayed: boolean } {
  const { headers = NO_HEADERS, senderKeys } = letter.properties;
  if (senderKeys !== undefined) context.vm.markRule(BRK_63);
  // The router takes further keys from the headers, but here only the keys that the broker has kept count.
  const routedBy = senderKeys === undefined ? headers : { ...omitKey(headers, 'CC'), BCC: senderKeys.active };
  const route = context.router.route(exchange, letter.routingKey, routedBy);
  const failure =
    route?.delayedExchanges &&
    context.delayedMessages!.take(route.delayedExchanges, letter, routedBy, {
      from: context.queueId(from),
      reason,
    });
  if (route === undefined || failure) return { found: [], isDelayed: false };
  return { found: route.groups.flatMap(({ queues }) => queues), isDelayed: route.isDelayed === true };
}

/** Removes the queues in which the dead letter would go round for ever. */
export function dropCycles(
  { config, vm }: NodeContext,
  queues: readonly QueueRecord[],
  { properties: { headers = NO_HEADERS } }: BasicMessage,
  reason: DeathReason,
): readonly QueueRecord[] {
  if (reason === 'rejected') return queues;
  const deaths = readDeaths(headers);
  if (!deaths.some((death) => death['reason'] === 'rejected'))
    return queues.filter((record) => !isCycle(record, deaths));
  // The bug looks at the deaths in the order of their queues' names, instead of the latest first.
  const byName = deaths.toSorted(compareDeaths);
  if (queues.some((record) => isCycle(record, byName) !== isCycle(record, deaths))) vm.markRule(BRK_100);
  return queues.filter((record) => !isCycle(record, config.sortsDeathsByName ? byName : deaths));
}

/** Erlang sorts the keys of a map, which are the queue and the reason here. */
function compareDeaths(a: FieldTable, b: FieldTable): number {
  const field = a['queue'] === b['queue'] ? 'reason' : 'queue';
  return (a[field] as string) < (b[field] as string) ? -1 : 1;
}

/** Records that a dead letter of `from` goes to these queues. Calls `deliver` once for the queues of each type. */
export function sendDeadLetter(
  context: NodeContext,
  letter: BasicMessage,
  reason: DeathReason,
  from: string,
  queues: readonly QueueRecord[],
  deliver: (queues: readonly QueueRecord[]) => void,
): void {
  const { journal } = context.vm.simulation;
  for (const type of new Set(queues.map((queue) => queue.type))) {
    const group = queues.filter((queue) => queue.type === type);
    for (const { name } of group) {
      journal.record(deadLetterRouted, {
        message: letter,
        queue: context.queueId(name),
        from: context.queueId(from),
        reason,
        node: context.node,
      });
    }
    deliver(group);
  }
}

/**
 * Creates a copy of a dead letter for another attempt, addressed to the present `target`. If `target` has no routing
 * key, the copy gets the message's original routing key, which the latest death contains.
 */
export function readdressDeadLetter(
  context: NodeContext,
  message: BasicMessage,
  target: DeadLetterTarget,
): BasicMessage {
  const { properties, routingKey } = message;
  const keys = readDeaths(properties.headers ?? NO_HEADERS)[0]?.['routing-keys'];
  const original = Array.isArray(keys) && typeof keys[0] === 'string' ? keys[0] : routingKey;
  return addressDeadLetter(context, message, target, original, message.due, properties);
}

/** Creates the dead letter of a message that has died in `queue`, addressed to `target`. */
export function createDeadLetter(
  context: NodeContext,
  message: BasicMessage,
  reason: DeathReason,
  target: DeadLetterTarget,
  queue: string,
): BasicMessage {
  const { properties, routingKey, exchange } = message;
  const { headers: published = NO_HEADERS, expirationMs, ...others } = properties;
  const headers = stripClientDeaths(context, message, published);
  const death: FieldTable = {
    count: 1,
    reason,
    queue: toPlainName(queue),
    time: Math.floor(context.vm.systemTimeUs / SECOND_US),
    exchange,
    'routing-keys': listVisibleKeys(context, message),
    ...(expirationMs !== undefined && { 'original-expiration': String(expirationMs) }),
  };
  const replacesKeys = target.routingKey !== null;
  const removesHeader = replacesKeys && !context.config.hasMessageContainers;
  const { nowUs } = context.vm.simulation;
  const due =
    reason === 'expired' ? message.due?.expire(context.queueId(queue), nowUs) : message.due?.postpone(nowUs);
  return addressDeadLetter(context, message, target, routingKey, due ?? new DueTime(nowUs, nowUs, Infinity), {
    ...others,
    ...(replacesKeys && others.senderKeys && { senderKeys: { ...others.senderKeys, active: [] } }),
    headers: {
      ...addDeath(context, removesHeader ? omitKey(headers, 'CC') : headers, death),
      // The versions that keep deaths apart from the headers also tell of the last one.
      ...(!context.config.turnsDeathsRound && buildDeathHeaders('last', death)),
    },
  });
}

/** The routing keys for `x-death`. They may repeat, and must not reveal those of `BCC` (BRK-63). */
function listVisibleKeys(
  { config }: NodeContext,
  { routingKey, properties }: BasicMessage,
): readonly string[] {
  const { headers = NO_HEADERS, senderKeys } = properties;
  if (!config.hasMessageContainers) return [routingKey, ...listHeaderKeys(headers, 'CC')];
  const keys = [routingKey, ...(senderKeys?.active ?? [])];
  for (const blind of senderKeys?.blind ?? []) if (keys.includes(blind)) keys.splice(keys.indexOf(blind), 1);
  return keys;
}

/** The message with these properties, addressed to `target`. `routingKey` is for targets without a key. */
function addressDeadLetter(
  context: NodeContext,
  { publisher, sequence, bodyBytes, failures }: BasicMessage,
  target: DeadLetterTarget,
  routingKey: string,
  due: DueTime | null,
  properties: BasicProperties,
): BasicMessage {
  const exchange = toPlainName(target.exchange);
  const key = target.routingKey ?? routingKey;
  const serial = context.serials.next();
  return new BasicMessage(
    publisher,
    sequence,
    exchange,
    key,
    properties,
    bodyBytes,
    serial,
    false,
    failures,
    due,
  );
}

/** Headers about the first or the last death. */
function buildDeathHeaders(which: 'first' | 'last', { reason, queue, exchange }: FieldTable): FieldTable {
  return {
    [`x-${which}-death-reason`]: reason!,
    [`x-${which}-death-queue`]: queue!,
    [`x-${which}-death-exchange`]: exchange!,
  };
}

/** Removes a client's `x-death` header, for versions in which only the broker records deaths (B4-13). */
function stripClientDeaths(
  { config, vm }: NodeContext,
  { flow }: BasicMessage,
  headers: FieldTable,
): FieldTable {
  if (!flow || !config.countsOwnDeaths || headers['x-death'] === undefined) return headers;
  vm.markRule(B4_13);
  return omitKey(headers, 'x-death');
}

/**
 * Adds a death to the headers, the latest first. A second death in the same way only increases the count. Some versions
 * turn the order of the other deaths round each time (BRK-59).
 */
function addDeath({ config, vm }: NodeContext, headers: FieldTable, death: FieldTable): FieldTable {
  let earlier = readDeaths(headers);
  if (config.turnsDeathsRound && earlier.length > 1) {
    vm.markRule(BRK_59);
    earlier = earlier.toReversed();
  }
  if (earlier.length === 0) {
    // Without containers, any `x-death` header counts as an earlier death, even an invalid one.
    const isFirst = config.hasMessageContainers || headers['x-death'] === undefined;
    return { ...headers, ...(isFirst && buildDeathHeaders('first', death)), 'x-death': [death] };
  }
  const isSame = (other: FieldTable): boolean =>
    other['queue'] === death['queue'] && other['reason'] === death['reason'];
  const before = earlier.find(isSame);
  const count = typeof before?.['count'] === 'number' ? before['count'] + 1 : 1;
  const latest = before === undefined ? death : { ...before, count };
  return { ...headers, 'x-death': [latest, ...earlier.filter((other) => !isSame(other))] };
}

function readDeaths(headers: FieldTable): readonly FieldTable[] {
  return selectTables(headers['x-death']);
}

/** True for a message that died in this queue before, not rejected by a client since: it would go round for ever. */
function isCycle({ name }: QueueRecord, deaths: readonly FieldTable[]): boolean {
  const at = deaths.findIndex((death) => death['queue'] === toPlainName(name));
  return at >= 0 && deaths.slice(0, at + 1).every((death) => death['reason'] !== 'rejected');
}
