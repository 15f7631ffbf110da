/** Sums up each configuration of a sweep from the metrics that its set has kept. */
import { computeRange } from '../../analysis/result/compare-sizes.ts';
import { computeQuantile, computeQuantileInterval, type Interval } from '../../analysis/sweep/intervals.ts';
import type {
  ConfigurationTraits,
  MetricSpread,
  SeedPoint,
  SweepCell,
  MeasuredSweep,
  WorstRun,
} from '../../analysis/sweep/sweep.ts';
import { computeShare, computeStatistics } from '../../analysis/sweep/statistics.ts';
import { readPackageVersion } from '../../engine/package.ts';
import { type RerunCommand, setMetrics, type SeedSet, type SetMetric } from './seed-set.ts';
import { tryIfValid } from '../../fixes/edits/change.ts';
import { listSites } from '../../fixes/edits/sites.ts';
import { setNames, listValues } from './set-names.ts';
import type { KeptRun, WorstRuns } from './worst-runs.ts';
import { readTraits } from '../../runs/read-traits.ts';
import type { RiskFinder } from '../../runs/setup-risks.ts';

/** Most seeds in a chart. More points would be indistinguishable. */
const pointsMax = 2_000;

/** `findRisks` lets the findings of `check` rank the configurations. */
export function measureSweep(
  sets: readonly SeedSet[],
  worst: WorstRuns,
  replay: RerunCommand,
  findRisks: RiskFinder | undefined,
): MeasuredSweep {
  const scenarios = sets.map(({ plan }) => plan.scenario);
  const [only] = sets;
  return {
    version: readPackageVersion(),
    names: [...new Set(scenarios.map(({ name }) => name))],
    descriptions: [...new Set(scenarios.map(({ description }) => description))].filter((text) => text !== ''),
    expects: scenarios.some(({ expect }) => expect !== null),
    cells: buildSweepCells(sets, replay, findRisks),
    worst: worst.runs.map((run) => toWorstRun(run, sets.indexOf(run.set), replay)),
    seeds: sets.length === 1 && only !== undefined ? listPoints(only) : [],
  };
}

function buildSweepCells(
  sets: readonly SeedSet[],
  replay: RerunCommand,
  findRisks: RiskFinder | undefined,
): readonly SweepCell[] {
  const names = setNames(sets);
  const clientSettings = listClientSettings(sets);
  return sets.map((set, nth) => ({
    ...buildCell(set, names[nth]!, listValues(set, sets), replay),
    ...readTraits(set.plan.scenario, findRisks),
    ...(clientSettings.length > 0 && { clientSettings }),
  }));
}

/** A developer chooses `ack` or `prefetch`, but not `rate`. A setting may have a meaning in some cells only. */
function listClientSettings(sets: readonly SeedSet[]): readonly string[] {
  const scenarios = sets.map(({ plan }) => plan.scenario);
  const axes = [...new Set(scenarios.flatMap(({ matrix }) => Object.keys(matrix)))].filter((path) =>
    path.startsWith('workloads.'),
  );
  if (axes.length === 0) return [];
  const sites = [scenarios[0]!, scenarios.at(-1)!].flatMap(
    (each) => tryIfValid(() => listSites(each, [])) ?? [],
  );
  return axes.filter((axis) =>
    sites.some(({ path, numberedPath }) => path === axis || numberedPath === axis),
  );
}

function buildCell(
  set: SeedSet,
  name: string,
  values: SweepCell['values'],
  replay: RerunCommand,
): Omit<SweepCell, keyof ConfigurationTraits> {
  const { plan, defects, refused } = set;
  const statistics = computeStatistics(set.runs);
  const drawn = set.drawable.choose();
  const ofDeliveries = (['delivered_after_ack', 'delivered_out_of_order'] as const).map((metric) =>
    computeShare(metric, set.sorted(metric).filter((value) => value > 0).length, statistics.runs),
  );
  return {
    ...statistics,
    eachRun: statistics.eachRun.map((run) => ({ ...run, command: replay(set, run.seed) })),
    file: plan.file,
    name,
    values,
    firstSeed: plan.firstSeed,
    refused,
    defects,
    verdict: set.verdict(),
    worstAnswer: set.worstAnswer,
    drawn,
    drawnCommand: drawn && replay(set, drawn.seed),
    worstCommand: replay(set, statistics.worstRun?.seed ?? plan.firstSeed),
    setFailures: set.keyedSetFailures(),
    ...(set.runFailures.size > 0 && { runFailures: [...set.runFailures.values()] }),
    outcomes: [...statistics.outcomes, ...ofDeliveries],
    figures: setMetrics.flatMap((metric) => computeSpread(set, metric)),
    replayCommand: replay(set, plan.firstSeed),
  };
}

function computeSpread(set: SeedSet, metric: SetMetric): readonly MetricSpread[] {
  const sorted = set.sorted(metric);
  const range = computeRange(sorted);
  if (range === null) return [];
  const medianInterval: Interval | null = computeQuantileInterval(sorted, 0.5);
  return [
    {
      figure: metric,
      runs: sorted.length,
      ...range,
      lowerQuartile: computeQuantile(sorted, 0.25),
      median: computeQuantile(sorted, 0.5),
      upperQuartile: computeQuantile(sorted, 0.75),
      medianInterval,
    },
  ];
}

function toWorstRun(
  { set, ranked, expectations, sentence }: KeptRun,
  cell: number,
  replay: RerunCommand,
): WorstRun {
  const { seed, problem, metrics, withoutConfirm, withoutDelivery } = ranked;
  return {
    cell,
    seed,
    problem,
    expectations,
    jobs: metrics.messages,
    withoutConfirm,
    withoutDelivery,
    sentence,
    replayCommand: replay(set, seed),
  };
}

function listPoints({ runs }: SeedSet): readonly SeedPoint[] {
  return runs
    .slice(0, pointsMax)
    .map(({ seed, work, withoutConfirm }) => ({ seed, gone: work.gone, withoutConfirm }));
}
