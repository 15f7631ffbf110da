/**
 * Chooses the runs that rank a matrix. Every configuration meets the longest fault. Only those that can still win go on
 * to the shorter faults, to other nodes and to more seeds of the written fault.
 */
import { seriousColumns } from '../../../analysis/scorecard/run-order.ts';
import { hasProblem } from '../../../analysis/scorecard/scorecard.ts';
import { selectDrawnOnMap, selectOpen } from '../../../analysis/sweep/contest.ts';
import { listBetterAsWritten } from '../../../analysis/sweep/judge-choice.ts';
import type { RankedRun } from '../../../analysis/sweep/ranked-run.ts';
import { recommend } from '../../../analysis/sweep/recommendation.ts';
import type { SweepCell } from '../../../analysis/sweep/sweep.ts';
import { hasReachableLimit } from '../../../fixes/trials/lighter-load.ts';
import type { Rounds } from '../../../runner/rounds.ts';
import type { SetRunner } from '../run-sets.ts';
import type { SeedSet } from '../seed-set.ts';
import { assembleMap, listRankedGrids, type SampledMatrix } from './assemble-map.ts';
import { LengthGrid, runContest } from './length-grid.ts';
import { planColumns } from './plan-columns.ts';
import { lightenTraffic, listRates } from './stage-length.ts';
import { tryPlacements } from './try-placements.ts';

type SeedAdder = Pick<SetRunner, 'addComparisonSeeds'>;

/** `seeds` is the option `--seeds`. Null if there can be no fair map, or if it is too costly. */
export function* sampleMatrix(
  cells: readonly SweepCell[],
  sets: readonly SeedSet[],
  runner: SeedAdder,
  seeds: number | undefined,
): Rounds<SampledMatrix | null> {
  const grid = sets.some(({ runs }) => runs.length === 0) ? null : yield* startGrid(sets, runner, seeds);
  if (grid === null) return null;
  yield* runContest([grid], cells);
  const sampled = { sets, grid, moved: yield* tryPlacements(grid, cells) };

  function* complete(kept: readonly number[]): Rounds<void> {
    const contenders = yield* runContest(listRankedGrids(sampled), cells, kept);
    const rows = [...selectOpen(contenders), ...(selectDrawnOnMap(contenders) ?? []), ...kept];
    yield* runner.addComparisonSeeds(sets.filter((_, row) => rows.includes(row)));
  }

  yield* complete([]);
  // A rival that did better in the written fault makes the answer inconclusive, which must not rest on missing runs.
  const { map, contenders } = assembleMap(cells, sampled);
  const better = recommend(contenders).flatMap((choice) => listBetterAsWritten(map, choice));
  if (better.length > 0) yield* complete(better.map((row) => map.rows.indexOf(row)));
  return sampled;
}

/**
 * Plans the lengths and their traffic. Light traffic will do for the shorter faults if it shows every problem of the
 * written traffic, which the longest fault tells. If that is too costly with the written traffic, the written fault
 * tells.
 */
function* startGrid(
  sets: readonly SeedSet[],
  runner: SeedAdder,
  seeds: number | undefined,
): Rounds<LengthGrid | null> {
  const plans = sets.map(({ plan }) => plan);
  const scenarios = plans.map(({ scenario }) => scenario);
  const rates = scenarios.map(listRates);
  // A matrix that varies the rate asks about those rates, and light traffic would not fill a queue or a disk.
  const canLighten =
    new Set(rates.map(String)).size === 1 &&
    lightenTraffic(scenarios[0]!).length > 0 &&
    !scenarios.some(hasReachableLimit);
  const columns = canLighten
    ? (planColumns(scenarios, 'all_but_longest', seeds) ?? planColumns(scenarios, 'all', seeds))
    : planColumns(scenarios, 'none', seeds);
  if (columns === null) return null;
  const rows = [...sets.keys()];
  const grid = new LengthGrid(plans, columns.at(-1)!);
  const { longest } = grid;
  grid.shorter = columns.slice(0, -1);
  yield* grid.runCells(rows, longest);
  if (!canLighten) return grid;
  if (longest.hasLightTraffic) {
    yield* runner.addComparisonSeeds(sets);
    const written = sets.map(({ runs }) => runs);
    return (yield* hidesProblem(grid, [longest, ...grid.shorter], written)) ? null : grid;
  }
  // One seed mostly shows the same problems, so the others only run where it does not.
  const light = [...new Set([1, longest.seeds])].map((count) => ({
    ...longest,
    seeds: count,
    hasLightTraffic: true,
  }));
  const heavy = rows.map((row) => grid.find(row, longest)!.runs);
  if (!(yield* hidesProblem(new LengthGrid(plans, longest), light, heavy))) return grid;
  const planned = planColumns(scenarios, 'none', seeds);
  if (planned === null) return null;
  grid.shorter = planned.slice(0, -1);
  return grid;
}

/**
 * True if some configuration has a problem in each of its `heavy` runs, and in no run of the `light` columns. It runs
 * those columns in turn, for the configurations whose problems have not shown yet.
 */
function* hidesProblem(
  grid: LengthGrid,
  light: LengthGrid['columns'],
  heavy: readonly (readonly RankedRun[])[],
): Rounds<boolean> {
  const isHidden = (row: number): boolean => {
    const runs = light.flatMap((column) => grid.find(row, column)?.runs ?? []);
    return [...seriousColumns, 'parked' as const].some(
      (problem) =>
        heavy[row]!.every(({ scorecard }) => hasProblem(scorecard, problem)) &&
        !runs.some(({ scorecard }) => hasProblem(scorecard, problem)),
    );
  };
  const rows = [...heavy.keys()];
  for (const column of light) yield* grid.runCells(rows.filter(isHidden), column);
  return rows.some(isHidden);
}
