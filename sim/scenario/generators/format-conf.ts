/** Writes `rabbitmq.conf` for a node, in the spelling and units of its version. `build/config.ts` reads it. */
import { formatDecimal } from '../../catalog/versions/settings/formats.ts';
import { advancedRows, confRows } from '../../catalog/versions/settings/rows.ts';
import { getVersion, type Version } from '../../catalog/versions/versions.ts';
import { formatReconciliationLines } from '../build/reconciliation-settings.ts';
import type { BrokerConfig, PartitionHandling, Scenario } from '../model.ts';
import { findUnmodelledKey, isLaterKey } from '../settings/rabbitmq-conf.ts';
import { listPlacementSettings } from '../settings/placement-keys.ts';
import { findLacking } from '../../catalog/versions/old-releases/additions.ts';
import { findRelease } from '../series.ts';

/** The cluster that a real node is to be part of. */
export interface ClusterFormation {
  /** The nodes at which an empty node looks for a cluster. */
  readonly peers: readonly string[];
  readonly toErlangName: (node: string) => string;
  /** These two get a line only if they are given. */
  readonly clusterName?: string;
  readonly netTicktimeUs?: number;
}

const toSeconds = (us: number): number => Math.round(us / 1_000_000);

/** The lines of `rabbitmq.conf` for a real node with this configuration, without what needs `advanced.config`. */
export function formatConfLines(
  scenario: Pick<Scenario, 'partitionHandling' | 'rabbitmq' | 'statedRelease'>,
  config: BrokerConfig,
  { peers, toErlangName, clusterName = '', netTicktimeUs }: ClusterFormation,
): readonly string[] {
  const { partitionHandling, rabbitmq } = scenario;
  return [
    ...formatTextLine('cluster_name', clusterName),
    ...(netTicktimeUs === undefined ? [] : [`net_ticktime = ${toSeconds(netTicktimeUs)}`]),
    'cluster_formation.peer_discovery_backend = classic_config',
    ...peers.map((node, at) => `cluster_formation.classic_config.nodes.${at + 1} = ${toErlangName(node)}`),
    ...formatPartitionLines(partitionHandling, toErlangName),
    ...formatSettingLines(getVersion(rabbitmq), config),
  ].filter((line) => !findLacking(findRelease(scenario), `config ${line.split(' ')[0]}`));
}

function formatPartitionLines(
  handling: PartitionHandling,
  toErlangName: (name: string) => string,
): readonly string[] {
  const key = 'cluster_partition_handling';
  if (handling.kind !== 'pause_if_all_down') return [`${key} = ${handling.kind}`];
  return [
    `${key} = pause_if_all_down`,
    `${key}.pause_if_all_down.recover = ${handling.recover}`,
    ...handling.nodes.map((name, at) => `${key}.pause_if_all_down.nodes.${at + 1} = ${toErlangName(name)}`),
  ];
}

/** Users keep exported files under version control, so lines stay in this order. Keys that are not listed follow. */
const LINE_ORDER = `heartbeat consumer_timeout max_message_size cluster_keepalive vm_memory_high_watermark.
  disk_free_limit total_memory paging_ratio .wal_ .segment_ stomp. amqp_address channel_max max_channels _locator
  mirroring_ consumer_disconnected cluster_queue cluster_exchange default_queue_type reconciliation permit.transient
  permit.queue permit.global relaxed_checks mnesia_ channel_operation dead_letter`.split(/\s+/);

function rankLine(line: string): number {
  const at = LINE_ORDER.findLastIndex((part) => line.split(' ')[0]!.includes(part));
  return at === -1 ? LINE_ORDER.length : at;
}

/** Lines for all other settings that have a place in `rabbitmq.conf`. */
function formatSettingLines(version: Version, config: BrokerConfig): readonly string[] {
  const { defaultQueueType = 'classic', membershipReconciliation } = config;
  const modelled = [
    ...[...confRows]
      .filter(([, row]) => !isLaterKey(row, version) && row.isWritten?.(version, config) !== false)
      .flatMap(([key, { write }]) => formatTextLine(key, String(write(config) ?? ''))),
    ...(version.configKeys === 3 || defaultQueueType === 'classic'
      ? []
      : [`default_queue_type = ${defaultQueueType}`]),
    ...(config.classicQueueVersion === undefined
      ? []
      : [`classic_queue.default_version = ${config.classicQueueVersion}`]),
    ...formatReconciliationLines(membershipReconciliation),
  ];
  return [
    ...modelled.toSorted((a, b) => rankLine(a) - rankLine(b)),
    ...listPlacementSettings(config).flatMap(([key, value]) => formatTextLine(key, value)),
    ...formatUnmodelledLines(version, config),
  ];
}

/** The modelled settings that only `advanced.config` has, as Erlang terms. */
export function formatAdvancedTerms(config: BrokerConfig, release?: string): readonly string[] {
  return [...advancedRows]
    .filter(([key]) => !findLacking(release, `advanced_config ${key}`))
    .flatMap(([key, { write }]) => (write(config) === undefined ? [] : `{${key}, ${write(config)}}`))
    .toSorted((a, b) => rankLine(a) - rankLine(b));
}

/** Settings without a model. One that the version lacks becomes a comment, because the node would not start. */
function formatUnmodelledLines(
  { name, configKeys }: Version,
  { unmodelled }: BrokerConfig,
): readonly string[] {
  return Object.entries(unmodelled).flatMap(([key, value]) => {
    const known = findUnmodelledKey(key);
    if (known === undefined) return [];
    if (!(configKeys === 3 ? known.isIn3 : known.isIn4) || isLaterKey(known, { name }))
      return [`# ${key}: not supported by RabbitMQ ${name}`];
    if (known.needsDecimalPoint && Number.isFinite(Number(value)))
      return formatTextLine(key, formatDecimal(Number(value)));
    return formatTextLine(key, typeof value === 'string' ? value : JSON.stringify(value));
  });
}

/**
 * The line of a setting whose value is a text from the user, without characters that would change its meaning: a line
 * break begins another setting, a hash begins a comment. An empty text gives no line.
 */
function formatTextLine(key: string, text: string): readonly string[] {
  // RabbitMQ replaces $(<FILE) by the content of the file.
  const value = text
    .replaceAll(/[\p{Cc}\u2028\u2029]/gu, ' ')
    .replaceAll('#', '')
    .replace(/^\s*\$\(</, '(<')
    .trim();
  return value === '' ? [] : [`${key} = ${value}`];
}
