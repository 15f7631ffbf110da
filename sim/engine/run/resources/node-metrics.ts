/** The result's metrics about the memory and disk of one node, and how close it came to its limits. */
import { RECOVERY_FACTOR } from '../../../rabbitmq/queues/quorum/wal-space.ts';
import type { AlarmMetrics, NodeResources, ResourceRisk } from '../../../world/records/resource-metrics.ts';
import type { Resource } from '../../../world/records/resources.ts';
import type { WorldNode } from '../world.ts';
import { keepLargestOwners } from './usage-recorder.ts';

/** How far real peaks have been above those of the model. A disk also needs up to one more WAL (DSK-6). */
const MEMORY_MARGIN = 1.4;
const DISK_MARGIN = 1.05;

export interface NodeAlarms {
  readonly listed: readonly AlarmMetrics[];
  readonly count: number;
  readonly raised: ReadonlySet<Resource>;
}

function classifyRisk(isReached: boolean, isPossible: boolean): ResourceRisk {
  if (isReached) return 'reached';
  return isPossible ? 'possible' : 'unlikely';
}

export function summariseNodeResources(
  { resources, resourceGuard }: WorldNode,
  limits: NodeResources['limits'],
  alarms: NodeAlarms,
  originUs: number,
): NodeResources {
  const { usage, workloadPeakBytes: peaks, walPeakBytes, settings } = resources;
  const { memory, disk } = usage;
  const volumeBytes = limits.disk_bytes ?? Infinity;
  const highMemoryBytes = MEMORY_MARGIN * peaks.memory;
  const restartBytes = settings.footprint.idleBytes + RECOVERY_FACTOR * walPeakBytes;
  const highDiskBytes = DISK_MARGIN * peaks.disk + walPeakBytes;
  const toSeconds = (timeUs: number): number => Math.max(0, timeUs - originUs) / 1_000_000;
  return {
    peak_memory_bytes: memory.peakBytes,
    peak_disk_bytes: disk.peakBytes,
    disk_bytes: disk.bytes,
    memory_bytes: memory.bytes,
    peak_memory_at: toSeconds(memory.peakAtUs),
    peak_disk_at: toSeconds(disk.peakAtUs),
    memory_at_peak: keepLargestOwners(memory.ownersAtPeak()),
    disk_at_peak: keepLargestOwners(disk.ownersAtPeak()),
    limits,
    memory_alarm: classifyRisk(alarms.raised.has('memory'), highMemoryBytes > limits.memory_watermark_bytes),
    disk_alarm: classifyRisk(
      alarms.raised.has('disk'),
      highDiskBytes > volumeBytes - limits.disk_free_limit_bytes,
    ),
    boot_memory_bytes: Math.round(restartBytes),
    oom: classifyRisk(
      resources.wasExhausted.memory,
      Math.max(highMemoryBytes, restartBytes) > limits.memory_bytes,
    ),
    oom_kills: resourceGuard.oomKills,
    disk_full: classifyRisk(resources.wasExhausted.disk, highDiskBytes > volumeBytes),
    alarms: alarms.listed.map((alarm) => ({ ...alarm })),
    alarm_count: alarms.count,
    is_measured: settings.footprint.isMeasured,
  };
}
