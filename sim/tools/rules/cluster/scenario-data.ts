/** Reads the parts of scenario data that a derived scenario and a scenario file have in common. */
import { type Data, type DataMap, toList, toMap } from '../../../scenario/text/document.ts';
import { compilePattern } from '../../../rabbitmq/broker/amqp/pattern.ts';
import { toResourceName } from '../../../world/records/resource-name.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type { ClusterPolicy } from './cluster.ts';

const CLUSTER_KEYS = [
  'rabbitmq',
  'net_ticktime',
  'cluster_partition_handling',
  'metadata_store',
  'feature_flags',
  'advanced_config',
  'timings',
];

/** Proofs choose their own placement, queue types and heartbeats, and their load says nothing about resources. */
const IRRELEVANT_SETTING =
  /locator$|^quorum.*_cluster_size$|^default_queue_type$|^cluster_name$|^heartbeat$|memory|^disk_free_limit/;

export function readClusterSettings(data: DataMap): DataMap {
  const keepRelevant = (list: string): DataMap =>
    Object.fromEntries(Object.entries(toMap(data[list])).filter(([key]) => !IRRELEVANT_SETTING.test(key)));
  return {
    ...pickKeys(data, CLUSTER_KEYS),
    ...('advanced_config' in data && { advanced_config: keepRelevant('advanced_config') }),
    config: keepRelevant('config'),
  };
}

export function pickKeys(data: DataMap, keys: readonly string[]): DataMap {
  return Object.fromEntries(Object.entries(data).filter(([key]) => keys.includes(key)));
}

/** A scalar as text; empty for everything else. */
export function toText(data: Data | undefined): string {
  return typeof data === 'object' || data === undefined ? '' : String(data);
}

function readVhost(row: DataMap): string {
  return toText(row['vhost']) || '/';
}

export function readPolicy(row: DataMap, location: ClusterPolicy['location']): ClusterPolicy {
  return {
    name: toText(row['name']),
    pattern: toText(row['pattern']),
    priority: Number(row['priority'] ?? 0),
    applyTo: toText(row['apply-to']) || 'all',
    definition: toMap(row['definition']),
    location,
  };
}

/** Finds the row of a list by its virtual host and name. */
export function createRowFinder(
  rows: Data | undefined,
): (vhost: string, name: string) => DataMap | undefined {
  const byName = new Map(
    toList(rows)
      .map(toMap)
      .map((row) => [toResourceName(readVhost(row), toText(row['name'])), row]),
  );
  return (vhost, name) => byName.get(toResourceName(vhost, name));
}

/** Finds a queue that receives the dead letters of a queue with these settings. A matching key is preferred. */
export function createDeadLetterFinder(
  bindings: Data | undefined,
): (vhost: string, name: string, settings: DataMap) => string | null {
  const toQueues = toList(bindings)
    .map(toMap)
    .filter((row) => row['destination_type'] !== 'exchange');
  const bySource = groupBy(toQueues, (row) => toResourceName(readVhost(row), toText(row['source'])));
  const byKey = new Map(
    [...bySource].map(([source, rows]) => [source, groupBy(rows, (row) => row['routing_key'])]),
  );
  return (vhost, name, { 'dead-letter-exchange': exchange, 'dead-letter-routing-key': key = name }) => {
    if (typeof exchange !== 'string') return null;
    if (exchange === '') return toText(key);
    const source = toResourceName(vhost, exchange);
    const [binding] = byKey.get(source)?.get(key) ?? bySource.get(source) ?? [];
    return binding === undefined ? null : toText(binding['destination']);
  };
}

/** Finds a mirroring policy that matches a queue, but is not the one in force. */
export function createOutrankedPolicyFinder(
  policies: Data | undefined,
): (vhost: string, name: string, inForce: string | undefined) => string | undefined {
  const mirroring = toList(policies)
    .map(toMap)
    .filter((row) => 'ha-mode' in toMap(row['definition']) && row['apply-to'] !== 'exchanges')
    .map((row) => ({
      vhost: readVhost(row),
      name: toText(row['name']),
      pattern: compilePattern(toText(row['pattern'])),
    }));
  return (vhost, name, inForce) =>
    inForce === undefined
      ? undefined
      : mirroring.find(
          (policy) => policy.vhost === vhost && policy.name !== inForce && policy.pattern.matches(name),
        )?.name;
}

/** The broker names such queues for one client, which does not expect them to outlive it. */
export function isTemporaryName(name: string): boolean {
  return (
    name === '' || /^(?:amq|spring)\.gen-|\.anonymous\.|^mqtt-subscription-|^stomp-subscription-/.test(name)
  );
}
