/** Writes the virtual hosts, policies, exchanges, queues and bindings of a snapshot in the scenario format. */
import { type DataMap, readField } from '../../../scenario/text/document.ts';
import type { ClusterFacts, QueueFacts } from './facts.ts';
import {
  sortDistinct,
  toResourceKey,
  toRowKey,
  readNumber,
  readRows,
  readSampledRows,
  type ManagementSnapshot,
  readTable,
  readText,
  readVhost,
} from './snapshot.ts';
import type { DerivedList } from './derived-data.ts';

/** Fewer messages in a queue that is being consumed are in flight rather than a backlog. */
const IN_FLIGHT_MAX = 20;
const CLASSIC_BACKLOG_MAX = 5_000_000;
/** The simulator publishes the backlog of a queue with a TTL or priorities message by message. */
const SINGLY_PUBLISHED_BACKLOG_MAX = 20_000;

/** An exclusive queue belongs to its connection, so it cannot exist at the start of a scenario. */
export function isSimulated({ exclusive, type }: QueueFacts): boolean {
  return !exclusive && type !== 'other';
}

/** A stream's messages stay after they were consumed, so they are no backlog. */
function hasBacklog({ type, backlog, rates, consumers }: QueueFacts): boolean {
  const isConsumed = rates === null ? consumers !== 0 : rates.settle > 0;
  return type !== 'stream' && (backlog ?? 0) > (isConsumed ? IN_FLIGHT_MAX : 0);
}

export function holdsTransientBacklog(queue: QueueFacts): boolean {
  return hasBacklog(queue) && (queue.transientShare ?? 0) >= 0.5;
}

/** The number of persistent messages with which the derived scenario's queue starts. */
export function computeStartingBacklog(queue: QueueFacts): number {
  if (!hasBacklog(queue) || holdsTransientBacklog(queue)) return 0;
  const isPlain = ['message-ttl', 'max-priority'].every((key) => !(key in queue.settings));
  const limit = queue.type === 'quorum' ? Infinity : CLASSIC_BACKLOG_MAX;
  return Math.min(queue.backlog ?? 0, isPlain ? limit : SINGLY_PUBLISHED_BACKLOG_MAX);
}

export function buildTopologyRows(
  snapshot: ManagementSnapshot,
  facts: ClusterFacts,
): { readonly [list in Exclude<DerivedList, 'workloads'>]: readonly DataMap[] } {
  const nodes = new Set(facts.nodes.map(({ name }) => name));
  const queues = facts.queues.filter(isSimulated);
  const queueKeys = new Set(queues.map(({ vhost, name }) => toResourceKey(vhost, name)));
  const exchanges = (readSampledRows(snapshot, 'exchanges') ?? []).filter((row) =>
    /^(?!amq\.)./s.test(readText(row, 'name') ?? ''),
  );
  const bindings = (readRows(snapshot.bindings) ?? []).filter(
    (row) =>
      readText(row, 'source') &&
      (row['destination_type'] === 'exchange' ||
        queueKeys.has(toResourceKey(readVhost(row), readText(row, 'destination') ?? ''))),
  );
  const policies = [...(readRows(snapshot.policies) ?? [])];
  const operatorPolicies = readRows(snapshot['operator-policies']) ?? [];
  const vhosts = sortDistinct([
    ...facts.queues.map(({ vhost }) => vhost),
    ...[...exchanges, ...bindings, ...policies, ...operatorPolicies].map((row) => readVhost(row)),
  ]);
  const inOrder = (rows: readonly DataMap[]) => rows.toSorted((a, b) => (toRowKey(a) < toRowKey(b) ? -1 : 1));
  return {
    vhosts: vhosts.filter((name) => name !== '/').map((name) => ({ name })),
    policies: inOrder(policies).map(toPolicyRow),
    operator_policies: inOrder(operatorPolicies).map(toPolicyRow),
    exchanges: inOrder(exchanges).map(toExchangeRow),
    queues: queues.map((queue) => toQueueRow(queue, nodes)),
    bindings: bindings.map(toBindingRow),
  };
}

const toVhostField = (vhost: string): DataMap => (vhost === '/' ? {} : { vhost });
const toArgumentsField = (table: DataMap): DataMap =>
  Object.keys(table).length > 0 ? { arguments: table } : {};

/** A locator would move the leader away from the node on which it really is. */
function keepLeaderLocal(table: DataMap): DataMap {
  return Object.fromEntries(
    Object.entries(table).map(([key, value]) => [key, isLocator(key) ? 'client-local' : value]),
  );
}

export function isLocator(key: string): boolean {
  return /^(?:x-)?queue[-_](?:master|leader)[-_]locator$/.test(key);
}

function toPolicyRow(row: DataMap): DataMap {
  return {
    name: readText(row, 'name'),
    ...toVhostField(readVhost(row)),
    pattern: readText(row, 'pattern'),
    'apply-to': readText(row, 'apply-to') ?? 'all',
    priority: readNumber(row, 'priority') ?? 0,
    definition: keepLeaderLocal(readTable(row, 'definition')),
  };
}

function toExchangeRow(row: DataMap): DataMap {
  return {
    name: readText(row, 'name'),
    ...toVhostField(readVhost(row)),
    type: readText(row, 'type'),
    ...(row['durable'] === false && { durable: false }),
    ...(row['auto_delete'] === true && { auto_delete: true }),
    ...(row['internal'] === true && { internal: true }),
    ...toArgumentsField(readTable(row, 'arguments')),
  };
}

function toBindingRow(row: DataMap): DataMap {
  return {
    source: readText(row, 'source'),
    ...toVhostField(readVhost(row)),
    destination: readText(row, 'destination'),
    ...(readField(row, 'destination_type') === 'exchange' && { destination_type: 'exchange' }),
    routing_key: readText(row, 'routing_key') ?? '',
    ...toArgumentsField(readTable(row, 'arguments')),
  };
}

function toQueueRow(queue: QueueFacts, nodes: ReadonlySet<string>): DataMap {
  const { name, vhost, type, durable, autoDelete, unsynchronised, bodyBytes } = queue;
  const replicas = queue.replicas.filter((node) => nodes.has(node));
  const [leader] = replicas;
  // The initial size is history: members may have been added or removed since.
  const { 'x-queue-type': _type, 'x-quorum-initial-group-size': _size, ...args } = queue.arguments;
  const messages = computeStartingBacklog(queue);
  const noMirrorIsSynchronised = unsynchronised.length > 0 && unsynchronised.length >= replicas.length - 1;
  return {
    name,
    ...toVhostField(vhost),
    type,
    ...(!durable && { durable }),
    ...(autoDelete && { auto_delete: true }),
    ...(leader !== undefined && (type === 'quorum' ? { members: replicas } : { declare_on: leader })),
    ...(messages > 0 && {
      backlog: {
        messages,
        ...(bodyBytes !== null && { body: `${bodyBytes}B` }),
        ...(noMirrorIsSynchronised && { synchronised: false }),
      },
    }),
    ...toArgumentsField({
      ...keepLeaderLocal(args),
      ...(type === 'stream' &&
        replicas.length > 0 &&
        replicas.length < nodes.size && { 'x-initial-cluster-size': replicas.length }),
    }),
  };
}
