/**
 * Policies: definitions that apply to queues and exchanges by a pattern for their names (CLU-26). Setting or clearing a
 * policy is a single transaction, which locks whole tables and matches all queues and exchanges again. Leaders learn of
 * the change afterwards. A queue has at most one policy of a user and one of an operator. The queue's record contains
 * both, merged.
 */
import type { FieldTable } from '../amqp/basic-message.ts';
import { compilePattern, type Pattern } from '../amqp/pattern.ts';
import { toPlainName, toResourceName, getVhost } from '../../../world/records/resource-name.ts';
import { listRecords, defineTable, type Database, type Transaction } from '../../metadata/database.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { QueueOptions } from '../../../catalog/versions/queue-options.ts';
import { inTurn } from '../../../kernel/callbacks.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { rabbitDurableExchange, rabbitExchange, writeExchange } from '../routing/exchange.ts';
import type { NodeContext, PolicyChange } from '../node-context.ts';
import { getQueueType } from '../queue-facts.ts';
import { deleteWhere, isSameJson } from '../rows.ts';
import {
  rabbitDurableQueue,
  rabbitQueue,
  toDurableForm,
  type EffectivePolicy,
  type QueueRecord,
} from '../queue-record.ts';
import { toReportedType } from '../../../world/records/queue-types.ts';
import { mergeDefinitions } from './operator-policies.ts';

const { CLU_26 } = rulesByName;

/** The resources to which a policy applies: everything, exchanges, queues, or queues of one type. */
export type AppliesTo = 'all' | 'exchanges' | 'queues' | 'classic_queues' | 'quorum_queues' | 'streams';

export interface PolicyRecord {
  /** True for a policy of an operator, which limits the policies of users. A user's policy can have the same name. */
  readonly operator?: boolean;
  readonly name: string;
  readonly vhost: string;
  /** A regular expression that must match somewhere in the name. */
  readonly pattern: string;
  readonly definition: FieldTable;
  readonly priority: number;
  readonly applyTo: AppliesTo;
}

const rabbitPolicies = defineTable<PolicyRecord>('rabbit_runtime_parameters', 'disc');

const LOCKS = [rabbitPolicies, rabbitQueue, rabbitDurableQueue, rabbitExchange, rabbitDurableExchange].map(
  ({ name }) => name,
);

/** The end of the keys of operator policies, which share the table of user policies. No name contains it. */
const OPERATOR_MARK = '\u0001\u0001';

function toPolicyKey({ vhost, name, operator }: Pick<PolicyRecord, 'vhost' | 'name' | 'operator'>): string {
  return toResourceName(vhost, operator === true ? name + OPERATOR_MARK : name);
}

/** The policies of users, or of operators, in the order in which they were first set. */
export function listPolicies(database: Database, operator = false): PolicyRecord[] {
  return readAllPolicies(database).filter((policy) => (policy.operator === true) === operator);
}

function readAllPolicies(database: Database): PolicyRecord[] {
  return listRecords(database, rabbitPolicies);
}

/** Returns a function that finds the policy for a queue among these policies, or null. */
export function createPolicyFinder(
  policies: readonly PolicyRecord[],
  options: QueueOptions,
): (queue: Pick<QueueRecord, 'name' | 'type'>) => EffectivePolicy | null {
  const order = sortPolicies(policies, 'queues');
  return (queue) => matchQueue(order, queue, options);
}

/** The keys that queues of this type do not support. A policy with such keys does not apply to these queues. */
export function listUnsupportedKeys(
  type: QueueRecord['type'],
  definition: FieldTable,
  options: QueueOptions,
): readonly string[] {
  const { unsupportedPolicyKeys } = options[toReportedType(type)];
  return Object.keys(definition).filter((key) => unsupportedPolicyKeys.includes(key));
}

/** The policy that applies to this queue according to this node's tables, or null. */
export function findPolicy(
  { database, config }: Pick<NodeContext, 'database' | 'config'>,
  record: QueueRecord,
): EffectivePolicy | null {
  return createPolicyFinder(readAllPolicies(database), config.queueOptions)(record);
}

/** The policy that applies to the exchange of this name according to this node's tables, or null. */
export function findExchangePolicy(database: Database, name: string): EffectivePolicy | null {
  return chooseExchangePolicy(listPolicies(database), name);
}

/** The policy that applies to the exchange of this name among these policies, or null. */
export function chooseExchangePolicy(
  policies: readonly PolicyRecord[],
  name: string,
): EffectivePolicy | null {
  return matchExchange(sortPolicies(policies, 'exchanges'), name);
}

/** Sets a policy and replaces the one with the same name. Calls `done` when all nodes have the policy. */
export function setPolicy(
  context: NodeContext,
  caller: ErlangProcess,
  policy: PolicyRecord,
  done: () => void,
): void {
  change(context, caller, toPolicyKey(policy), policy, () => {
    for (const type of context.queueTypes.values()) type.surroundingsChanged?.(context);
    done();
  });
}

/** Clears a policy. `done` gets true if the policy existed. */
export function clearPolicy(
  context: NodeContext,
  caller: ErlangProcess,
  policy: Pick<PolicyRecord, 'vhost' | 'name' | 'operator'>,
  done: (found: boolean) => void,
): void {
  change(context, caller, toPolicyKey(policy), null, done);
}

export function deleteVhostPolicies(transaction: Transaction, vhost: string): void {
  deleteWhere(transaction, rabbitPolicies, (policy) => policy.vhost === vhost);
}

/** Writes a policy, or deletes it if `policy` is null. `done` gets false if there was nothing to delete. */
function change(
  context: NodeContext,
  caller: ErlangProcess,
  key: string,
  policy: PolicyRecord | null,
  done: (found: boolean) => void,
): void {
  const { federation, config } = context;
  context.vm.markRule(CLU_26);
  context.database.transaction(
    caller,
    // The policy is written first, and then the resources to which it applies.
    { locks: LOCKS, writes: 2 },
    (transaction) => {
      const former = readPolicies(transaction);
      if (policy !== null) transaction.write(rabbitPolicies, key, policy);
      else if (transaction.read(rabbitPolicies, key) === undefined) return null;
      else transaction.delete(rabbitPolicies, key);
      const changes = federation === undefined ? [] : listChanges(transaction, former, config.queueOptions);
      return { changes, queues: matchAnew(transaction, config.queueOptions) };
    },
    (result) => {
      const notify = (): void =>
        notifyQueues(context, caller, result?.queues ?? [], () => done(result !== null));
      if (federation === undefined || result === null) notify();
      else federation.policiesChanged(caller, result.changes, notify);
    },
  );
}

function readPolicies(transaction: Transaction): PolicyRecord[] {
  return transaction.keys(rabbitPolicies).map((key) => transaction.read(rabbitPolicies, key)!);
}

/**
 * RabbitMQ compares whole policies, so a new pattern or priority is a change for all that a policy matches (BRK-90).
 */
function listChanges(
  transaction: Transaction,
  former: readonly PolicyRecord[],
  options: QueueOptions,
): PolicyChange[] {
  return (['exchange', 'queue'] as const).flatMap((kind) => {
    const orders = [former, readPolicies(transaction)].map((policies) => sortPolicies(policies, `${kind}s`));
    return transaction.keys(kind === 'queue' ? rabbitQueue : rabbitExchange).flatMap((name) => {
      const queue = kind === 'queue' ? transaction.read(rabbitQueue, name) : undefined;
      const [before, after] = orders.map((order) =>
        findMatches(
          order,
          name,
          (policy) => queue === undefined || isForType(policy, queue.type, options),
        ).map(
          (policy) =>
            policy && [policy.name, policy.pattern, policy.applyTo, policy.priority, policy.definition],
        ),
      );
      if (isSameJson(before, after)) return [];
      return { kind, name, former: (queue ?? transaction.read(rabbitExchange, name)!).policy };
    });
  });
}

/** Notifies one queue after the other (CLU-26). The seed stands for the order of RabbitMQ's hash table. */
function notifyQueues(
  context: NodeContext,
  caller: ErlangProcess,
  changed: readonly QueueRecord[],
  done: () => void,
): void {
  const order = context.vm.simulation.random.stream(`${context.node}/policy-order`).shuffle([...changed]);
  inTurn(
    order,
    ({ name }, next) => {
      // The policy or the leader may have changed again while earlier queues were waited for.
      const record = context.database.read(rabbitQueue, name);
      if (record === undefined) next();
      else getQueueType(context, record).policyChanged(context, caller, record, next);
    },
    done,
  );
}

/** Writes the policies that apply now into live exchanges and queues. Returns the changed queue records. */
function matchAnew(transaction: Transaction, options: QueueOptions): QueueRecord[] {
  const policies = readPolicies(transaction);
  matchExchanges(transaction, sortPolicies(policies, 'exchanges'));
  const order = sortPolicies(policies, 'queues');
  const changed: QueueRecord[] = [];
  for (const name of transaction.keys(rabbitQueue)) {
    const record = transaction.read(rabbitQueue, name)!;
    const policy = matchQueue(order, record, options);
    if (samePolicy(policy, record.policy)) continue;
    const updated = { ...record, policy, policyVersion: record.policyVersion + 1 };
    transaction.write(rabbitQueue, name, updated);
    if (record.durable) transaction.write(rabbitDurableQueue, name, toDurableForm(updated));
    changed.push(updated);
  }
  return changed;
}

function matchExchanges(transaction: Transaction, order: readonly PolicyRecord[]): void {
  for (const name of transaction.keys(rabbitExchange)) {
    const record = transaction.read(rabbitExchange, name)!;
    const policy = matchExchange(order, name);
    if (samePolicy(policy, record.policy)) continue;
    writeExchange(transaction, { ...record, policy });
  }
}

function samePolicy(a: EffectivePolicy | null, b: EffectivePolicy | null): boolean {
  if (a === null || b === null) return a === b;
  const isSameName = a.name === b.name && a.operator === b.operator;
  return isSameName && JSON.stringify(a.definition) === JSON.stringify(b.definition);
}

/** Compiled patterns by policy record. Records never change, and every declaration of a queue needs the patterns. */
const patterns = new WeakMap<PolicyRecord, Pattern>();

function getPattern(policy: PolicyRecord): Pattern {
  let pattern = patterns.get(policy);
  if (pattern === undefined) patterns.set(policy, (pattern = compilePattern(policy.pattern)));
  return pattern;
}

/** The policies for queues or exchanges, by falling priority. Equal ones keep the order of the table. */
function sortPolicies(policies: readonly PolicyRecord[], kind: 'queues' | 'exchanges'): PolicyRecord[] {
  return policies
    .filter(({ applyTo }) => applyTo === 'all' || (applyTo === 'exchanges') === (kind === 'exchanges'))
    .toSorted((a, b) => b.priority - a.priority);
}

/** True if a policy covers a resource: the virtual host is the same, and the pattern matches the name. */
function applies(policy: PolicyRecord, resource: string): boolean {
  return policy.vhost === getVhost(resource) && getPattern(policy).matches(toPlainName(resource));
}

/** Returns whether a policy with this `applyTo` covers queues of the type. */
export function appliesToType(applyTo: PolicyRecord['applyTo'], type: QueueRecord['type']): boolean {
  const ofType = type === 'stream' ? 'streams' : `${type}_queues`;
  return applyTo === 'all' || applyTo === 'queues' || applyTo === ofType;
}

function isForType(
  { applyTo, definition }: PolicyRecord,
  type: QueueRecord['type'],
  options: QueueOptions,
): boolean {
  // A policy with a key that the type does not support does not apply at all, whatever its other keys are.
  return appliesToType(applyTo, type) && listUnsupportedKeys(type, definition, options).length === 0;
}

/** The first policy of a user, and the first of an operator, that fit a resource and match its name. */
function findMatches(
  order: readonly PolicyRecord[],
  name: string,
  fits: (policy: PolicyRecord) => boolean,
): (PolicyRecord | undefined)[] {
  return [false, true].map((isOfOperator) =>
    order.find(
      (policy) => (policy.operator === true) === isOfOperator && fits(policy) && applies(policy, name),
    ),
  );
}

function matchQueue(
  order: readonly PolicyRecord[],
  record: Pick<QueueRecord, 'name' | 'type'>,
  options: QueueOptions,
): EffectivePolicy | null {
  const [user, operator] = findMatches(order, record.name, (policy) =>
    isForType(policy, record.type, options),
  );
  if (operator === undefined)
    return user === undefined ? null : { name: user.name, definition: user.definition };
  const definition = mergeDefinitions(user?.definition ?? {}, operator.definition);
  return { name: user?.name ?? null, operator: operator.name, definition };
}

/** The policy of a user that applies to an exchange. Operator policies have no keys for exchanges. */
function matchExchange(order: readonly PolicyRecord[], name: string): EffectivePolicy | null {
  const found = order.find((policy) => policy.operator !== true && applies(policy, name));
  return found === undefined ? null : { name: found.name, definition: found.definition };
}
