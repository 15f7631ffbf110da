/**
 * The disk space of streams. A stream grows whether or not it is read, and a run would keep each of its messages in
 * memory. So its space is computed from its rate and its retention, and added to the run.
 */
import type { NodeResources, UsageSeries } from '../../world/records/resource-metrics.ts';
import { createQueueInspector } from '../../scenario/predictions/effective-settings.ts';
import type { Scenario } from '../../scenario/model.ts';
import { SECOND_US } from '../../time.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import { DISK_ERROR, PROJECTED_MAX_S, sumTotals } from './forecast.ts';
import type { OutageRun } from './outage-run.ts';
import type { Inflow } from './traffic.ts';

export interface StreamGrowth {
  readonly inflow: Inflow;
  /** On the disk of each replica. */
  readonly bytesPerSecond: number;
  /** The age at which retention discards a message; Infinity if it never does. */
  readonly retainedS: number;
  readonly segmentBytes: number;
}

export function listStreams(scenario: Scenario, inflows: readonly Inflow[]): readonly StreamGrowth[] {
  const inspect = createQueueInspector(scenario);
  const { streamEntryBytes } = getVersion(scenario.rabbitmq).footprint;
  return inflows
    .filter(({ type }) => type === 'stream')
    .map((inflow) => {
      const { maxAgeUs, maxBytes, segmentBytes } = inspect(inflow).retention;
      const bytesPerSecond = inflow.bytesPerSecond + inflow.perSecond * streamEntryBytes;
      const retainedS = Math.min((maxAgeUs ?? Infinity) / SECOND_US, (maxBytes ?? Infinity) / bytesPerSecond);
      return { inflow, bytesPerSecond, retainedS, segmentBytes };
    });
}

/** Retention deletes only whole segments (DSK-8). */
export function computeStreamBytes(stream: StreamGrowth, afterS: number): number {
  const { inflow, bytesPerSecond, retainedS, segmentBytes } = stream;
  const mostBytes = Math.max(inflow.initial.bytes, bytesPerSecond * retainedS + segmentBytes);
  return Math.min(inflow.initial.bytes + bytesPerSecond * afterS, mostBytes);
}

function sumStreamBytes(streams: readonly StreamGrowth[], node: string, afterS: number): number {
  return streams.reduce(
    (sum, each) => sum + (each.inflow.nodes.includes(node) ? computeStreamBytes(each, afterS) : 0),
    0,
  );
}

/** What the streams on a node still gain after this time. */
export function computeLaterBytes(streams: readonly StreamGrowth[], node: string, afterS: number): number {
  return sumStreamBytes(streams, node, PROJECTED_MAX_S) - sumStreamBytes(streams, node, afterS);
}

function computeRoomBytes({ limits }: NodeResources): number {
  return (limits.disk_bytes ?? Infinity) - limits.disk_free_limit_bytes;
}

/** When the streams alone raise a disk alarm; null if that is not before `untilS`. */
export function findStreamAlarmS(
  streams: readonly StreamGrowth[],
  { resources }: OutageRun,
  untilS: number,
): number | null {
  const isFull = (afterS: number): boolean =>
    Object.entries(resources).some(
      ([node, each]) => sumStreamBytes(streams, node, afterS) > computeRoomBytes(each),
    );
  if (streams.length === 0 || !isFull(untilS)) return null;
  let [lowS, highS] = [0, untilS];
  while (highS - lowS > 1) {
    const middleS = (lowS + highS) / 2;
    if (isFull(middleS)) highS = middleS;
    else lowS = middleS;
  }
  return highS;
}

export function addStreams(run: OutageRun, streams: readonly StreamGrowth[]): OutageRun {
  const [resources, series] = [{ ...run.resources }, { ...run.series }];
  for (const node of new Set(streams.flatMap(({ inflow }) => inflow.nodes))) {
    const own = streams.filter(({ inflow }) => inflow.nodes.includes(node));
    const disk = addStreamOwners(series[node]!.disk, own, run.reachedS);
    series[node] = { ...series[node]!, disk };
    resources[node] = remeasureDisk(resources[node]!, disk, computeLaterBytes(own, node, run.reachedS));
  }
  return { ...run, resources, series };
}

const POINTS_MIN = 200;

/** A disk on which nothing else changes has few points, so more are put between them. */
function addStreamOwners(
  { times: own, owners }: UsageSeries,
  streams: readonly StreamGrowth[],
  untilS: number,
): UsageSeries {
  const even = Array.from({ length: POINTS_MIN + 1 }, (_, nth) => (untilS * nth) / POINTS_MIN);
  const times = [...own, ...even].toSorted((a, b) => a - b);
  const points = times.map((atS) => own.findLastIndex((each) => each <= atS));
  return {
    times,
    owners: [
      ...owners.map((owner) => ({ ...owner, bytes: points.map((nth) => owner.bytes[nth] ?? 0) })),
      ...streams.map((stream) => ({
        kind: 'queue' as const,
        queue: stream.inflow.queue,
        queue_type: 'stream' as const,
        bytes: times.map((atS) => Math.round(computeStreamBytes(stream, atS))),
      })),
    ].toSorted((a, b) => Math.max(...b.bytes) - Math.max(...a.bytes)),
  };
}

/** An alarm is also possible if the streams leave no room for the outage once they have gained `laterBytes`. */
function remeasureDisk(metrics: NodeResources, disk: UsageSeries, laterBytes: number): NodeResources {
  const totals = sumTotals(disk);
  const roomBytes = computeRoomBytes(metrics);
  const listOwners = (nth: number) =>
    disk.owners
      .map((owner) => ({ ...owner, bytes: owner.bytes[nth]! }))
      .toSorted((a, b) => b.bytes - a.bytes);
  const peakBytes = Math.max(...totals);
  const peak = totals.indexOf(peakBytes);
  const measured = {
    ...metrics,
    disk_bytes: totals.at(-1)!,
    peak_disk_bytes: peakBytes,
    peak_disk_at: disk.times[peak]!,
    disk_at_peak: listOwners(peak),
  };
  const full = totals.findIndex((bytes) => bytes > roomBytes);
  const from = disk.times[full];
  if (from === undefined) {
    const isNear =
      metrics.disk_alarm === 'unlikely' && (peakBytes + laterBytes) * (1 + DISK_ERROR) > roomBytes;
    return isNear ? { ...measured, disk_alarm: 'possible' } : measured;
  }
  const cause = {
    ...listOwners(full)[0]!,
    retained: 'retention',
    is_follower: false,
    used_bytes: totals[full]!,
  } as const;
  const alarms = [
    ...metrics.alarms.filter((alarm) => alarm.from < from),
    { resource: 'disk', from, until: null, published: 0, cause } as const,
  ];
  return { ...measured, disk_alarm: 'reached', alarms, alarm_count: alarms.length };
}
