/** A run in brief, for pages about several runs: the cluster at its worst moment, and the timelines. Plain data. */
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import type { RunAnswer } from '../../sim/analysis/result/answer.ts';
import { measureScorecard, type Scorecard } from '../../sim/analysis/scorecard/scorecard.ts';
import { DEFAULT_VERSION } from '../../sim/catalog/versions/versions.ts';
import { shortenNames } from '../data/short-names.ts';
import { formatVersions } from '../data/versions.ts';
import type { ClusterState } from '../replay/cluster-state.ts';
import { getClusterAt } from '../replay/frame.ts';
import { buildReplay } from '../replay/build-replay.ts';
import { type ChartData, buildChartData, keepSummary } from '../views/chart-data.ts';
import { listRunFigures } from '../sections/run-metrics.ts';
import type { KeyFigure } from '../page/key-metrics.ts';
import { limitLanes, SUMMARY_LANES_MAX } from '../views/page-lanes.ts';

export interface RunSketch {
  readonly seed: number;
  readonly cluster: ClusterState;
  /** The moment that `cluster` shows. */
  readonly atUs: number;
  readonly timeline: ChartData;
  readonly figures: readonly KeyFigure[];
  readonly scorecard?: Scorecard;
  readonly answer?: RunAnswer;
  readonly rabbitmq?: string;
}

export function drawSketch(run: RunReport): RunSketch {
  const { report } = shortenNames(run);
  const replay = buildReplay(report);
  const cluster = getClusterAt(replay, replay.worstUs);
  const data = buildChartData(report);
  return {
    seed: report.result.seed,
    cluster,
    atUs: replay.worstUs,
    rabbitmq: formatVersions(report) ?? report.result.release ?? report.result.rabbitmq ?? DEFAULT_VERSION,
    scorecard: measureScorecard(report.result),
    answer: report.result.answer,
    timeline: {
      ...keepSummary(data),
      lanes: data.lanes && limitLanes(data.lanes, SUMMARY_LANES_MAX),
      allLeaders: undefined,
      usage: data.usage.filter(({ isProminent }) => isProminent),
    },
    figures: listRunFigures(report),
  };
}
