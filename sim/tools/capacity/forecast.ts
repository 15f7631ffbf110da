/**
 * Reads the limits that an outage reaches from its run, each with the range that measurements of real brokers demand.
 */
import type { NodeResources, UsageSeries } from '../../world/records/resource-metrics.ts';
import type { OwnedBytes, OwnerKind, Resource, RetentionReason } from '../../world/records/resources.ts';
import type { OutageRun } from './outage-run.ts';
import { DAY_S } from './request.ts';

/** The errors of the model against real brokers (docs/guides/plan-capacity.md). */
export const PEAK_MEMORY_ERROR = 0.4;
export const DISK_ERROR = 0.1;
const MEMORY_ALARM_TIME_ERROR = 0.25;
/** Growth is not projected further than this. */
export const PROJECTED_MAX_S = 365 * DAY_S;

/** A limit that a node reaches, as in `capacity --json`. Times count from the start of the outage. */
export interface ReachedLimit {
  /** `alarm` blocks publishers until consumers make room; `short_alarm` clears by itself. */
  readonly kind: 'alarm' | 'short_alarm' | 'oom' | 'disk_full';
  readonly resource: Resource;
  readonly node: string;
  /**
   * `simulated`: it happened in the run. `projected`: it follows from the growth in the run. `possible`: it depends on
   * less than the model's error, such as the top of the WAL's saw-tooth, and `after_seconds` is the earliest time.
   */
  readonly certainty: 'simulated' | 'projected' | 'possible';
  readonly after_seconds: number;
  readonly earliest_seconds: number;
  /** Null if it may never happen. */
  readonly latest_seconds: number | null;
  /** For `short_alarm`: the longest one. */
  readonly duration_seconds: number | null;
  /** What takes the most space, and why it is not freed, if the run shows that. */
  readonly owner: OwnedBytes | null;
  readonly retained: RetentionReason | null;
  readonly is_follower: boolean;
}

/** The limits that the nodes reach, the earliest of each kind and certainty, in order of time. */
export function listReachedLimits(
  run: OutageRun,
  pagingLineBytes: (node: string) => number,
): readonly ReachedLimit[] {
  const hasEnded = run.obstacle === null && Object.values(run.resources).some(isStuck);
  const all = Object.keys(run.resources)
    .flatMap((node) => [...findMemoryLimits(run, node, pagingLineBytes(node)), ...findDiskLimits(run, node)])
    .filter(({ certainty }) => certainty !== 'projected' || !hasEnded)
    .toSorted((a, b) => a.after_seconds - b.after_seconds);
  const toKey = ({ kind, resource, certainty }: ReachedLimit): string => `${resource} ${kind} ${certainty}`;
  const firsts = new Map(all.toReversed().map((reached) => [toKey(reached), reached]));
  return [...firsts.values()].toSorted((a, b) => a.after_seconds - b.after_seconds);
}

function isStuck({ alarms, oom, disk_full: full }: NodeResources): boolean {
  return oom === 'reached' || full === 'reached' || alarms.some(({ until }) => until === null);
}

type Range = Pick<ReachedLimit, 'after_seconds' | 'earliest_seconds' | 'latest_seconds'>;

function toRange(afterS: number, earliestS: number, latestS: number | null): Range {
  return {
    after_seconds: Math.round(afterS),
    earliest_seconds: Math.round(Math.min(afterS, earliestS)),
    latest_seconds: latestS === null ? null : Math.round(latestS),
  };
}

function findMemoryLimits(run: OutageRun, node: string, pagingBytes: number): readonly ReachedLimit[] {
  const { resources, series, reachedS } = run;
  const metrics = resources[node]!;
  const { memory_watermark_bytes: watermarkBytes, memory_bytes: limitBytes } = metrics.limits;
  const usage = series[node]!.memory;
  const make = createLimitFactory(metrics, node, 'memory');
  const firstAbove = (bytes: number): number => findCrossing(usage, bytes) ?? metrics.peak_memory_at;
  const around = (afterS: number): Range =>
    toRange(afterS, afterS * (1 - MEMORY_ALARM_TIME_ERROR), afterS * (1 + MEMORY_ALARM_TIME_ERROR));
  const near = (bytes: number): Range => {
    const fromS = firstAbove(bytes / (1 + PEAK_MEMORY_ERROR));
    return toRange(fromS, fromS, null);
  };
  const alarms = findAlarms(metrics, 'memory', make, around).map((reached) =>
    // A WAL that is nearly full might have been rolled over just in time.
    reached.kind === 'short_alarm' && reached.owner?.kind === 'wal' && isAtTop(metrics, reached.owner)
      ? { ...reached, certainty: 'possible' as const, ...near(watermarkBytes) }
      : reached,
  );
  const perSecond = measureMemoryGrowthPerSecond(run, node);
  const leftS = (Math.min(watermarkBytes, limitBytes) - metrics.peak_memory_bytes) / perSecond;
  const isGrowing = alarms.length === 0 && leftS >= 0 && leftS < PROJECTED_MAX_S;
  // The top of the saw-tooth can be close to the watermark long before slow growth pushes it over.
  const isNearEarly = alarms.some((alarm) => near(watermarkBytes).after_seconds < alarm.earliest_seconds / 2);
  // On real brokers, paging sometimes comes too late to prevent an alarm (MEM-14).
  const backlog = metrics.memory_at_peak.find(
    ({ kind, queue_type: type }) => kind === 'queue' && type === 'classic',
  );
  const pagesS = backlog === undefined ? undefined : findCrossing(usage, pagingBytes);
  const paging =
    pagesS === undefined || alarms.some((alarm) => alarm.earliest_seconds <= pagesS)
      ? []
      : [
          {
            ...make('short_alarm', 'possible', toRange(pagesS, pagesS, null)),
            owner: backlog!,
            retained: 'paging' as const,
          },
        ];
  return [
    ...alarms,
    ...paging,
    ...(metrics.memory_alarm === 'possible' || isNearEarly
      ? [make('short_alarm', 'possible', near(watermarkBytes))]
      : []),
    ...(metrics.oom === 'reached' ? [make('oom', 'simulated', around(firstAbove(limitBytes)))] : []),
    ...(metrics.oom === 'possible' ? [make('oom', 'possible', near(limitBytes))] : []),
    ...(isGrowing
      ? [
          {
            ...make(watermarkBytes < limitBytes ? 'alarm' : 'oom', 'projected', around(reachedS + leftS)),
            owner: metrics.memory_at_peak.find(({ kind }) => kind === 'queue') ?? null,
          },
        ]
      : []),
  ];
}

/** True if a full WAL would exceed the watermark by less than the model's error. */
function isAtTop({ limits }: NodeResources, wal: OwnedBytes): boolean {
  const restBytes = limits.memory_watermark_bytes - wal.bytes;
  return restBytes + limits.wal_max_size_bytes < limits.memory_watermark_bytes * (1 + PEAK_MEMORY_ERROR / 2);
}

function findDiskLimits(run: OutageRun, node: string): readonly ReachedLimit[] {
  const metrics = run.resources[node]!;
  const { disk_bytes: sizeBytes, disk_free_limit_bytes: freeBytes } = metrics.limits;
  if (sizeBytes === null) return [];
  const usage = run.series[node]!.disk;
  const make = createLimitFactory(metrics, node, 'disk');
  const roomBytes = sizeBytes - freeBytes;
  const perSecond = measureDiskGrowthPerSecond(run, node);
  const walBytes = findLargestWalBytes(usage);
  const { atS, bytes } = findTrough(usage, findGrowthEndS(run));
  const secondsTo = (target: number): number => Math.max(0, atS + (target - bytes) / perSecond);
  // While a WAL is copied, it takes twice its space, and the disk monitor may or may not look at that moment.
  const earliestS = secondsTo(Math.max(roomBytes / 2, roomBytes - walBytes) / (1 + DISK_ERROR));
  const latestS = secondsTo(roomBytes * (1 + DISK_ERROR));
  const around = (afterS: number): Range =>
    perSecond > 0 && afterS > 0
      ? toRange(afterS, earliestS, Math.max(latestS, afterS * (1 + DISK_ERROR)))
      : toRange(afterS, afterS * (1 - DISK_ERROR), afterS * (1 + DISK_ERROR));
  const alarms = findAlarms(metrics, 'disk', make, around);
  const fullS = findCrossing(usage, sizeBytes) ?? metrics.peak_disk_at;
  const nearS = perSecond > 0 ? Math.min(earliestS, metrics.peak_disk_at) : metrics.peak_disk_at;
  const projectedS = Math.max(run.reachedS, secondsTo(roomBytes));
  const isGrowing =
    !alarms.some(({ kind }) => kind === 'alarm') && perSecond > 0 && projectedS < PROJECTED_MAX_S;
  return [
    ...alarms,
    ...(metrics.disk_full === 'reached' ? [make('disk_full', 'simulated', around(fullS))] : []),
    ...(metrics.disk_full === 'possible' && walBytes > freeBytes
      ? [make('disk_full', 'possible', toRange(nearS, nearS, null))]
      : []),
    ...(metrics.disk_alarm === 'possible' ? [make('alarm', 'possible', toRange(nearS, nearS, null))] : []),
    ...(isGrowing ? [make('alarm', 'projected', around(projectedS))] : []),
  ];
}

type LimitFactory = (
  kind: ReachedLimit['kind'],
  certainty: ReachedLimit['certainty'],
  when: Range,
) => ReachedLimit;

function createLimitFactory(metrics: NodeResources, node: string, resource: Resource): LimitFactory {
  const owners = metrics[`${resource}_at_peak`];
  return (kind, certainty, when) => ({
    kind,
    resource,
    node,
    certainty,
    ...when,
    duration_seconds: null,
    owner: owners.find((owner) => owner.kind !== 'allocator') ?? null,
    retained: null,
    is_follower: false,
  });
}

/** The alarm that stayed, and the first of those that cleared. */
function findAlarms(
  { alarms, disk_full: full }: NodeResources,
  resource: Resource,
  make: LimitFactory,
  around: (afterS: number) => Range,
): readonly ReachedLimit[] {
  // The alarms of a node that a full disk has killed end without having cleared.
  const own = (full === 'reached' ? [] : alarms).filter((alarm) => alarm.resource === resource);
  const durationsS = own.flatMap(({ from, until }) => (until === null ? [] : until - from));
  const lasting = own.find(({ until }) => until === null);
  // Alarms come and go just before the one that stays. They are within its range, and add nothing to it.
  const beforeS = lasting === undefined ? Infinity : around(lasting.from).earliest_seconds;
  return [own.find(({ from, until }) => until !== null && from < beforeS), lasting].flatMap((alarm) => {
    if (alarm === undefined) return [];
    const { from, until, cause } = alarm;
    const reached = make(until === null ? 'alarm' : 'short_alarm', 'simulated', around(from));
    const duration = until === null ? null : Math.ceil(Math.max(...durationsS));
    if (cause === null) return { ...reached, duration_seconds: duration, retained: 'baseline' };
    const { retained, is_follower, used_bytes: _usedBytes, ...owner } = cause;
    return { ...reached, duration_seconds: duration, owner, retained, is_follower };
  });
}

export function measureDiskGrowthPerSecond(run: OutageRun, node: string): number {
  return measureGrowthPerSecond(run.series[node]!.disk, findGrowthEndS(run));
}

/** Only waiting messages take ever more memory. The WAL has a limit. */
export function measureMemoryGrowthPerSecond(run: OutageRun, node: string): number {
  return measureGrowthPerSecond(run.series[node]!.memory, findGrowthEndS(run), ['queue']);
}

/** Growth ends with the outage, or when an alarm blocks publishers for good. */
function findGrowthEndS({ resources, reachedS, awayS }: OutageRun): number {
  const lasting = Object.values(resources).flatMap(({ alarms }) =>
    alarms.filter(({ until }) => until === null),
  );
  return Math.min(reachedS, awayS, ...lasting.map(({ from }) => from));
}

/** The most that the WAL took, which is also what its copy adds for a moment. */
export function findLargestWalBytes({ owners }: UsageSeries): number {
  return Math.max(0, ...owners.filter(({ kind }) => kind === 'wal').flatMap(({ bytes }) => bytes));
}

export function sumTotals({ times, owners }: UsageSeries, kinds?: readonly OwnerKind[]): readonly number[] {
  const counted = owners.filter(({ kind }) => kinds?.includes(kind) ?? true);
  return times.map((_, nth) => counted.reduce((sum, { bytes }) => sum + bytes[nth]!, 0));
}

/** The time at which the usage first reaches `bytes`. */
function findCrossing(usage: UsageSeries, bytes: number): number | undefined {
  return usage.times[sumTotals(usage).findIndex((total) => total >= bytes)];
}

/** The growth in the second half of the time up to `untilS`. It is taken between troughs, to skip WAL copies. */
function measureGrowthPerSecond(usage: UsageSeries, untilS: number, kinds?: readonly OwnerKind[]): number {
  const first = findTrough(usage, untilS / 2, kinds);
  const last = findTrough(usage, untilS, kinds);
  return last.atS > first.atS ? Math.max(0, (last.bytes - first.bytes) / (last.atS - first.atS)) : 0;
}

/** The lowest point in the last tenth of the time up to `untilS`, or else the last point before that. */
function findTrough(usage: UsageSeries, untilS: number, kinds?: readonly OwnerKind[]) {
  const points = sumTotals(usage, kinds)
    .map((bytes, nth) => ({ bytes, atS: usage.times[nth]! }))
    .filter(({ atS }) => atS <= untilS);
  const [lowest] = points.filter(({ atS }) => atS >= 0.9 * untilS).toSorted((a, b) => a.bytes - b.bytes);
  return lowest ?? points.at(-1) ?? { bytes: 0, atS: 0 };
}
