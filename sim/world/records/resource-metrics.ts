/** Memory and disk of a node as others see them: live, over time, and in the result. Types only. */
import type { OwnedBytes, Owner, Resource, ShortageCause } from './resources.ts';

/** The account of a node at this moment. Reading it does not change the run. */
export interface ResourceView {
  /** Resident memory (RSS); 0 while the node is down. */
  readonly usedMemoryBytes: number;
  /** The memory that the node believes it has (MEM-2). */
  readonly totalMemoryBytes: number;
  readonly freeDiskBytes: number;
  /** The owners that hold any bytes, the largest first. They add up to the used bytes. */
  owners(resource: Resource): readonly OwnedBytes[];
}

/** The sizes of a node, and its limits at the start of the run. */
export interface ResourceLimitMetrics {
  /** The memory above which the node is killed: the limit of its container, or else the memory of its machine. */
  readonly memory_bytes: number;
  /** The memory that the node believes it has, of which a relative watermark is a share (MEM-2). */
  readonly total_memory_bytes: number;
  readonly memory_watermark_bytes: number;
  /** The disk space that the node can use; null if it is unlimited. The alarm comes `disk_free_limit_bytes` earlier. */
  readonly disk_bytes: number | null;
  readonly disk_free_limit_bytes: number;
  readonly wal_max_size_bytes: number;
  /** The sizes that the scenario does not give, so that a default was assumed. */
  readonly assumed: readonly Resource[];
}

/** `reached`: it happened in this run. `possible`: the peak is within the model's error of the limit. */
export type ResourceRisk = 'reached' | 'possible' | 'unlikely';

/** Times are in seconds. */
export interface AlarmMetrics {
  readonly resource: Resource;
  readonly from: number;
  /** Null if the alarm never cleared. */
  readonly until: number | null;
  /** The messages that all clients had published when the alarm was raised. */
  readonly published: number;
  /** Null if a step raised the alarm, or if the idle node already exceeds its limit. */
  readonly cause: ShortageCause | null;
}

/** `result.resources` of one node. The metrics cover the run up to the final drain. Times are in seconds. */
export interface NodeResources {
  readonly peak_memory_bytes: number;
  readonly peak_disk_bytes: number;
  /** Disk and memory in use at the end. */
  readonly disk_bytes: number;
  readonly memory_bytes: number;
  readonly peak_memory_at: number;
  readonly peak_disk_at: number;
  /** The largest owners at each peak, the largest first. */
  readonly memory_at_peak: readonly OwnedBytes[];
  readonly disk_at_peak: readonly OwnedBytes[];
  readonly limits: ResourceLimitMetrics;
  readonly memory_alarm: ResourceRisk;
  readonly disk_alarm: ResourceRisk;
  /** The memory that a boot would need to recover the largest WAL of the run (MEM-11). */
  readonly boot_memory_bytes: number;
  /** `reached`: the peak exceeds `limits.memory_bytes`. The node is only killed if the scenario has `oom_kill`. */
  readonly oom: ResourceRisk;
  readonly oom_kills: number;
  /** `reached`: the node wrote more than its volume holds. */
  readonly disk_full: ResourceRisk;
  /** The first alarms and the last one, 20 at most, and the number of all alarms. */
  readonly alarms: readonly AlarmMetrics[];
  readonly alarm_count: number;
  /** False if the constants of the node's version were not measured, but taken from other versions. */
  readonly is_measured: boolean;
}

/** One resource of a node over time, for charts: a few hundred points at most, which include the peak. */
export interface UsageSeries {
  /** The times of the points, in seconds and in ascending order. They are not evenly spaced. */
  readonly times: readonly number[];
  /** The bytes of each owner at these times, the largest owner first. Smaller queues are summed up by kind. */
  readonly owners: readonly (Owner & { readonly bytes: readonly number[] })[];
}

/** Memory and disk over time, by the name of the node. */
export type ResourceSeries = Readonly<Record<string, Readonly<Record<Resource, UsageSeries>>>>;
