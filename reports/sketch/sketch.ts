/** A run in brief, for pages about several runs: the cluster at its worst moment, and the timelines. Plain data. */
import type { ResultLane, RunReport, TimelineCell } from '../../sim/core/analysis/answer/index.ts';
import { measureScorecard, type Scorecard } from '../../sim/core/analysis/verdict/index.ts';
import { DEFAULT_VERSION } from '../../sim/model/catalog/versions/versions.ts';
import { shortenNames } from '../data/short-names.ts';
import { formatVersions } from '../data/versions.ts';
import type { ClusterState } from '../replay/cluster-state.ts';
import { getClusterAt } from '../replay/frame.ts';
import { buildReplay } from '../replay/build-replay.ts';
import { type ChartData, buildChartData } from '../views/chart-data.ts';
import { LED_QUEUES_MAX } from '../views/leaders.ts';
import { frameEventfulPart } from '../views/scene.ts';
import { readVocabulary, storeVocabulary } from '../../sim/core/analysis/words/vocabulary.ts';

type LaneCount = Pick<TimelineCell, 'kind' | 'atUs' | 'count'>;

/** What the timelines of a first screen show. */
export interface TimelineSketch extends Pick<
  ChartData,
  'endUs' | 'faults' | 'nodeLanes' | 'stalls' | 'lanes' | 'vocabulary'
> {
  /** The start of the axis; 0 by default. */
  readonly fromUs?: number;
  readonly fastForwarded?: ChartData['fastForwarded'];
  /** Memory and disk, if the workload brought a node close to a limit. */
  readonly usage?: ChartData['usage'];
  /** The leaders of the most affected queues. */
  readonly queueLanes?: ChartData['queueLanes'];
  /** Enough names to tell one queue from several. */
  readonly queues?: ChartData['queues'];
  /** The rate of publishes, wherever it changes. */
  readonly publishRates?: readonly (readonly [fromUs: number, perSecond: number])[];
  readonly counts: readonly LaneCount[];
  /** The lost and dropped jobs of `counts`, at the time when their messages were published. */
  readonly published?: readonly LaneCount[];
}

export interface RunSketch {
  readonly cluster: ClusterState;
  /** The moment that `cluster` shows. */
  readonly atUs: number;
  /** The end of the run, without its drain. */
  readonly runEndUs?: number;
  readonly timeline: TimelineSketch;
  readonly scorecard?: Scorecard;
  readonly rabbitmq?: string;
}

export function drawSketch(run: RunReport): RunSketch {
  const { report } = shortenNames(run);
  const replay = buildReplay(report);
  const cluster = getClusterAt(replay, replay.worstUs);
  const data = buildChartData(report);
  const { faults, nodeLanes, stalls, fastForwarded, timelines } = data;
  const toCount = ({ kind, atUs, count }: TimelineCell): LaneCount => ({ kind, atUs, count });
  const rates = data.perSecond.points;
  const { endUs } = frameEventfulPart(data);
  return {
    cluster,
    atUs: replay.worstUs,
    runEndUs: replay.endUs,
    rabbitmq: formatVersions(report) ?? report.result.release ?? report.result.rabbitmq ?? DEFAULT_VERSION,
    scorecard: measureScorecard(report.result),
    timeline: {
      endUs,
      faults,
      nodeLanes,
      stalls,
      fastForwarded,
      usage: data.usage.filter(({ isProminent }) => isProminent),
      queueLanes: data.queueLanes
        .slice(0, LED_QUEUES_MAX)
        .map(({ queue, type, leaders }) => ({ queue, type, leaders, mirrors: [], states: [], alike: [] })),
      queues: data.queues.slice(0, 2),
      ...storeVocabulary(readVocabulary([data])),
      publishRates: [...rates, { timeUs: data.endUs, published: 0 }]
        .filter(({ published }, nth) => published !== rates[nth - 1]?.published)
        .map(({ timeUs, published }) => [timeUs, published]),
      counts: timelines.cells.map(toCount),
      published: timelines.published.map(toCount),
    },
  };
}

export function sketchLanes(lanes: readonly ResultLane[]): Pick<TimelineSketch, 'counts' | 'published'> {
  const list = (key: 'points' | 'published'): readonly LaneCount[] =>
    lanes.flatMap(({ kind, [key]: points = [] }) =>
      points.map(({ at, count }) => ({ kind, atUs: Math.round(at * 1_000_000), count })),
    );
  return { counts: list('points'), published: list('published') };
}
