/**
 * Finds mistakes in the name of a metric: gone in this version, of another exporter, misspelt, or not modelled.
 */
import { judgeName, listMetricNames } from '../../engine/metrics/names.ts';
import { findMisspelling } from '../../scenario/text/suggest.ts';
import type { Scenario } from '../../scenario/model.ts';
import {
  DEFAULT_VERSION,
  getVersion,
  type Version,
  compareVersions,
} from '../../catalog/versions/versions.ts';
import type { MetricLookup, Missing } from './needs.ts';
import { listSelectors } from './promql.ts';
import type { PrometheusRule } from './rule-file.ts';

/** Series that Prometheus writes itself. */
const OF_PROMETHEUS = new Set(['up', 'ALERTS', 'ALERTS_FOR_STATE']);
/** Beginnings of the names that nodes of RabbitMQ have. Exporters and recording rules use them, too. */
const OF_NODES = /^(?:rabbitmq_|erlang_)/;

/**
 * Names of `kbudde/rabbitmq_exporter`, for which many rules were written, and the names of their equivalents in
 * RabbitMQ's own plugin. Null: the plugin has no such metric.
 */
const OF_KBUDDE: Readonly<Record<string, string | null>> = {
  rabbitmq_up: 'up',
  rabbitmq_running: 'up',
  rabbitmq_node_running: 'up',
  rabbitmq_partitions: 'rabbitmq_unreachable_cluster_peers_count',
  rabbitmq_module_up: null,
  rabbitmq_node_mem_used: 'rabbitmq_process_resident_memory_bytes',
  rabbitmq_node_mem_limit: 'rabbitmq_resident_memory_limit_bytes',
  rabbitmq_node_mem_alarm: 'rabbitmq_alarms_memory_used_watermark',
  rabbitmq_node_disk_free: 'rabbitmq_disk_space_available_bytes',
  rabbitmq_node_disk_free_limit: 'rabbitmq_disk_space_available_limit_bytes',
  rabbitmq_node_disk_free_alarm: 'rabbitmq_alarms_free_disk_space_watermark',
  rabbitmq_fd_used: 'rabbitmq_process_open_fds',
  rabbitmq_fd_total: 'rabbitmq_process_max_fds',
  rabbitmq_fd_available: 'rabbitmq_process_max_fds',
  rabbitmq_sockets_used: null,
  rabbitmq_sockets_total: null,
  rabbitmq_sockets_available: null,
  rabbitmq_uptime: 'rabbitmq_erlang_uptime_seconds',
  rabbitmq_queue_messages_unacknowledged: 'rabbitmq_queue_messages_unacked',
  rabbitmq_queue_messages_global: 'rabbitmq_queue_messages',
  rabbitmq_queue_messages_ready_global: 'rabbitmq_queue_messages_ready',
  rabbitmq_queue_messages_unacknowledged_global: 'rabbitmq_queue_messages_unacked',
  rabbitmq_queue_messages_ready_total: 'rabbitmq_queue_messages_ready',
  rabbitmq_queue_messages_unacknowledged_total: 'rabbitmq_queue_messages_unacked',
  rabbitmq_queue_messages_total: 'rabbitmq_queue_messages',
  rabbitmq_queue_state: null,
  rabbitmq_connectionsTotal: 'rabbitmq_connections',
  rabbitmq_channelsTotal: 'rabbitmq_channels',
  rabbitmq_queuesTotal: 'rabbitmq_queues',
  rabbitmq_consumersTotal: 'rabbitmq_consumers',
  rabbitmq_exchangesTotal: null,
};

/** Names that both kbudde's exporter and RabbitMQ's plugin use. */
const OF_BOTH = /^rabbitmq_(?:queue_|(?:queues|connections|channels|consumers)$)/;

export function isOfKbudde(name: string): boolean {
  return Object.hasOwn(OF_KBUDDE, name);
}

/** True if rules read metrics of kbudde's exporter, and none that only RabbitMQ's plugin has. */
export function isWrittenForKbudde(rules: readonly PrometheusRule[]): boolean {
  const names = rules
    .flatMap(({ expression }) => listSelectors(expression))
    .flatMap(({ name }) => name ?? []);
  const isOfPlugin = (name: string): boolean =>
    OF_NODES.test(name) &&
    !OF_BOTH.test(name) &&
    judgeName(name, getVersion(DEFAULT_VERSION)).kind !== 'unknown';
  return names.some(isOfKbudde) && !names.some(isOfPlugin);
}

/** The newest version among the scenarios. Their incidents may need different ones, and a team runs one. */
export function findNewestVersion(scenarios: readonly Scenario[]): Version {
  const [newest = DEFAULT_VERSION] = scenarios
    .map(({ rabbitmq = DEFAULT_VERSION }) => rabbitmq)
    .toSorted((a, b) => compareVersions(b, a));
  return getVersion(newest);
}

export function createLookup(version: Version): MetricLookup {
  const here = listMetricNames(version);
  return (name): Missing | null => {
    if (OF_PROMETHEUS.has(name)) return null;
    const judgement = judgeName(name, version);
    if (judgement.kind === 'exposed') return null;
    if (judgement.kind === 'not_modelled' || !OF_NODES.test(name))
      return { name, why: 'unknown', replacedBy: null };
    if (judgement.kind === 'other_version') return { name, why: 'gone', replacedBy: judgement.replacedBy };
    const known = OF_KBUDDE[name];
    const replacedBy = known === undefined ? suggestSimilarName(name, here) : known;
    const isHere = replacedBy !== null && (OF_PROMETHEUS.has(replacedBy) || here.includes(replacedBy));
    // It may be a typo, but also a metric of another exporter or a rule that is recorded elsewhere.
    return { name, why: 'unknown', replacedBy: isHere ? replacedBy : null };
  };
}

/** The most similar name. All names begin alike, so only the rest is compared. */
function suggestSimilarName(name: string, names: readonly string[]): string | null {
  const [beginning = ''] = /^rabbitmq_(?:detailed_)?/.exec(name) ?? [];
  const rest = (of: string): string => of.slice(beginning.length);
  const found = findMisspelling(rest(name), names.filter((other) => other.startsWith(beginning)).map(rest));
  return found === undefined ? null : `${beginning}${found}`;
}
