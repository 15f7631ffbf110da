/** A scene is the stretch of a run that the charts show. Spans are clipped to it. */
import type { ChartData } from './chart-data.ts';

/** The number of story lines that make a moment worth a close-up, and the largest number of close-ups. */
const LINES_MIN = 3;
const CLOSE_UPS_MAX = 2;

/**
 * The length of the shortest close-up, and the margin before its first line and after its last one, as a share of its
 * length.
 */
const STRETCH_MIN_US = 20_000;
const MARGIN = 0.12;

export interface Pin {
  readonly timeUs: number;
  /** The number of the story line, counted from 1. */
  readonly line: number;
}

/**
 * The axis shows at most this much of the drain, as a share of the time before it, unless the story goes on in the
 * drain.
 */
const DRAIN_SHARE_MAX = 0.15;

/** The data of a run between `fromUs` and `endUs`. */
export interface Scene extends ChartData {
  readonly fromUs: number;
  readonly pins: readonly Pin[];
  /** True if the drain continues after the end of the axis. */
  readonly drainGoesOn?: boolean;
}

/** Without most of a long drain: hundreds of queues take minutes to empty. */
export function wholeRun(data: ChartData): Scene {
  const { drainFromUs, endUs, story, fates } = data;
  if (drainFromUs === null) return sceneOf(data, 0, endUs);
  const lastUs = [
    ...story.map(({ timeUs }) => timeUs),
    ...fates.flatMap(({ decidedUs }) => decidedUs.slice(-1)),
  ].reduce((last, us) => Math.max(last, us), drainFromUs);
  const enoughUs = Math.round(
    Math.max(drainFromUs * (1 + DRAIN_SHARE_MAX), lastUs * (1 + DRAIN_SHARE_MAX / 3)),
  );
  return { ...sceneOf(data, 0, Math.min(endUs, enoughUs)), drainGoesOn: enoughUs < endUs };
}

/** Close-ups of story lines that are nearer to each other than `togetherUs`, in the order of time. */
export function closeUps(data: ChartData, togetherUs: number): readonly Scene[] {
  const runs: Pin[][] = [];
  for (const pin of pinsOf(data)) {
    const last = runs.at(-1)?.at(-1);
    if (last !== undefined && pin.timeUs - last.timeUs <= togetherUs) runs.at(-1)?.push(pin);
    else runs.push([pin]);
  }
  return runs
    .filter((run) => run.length >= LINES_MIN)
    .toSorted((a, b) => b.length - a.length)
    .slice(0, CLOSE_UPS_MAX)
    .map((run) => sceneAround(data, run))
    .filter((scene) => (scene.endUs - scene.fromUs) * 3 <= data.endUs)
    .toSorted((a, b) => a.fromUs - b.fromUs);
}

function sceneAround(data: ChartData, run: readonly Pin[]): Scene {
  const firstUs = run[0]?.timeUs ?? 0;
  const lastUs = run.at(-1)?.timeUs ?? firstUs;
  const marginUs = Math.round(Math.max(STRETCH_MIN_US, lastUs - firstUs) * MARGIN);
  return closeUpOf(data, Math.max(0, firstUs - marginUs), Math.min(data.endUs, lastUs + marginUs));
}

/** A stretch with only those queues that change during it. */
export function closeUpOf(data: ChartData, fromUs: number, endUs: number): Scene {
  const scene = sceneOf(data, fromUs, endUs);
  const within = (us: number): boolean => us >= fromUs && us <= endUs;
  const changing = data.queueLanes
    .filter((lane) =>
      [...lane.leaders, ...lane.mirrors, ...lane.states].some(
        (span) => within(span.fromUs) || within(span.toUs),
      ),
    )
    .map(({ queue }) => queue);
  const queueLanes = scene.queueLanes.filter(({ queue }) => changing.includes(queue));
  return { ...scene, queueLanes, queueCount: queueLanes.length };
}

function pinsOf(data: ChartData): readonly Pin[] {
  return data.story.map(({ timeUs }, index) => ({ timeUs, line: index + 1 }));
}

export function sceneOf(data: ChartData, fromUs: number, endUs: number): Scene {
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
    settleFromUs: phase(data.settleFromUs),
    drainFromUs: phase(data.drainFromUs),
    // A fault that began before the stretch keeps its beginning. The edge of the row cuts its bar, so the fault does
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
    perSecond: { ...data.perSecond, points: stepsWithin(data.perSecond.points, fromUs, endUs) },
    depth: data.depth.map((series) => ({ ...series, points: linesWithin(series.points, fromUs, endUs) })),
    confirmLatency: {
      ...data.confirmLatency,
      points: linesWithin(data.confirmLatency.points, fromUs, endUs, 1.5 * data.confirmLatency.bucketUs),
    },
    pins: pinsOf(data).filter((pin) => within(pin.timeUs)),
  };
}

interface Point {
  readonly timeUs: number;
}

/** The points of a series whose values stay constant until the next point. */
function stepsWithin<P extends Point>(points: readonly P[], fromUs: number, endUs: number): readonly P[] {
  const first = points.findLastIndex(({ timeUs }) => timeUs <= fromUs);
  return points
    .slice(Math.max(0, first))
    .filter(({ timeUs }) => timeUs <= endUs)
    .map((point) => (point.timeUs < fromUs ? { ...point, timeUs: fromUs } : point));
}

/** The points of a line, with new ones at the edges that it crosses. Gaps of more than `gapUs` stay open. */
function linesWithin<P extends Point>(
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
    return right.timeUs - left.timeUs > gapUs ? [] : [between(left, right, us)];
  };
  return [...crossing(fromUs), ...inside, ...crossing(endUs)];
}

/**
 * The point on the line from `left` to `right` at this moment. If a value is missing on one side, the value of `left`
 * counts.
 */
function between<P extends Point>(left: P, right: P, us: number): P {
  const share = (us - left.timeUs) / (right.timeUs - left.timeUs);
  const values = Object.entries(left).map(([key, value]: [string, unknown]) => {
    const next = (right as Readonly<Record<string, unknown>>)[key];
    const isLine = typeof value === 'number' && typeof next === 'number';
    return [key, isLine ? value + share * (next - value) : value];
  });
  return { ...(Object.fromEntries(values) as P), timeUs: us };
}
