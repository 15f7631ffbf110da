/**
 * The methods with which clients change exchanges and bindings. Each runs a transaction on the metadata, and returns an
 * error to the client if the transaction cannot be made in time.
 */
import { noteBindingRemoval } from '../removal-records.ts';
import type {
  ExchangeBind,
  ExchangeDeclare,
  ExchangeDelete,
  ExchangeUnbind,
  QueueBind,
  QueueUnbind,
} from '../amqp/methods.ts';
import { listRecords, type Transaction, type TransactionOptions } from '../../metadata/database.ts';
import { toDisplayName } from '../../../world/records/resource-name.ts';
import { staleBucketLeft } from '../../../world/records/cluster.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import {
  toBindingKey,
  deleteExchange as removeExchange,
  isSource,
  rabbitDurableRoute,
  rabbitRoute,
  removeBinding,
  writeBinding,
  type BindingRecord,
} from '../routing/binding.ts';
import { checkExchangeLimit } from '../access/admission.ts';
import { checkExchangeEquivalence } from './equivalence.ts';
import * as errors from '../errors.ts';
import type { NodeContext } from '../node-context.ts';
import {
  ALTERNATE_EXCHANGE,
  CONSISTENT_HASH,
  DELAYED_MESSAGE,
  getRoutingType,
  isExchangeType,
  isNameless,
  isReserved,
  rabbitExchange,
  writeExchange,
  type ExchangeRecord,
} from '../routing/exchange.ts';
import { checkDelayedType } from '../routing/delayed-exchange.ts';
import { checkHashArguments, checkWeight } from '../routing/hash-ring.ts';
import { checkMatchArguments } from '../routing/headers-match.ts';
import type { Operation } from './operation.ts';
import { findExchangePolicy } from '../policies/policies.ts';
import { checkExchangeName } from '../policies/queue-arguments.ts';
import { checkExclusivity } from '../queue-facts.ts';
import { expandQueueName } from './queue-methods.ts';
import { rabbitDurableQueue, rabbitQueue, type QueueRecord } from '../queue-record.ts';

const { B4_18, BRK_12, BRK_14, K_4, K_42 } = rulesByName;

type BindingMethod = QueueBind | ExchangeBind | QueueUnbind | ExchangeUnbind;
/** A transaction, or the node's own copy of the metadata. */
type TableReader = Pick<Transaction, 'read'>;

const DEFAULT_EXCHANGE_REFUSED = errors.accessRefused('operation not permitted on the default exchange');

export function declareExchange(operation: Operation, method: ExchangeDeclare): void {
  const { context, channel } = operation;
  const { exchange: name, exchangeType } = method;
  const declared = (): void => operation.finish({ type: 'exchange.declare-ok', channel });
  const found = context.database.read(rabbitExchange, name);
  const unusable = method.passive ? null : checkType(context, exchangeType);
  if (unusable !== null) {
    operation.refuse({ code: context.config.unknownExchangeTypeCode, text: unusable });
  } else if (isNameless(name)) operation.refuse(DEFAULT_EXCHANGE_REFUSED);
  else if (method.passive) {
    if (found === undefined) operation.refuse(errors.exchangeNotFound(name));
    else declared();
  } else if (found !== undefined) {
    const mismatch = checkExchangeEquivalence(found, method);
    if (mismatch === null) declared();
    else operation.refuse(mismatch);
  } else if (isReserved(name)) operation.refuse(errors.reservedName('exchange', name));
  else if (isExchangeType(exchangeType)) {
    const full = checkExchangeLimit(context, name);
    const complaint =
      checkExchangeName(errors.formatExchange(name), method.arguments, ALTERNATE_EXCHANGE) ??
      full ??
      (exchangeType === DELAYED_MESSAGE ? checkDelayedType(method.arguments) : null) ??
      (getRoutingType({ ...method, type: exchangeType }) === CONSISTENT_HASH
        ? checkHashArguments(method.arguments)
        : null);
    if (complaint !== null) return operation.refuse(complaint);
    context.vm.markRule(BRK_12);
    const { durable, autoDelete, internal } = method;
    const record: ExchangeRecord = {
      name,
      type: exchangeType,
      durable,
      autoDelete,
      internal,
      arguments: method.arguments,
      policy: findExchangePolicy(context.database, name),
    };
    const late = errors.metadataTimedOut(
      `failed to declare ${errors.formatExchange(name)} because the operation timed out`,
    );
    const created = (): void => {
      context.missingTopology?.exchanges.set(name, { durable, autoDelete });
      context.federation?.exchangeDeclared(name);
      declared();
    };
    run(operation, { locks: [`${rabbitExchange.name}/${name}`] }, created, late, (transaction) => {
      const existing = transaction.read(rabbitExchange, name);
      if (existing !== undefined) return checkExchangeEquivalence(existing, method);
      writeExchange(transaction, record);
      return null;
    });
  }
}

export function deleteExchange(operation: Operation, method: ExchangeDelete): void {
  const { channel } = operation;
  const { exchange: name, ifUnused } = method;
  if (isNameless(name)) operation.refuse(DEFAULT_EXCHANGE_REFUSED);
  else if (isReserved(name)) {
    operation.refuse(errors.accessRefused(`deletion of system ${errors.formatExchange(name)} not allowed`));
  } else {
    if (isInRing(operation, name)) operation.context.vm.markRule(B4_18);
    const deleted = (): void => {
      const known = operation.context.missingTopology?.exchanges.get(name);
      if (known !== undefined) known.goneBy = operation.context.vm.why.acts(operation.process);
      noteStaleBucket(operation, name);
      noteBindingRemoval(operation.context, operation.process, name, null);
      operation.finish({ type: 'exchange.delete-ok', channel });
    };
    const late = errors.metadataTimedOut(`failed to delete ${errors.formatExchange(name)} due to a timeout`);
    // The deletion needs two writes, because RabbitMQ first marks the exchange as about to be deleted.
    const options = { locks: [`${rabbitExchange.name}/${name}`, rabbitRoute.name], writes: 2 };
    run(operation, options, deleted, late, (transaction) => {
      if (transaction.read(rabbitExchange, name) === undefined) return null;
      if (ifUnused && isSource(transaction, name))
        return errors.preconditionFailed(`${errors.formatExchange(name)} in use`);
      removeExchange(transaction, name, {
        keepsBuckets: operation.context.config.keepsStaleBuckets,
      });
      return null;
    });
  }
}

/** Records the deletion of an exchange that still has a bucket in a hash ring (B4-18). */
function noteStaleBucket(operation: Operation, name: string): void {
  const { simulation, why } = operation.context.vm;
  if (isInRing(operation, name))
    simulation.journal.record(staleBucketLeft, {
      exchange: toDisplayName(name),
      because: why.acts(operation.process),
    });
}

function isInRing({ context }: Operation, exchange: string): boolean {
  return listRecords(context.database, rabbitExchange).some(({ ring = [] }) =>
    ring.some(
      ({ destinationKind, destination }) => destinationKind === 'exchange' && destination === exchange,
    ),
  );
}

/** Handles the four methods that create or remove a binding. */
export function changeBinding(operation: Operation, method: BindingMethod): void {
  const binding = buildBinding(operation, method);
  if (binding === null) return;
  const isNew = method.type === 'queue.bind' || method.type === 'exchange.bind';
  const { database, missingTopology } = operation.context;
  const refusal =
    isNew && database.group !== undefined ? checkNewBinding(operation, database, binding) : null;
  if (refusal !== null) {
    operation.context.vm.markRule(K_42);
    return operation.refuse(refusal);
  }
  if (!isNew) missingTopology?.formerRoutes.removeBinding(binding);
  const done = (): void => {
    const source = database.read(rabbitExchange, binding.source);
    if (isNew && source !== undefined)
      missingTopology?.formerRoutes.addBinding(binding, getRoutingType(source));
    const known = missingTopology?.exchanges.get(binding.source);
    if (known !== undefined && binding.destinationKind === 'queue')
      known.lastBoundQueue = binding.destination;
    operation.finish({ type: `${method.type}-ok`, channel: operation.channel });
  };
  const late = errors.metadataTimedOut(`Could not ${isNew ? 'add' : 'remove'} binding due to timeout`);
  run(operation, { locks: listLocks(binding) }, done, late, (transaction) =>
    (isNew ? bind : unbind)(operation, transaction, binding),
  );
}

function bind(
  operation: Operation,
  transaction: Transaction,
  binding: BindingRecord,
): errors.ChannelError | null {
  const refusal = checkNewBinding(operation, transaction, binding);
  if (refusal !== null) return refusal;
  const ends = readEnds(operation, transaction, binding)!;
  if (transaction.read(rabbitRoute, toBindingKey(binding)) === undefined)
    writeBinding(transaction, binding, ends.source.durable, ends.destination.durable);
  return null;
}

function checkNewBinding(
  operation: Operation,
  tables: TableReader,
  binding: BindingRecord,
): errors.ChannelError | null {
  const ends = readEnds(operation, tables, binding);
  if (ends === null) return checkBindingEnds(operation, tables, binding);
  return ends.refusal ?? checkBinding(ends.source, binding);
}

/** Why no exchange of this type can be declared; null if one can. A node remembers the type of a disabled plugin. */
function checkType({ delayedMessages: plugin }: NodeContext, type: string): string | null {
  if (!isExchangeType(type) || (type === DELAYED_MESSAGE && plugin === undefined))
    return `unknown exchange type '${type}'`;
  return type === DELAYED_MESSAGE && plugin?.isLoaded === false ? `invalid exchange type '${type}'` : null;
}

function checkBinding(source: ExchangeRecord, binding: BindingRecord): errors.ChannelError | null {
  const type = getRoutingType(source);
  if (type === CONSISTENT_HASH) return checkWeight(binding.routingKey);
  return type === 'headers' ? checkMatchArguments(binding.arguments) : null;
}

function unbind(
  operation: Operation,
  transaction: Transaction,
  binding: BindingRecord,
): errors.ChannelError | null {
  const ends = readEnds(operation, transaction, binding);
  // Unbinding succeeds if an end of the binding does not exist. Only an absent durable queue is an error (BRK-14).
  if (ends === null) return checkHomeNode(operation, transaction, binding);
  const key = toBindingKey(binding);
  const live = transaction.read(rabbitRoute, key) !== undefined;
  if (!live && transaction.read(rabbitDurableRoute, key) === undefined) return null;
  if (live && ends.refusal !== null) return ends.refusal;
  removeBinding(transaction, binding);
  const queue = binding.destinationKind === 'queue' ? binding.destination : null;
  noteBindingRemoval(operation.context, operation.process, binding.source, queue);
  return null;
}

function buildBinding(operation: Operation, method: BindingMethod): BindingRecord | null {
  const { routingKey, arguments: args } = method;
  const ofQueue = 'queue' in method;
  const destination = ofQueue ? expandQueueName(operation, method.queue) : method.destination;
  if (destination === null) return null;
  const source = ofQueue ? method.exchange : method.source;
  if (isNameless(source) || (!ofQueue && isNameless(destination))) {
    operation.refuse(DEFAULT_EXCHANGE_REFUSED);
    return null;
  }
  const destinationKind = ofQueue ? 'queue' : 'exchange';
  return { source, destinationKind, destination, routingKey, arguments: args };
}

/**
 * The locks for changing a binding: both ends, and the table of bindings. The table is locked because the removal of
 * the last binding can delete an auto-delete source with all its bindings.
 */
function listLocks(binding: BindingRecord): string[] {
  const destinations = binding.destinationKind === 'queue' ? rabbitQueue : rabbitExchange;
  return [
    `${rabbitExchange.name}/${binding.source}`,
    `${destinations.name}/${binding.destination}`,
    rabbitRoute.name,
  ];
}

interface BindingEnds {
  readonly source: ExchangeRecord;
  readonly destination: ExchangeRecord | QueueRecord;
  /** The error if the destination is an exclusive queue of another connection, otherwise null. */
  readonly refusal: errors.ChannelError | null;
}

/** Reads both ends of a binding. Returns null if either is missing. */
function readEnds(operation: Operation, tables: TableReader, binding: BindingRecord): BindingEnds | null {
  const source = tables.read(rabbitExchange, binding.source);
  if (source === undefined) return null;
  if (binding.destinationKind === 'exchange') {
    const exchange = tables.read(rabbitExchange, binding.destination);
    return exchange === undefined ? null : { source, destination: exchange, refusal: null };
  }
  const queue = tables.read(rabbitQueue, binding.destination);
  if (queue === undefined) return null;
  const refusal = checkExclusivity(operation.context.vm, queue, operation.connection);
  return { source, destination: queue, refusal };
}

/** The error for the missing end of a binding. The source is checked first. */
function checkBindingEnds(
  operation: Operation,
  tables: TableReader,
  binding: BindingRecord,
): errors.ChannelError {
  const { source, destination, destinationKind } = binding;
  if (tables.read(rabbitExchange, source) === undefined) return errors.exchangeNotFound(source);
  if (destinationKind === 'exchange') return errors.exchangeNotFound(destination);
  return checkHomeNode(operation, tables, binding) ?? errors.queueNotFound(destination);
}

function checkHomeNode(
  operation: Operation,
  tables: TableReader,
  binding: BindingRecord,
): errors.ChannelError | null {
  if (binding.destinationKind === 'exchange') return null;
  if (tables.read(rabbitQueue, binding.destination) !== undefined) return null;
  const durable = tables.read(rabbitDurableQueue, binding.destination);
  if (durable === undefined) return null;
  operation.context.vm.markRule(BRK_14);
  return errors.homeNodeDown(durable);
}

function run(
  operation: Operation,
  options: TransactionOptions,
  succeeded: () => void,
  late: errors.ChannelError,
  body: (transaction: Transaction) => errors.ChannelError | null,
): void {
  const { context, process } = operation;
  const over = (error: errors.ChannelError | null): void => {
    if (error === null) succeeded();
    else operation.refuse(error);
  };
  context.database.transaction(process, options, body, over, () => {
    context.vm.markRule(K_4);
    operation.refuse(late);
  });
}
