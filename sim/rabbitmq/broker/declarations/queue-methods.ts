/**
 * The methods with which clients declare, delete and purge queues (BRK-12 to BRK-16, BRK-52). All of them wait while
 * the leader is being replaced (MIR-45).
 */
import { notePurgeRequest } from '../removal-records.ts';
import { toPlainName, toResourceName, getVhost } from '../../../world/records/resource-name.ts';
import { DIRECT_REPLY_TO, type QueueDeclare, type QueueDelete, type QueuePurge } from '../amqp/methods.ts';
import type { FieldTable } from '../amqp/basic-message.ts';
import { nameType, copyNumberTypes } from '../amqp/number-types.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { listDeniedFeatures, featureDenied } from './deprecated-features.ts';
import type { NodeContext } from '../node-context.ts';
import { checkQueueLimit } from '../access/admission.ts';
import { deleteQueueRecords } from '../routing/binding.ts';
import { checkQueueEquivalence, checkRelaxedEquivalence, respellsAge } from './equivalence.ts';
import * as errors from '../errors.ts';
import { isReserved, RESERVED_PREFIX } from '../routing/exchange.ts';
import type { Operation } from './operation.ts';
import { checkArguments, checkExchangeName } from '../policies/queue-arguments.ts';
import { findPolicy } from '../policies/policies.ts';
import { checkExclusivity, getQueueType, isSkippedAsStopped } from '../queue-facts.ts';
import { rabbitQueue, type QueueRecord } from '../queue-record.ts';
import { getDefaultQueueType } from '../access/virtual-hosts.ts';
import { tryOnQueue, type QueueAttempt } from './with-queue.ts';

const { BRK_12, BRK_13, BRK_16, BRK_52, BRK_61, BRK_81, C4_20, C4_21 } = rulesByName;

/** Replaces an empty queue name by the queue declared last. Without one, refuses the method and returns null. */
export function expandQueueName(operation: Operation, name: string): string | null {
  if (name !== '') return name;
  if (operation.lastDeclared !== '') return operation.lastDeclared;
  operation.refuse(errors.notFound('no previously declared queue'));
  return null;
}

export function declareQueue(operation: Operation, method: QueueDeclare): void {
  // Clients may declare the pseudo-queue for direct replies as if it existed (B4-12).
  if (toPlainName(method.queue) === DIRECT_REPLY_TO) declared(operation, method.queue, 0, 1);
  else if (method.passive) {
    const name = expandQueueName(operation, method.queue);
    if (name !== null) declarePassively(operation, name);
  } else if (isReserved(method.queue) && method.isImport !== true) {
    operation.refuse(errors.reservedName('queue', method.queue));
  } else {
    const name =
      method.queue === ''
        ? toResourceName(operation.owner.vhost, operation.inventName(`${RESERVED_PREFIX}gen`))
        : method.queue;
    declareActively(operation, name, method);
  }
}

function declarePassively(operation: Operation, name: string): void {
  const { context, process } = operation;
  tryOnQueue(operation, name, (record, retry) =>
    getQueueType(context, record).statistics(context, process, record, (statistics) => {
      if (statistics === 'retry') return retry();
      const locked = checkExclusivity(context.vm, record, operation.connection);
      if (locked !== null) operation.refuse(locked);
      else
        declared(
          operation,
          name,
          statistics.messagesReady,
          statistics.activeConsumers ?? statistics.consumers,
        );
    }),
  );
}

function declared(operation: Operation, name: string, messages: number, consumers: number): void {
  operation.lastDeclared = name;
  operation.finish({
    type: 'queue.declare-ok',
    channel: operation.channel,
    queue: toPlainName(name),
    messageCount: messages,
    consumerCount: consumers,
  });
}

function declareActively(operation: Operation, name: string, written: QueueDeclare): void {
  const { context, process } = operation;
  if (context.counters !== undefined) context.counters.queuesDeclared += 1;
  const method = applyDefaultType(context, name, written);
  context.vm.markRule(BRK_12);
  // An exclusive queue is deleted with its connection, so that durability has no meaning (BRK-13).
  const durable = method.durable && !method.exclusive;
  const compare = (record: QueueRecord, retry: () => void): void => {
    const isRelaxed = hasRelaxedChecks(context, record, written, method);
    if (isRelaxed) context.vm.markRule(BRK_61);
    if (context.config.comparesAgesAsDurations !== null && respellsAge(record, method.arguments))
      context.vm.markRule(BRK_81);
    const mismatch = isRelaxed
      ? checkRelaxedEquivalence(record, method.arguments)
      : (checkOwnership(operation, record, method.exclusive) ??
        checkQueueEquivalence(record, { ...method, durable }, context.config));
    if (mismatch !== null) return operation.refuse(mismatch);
    getQueueType(context, record).statistics(context, process, record, (statistics) => {
      if (statistics === 'retry') retry();
      else
        declared(
          operation,
          name,
          statistics.messagesReady,
          statistics.activeConsumers ?? statistics.consumers,
        );
    });
  };
  tryOnQueue(operation, name, compare, (failure, error) => {
    if (failure === 'not_found') create(operation, name, method, durable);
    else operation.refuse(error);
  });
}

/**
 * True if the setting is on, and a quorum queue is declared as classic (BRK-61). `written` is the declaration as the
 * client sent it, `typed` the same with the default type.
 */
function hasRelaxedChecks(
  { config, database }: NodeContext,
  record: QueueRecord,
  written: QueueDeclare,
  typed: QueueDeclare,
): boolean {
  if (config.relaxesRedeclaration !== true || record.type !== 'quorum') return false;
  const hasDefault =
    config.comparesDefaultType || getDefaultQueueType(database, getVhost(record.name)) !== undefined;
  return (hasDefault ? typed : written).arguments['x-queue-type'] === 'classic';
}

/**
 * Adds the default queue type to a declaration without a type. The default of the virtual host has priority over the
 * broker's. If only a classic queue can have the declared properties, the type is `classic` (C4-20). The type is then
 * one of the queue's arguments.
 *
 * Some versions have no default for the whole broker. They add no type if the virtual host has no default or if the
 * queue must be classic.
 */
function applyDefaultType(
  { vm, database, config }: NodeContext,
  queue: string,
  method: QueueDeclare,
): QueueDeclare {
  const { durable, exclusive, autoDelete, arguments: args } = method;
  if (args['x-queue-type'] !== undefined) return method;
  const isImplied = config.defaultQueueType === 'classic' && !config.comparesDefaultType;
  const defaultQueueType =
    getDefaultQueueType(database, getVhost(queue)) ?? (isImplied ? undefined : config.defaultQueueType);
  const isClassic = !durable || exclusive || autoDelete;
  if (defaultQueueType === undefined || (isClassic && config.defaultQueueType === undefined)) return method;
  if (defaultQueueType !== 'classic' && config.defaultQueueType !== undefined) vm.markRule(C4_20);
  const type = isClassic ? 'classic' : defaultQueueType;
  return { ...method, arguments: addQueueType(args, type) };
}

/** Adding an argument sorts the table, which decides which of several wrong arguments is reported (BRK-67). */
function addQueueType(args: FieldTable, type: string): FieldTable {
  const entries = Object.entries({ ...args, 'x-queue-type': type }).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return copyNumberTypes(args, Object.fromEntries(entries));
}

/** The error if the declaration and the existing queue differ in their exclusive owner, or null (BRK-16). */
function checkOwnership(
  operation: Operation,
  record: QueueRecord,
  exclusive: boolean,
): errors.ChannelError | null {
  const owner = exclusive ? operation.connection : null;
  if (record.exclusiveOwner === owner) return null;
  operation.context.vm.markRule(BRK_16);
  return errors.resourceLocked(record.name);
}

function create(operation: Operation, name: string, method: QueueDeclare, durable: boolean): void {
  const { context, process } = operation;
  const invalid = checkExchangeName(errors.formatQueue(name), method.arguments, 'x-dead-letter-exchange');
  if (invalid !== null) return operation.refuse(invalid);
  const typeName = method.arguments['x-queue-type'] ?? 'classic';
  const type = typeof typeName === 'string' ? context.queueTypes.get(typeName) : undefined;
  if (type === undefined || type.name === 'mqtt_qos0') {
    const reason =
      typeof typeName === 'string'
        ? `"unsupported queue type '${typeName}'"`
        : `{unacceptable_type,${nameType(method.arguments, 'x-queue-type')}}`;
    return operation.refuse(
      errors.preconditionFailed(`invalid arg 'x-queue-type' for ${errors.formatQueue(name)}: ${reason}`),
    );
  }
  const addsType = context.config.checksWithQueueType && !('x-queue-type' in method.arguments);
  const checked = addsType ? addQueueType(method.arguments, type.name) : method.arguments;
  const complaint =
    checkArguments(name, type.name, checked, context.config) ??
    checkDeprecatedFeatures(context, method) ??
    (method.isImport === true ? null : checkQueueLimit(context, name));
  if (complaint !== null) return operation.refuse(complaint);
  if (!durable) context.vm.markRule(BRK_13);
  const bare: QueueRecord = {
    name,
    type: type.name,
    durable,
    autoDelete: method.autoDelete,
    exclusiveOwner: method.exclusive ? operation.connection : null,
    arguments: method.arguments,
    pid: null,
    policy: null,
    policyVersion: 0,
    state: 'live',
  };
  const record = { ...bare, policy: findPolicy(context, bare) };
  type.declare(context, process, record, (outcome) => {
    if ('code' in outcome) operation.refuse(outcome);
    else if (outcome.existing) {
      // Another client has declared the queue meanwhile. The declaration is compared with that queue.
      declareActively(operation, name, method);
    } else {
      if (method.exclusive) operation.own(name);
      if (context.counters !== undefined) context.counters.queuesCreated += 1;
      declared(operation, name, 0, 0);
    }
  });
}

/** The error for a queue with a deprecated feature that the configuration denies (C4-21), or null. */
function checkDeprecatedFeatures(
  { vm, config }: NodeContext,
  declared: QueueDeclare,
): errors.ChannelError | null {
  const [feature] = listDeniedFeatures(declared, config);
  if (feature === undefined) return null;
  vm.markRule(C4_21);
  return featureDenied(feature);
}

export function deleteQueue(operation: Operation, method: QueueDelete): void {
  const name = expandQueueName(operation, method.queue);
  if (name === null) return;
  const { context, process, channel } = operation;
  const deleted = (messageCount: number): void =>
    operation.finish({ type: 'queue.delete-ok', channel, messageCount });
  const attempt = (record: QueueRecord, retry: () => void): void => {
    notePurgeRequest(context, process, record.name);
    getQueueType(context, record).delete(context, process, record, method, (outcome) => {
      if (outcome === 'retry') retry();
      else if ('code' in outcome) operation.refuse(outcome);
      else deleted(outcome.messageCount);
    });
  };
  tryOnQueue(operation, name, requireOwnership(operation, attempt), (failure, error) => {
    const record = context.database.read(rabbitQueue, name);
    if (record !== undefined && isSkippedAsStopped(context, record))
      return attempt(record, () => operation.refuse(error));
    // Deleting a missing queue succeeds. Of a queue without a process, only the records are deleted.
    if (failure === 'not_found') deleted(0);
    else if (failure === 'stopped' || failure === 'crashed') {
      context.database.transaction(
        process,
        { locks: [`${rabbitQueue.name}/${name}`] },
        (transaction) => deleteQueueRecords(transaction, name),
        () => deleted(0),
        () => operation.refuse(errors.QUEUE_DELETION_TIMED_OUT),
      );
    } else operation.refuse(error);
  });
}

export function purgeQueue(operation: Operation, method: QueuePurge): void {
  const name = expandQueueName(operation, method.queue);
  if (name === null) return;
  const { context, process, channel } = operation;
  const attempt = (record: QueueRecord, retry: () => void): void => {
    notePurgeRequest(context, process, record.name);
    getQueueType(context, record).purge(context, process, record, (messageCount) => {
      if (messageCount === 'retry') retry();
      else if (typeof messageCount === 'object') operation.refuse(messageCount);
      else operation.finish({ type: 'queue.purge-ok', channel, messageCount });
    });
  };
  tryOnQueue(operation, name, requireOwnership(operation, attempt));
}

/** An attempt on a queue that other connections may not touch if it is exclusive (BRK-52). */
function requireOwnership(operation: Operation, attempt: QueueAttempt): QueueAttempt {
  const { vm } = operation.context;
  return (record, retry) => {
    const locked = checkExclusivity(vm, record, operation.connection);
    if (locked !== null) return operation.refuse(locked);
    vm.markRule(BRK_52);
    attempt(record, retry);
  };
}
