/** Builds the declarations at time 0, and checks them as RabbitMQ does when it imports definitions. */
import { DELAY_PLUGIN, hasDelayPlugin } from '../../catalog/versions/plugins.ts';
import {
  CONSISTENT_HASH,
  DELAYED_MESSAGE,
  DELAYED_TYPE,
  getRoutingType,
  isRoutingType,
  ROUTING_TYPES,
} from '../../rabbitmq/broker/routing/exchange.ts';
import { parseWeight } from '../../rabbitmq/broker/routing/hash-ring.ts';
import { DEFAULT_VHOST, formatDisplayName, toResourceName } from '../../world/records/resource-name.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { toCamelCase } from '../text/camel-case.ts';
import { listClusters, type ScenarioCluster, chooseDeclaringNode } from '../clusters.ts';
import type { Policy, Queue, Topology } from '../model.ts';
import type { FieldTable, NodeSpec } from '../model-parts.ts';
import type { Written } from '../schema/scenario.ts';
import {
  checkExchangeArguments,
  checkMatch,
  addTypeArguments,
  checkQueueArguments,
  checkOperatorDefinition,
  checkPolicyDefinition,
  readQueueType,
  checkPattern,
} from '../checks/arguments.ts';
import type { Checker } from '../checks/checker.ts';
import { findNamedClusters, toClusterField } from './clusters.ts';
import { predeclaredExchanges } from '../checks/names.ts';
import { buildStartingState } from './starting-state.ts';
import { checkParameter, checkStaticShovel } from './parameters.ts';
import { isDenied } from '../../rabbitmq/broker/declarations/deprecated-features.ts';
import type { DeprecatedFeature } from '../../catalog/versions/version.ts';

type WrittenQueue = Written['queues'][number];
type WrittenExchange = Written['exchanges'][number];
type WrittenBinding = Written['bindings'][number];

/** A row of the file with its place. */
interface LocatedRow<Row> {
  readonly row: Row;
  readonly at: Checker;
}

/** A row of the file with its place, and with the cluster in which the row is declared. */
interface Declared<Row> extends LocatedRow<Row> {
  readonly cluster: ScenarioCluster;
}

/** Predeclared exchanges of every virtual host that the engine models, with their types. */
const ownExchanges: ReadonlyMap<string, string> = new Map([
  ['amq.direct', 'direct'],
  ['amq.fanout', 'fanout'],
  ['amq.topic', 'topic'],
  ['amq.headers', 'headers'],
  ['amq.match', 'headers'],
]);

/** Prefix of queues that the server named. Exports contain such queues, and so do scenarios made from exports. */
const namedByServer = 'amq.gen-';

/** Builds the topology. `nodes` are the nodes at time 0, on which everything is declared. */
export function buildTopology(checker: Checker, written: Written, nodes: readonly NodeSpec[]): Topology {
  const placed = <Row>(key: string, rows: readonly Row[]): readonly LocatedRow<Row>[] =>
    rows.map((row, index) => ({ row, at: checker.in(key, index) }));
  const declared = <Row extends InClusters>(key: string, rows: readonly Row[]): readonly Declared<Row>[] =>
    placed(key, rows).flatMap((each) => expandToClusters(each, nodes));
  const vhosts = placed('vhosts', written.vhosts);
  const users = placed('users', written.users);
  const permissions = placed('permissions', written.permissions);
  const topicPermissions = placed('topic_permissions', written.topic_permissions);
  distinctNames('vhost', vhosts);
  distinctNames('user', users);
  checker.distinct(
    'permission of the same user in the same vhost',
    permissions.map(({ row: { user, vhost } }) => `${user} in ${vhost}`),
    (index) => permissions[index]!.at.in('user'),
  );
  for (const { row, at } of vhosts)
    if (row.default_queue_type !== undefined)
      at.in('default_queue_type').uses(`queue type ${row.default_queue_type}`);

  const exchanges = declared('exchanges', written.exchanges);
  const queues = placed('queues', written.queues).flatMap(({ row, at }) => {
    const typed = { ...row, arguments: buildTypedArguments(at, row, written.vhosts, nodes) };
    return findHomeClusters(at, typed, nodes).map((cluster) => ({ row: typed, at, cluster }));
  });
  const policies = declared('policies', written.policies);
  const operatorPolicies = declared('operator_policies', written.operator_policies);
  const shovels = declared('shovels', written.shovels);
  for (const { key } of listClusters(nodes)) {
    const own = <Row extends { readonly cluster: ScenarioCluster }>(rows: readonly Row[]): readonly Row[] =>
      rows.filter(({ cluster }) => cluster.key === key);
    distinctNames('exchange', own(exchanges));
    distinctNames('queue', own(queues));
    distinctNames('policy', own(policies));
    distinctNames('operator policy', own(operatorPolicies));
    distinctNames('shovel', own(shovels));
  }

  const objectsIn = indexObjectsByVhost(exchanges, queues);
  return {
    vhosts: vhosts.map(({ row, at }) => ({ ...toCamelCase(row), line: at.line })),
    users: users.map(buildUser),
    permissions: [...permissions.map(buildPermission), ...grantGuestPermissions(checker, written)],
    ...(topicPermissions.length > 0 && { topicPermissions: topicPermissions.map(buildTopicPermission) }),
    exchanges: exchanges.map(buildExchange),
    queues: queues.map((queue) => buildQueue(queue, nodes)),
    bindings: declared('bindings', written.bindings).map((binding) =>
      buildBinding(binding, objectsIn(binding.cluster, binding.row.vhost)),
    ),
    policies: policies.map((policy) => buildPolicy(policy, checkPolicyDefinition)),
    ...(operatorPolicies.length > 0 && {
      operatorPolicies: operatorPolicies.map((policy) => buildPolicy(policy, checkOperatorDefinition)),
    }),
    ...(shovels.length > 0 && { shovels: shovels.map(buildShovel) }),
    parameters: declared('parameters', written.parameters).map(buildParameter),
  };
}

/** A row that may name the clusters in which it is declared. */
interface InClusters {
  readonly cluster?: readonly string[] | undefined;
}

function expandToClusters<Row extends InClusters>(
  { row, at }: LocatedRow<Row>,
  nodes: readonly NodeSpec[],
): readonly Declared<Row>[] {
  return findNamedClusters(at, nodes, row.cluster).map((cluster) => ({ row, at, cluster }));
}

/** A row of a list in `Topology`. */
type Built<List extends keyof Topology> = NonNullable<Topology[List]>[number];

function buildUser({
  row: { name, tags, limits, password },
  at,
}: LocatedRow<Written['users'][number]>): Built<'users'> {
  return {
    name,
    tags: parseTags(tags),
    ...(password !== undefined && { firstPassword: password }),
    ...(limits !== undefined && { limits }),
    line: at.line,
  };
}

function buildPermission({ row, at }: LocatedRow<Written['permissions'][number]>): Built<'permissions'> {
  at.in('user').known(row.user, 'user');
  at.in('vhost').known(row.vhost, 'vhost');
  for (const key of ['configure', 'write', 'read'] as const) checkPattern(at.in(key), row[key]);
  return { ...row, line: at.line };
}

function buildTopicPermission({
  row,
  at,
}: LocatedRow<Written['topic_permissions'][number]>): Built<'topicPermissions'> {
  at.in('user').known(row.user, 'user');
  at.in('vhost').known(row.vhost, 'vhost');
  at.in('exchange').knownIn(row.vhost, row.exchange, 'exchange');
  for (const key of ['write', 'read'] as const)
    checkPattern(at.in(key), row[key].replaceAll(/\{(username|vhost)\}/g, 'x'));
  return { ...row, line: at.line };
}

function buildExchange({ row, at, cluster }: Declared<WrittenExchange>): Built<'exchanges'> {
  checkExchange(at, row);
  const { cluster: _, ...exchange } = row;
  return { ...toCamelCase(exchange), ...toClusterField(cluster), line: at.line };
}

function buildBinding(
  { row, at, cluster }: Declared<WrittenBinding>,
  objects: VhostObjects,
): Built<'bindings'> {
  const { cluster: _, ...binding } = row;
  const { vhost, source, destination } = binding;
  at.in('vhost').known(vhost, 'vhost');
  at.in('source').knownIn(vhost, source, 'exchange');
  at.in('destination').knownIn(vhost, destination, binding.destination_type);
  checkBindable(objects, at, binding, cluster.nodes);
  return { ...toCamelCase(binding), ...toClusterField(cluster), line: at.line };
}

function buildShovel({ row, at, cluster }: Declared<Written['shovels'][number]>): Built<'shovels'> {
  const { name, cluster: _, ...value } = row;
  checkStaticShovel(at, value);
  return { name, value, ...toClusterField(cluster), line: at.line };
}

function buildParameter({ row, at, cluster }: Declared<Written['parameters'][number]>): Built<'parameters'> {
  at.in('vhost').known(row.vhost, 'vhost');
  checkParameter(at, row);
  const { cluster: _, ...parameter } = row;
  return { ...parameter, ...toClusterField(cluster), line: at.line };
}

/** Tags of a user, which an export writes as one text. */
export function parseTags(tags: string | readonly string[]): readonly string[] {
  return typeof tags === 'string' ? tags.split(',').map((tag) => tag.trim()) : tags;
}

/** Checks that names are unique, in each virtual host if the rows have one. */
function distinctNames(
  what: string,
  rows: readonly LocatedRow<{ readonly name: string; readonly vhost?: string }>[],
): void {
  const names = rows.map(({ row: { name, vhost = DEFAULT_VHOST } }) => formatDisplayName(vhost, name));
  rows[0]?.at.distinct(what, names, (index) => rows[index]!.at.in('name'));
}

function checkExchange(at: Checker, row: WrittenExchange): void {
  const { name } = row;
  at.in('vhost').known(row.vhost, 'vhost');
  if (name.startsWith('amq.') && !predeclaredExchanges.includes(name))
    at.in('name').mistake('names that begin with "amq." are reserved');
  at.in('name').uses(`predeclared exchange ${name}`);
  const ownType = ownExchanges.get(name);
  const isAsDeclared = row.type === ownType && row.durable && !row.auto_delete && !row.internal;
  if (ownType !== undefined && !isAsDeclared)
    at.in('name').mistake(
      at.wording(
        `"${name}" is predeclared in every vhost as a durable ${ownType} exchange`,
        `every vhost has ${name} already: durable, ${ownType}`,
      ),
    );
  checkExchangeArguments(at.in('arguments'), row.arguments);
  if (row.type === DELAYED_MESSAGE) checkDelayedExchange(at, row);
}

function checkDelayedExchange(at: Checker, { arguments: table }: WrittenExchange): void {
  const { version } = at.file;
  if (!hasDelayPlugin(version))
    at.in('type').mistake(
      `the plugin ${DELAY_PLUGIN} has no release for RabbitMQ ${version.name}`,
      'replace the exchange with queues that have a message TTL and a dead-letter exchange',
    );
  if (!isRoutingType(table[DELAYED_TYPE]))
    at.in('type').mistake(
      `an exchange of this type needs the argument ${DELAYED_TYPE}, with one of ${ROUTING_TYPES.join(', ')}`,
      `add arguments: { ${DELAYED_TYPE}: direct }`,
    );
}

function buildQueue({ row, at, cluster }: Declared<WrittenQueue>, nodes: readonly NodeSpec[]): Queue {
  const {
    type: _type,
    cluster: _cluster,
    declare_on: node,
    backlog: _backlog,
    members,
    imported,
    ...queue
  } = row;
  const { name } = queue;
  // Merging the definitions removes this key from each queue that they have.
  if (imported)
    at.in('imported').problem(
      `no definitions file has queue "${name}"`,
      'remove the queue, or its key "imported"',
    );
  at.in('vhost').known(queue.vhost, 'vhost');
  const isReserved = name.startsWith('amq.') && !name.startsWith(namedByServer);
  if (isReserved && !at.in('name').isImported)
    at.in('name').problem('names that begin with "amq." are reserved');
  checkQueueArguments(
    at.in('arguments'),
    queue.arguments,
    toResourceName(queue.vhost ?? DEFAULT_VHOST, name),
  );
  const type = readQueueType(queue.arguments);
  const kind = type === 'stream' ? 'stream' : 'quorum queue';
  for (const key of ['durable', 'auto_delete'] as const)
    if (type !== 'classic' && queue[key] !== (key === 'durable'))
      at.in(key).problem(`RabbitMQ does not allow a ${kind} with ${key}: ${queue[key]}`);
  checkFeatures(at, queue, nodes);
  if (node !== undefined) {
    at.in('declare_on').known(node, 'node');
    if (nodes.find((each) => each.name === node)?.running === false)
      at.in('declare_on').problem(`${node} is not running at the start`);
  }
  const declareOn = node ?? members?.[0] ?? chooseDeclaringNode(cluster.nodes);
  const state = buildStartingState(at, row, type, cluster);
  return { ...toCamelCase(queue), declareOn, ...state, ...toClusterField(cluster), line: at.line };
}

function buildPolicy(
  { row, at, cluster }: Declared<Written['policies'][number]>,
  definitionOf: typeof checkPolicyDefinition,
): Policy {
  const { cluster: _, ...policy } = row;
  at.in('vhost').known(policy.vhost, 'vhost');
  checkPattern(at.in('pattern'), policy.pattern);
  at.in('apply-to').uses(`policy for ${policy['apply-to']}`);
  const definition = definitionOf(at.in('definition'), policy.definition);
  return { ...toCamelCase(policy), definition, ...toClusterField(cluster), line: at.line };
}

/** Checks that a binding is possible at time 0, when only the file's own lists are declared. */
function checkBindable(
  { exchanges, queues }: VhostObjects,
  at: Checker,
  { source, destination, ...binding }: WrittenBinding,
  nodes: readonly NodeSpec[],
): void {
  const { names } = at.file;
  const isToExchange = binding.destination_type === 'exchange';
  const isLate = (name: string, kind: 'exchange' | 'queue'): boolean =>
    names[kind].has(formatDisplayName(binding.vhost, name)) &&
    (kind === 'queue' ? !queues.has(name) : !exchanges.has(name) && !predeclaredExchanges.includes(name));
  const reportLate = (end: 'source' | 'destination', name: string): void =>
    at
      .in(end)
      .problem(
        `"${name}" does not exist at the start of the run`,
        'create the binding in an amqp step (queue.bind or exchange.bind) after it has been declared',
      );
  if (isLate(source, 'exchange')) reportLate('source', source);
  if (isLate(destination, isToExchange ? 'exchange' : 'queue')) reportLate('destination', destination);
  const declared = exchanges.get(source);
  const type = ownExchanges.get(source) ?? (declared && getRoutingType(declared));
  if (type === 'headers') checkMatch(at.in('arguments'), binding.arguments);
  if (type === CONSISTENT_HASH && parseWeight(binding.routing_key) === null)
    at.in('routing_key').problem(
      'the binding key of a consistent hash exchange must be a weight',
      'use a positive integer, such as "1"',
    );
  const queue = isToExchange ? undefined : queues.get(destination);
  if (queue === undefined) return;
  const home = nodes.find(({ name }) => name === (queue.declare_on ?? chooseDeclaringNode(nodes)));
  if (home?.clustered === false && home.name !== chooseDeclaringNode(nodes))
    at.in('destination').problem(`"${destination}" is on ${home.name}, which is not part of the cluster`);
}

/** Exchanges and queues of one virtual host in one cluster at time 0, by name. */
interface VhostObjects {
  readonly exchanges: Map<string, WrittenExchange>;
  readonly queues: Map<string, WrittenQueue>;
}

/** Returns a look-up. The lists are read only once, because an export has thousands of rows. */
function indexObjectsByVhost(
  exchanges: readonly Declared<WrittenExchange>[],
  queues: readonly Declared<WrittenQueue>[],
): (cluster: ScenarioCluster, vhost: string) => VhostObjects {
  const places = new Map<string, VhostObjects>();
  const getVhostObjects = ({ key }: ScenarioCluster, vhost: string): VhostObjects =>
    getOrInsert(places, JSON.stringify([key, vhost]), () => ({ exchanges: new Map(), queues: new Map() }));
  for (const { row, cluster } of exchanges) getVhostObjects(cluster, row.vhost).exchanges.set(row.name, row);
  for (const { row, cluster } of queues) getVhostObjects(cluster, row.vhost).queues.set(row.name, row);
  return getVhostObjects;
}

/** Gives `guest` all permissions in virtual hosts without a row in `permissions`, as the management pages do. */
function grantGuestPermissions(checker: Checker, { vhosts, permissions }: Written): Topology['permissions'] {
  const ruled = new Set([DEFAULT_VHOST, ...permissions.map(({ vhost }) => vhost)]);
  const everything = { configure: '.*', write: '.*', read: '.*' };
  return vhosts.flatMap(({ name: vhost }, index) =>
    ruled.has(vhost) ? [] : [{ user: 'guest', vhost, ...everything, line: checker.in('vhosts', index).line }],
  );
}

/** Arguments of a queue with its type: the queue's own type, or the default type where it suits the queue (C4-20). */
function buildTypedArguments(
  at: Checker,
  queue: WrittenQueue,
  vhosts: Written['vhosts'],
  [node]: readonly NodeSpec[],
): FieldTable {
  const table = addTypeArguments(at, queue);
  const ofVhost = vhosts.find(({ name }) => name === queue.vhost)?.default_queue_type;
  const type = ofVhost ?? node?.config.defaultQueueType ?? 'classic';
  const suits = type !== 'classic' && queue.durable && !queue.auto_delete;
  return suits && table['x-queue-type'] === undefined ? { ...table, 'x-queue-type': type } : table;
}

/** Clusters in which a queue is declared: the cluster of its node, or the clusters that it names. */
function findHomeClusters(
  at: Checker,
  queue: WrittenQueue,
  nodes: readonly NodeSpec[],
): readonly ScenarioCluster[] {
  const named = findNamedClusters(at, nodes, queue.cluster);
  const home = listClusters(nodes).find((cluster) =>
    cluster.nodes.some(({ name }) => name === queue.declare_on),
  );
  if (home === undefined) return named;
  if (queue.cluster !== undefined && !(named.length === 1 && named[0]!.key === home.key))
    at.in('declare_on').problem(`${queue.declare_on} belongs to cluster "${home.name}"`);
  return [home];
}

/** Reports features of a queue that the version refuses. RabbitMQ skips such a queue of an export (C4-23). */
function checkFeatures(at: Checker, queue: WrittenQueue, [first]: readonly NodeSpec[]): void {
  const refuse = (at: Checker, feature: DeprecatedFeature, what: string, instead: string): void => {
    const permit = `config: { deprecated_features.permit.${feature}: true }`;
    if (first !== undefined && isDenied(first.config, feature))
      at.mistake(
        at.wording(`this version of RabbitMQ does not permit ${what}`, `this RabbitMQ refuses ${what}`),
        at.wording(`use ${instead}, or set ${permit}`, `${instead}, or ${permit}`),
      );
  };
  const transient = 'queues that are neither durable nor exclusive';
  if (!queue.durable && readQueueType(queue.arguments) === 'classic')
    refuse(at.in('durable'), 'transient_nonexcl_queues', transient, 'durable: true');
  const locator = 'x-queue-master-locator';
  if (queue.arguments[locator] !== undefined)
    refuse(at.in('arguments', locator), 'queue_master_locator', locator, 'x-queue-leader-locator');
}
