/** A scene is the range of a run that the charts show. Spans are clipped to it. */
import { formatPeriod } from './bursts.ts';
import type { ChartData } from './chart-data.ts';
import { PLOT_WIDTH, type TimeAxis } from './time-row.ts';

export interface Pin {
  readonly timeUs: number;
  /** The number of the timeline line, counted from 1. */
  readonly line: number;
}

/**
 * The axis shows at most this much of the drain, as a share of the time before it, unless the timeline goes on in the
 * drain.
 */
const DRAIN_SHARE_MAX = 0.15;

/** The data of a run between `fromUs` and `endUs`. */
export interface ChartScene extends ChartData, Omit<TimeAxis, 'fastForwarded'> {
  readonly pins: readonly Pin[];
  /** True if the pins and `story` are the steps of "Why", instead of the key events. */
  readonly pinsWhy?: boolean;
}

/** A filter keeps the axis, so it must reach the damage of every subscriber. */
function listDamageTimes({ cells, further }: ChartData['timelines']): readonly number[] {
  return [...cells, ...(further?.cells ?? [])].map(({ atUs }) => atUs);
}

/** The run without most of a long drain: hundreds of queues take minutes to empty. */
export function frameWholeRun(data: ChartData): ChartScene {
  const { drainFromUs, endUs, story: keyEvents, timelines } = data;
  const lastUs = [...keyEvents.map(({ timeUs }) => timeUs), ...listDamageTimes(timelines)].reduce(
    (last, us) => Math.max(last, us),
    0,
  );
  if (drainFromUs === null) return buildScene(data, 0, Math.max(endUs, lastUs));
  const enoughUs = Math.round(
    Math.max(drainFromUs * (1 + DRAIN_SHARE_MAX), lastUs * (1 + DRAIN_SHARE_MAX / 3)),
  );
  return { ...buildScene(data, 0, Math.min(endUs, enoughUs)), drainGoesOn: enoughUs < endUs };
}

/** The summary is cut short only if at least this share of the run is an uneventful tail. */
const QUIET_SHARE_MIN = 0.5;

/** The whole run, without a long settling period in which nothing changes. */
export function frameEventfulPart(data: ChartData): ChartScene {
  const whole = frameWholeRun(data);
  const { sharedEndUs } = data;
  if (sharedEndUs !== undefined)
    return sharedEndUs === whole.endUs ? whole : buildScene(data, 0, sharedEndUs);
  if (data.usage.some(({ isProminent }) => isProminent)) return whole;
  const { settleFromUs, drainFromUs, faults, waitBars, nodeLanes, timelines } = data;
  const edges = [...faults, ...waitBars, ...nodeLanes.flatMap(({ spans }) => spans)]
    .flatMap(({ fromUs, toUs }) => [fromUs, toUs])
    .filter((us) => us < (drainFromUs ?? data.endUs));
  const lastUs = [...edges, ...listDamageTimes(timelines), ...data.why.map(({ timeUs }) => timeUs)].reduce(
    (last, us) => Math.max(last, us),
    settleFromUs ?? Infinity,
  );
  const endUs = Math.round(lastUs * (1 + DRAIN_SHARE_MAX));
  return endUs > 0 && endUs <= whole.endUs * (1 - QUIET_SHARE_MIN) ? buildScene(data, 0, endUs) : whole;
}

/** What a reader sees first: the incident of a long run, or else its eventful part. */
export function frameOpening(data: ChartData): ChartScene {
  const { incident } = data;
  return incident ? buildScene(data, incident.fromUs, incident.toUs) : frameEventfulPart(data);
}

/** Says which figures follow a zoom, and which do not. */
export function describeZoom({ fromUs, endUs: toUs }: Pick<ChartScene, 'fromUs' | 'endUs'>): string {
  return `Zoomed in ${formatPeriod({ fromUs, toUs })}. The counts at the columns are of this range. Totals, waits and stuck messages are of the whole run.`;
}

function listPins(data: ChartData): readonly Pin[] {
  return data.story.map(({ timeUs }, index) => ({ timeUs, line: index + 1 }));
}

/** The scene of a first screen, whose pins have the letters of the steps of "Why". */
export function pinWhy(scene: ChartScene): ChartScene {
  const retold = { ...scene, story: scene.why };
  const pins = listPins(retold).filter(({ timeUs }) => timeUs >= scene.fromUs && timeUs <= scene.endUs);
  return { ...retold, pins, pinsWhy: true };
}

export function buildScene(data: ChartData, fromUs: number, endUs: number): ChartScene {
  const within = (us: number) => us >= fromUs && us <= endUs;
  const phase = (us: number | null) => (us !== null && within(us) ? us : null);
  const clipped = <Span extends { readonly fromUs: number; readonly toUs: number }>(
    spans: readonly Span[],
  ): readonly Span[] =>
    spans
      .filter((span) => span.fromUs <= endUs && span.toUs >= fromUs)
      .map((span) => ({ ...span, fromUs: Math.max(span.fromUs, fromUs), toUs: Math.min(span.toUs, endUs) }));
  return {
    ...data,
    fromUs,
    endUs,
    plotPx: PLOT_WIDTH,
    settleFromUs: phase(data.settleFromUs),
    drainFromUs: phase(data.drainFromUs),
    // A fault that began before the range keeps its beginning. The edge of the row cuts its bar, so the fault does
    // not seem to begin there.
    faults: data.faults
      .filter((fault) => fault.fromUs <= endUs && fault.toUs >= fromUs)
      .map((fault) => ({ ...fault, toUs: Math.min(fault.toUs, endUs) })),
    nodeLanes: data.nodeLanes.map((lane) => ({ ...lane, spans: clipped(lane.spans) })),
    queueLanes: data.queueLanes.map((lane) => ({
      ...lane,
      leaders: clipped(lane.leaders),
      mirrors: clipped(lane.mirrors),
      states: clipped(lane.states),
    })),
    perSecond: { ...data.perSecond, points: clipSteps(data.perSecond.points, fromUs, endUs) },
    depth: data.depth.map((series) => ({ ...series, points: clipLine(series.points, fromUs, endUs) })),
    usage: data.usage.map((usage) => ({
      ...usage,
      layers: usage.layers.map((layer) => ({ ...layer, points: clipLine(layer.points, fromUs, endUs) })),
    })),
    fastForwarded: clipped(data.fastForwarded),
    confirmLatency: {
      ...data.confirmLatency,
      points: clipLine(data.confirmLatency.points, fromUs, endUs, 1.5 * data.confirmLatency.bucketUs),
    },
    pins: listPins(data).filter((pin) => within(pin.timeUs)),
  };
}

interface TimedPoint {
  readonly timeUs: number;
}

/** The points of a series whose values stay constant until the next point. */
function clipSteps<P extends TimedPoint>(points: readonly P[], fromUs: number, endUs: number): readonly P[] {
  const first = points.findLastIndex(({ timeUs }) => timeUs <= fromUs);
  return points
    .slice(Math.max(0, first))
    .filter(({ timeUs }) => timeUs <= endUs)
    .map((point) => (point.timeUs < fromUs ? { ...point, timeUs: fromUs } : point));
}

/** The points of a line, with new ones at the edges that it crosses. Gaps of more than `gapUs` stay open. */
function clipLine<P extends TimedPoint>(
  points: readonly P[],
  fromUs: number,
  endUs: number,
  gapUs = Infinity,
): readonly P[] {
  const inside = points.filter(({ timeUs }) => timeUs >= fromUs && timeUs <= endUs);
  const crossing = (us: number): readonly P[] => {
    const after = points.findIndex(({ timeUs }) => timeUs > us);
    const left = points[after - 1];
    const right = points[after];
    if (left === undefined || right === undefined || left.timeUs === us) return [];
    return right.timeUs - left.timeUs > gapUs ? [] : [interpolatePoint(left, right, us)];
  };
  return [...crossing(fromUs), ...inside, ...crossing(endUs)];
}

/**
 * The point on the line from `left` to `right` at this moment. If a value is missing on one side, the value of `left`
 * counts.
 */
function interpolatePoint<P extends TimedPoint>(left: P, right: P, us: number): P {
  const share = (us - left.timeUs) / (right.timeUs - left.timeUs);
  const values = Object.entries(left).map(([key, value]: [string, unknown]) => {
    const next = (right as Readonly<Record<string, unknown>>)[key];
    const isLine = typeof value === 'number' && typeof next === 'number';
    return [key, isLine ? value + share * (next - value) : value];
  });
  return { ...(Object.fromEntries(values) as P), timeUs: us };
}
