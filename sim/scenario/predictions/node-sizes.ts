/** The memory and disk of a node and the limits of its alarms, with the defaults of its version and its operator. */
import type { Limit } from '../../catalog/versions/defaults.ts';
import type { Footprint } from '../../catalog/versions/footprint.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import type { ResourceLimitMetrics } from '../../world/records/resource-metrics.ts';
import type { NodeSpec, Scenario } from '../model.ts';

const GIB = 1_073_741_824;
const DEFAULT_MEMORY_BYTES = 8 * GIB;
const DEFAULT_SEGMENT_ENTRIES = 4_096;
const DEFAULT_PAGING_RATIO = 0.5;

/** The defaults of the cluster operator (MEM-2, DSK-1). */
const operator = {
  memoryBytes: 2 * GIB,
  volumeBytes: 10 * GIB,
  diskFreeLimit: { kind: 'absolute', bytes: 2_000_000_000 },
  overrideBytes: (limitBytes: number) => limitBytes - Math.min(Math.floor(limitBytes / 5), 2 * GIB),
} as const;

type SizedCluster = Pick<Scenario, 'rabbitmq' | 'statefulSet'>;

function isOperatorPod({ statefulSet: set }: SizedCluster, { cluster }: NodeSpec): boolean {
  return set?.builtBy?.kind === 'operator' && (cluster === undefined || cluster === set.name);
}

/** The `disk_free_limit` of a node. */
export function getDiskFreeLimit(scenario: SizedCluster, node: NodeSpec): Limit {
  const { diskFreeLimit: limit } = node.config;
  const { defaults } = getVersion(node.rabbitmq ?? scenario.rabbitmq);
  const isOwn =
    node.disk.hasDefaultFreeLimit === true ||
    JSON.stringify(limit) !== JSON.stringify(defaults.diskFreeLimit);
  return isOperatorPod(scenario, node) && !isOwn ? operator.diskFreeLimit : limit;
}

/** The setting for the size of the WAL that the node's version reads. */
export function getWalSizeKey(scenario: SizedCluster, node: NodeSpec) {
  return `${getVersion(node.rabbitmq ?? scenario.rabbitmq).footprint.walKeys}.wal_max_size_bytes` as const;
}

/** The share of the memory watermark at which classic queues begin to page out. */
export function getPagingRatio({ config }: NodeSpec): number {
  return config.pagingRatio ?? DEFAULT_PAGING_RATIO;
}

/** The most entries that a WAL and a segment hold. */
export function computeEntryLimits({ walKeys, walMaxEntries }: Footprint, { wal = {} }: NodeSpec['config']) {
  return {
    walMaxEntries: wal[`${walKeys}.wal_max_entries`] ?? walMaxEntries,
    segmentMaxEntries:
      wal[`${walKeys}.segment_max_entries`] ?? wal['raft.segment_max_entries'] ?? DEFAULT_SEGMENT_ENTRIES,
  };
}

/** The node's memory, disk and alarm limits in bytes, and which of them are assumed. */
export function computeNodeSizes(scenario: SizedCluster, node: NodeSpec): ResourceLimitMetrics {
  const { config, disk, memoryBytes, containerLimitBytes } = node;
  const { footprint } = getVersion(node.rabbitmq ?? scenario.rabbitmq);
  const hasOperator = isOperatorPod(scenario, node);
  // `memory` is the machine's, so it never replaces the limit that the operator gives a pod.
  const givenBytes = containerLimitBytes ?? (hasOperator ? undefined : memoryBytes);
  const { totalMemoryOverrideBytes: overrideBytes } = config;
  const machineBytes = memoryBytes ?? Math.max(DEFAULT_MEMORY_BYTES, overrideBytes ?? 0, givenBytes ?? 0);
  const limitBytes = givenBytes ?? (hasOperator ? operator.memoryBytes : machineBytes);
  const totalBytes = overrideBytes ?? (hasOperator ? operator.overrideBytes(limitBytes) : machineBytes);
  const toBytes = (limit: Limit): number =>
    limit.kind === 'absolute' ? limit.bytes : Math.floor(limit.share * totalBytes);
  return {
    memory_bytes: givenBytes ?? Math.min(limitBytes, machineBytes),
    total_memory_bytes: totalBytes,
    memory_watermark_bytes: toBytes(config.vmMemoryHighWatermark),
    disk_bytes: disk.freeBytes ?? (hasOperator ? operator.volumeBytes : null),
    disk_free_limit_bytes: toBytes(getDiskFreeLimit(scenario, node)),
    wal_max_size_bytes: config.wal?.[getWalSizeKey(scenario, node)] ?? footprint.walMaxBytes,
    assumed: [
      ...(givenBytes === undefined ? (['memory'] as const) : []),
      ...(disk.freeBytes === null ? (['disk'] as const) : []),
    ],
  };
}
