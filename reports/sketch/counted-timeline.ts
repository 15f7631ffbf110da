/** The timelines of what has no report: a served cluster, or a saved result. */
import type { ChartData } from '../views/chart-data.ts';
import type { Html } from '../page/markup.ts';
import type { TimelineCell } from '../../sim/output/report-data/format/run-report.ts';
import type { ResultLane } from '../../sim/output/report-data/format/result-lanes.ts';
import { renderTimelinesFigure } from '../sections/timelines.ts';

type LaneCount = Pick<TimelineCell, 'kind' | 'atUs' | 'count'>;

export interface TimelineSketch extends Pick<
  ChartData,
  'endUs' | 'faults' | 'nodeLanes' | 'waitBars' | 'lanes'
> {
  /** The start of the axis; 0 by default. */
  readonly fromUs?: number;
  readonly counts: readonly LaneCount[];
  /** The lost and dropped messages of `counts`, at the time of their publish. */
  readonly published?: readonly LaneCount[];
}

export function sketchLanes(lanes: readonly ResultLane[]): Pick<TimelineSketch, 'counts' | 'published'> {
  const list = (key: 'points' | 'published'): readonly LaneCount[] =>
    lanes.flatMap(({ kind, [key]: points = [] }) =>
      points.map(({ at, count }) => ({ kind, atUs: Math.round(at * 1_000_000), count })),
    );
  return { counts: list('points'), published: list('published') };
}

export function chartSketch({ counts, published = [], ...timeline }: TimelineSketch): ChartData {
  const toCell = (count: LaneCount): TimelineCell => ({
    ...count,
    queue: '',
    client: '',
    cause: 0,
    example: '',
  });
  const noSeries = { bucketUs: 1_000_000, points: [] };
  return {
    ...timeline,
    nodes: timeline.nodeLanes.map(({ node }) => node),
    timelines: {
      causes: [{ sentence: 'Only the counts were saved', hazard: '', rule: '' }],
      groups: [],
      cells: counts.map(toCell),
      published: published.map(toCell),
    },
    timelinesBefore: null,
    settleFromUs: null,
    drainFromUs: null,
    fastForwarded: [],
    queueLanes: [],
    queues: [],
    clients: [],
    story: [],
    why: [],
    depth: [],
    usage: [],
    perSecond: noSeries,
    confirmLatency: noSeries,
  };
}

export function renderSketchTimelines(timeline: TimelineSketch): Html {
  const { fromUs = 0, endUs: toUs } = timeline;
  return renderTimelinesFigure({ ...chartSketch(timeline), incident: { fromUs, toUs } });
}
