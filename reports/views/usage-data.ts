/** Prepares the memory and disk of nodes for charts: which nodes to show, and their owners as stacked layers. */
import type { NodeResources, ResourceSeries, UsageSeries } from '../../sim/analysis/result/result.ts';
import { isNearLimit } from '../../sim/output/words/resource-table.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import type { ColourName } from '../page/palette.ts';

type ChartedResource = 'memory' | 'disk';
type SeriesOwner = UsageSeries['owners'][number];

export interface UsageLayer {
  readonly label: string;
  readonly colour: ColourName;
  /** The upper edge of the layer: its own bytes plus those of the layers below it. */
  readonly points: readonly { readonly timeUs: number; readonly bytes: number }[];
}

export interface ChartedUsage {
  readonly resource: ChartedResource;
  readonly node: string;
  readonly peakBytes: number;
  /** The usage at which the alarm is raised, and at which the resource runs out. Null if it is unlimited. */
  readonly alarmBytes: number | null;
  readonly limitBytes: number | null;
  /** True if the chart belongs on the first screen: the workload brought this node closest to a limit. */
  readonly isProminent: boolean;
  /** From the bottom up. */
  readonly layers: readonly UsageLayer[];
  /** The charts of other runs on the same page, whose scale this one shares. */
  readonly beside?: readonly ChartedUsage[];
}

/** Besides the fullest node, others get a chart if they are near a limit and their peaks differ by this share. */
const DIFFERENT = 0.15;
const NODES_MAX = 3;
/** Owners below this share of the peak count as "other". */
const VISIBLE = 0.03;
const NAMED_LAYERS_MAX = 3;
/** A point is dropped if no layer would move by more than this share of the peak, which is below a pixel. */
const TOLERANCE = 0.005;

export function chartUsage(
  resources: Readonly<Record<string, NodeResources>> = {},
  series: ResourceSeries = {},
): readonly ChartedUsage[] {
  return (['memory', 'disk'] as const).flatMap((resource) => {
    const all = Object.entries(resources)
      .filter(([node, usage]) => node in series && isWorthCharting(usage, resource))
      .map(([node, usage]) => ({ node, usage, ...readLevels(usage, resource) }))
      .toSorted(
        (a, b) =>
          findFirstAlarmS(a.usage, resource) - findFirstAlarmS(b.usage, resource) ||
          computeFullness(b) - computeFullness(a) ||
          b.peakBytes - a.peakBytes,
      );
    const shown: typeof all = [];
    for (const each of all) {
      const isNew = shown.every(({ peakBytes }) => Math.abs(each.peakBytes / peakBytes - 1) > DIFFERENT);
      if (shown.length === 0 || (isNew && isNearLimit(each.usage, resource))) shown.push(each);
    }
    return shown.slice(0, NODES_MAX).map(({ usage, ...levels }, index) => ({
      resource,
      ...levels,
      isProminent: index === 0 && isFilledByWorkload(usage, resource),
      layers: stackLayers(series[levels.node]![resource], levels.peakBytes),
    }));
  });
}

/** A node that stays this close to its idle size, and far from its limits, would only add a flat line. */
const IDLE_BYTES = 10_000_000;

function isWorthCharting(usage: NodeResources, resource: ChartedResource): boolean {
  const idleBytes = usage[`${resource}_at_peak`].find(({ kind }) => kind === 'runtime')?.bytes ?? 0;
  const peakBytes = usage[`peak_${resource}_bytes`];
  return peakBytes - idleBytes > IDLE_BYTES || (peakBytes > 0 && isNearLimit(usage, resource));
}

type Levels = Pick<ChartedUsage, 'peakBytes' | 'alarmBytes' | 'limitBytes'>;

function readLevels({ limits, ...used }: NodeResources, resource: ChartedResource): Levels {
  const peakBytes = used[`peak_${resource}_bytes`];
  if (resource === 'memory')
    return { peakBytes, alarmBytes: limits.memory_watermark_bytes, limitBytes: limits.memory_bytes };
  const { disk_bytes: limitBytes, disk_free_limit_bytes: freeBytes } = limits;
  return {
    peakBytes,
    limitBytes,
    alarmBytes: limitBytes === null ? null : Math.max(0, limitBytes - freeBytes),
  };
}

/** The node that raised the first alarm is the one that the answer names. */
function findFirstAlarmS({ alarms }: NodeResources, resource: ChartedResource): number {
  return alarms.find((alarm) => alarm.resource === resource)?.from ?? Number.MAX_SAFE_INTEGER;
}

function computeFullness({ peakBytes, alarmBytes, limitBytes }: Levels): number {
  return peakBytes / Math.max(1, Math.min(alarmBytes ?? Infinity, limitBytes ?? Infinity));
}

/** The lanes of the nodes already show an alarm that a step has raised. */
function isFilledByWorkload(usage: NodeResources, resource: ChartedResource): boolean {
  const alarms = usage.alarms.filter((alarm) => alarm.resource === resource);
  const isInjected =
    usage[`${resource}_at_peak`][0]?.kind === 'fault' ||
    (alarms.length > 0 && alarms.every(({ cause }) => cause === null));
  return isNearLimit(usage, resource) && !isInjected;
}

const OTHER = { label: 'other', colour: 'faultLine', level: 0 } as const;

/** The layer of an owner. Layers that rise and fall lie on top, so that those below them keep their shape. */
function chooseLayer({ kind, queue }: SeriesOwner): Pick<UsageLayer, 'label' | 'colour'> & { level: number } {
  switch (kind) {
    case 'runtime':
    case 'allocator':
      return OTHER;
    case 'connections':
      return { label: 'connections', colour: 'muted', level: 1 };
    case 'queue':
    case 'segments':
      return { label: queue ?? 'other queues', colour: 'pile', level: 2 };
    case 'unacknowledged':
      return { label: 'unacked', colour: 'ink', level: 3 };
    case 'mirror_sync':
      return { label: 'mirror sync', colour: 'mirrorLine', level: 4 };
    case 'wal':
      return { label: 'WAL', colour: 'leader', level: 5 };
    case 'fault':
      return { label: 'fault', colour: 'fault', level: 6 };
  }
}

function stackLayers({ times, owners }: UsageSeries, peakBytes: number): readonly UsageLayer[] {
  const sum = (some: readonly SeriesOwner[]): number[] =>
    times.map((_, nth) => some.reduce((all, { bytes }) => all + bytes[nth]!, 0));
  // Of more than two queues, only the largest is named. The owners are sorted by size.
  const queues = [
    ...new Set(owners.filter((owner) => chooseLayer(owner).level === 2).map(({ queue }) => queue)),
  ];
  const merged = owners.map(({ queue, ...owner }): SeriesOwner =>
    queue !== undefined && (queues.length <= 2 || queue === queues[0]) ? { ...owner, queue } : owner,
  );
  const named = [...groupBy(merged, (owner) => JSON.stringify(chooseLayer(owner))).values()]
    .map((own) => ({ ...chooseLayer(own[0]!), own, mostBytes: Math.max(...sum(own)) }))
    .filter(({ level, mostBytes }) => level > 0 && mostBytes > VISIBLE * peakBytes)
    .toSorted((a, b) => b.mostBytes - a.mostBytes)
    .slice(0, NAMED_LAYERS_MAX)
    .toSorted((a, b) => a.level - b.level);
  const rest = merged.filter((owner) => !named.some(({ own }) => own.includes(owner)));
  const layers = [{ ...OTHER, label: named.length === 0 ? 'in use' : OTHER.label, own: rest }, ...named];
  const edges = layers.map((_, index) => sum(layers.slice(0, index + 1).flatMap(({ own }) => own)));
  const kept = findSignificantPoints(times, edges, TOLERANCE * peakBytes);
  return layers
    .map(({ label, colour, level }, index) => ({
      label,
      colour: level === 2 && layers[index - 1]?.level === 2 ? ('mirrorLine' as const) : colour,
      points: kept.map((nth) => ({
        timeUs: Math.round(times[nth]! * 1_000_000),
        bytes: Math.round(edges[index]![nth]!),
      })),
    }))
    .filter((_, index) => index > 0 || named.length === 0 || Math.max(...edges[0]!) > VISIBLE * peakBytes);
}

/** The indexes of the points that straight lines between their neighbours would miss by more than `bytes`. */
function findSignificantPoints(
  times: readonly number[],
  edges: readonly number[][],
  bytes: number,
): readonly number[] {
  const kept = times.length === 0 ? [] : [0];
  const fits = (from: number, to: number): boolean => {
    for (let nth = from + 1; nth < to; nth += 1) {
      const share = (times[nth]! - times[from]!) / (times[to]! - times[from]!);
      const isMissed = (edge: number[]): boolean =>
        !(Math.abs(edge[from]! + share * (edge[to]! - edge[from]!) - edge[nth]!) <= bytes);
      if (edges.some(isMissed)) return false;
    }
    return true;
  };
  for (let nth = 1; nth < times.length; nth += 1)
    if (nth === times.length - 1 || !fits(kept.at(-1)!, nth + 1)) kept.push(nth);
  return kept;
}
