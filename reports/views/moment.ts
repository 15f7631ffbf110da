/** All values of a run at one moment, in groups: faults, waits, nodes, leaders, messages, resources and rates. */
import { formatBytes } from '../../sim/output/words/bytes.ts';
import { formatDuration, formatTime } from '../page/format.ts';
import type { ChartData } from './chart-data.ts';
import { countText, sumCells } from './bursts.ts';
import { listLabels } from './nodes.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import { buildScene } from './scene.ts';
import { findPointAt, findSpanAt } from './time-row.ts';
import { formatNumber } from '../../sim/text/phrases.ts';

interface MomentGroup {
  readonly title: string;
  readonly values: readonly (readonly [name: string, value: string])[];
}

/** Further values of a group are only counted, if there are several. */
const VALUES_MAX = 6;
const BRIEF_VALUES_MAX = 3;
/** Bursts within this time count as happening now. */
const NEARBY_US = 500_000;

/** Groups without values are left out. `isBrief`: for the table beside the pointer, which covers the charts. */
export function describeMoment(
  data: ChartData,
  us: number,
  { isBrief = false } = {},
): readonly MomentGroup[] {
  const line = data.story.findLast(({ timeUs }) => timeUs <= us);
  const groups: readonly MomentGroup[] = [
    {
      title: 'Last key event',
      values: line === undefined || isBrief ? [] : [[formatTime(line.timeUs), line.sentence]],
    },
    { title: 'Faults and stalls', values: [...describeFaults(data, us), ...describeWaits(data, us)] },
    { title: 'Nodes', values: describeNodes(data, us) },
    { title: 'Leaders', values: describeLeaders(data, us) },
    { title: 'Messages', values: [...describeDepths(data, us), ...describeBursts(data, us)] },
    { title: 'Memory and disk', values: describeUsage(data, us) },
    { title: 'Per second', values: [...describeRates(data, us), ...describeLatency(data, us)] },
  ];
  return groups
    .filter(({ values }) => values.length > 0)
    .map(({ title, values }) => ({
      title,
      values: truncateValues(values, isBrief ? BRIEF_VALUES_MAX : VALUES_MAX),
    }));
}

type MomentValues = MomentGroup['values'];

function truncateValues(values: MomentValues, most: number): MomentValues {
  const rest = values.length - most;
  return rest <= 1 ? values : [...values.slice(0, most), ['', `and ${rest} more`]];
}

function describeFaults({ faults }: ChartData, us: number): MomentValues {
  return faults
    .filter(({ fromUs, toUs }) => fromUs <= us && us <= toUs)
    .map(({ label, toUs, fromUs }) => [label, toUs === fromUs ? '' : `until ${formatTime(toUs)}`]);
}

function describeWaits({ waitBars }: ChartData, us: number): MomentValues {
  return waitBars
    .filter(({ fromUs, toUs }) => fromUs <= us && us <= toUs)
    .map(({ labels, fromUs }) => [labels[0]!, `since ${formatTime(fromUs)}`]);
}

/** Nodes with the same state are listed together. */
function describeNodes({ nodeLanes }: ChartData, us: number): MomentValues {
  const byState = new Map<string, string[]>();
  for (const { node, spans } of nodeLanes) {
    const span = findSpanAt(spans, us);
    if (span === undefined) continue;
    const [state] = listLabels(span);
    byState.set(state, [...(byState.get(state) ?? []), node]);
  }
  return [...byState].map(([state, nodes]) => [
    nodes.length > 3 ? `${nodes.length} nodes` : nodes.join(', '),
    state,
  ]);
}

/** The leaders of each queue. In a split cluster, a queue has one for each side. */
function describeLeaders({ queueLanes }: ChartData, us: number): MomentValues {
  return queueLanes.map(({ queue, leaders, states }) => {
    const now = leaders.filter(({ fromUs, toUs, isStale }) => !isStale && fromUs <= us && us <= toUs);
    const names = [...new Set(now.map(({ node }) => node))];
    const state = findSpanAt(states, us)?.state ?? 'running';
    const led = names.length === 0 ? 'none' : names.join(' and ');
    return [queue, state === 'running' ? led : `${led}, ${state}`];
  });
}

function describeDepths({ depth }: ChartData, us: number): MomentValues {
  return depth.flatMap(({ queue, points }): MomentValues => {
    const point = findPointAt(points, us);
    if (point === undefined) return [];
    if (point.ready === null) return [[queue, 'unavailable']];
    const unacked = Math.round(point.unacknowledged ?? 0);
    const ready = `${formatNumber(Math.round(point.ready))} ready`;
    return [[queue, unacked === 0 ? ready : `${ready}, ${formatNumber(unacked)} unacked`]];
  });
}

function describeUsage(data: ChartData, us: number): MomentValues {
  // The scene of a single moment interpolates between the points, which can be far apart.
  return buildScene(data, us, us).usage.flatMap(({ resource, node, layers }): MomentValues => {
    const point = layers.at(-1)?.points[0];
    return point === undefined ? [] : [[`${resource} of ${node}`, formatBytes(point.bytes)]];
  });
}

function describeBursts({ timelines }: ChartData, us: number): MomentValues {
  const nearby = timelines.cells.filter(({ atUs }) => Math.abs(atUs - us) <= NEARBY_US);
  return [...groupBy(nearby, ({ kind }) => kind)].map(([kind, cells]) => [
    countText(kind, sumCells(cells)),
    '',
  ]);
}

function describeRates({ perSecond }: ChartData, us: number): MomentValues {
  const point = findPointAt(perSecond.points, us);
  if (point === undefined) return [];
  const { published, confirmed, delivered } = point;
  return [
    ['published', formatNumber(published)],
    ['confirmed', formatNumber(confirmed)],
    ['delivered', formatNumber(delivered)],
  ];
}

function describeLatency({ confirmLatency: { points, bucketUs } }: ChartData, us: number): MomentValues {
  if (points.length === 0) return [];
  const point = findPointAt(points, us);
  const isOld = point === undefined || us - point.timeUs > 1.5 * bucketUs;
  return [['confirm latency', isOld ? 'no confirms' : formatDuration(Math.round(point.p50Us))]];
}
