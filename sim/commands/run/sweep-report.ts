/** Builds the answer and the report of a sweep from the metrics that its sets have kept. */
import { computeRange } from '../../analysis/result/compare-sizes.ts';
import { compareRuns } from '../../analysis/sweep/ranked-run.ts';
import { computeQuantile, computeQuantileInterval, type Interval } from '../../analysis/sweep/intervals.ts';
import type {
  ConfigurationTraits,
  MetricSpread,
  Recommendation,
  SeedPoint,
  SweepCell,
  SweepReport,
  WorstRun,
} from '../../analysis/sweep/sweep.ts';
import { computeShare, computeStatistics } from '../../analysis/sweep/statistics.ts';
import { recommend } from '../../analysis/sweep/recommendation.ts';
import { buildSweepAnswer } from '../../output/comparison/answer-of-sweep.ts';
import type { MappedFacts } from '../../output/comparison/map-headline.ts';
import { dependsOnLength } from '../../output/sweep/map-outcomes.ts';
import { quoteIfNeeded } from '../../output/sweep/recommendation-words.ts';
import type { Answer } from '../../analysis/result/answer.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { formatCounted, listFew } from '../../text/phrases.ts';
import { readPackageVersion } from '../../engine/package.ts';
import { type RerunCommand, setMetrics, type SeedSet, type SetMetric } from './seed-set.ts';
import { tryIfValid } from '../../fixes/edits/change.ts';
import { listSites } from '../../fixes/edits/sites.ts';
import { setNames, listValues } from './set-names.ts';
import type { KeptRun, WorstRuns } from './worst-runs.ts';
import { collectAssumed } from '../../output/words/assumed.ts';
import { readTraits } from '../../runs/read-traits.ts';
import type { RiskFinder } from '../../runs/setup-risks.ts';
import { tallyHits } from '../../analysis/result/hit-services.ts';

/** Most seeds in a chart. More points would be indistinguishable. */
const pointsMax = 2_000;

/** `findRisks` lets the findings of `check` rank the configurations. */
export function buildSweepReport(
  sets: readonly SeedSet[],
  worst: WorstRuns,
  replay: RerunCommand,
  findRisks: RiskFinder | undefined,
): SweepReport {
  const scenarios = sets.map(({ plan }) => plan.scenario);
  const [only] = sets;
  const cells = buildSweepCells(sets, replay, findRisks);
  const recommendations = recommend(cells);
  return {
    answer: answerSweep(sets, cells, recommendations),
    version: readPackageVersion(),
    names: [...new Set(scenarios.map(({ name }) => name))],
    descriptions: [...new Set(scenarios.map(({ description }) => description))].filter((text) => text !== ''),
    expects: scenarios.some(({ expect }) => expect !== null),
    cells,
    recommendations,
    worst: worst.runs.map((run) => toWorstRun(run, sets.indexOf(run.set), replay)),
    seeds: sets.length === 1 && only !== undefined ? listPoints(only) : [],
  };
}

/** The report with the recommendations that follow from the map. */
export function addMap(sweep: SweepReport, sets: readonly SeedSet[], mapped: MappedFacts): SweepReport {
  const { map, ...ranked } = mapped;
  const recommendations = recommend(ranked.contenders);
  const answer = { ...answerSweep(sets, sweep.cells, recommendations, mapped), length_map: map };
  const written = { answer: sweep.answer, recommendations: sweep.recommendations };
  return { ...sweep, written, answer, recommendations, ...ranked };
}

/** The answer of all runs together. The sets may have released their runs. */
function answerSweep(
  sets: readonly SeedSet[],
  cells: readonly SweepCell[],
  recommendations: readonly Recommendation[],
  mapped?: MappedFacts,
): Answer {
  const [set] = sets
    .filter(({ worstRun }) => worstRun !== null)
    .toSorted((a, b) => compareRuns(a.worstRun!, b.worstRun!));
  const answer = buildSweepAnswer({
    cells,
    recommendations,
    problems: sets.flatMap((each) => each.problems),
    mapped,
    worst: set?.worstAnswer ?? null,
  });
  // The map says enough about the configurations that lost.
  const beaten = mapped && dependsOnLength(mapped.map) ? recommendations.flatMap(({ losers }) => losers) : [];
  const ofRuns = listRunCaveats(
    cells,
    beaten.map((nth) => cells[nth]!.name),
  );
  return {
    ...answer,
    ...(sets.length === 1 && tallyHits(sets[0]!.runs.toSorted(compareRuns).map(({ hits }) => hits))),
    ...collectAssumed(sets.map(({ plan }) => plan.scenario)),
    caveats: [...new Set([...answer.caveats, ...listExtraFailures(sets), ...ofRuns])],
  };
}

/** The caveats of each worst run. One that not all configurations have names its own. */
function listRunCaveats(cells: readonly SweepCell[], omitted: readonly string[]): readonly string[] {
  const all = cells.flatMap(({ name, worstAnswer }) =>
    (worstAnswer?.caveats ?? []).map((caveat) => ({ name, caveat })),
  );
  return [...groupBy(all, ({ caveat }) => caveat)].flatMap(([caveat, own]) => {
    const names = own.map(({ name }) => name);
    if (names.every((name) => omitted.includes(name))) return [];
    if (names.length >= cells.length) return caveat;
    return `With ${listFew(names.length > 1 ? names.map(quoteIfNeeded) : names, 'configurations')}: ${caveat}`;
  });
}

/** Extra seeds do not decide the exit code, so their failures would go unnoticed. */
function listExtraFailures(sets: readonly SeedSet[]): readonly string[] {
  const failed = sets
    .filter((set) => set.verdict() === 'passed')
    .flatMap((set) => set.runs.filter(({ verdict }) => verdict === 'failed').map(() => set));
  if (failed.length === 0) return [];
  return [
    `${formatCounted(failed.length, 'more run')} failed an expectation, with seeds that were added for the comparison. They count towards the exit code only with --seeds ${failed[0]!.size}.`,
  ];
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
    worstCommand: replay(set, statistics.worstSeed ?? plan.firstSeed),
    setFailures: set.setFailures(),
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
