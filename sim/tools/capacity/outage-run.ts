/** Runs outages, and converts the times of their sped-up runs back to the time of the outage. */
import type { Rounds } from '../../runner/rounds.ts';
import { measureOutages, type OutageUsage } from '../adapters/measurements/consumer-outage.ts';
import type { NodeResources, ResourceSeries, UsageSeries } from '../../world/records/resource-metrics.ts';
import { LEAD_US } from './clients.ts';
import type { Merge } from './merged-queues.ts';
import { type OutagePlan, speedUpOutage, type SpedUpOutage } from './outage-plan.ts';
import { addStreams } from './streams.ts';
import { SECOND_US } from '../../time.ts';

/** Times are in seconds since the consumers left. An alarm lasts as long as it did in the run. */
export interface OutageRun {
  readonly resources: Readonly<Record<string, NodeResources>>;
  readonly series: ResourceSeries;
  /** How far the run went, and when the consumers were due back. */
  readonly reachedS: number;
  readonly awayS: number;
  readonly speedUp: number;
  readonly merge: Merge | null;
  /** Why the run was cut short, as a clause; null if it has its answer. */
  readonly obstacle: string | null;
}

export function* runOutages(plans: readonly OutagePlan[]): Rounds<readonly OutageRun[], unknown> {
  const spedUp = plans.map(speedUpOutage);
  const usages = yield* measureOutages(spedUp.map(({ outage }) => outage));
  return usages.map((usage, nth) => addStreams(retimeUsage(usage, spedUp[nth]!), plans[nth]!.streams));
}

function retimeUsage(
  { resources, series, reachedUs, obstacle }: OutageUsage,
  { outage, speedUp, growsUntilUs, merge }: SpedUpOutage,
): OutageRun {
  const sinceLeaving = (seconds: number): number => Math.max(0, seconds - LEAD_US / SECOND_US) * speedUp;
  return {
    resources: Object.fromEntries(
      Object.entries(resources).map(([node, each]) => [node, retimeResources(each, sinceLeaving)]),
    ),
    series: retimeSeries(series, sinceLeaving),
    reachedS: sinceLeaving(reachedUs / SECOND_US),
    awayS: sinceLeaving(outage.awayUntilUs / SECOND_US),
    speedUp,
    merge,
    obstacle: reachedUs >= growsUntilUs ? null : obstacle,
  };
}

function retimeResources(metrics: NodeResources, sinceLeaving: (seconds: number) => number): NodeResources {
  return {
    ...metrics,
    peak_memory_at: sinceLeaving(metrics.peak_memory_at),
    peak_disk_at: sinceLeaving(metrics.peak_disk_at),
    alarms: metrics.alarms.map(({ from, until, ...alarm }) => ({
      ...alarm,
      from: sinceLeaving(from),
      until: until === null ? null : sinceLeaving(from) + until - from,
    })),
  };
}

function retimeSeries(series: ResourceSeries, sinceLeaving: (seconds: number) => number): ResourceSeries {
  const each = ({ times, owners }: UsageSeries): UsageSeries => ({ times: times.map(sinceLeaving), owners });
  return Object.fromEntries(
    Object.entries(series).map(([node, { memory, disk }]) => [
      node,
      { memory: each(memory), disk: each(disk) },
    ]),
  );
}
