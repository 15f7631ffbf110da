/** The part of a report from which charts are drawn. Pages carry it, so that their script can zoom and filter. */
import { hasBacklog } from '../../sim/analysis/result/problems.ts';
import { hasInherited, listSourceQueues } from '../../sim/analysis/result/services.ts';
import type {
  DepthSeries,
  MessageTimelines,
  NodeLaneSpan,
  QueueLane,
  RunReport,
  TimelineLine,
  CountedMessages,
  TimelineStep,
} from '../../sim/output/report-data/format/run-report.ts';
import { describeFates } from '../../sim/output/report-data/format/fate-events.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import type { TimeRange } from '../outcomes/time-range.ts';
import { listNodeConditions } from '../replay/node-conditions.ts';
import { covers, findPeriods } from '../replay/periods.ts';
import { chartWaits } from './wait-bars.ts';
import type { ChartedFault } from './time-row.ts';
import { type ChartedUsage, chartUsage } from './usage-data.ts';
import { findPublisherWords, storeVocabulary, readVocabulary } from '../../sim/output/words/vocabulary.ts';
import { listDatedLinks } from '../../sim/output/words/why-lines.ts';
import { buildPageLanes, type PageLanes } from './page-lanes.ts';
import type { StoredVocabulary } from '../../sim/analysis/result/dialects.ts';

/** A time in which clients, queues or nodes could not work. */
export interface ChartedWait extends TimeRange {
  /** The text of its bar, the longest form first. */
  readonly labels: readonly string[];
  readonly sentence: string;
  /** Empty if the cause is not known. */
  readonly cause: string;
  readonly queues: readonly string[];
  readonly clients: readonly string[];
  /** True for the wait of clients, as opposed to a state of queues or nodes. */
  readonly isWait?: boolean;
}

export interface ChartedNodeLane {
  readonly node: string;
  /** `troubles` lists what is wrong with a running node, such as `disk alarm`. */
  readonly spans: readonly (NodeLaneSpan & { readonly troubles?: readonly string[] })[];
}

export interface ChartedQueueLane extends QueueLane {
  /** The other queues with the same history, for which this lane stands too. */
  readonly alike: readonly string[];
}

export interface ChartedEvent extends TimelineStep {
  /** The messages that the sentence counts. */
  readonly counts?: CountedMessages;
}

type ChartedParts =
  | 'nodes'
  | 'endUs'
  | 'settleFromUs'
  | 'drainFromUs'
  | 'perSecond'
  | 'depth'
  | 'confirmLatency'
  | 'subscriberWaits'
  | 'timelines';

export interface ChartData extends Pick<RunReport, ChartedParts>, StoredVocabulary {
  readonly faults: readonly ChartedFault[];
  readonly nodeLanes: readonly ChartedNodeLane[];
  readonly queueLanes: readonly ChartedQueueLane[];
  readonly story: readonly ChartedEvent[];
  /** The steps of "Why". */
  readonly why: readonly TimelineLine[];
  readonly waitBars: readonly ChartedWait[];
  /** Absent for a served cluster, and for results of early versions. */
  readonly lanes?: PageLanes | undefined;
  /** The leaders from which a filter chooses. */
  readonly allLeaders?: PageLanes['leaders'] | undefined;
  /** The lanes of the first run on the page, which decide the order of the rows of all runs. */
  readonly firstLanes?: PageLanes | undefined;
  /** True if the page can list the messages behind a count. */
  readonly opensMessages?: boolean;
  /** The clients and queues with inherited damage, which no lane draws. */
  readonly inheritors?: readonly string[];
  /** True if an empty lane would deny such damage. */
  readonly omitsEmptyLanes?: boolean;
  readonly usage: readonly ChartedUsage[];
  /** The periods whose traffic was computed in bulk. */
  readonly fastForwarded: readonly TimeRange[];
  /** The timelines of the run to compare with; null if there is none. */
  readonly timelinesBefore: MessageTimelines | null;
  /** The timelines of other runs on the same page, whose rows and scales this run shares. */
  readonly timelinesBeside?: readonly MessageTimelines[];
  /** Among stacked runs: the rows that this part draws, and the lanes of all runs, whose scales it shares. */
  readonly stacked?: { readonly rows: 'faults' | 'effects' | 'all'; readonly lanes: readonly PageLanes[] };
  /** True if the answer says that consumers fell behind. */
  readonly hasBacklog?: boolean;
  /** The queue whose depth the summary charts, and the top of its scale. */
  readonly backlog?: { readonly queue: string; readonly peakMessages: number };
  /** The end of the summary's axis, if other runs share it. */
  readonly sharedEndUs?: number;
  /** The part of a long run with which the summary opens. */
  readonly incident?: TimeRange | null;
  /** The names of all queues and clients. */
  readonly queues: readonly string[];
  readonly clients: readonly string[];
}

/** With more queues than this, those with the same history share a lane. */
const QUEUES_SINGLE_MAX = 4;
const QUEUE_LANES_MAX = 12;
const DEPTHS_MAX = 4;

/** `before` is the run to compare with. */
export function buildChartData(report: RunReport, before: RunReport | null = null): ChartData {
  const { nodes, endUs, settleFromUs, drainFromUs, perSecond, confirmLatency, timelines } = report;
  const { chain, service_effects: ofService = [] } = report.result.answer;
  const words = storeVocabulary(findPublisherWords(report.result));
  const waitBars = chartWaits(report);
  const affected = new Set([
    ...timelines.cells.map(({ queue }) => queue),
    ...waitBars.flatMap(({ queues }) => queues),
  ]);
  return {
    nodes,
    endUs,
    settleFromUs,
    drainFromUs,
    perSecond,
    confirmLatency,
    timelines,
    ...words,
    waitBars,
    lanes: buildPageLanes(report),
    subscriberWaits: report.subscriberWaits,
    inheritors: (report.result.services?.nodes ?? []).flatMap((node) =>
      hasInherited(node) ? [...node.workloads, ...listSourceQueues(node)] : [],
    ),
    allLeaders: report.allLanes?.leaders,
    faults: report.faults.map(({ fromUs, toUs, past, line }) => ({ fromUs, toUs, label: past, line })),
    nodeLanes: buildNodeLanes(report),
    queueLanes: buildQueueLanes(report.queueLanes, affected),
    queues: report.queueLanes.map(({ queue }) => queue),
    clients: report.clientLanes.map(({ name }) => name),
    hasBacklog: hasBacklog(report.result.answer) || ofService.some(({ kind }) => kind === 'backlog'),
    depth: selectDeepest(report.depth),
    usage: chartUsage(report.result.resources, report.resourceSeries),
    fastForwarded: (report.result.fast_forward?.periods ?? []).map(({ from, until }) => ({
      fromUs: Math.round(from * 1_000_000),
      toUs: Math.round(until * 1_000_000),
    })),
    story: recountKeyEvents({ story: report.story, timelines, ...words }),
    why: (chain ? listDatedLinks(chain) : []).map(({ time, text }) => ({
      timeUs: Math.round(time * 1_000_000),
      sentence: text,
    })),
    timelinesBefore: before?.timelines ?? null,
  };
}

/** The key events, with those that count messages taken from these timelines. */
export function recountKeyEvents(
  run: Pick<ChartData, 'story' | 'timelines' | 'vocabulary'>,
): readonly ChartedEvent[] {
  const events = run.story.filter(({ because }) => because === undefined);
  if (events.length === run.story.length) return events;
  // The other events keep their order, which is not strictly that of time.
  for (const fate of describeFates(run.timelines, readVocabulary([run])))
    events.splice(events.findLastIndex(({ timeUs }) => timeUs <= fate.timeUs) + 1, 0, fate);
  return events;
}

/** Only what a first screen draws, and without links into the other tabs of a report. */
export function keepSummary(data: ChartData): ChartData {
  return {
    ...data,
    faults: data.faults.map((fault) => ({ ...fault, line: null })),
    perSecond: { ...data.perSecond, points: [] },
    confirmLatency: { ...data.confirmLatency, points: [] },
    depth: data.hasBacklog === true ? data.depth : [],
    queueLanes: [],
    queues: [],
    clients: [],
    story: [],
    why: [],
  };
}

function buildNodeLanes(report: RunReport): readonly ChartedNodeLane[] {
  const conditions = listNodeConditions(report);
  return report.nodeLanes.map(({ node, spans }) => {
    const own = conditions.filter((condition) => condition.node === node);
    const periods = findPeriods([...spans, ...own], report.endUs, (us) => {
      const span = spans.find((each) => covers(each, us));
      if (span === undefined) return null;
      const { state, by, version } = span;
      const kinds = state === 'running' ? own.filter((each) => covers(each, us)).map(({ kind }) => kind) : [];
      return {
        state,
        ...(by && { by }),
        ...(version !== undefined && { version }),
        ...(kinds.length > 0 && { troubles: kinds }),
      };
    });
    return { node, spans: periods.map(({ fromUs, toUs, value }) => ({ fromUs, toUs, ...value })) };
  });
}

/** Affected queues come first, then those that changed most. */
function buildQueueLanes(
  lanes: readonly QueueLane[],
  affected: ReadonlySet<string>,
): readonly ChartedQueueLane[] {
  const isAffected = ({ queue }: QueueLane): number => Number(affected.has(queue));
  const changes = (lane: QueueLane): number => lane.leaders.length + lane.mirrors.length + lane.states.length;
  const ranked = lanes.toSorted((a, b) => isAffected(b) - isAffected(a) || changes(b) - changes(a));
  const toGroupKey = (lane: QueueLane): string =>
    lanes.length <= QUEUES_SINGLE_MAX ? lane.queue : `${isAffected(lane)} ${summariseHistory(lane)}`;
  return [...groupBy(ranked, toGroupKey).values()]
    .slice(0, QUEUE_LANES_MAX)
    .map(([first, ...others]) => ({ ...first!, alike: others.map(({ queue }) => queue) }));
}

export function findPeakDepth({ points }: DepthSeries): number {
  return points.reduce((most, point) => Math.max(most, (point.ready ?? 0) + (point.unacknowledged ?? 0)), 0);
}

/** The few queues that grew longest. Queues with the same depth at every moment count as one. */
function selectDeepest(all: readonly DepthSeries[]): readonly DepthSeries[] {
  const peaks = new Map(all.map((series) => [series, findPeakDepth(series)]));
  const curves = new Map<string, DepthSeries>();
  for (const series of all.toSorted((a, b) => peaks.get(b)! - peaks.get(a)!)) {
    if (curves.size === DEPTHS_MAX) break;
    const curve = JSON.stringify(series.points);
    if (!curves.has(curve)) curves.set(curve, series);
  }
  const drawn = new Set(curves.values());
  return all.filter((series) => drawn.has(series));
}

/** The history of a queue without its times. */
function summariseHistory({ leaders, mirrors, states }: QueueLane): string {
  return JSON.stringify([
    leaders.map(({ node }) => node),
    mirrors.map(({ node, synchronised }) => `${node} ${synchronised}`).toSorted(),
    states.map(({ state }) => state),
  ]);
}
