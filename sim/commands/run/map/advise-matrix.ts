/** Searches for the fix of a matrix's best configuration, and tries it with the lengths of the map. */
import type { LengthCell, LengthMap } from '../../../analysis/result/length-map.ts';
import { mergeScorecards } from '../../../analysis/scorecard/scorecard.ts';
import { selectOpen } from '../../../analysis/sweep/contest.ts';
import {
  hasWinner,
  isConclusive,
  type MappedFacts,
  type RankedCells,
} from '../../../analysis/sweep/judge-choice.ts';
import {
  classifyMapCell,
  findWorstColumn,
  isCleanRow,
  type MapOutcome,
  rankMapOutcome,
} from '../../../analysis/sweep/map-outcomes.ts';
import { recommend } from '../../../analysis/sweep/recommendation.ts';
import type { SweepCell } from '../../../analysis/sweep/sweep.ts';
import { tryIfValid } from '../../../fixes/edits/change.ts';
import { nameMapRun } from '../../../output/sweep/map-outcomes.ts';
import type { LengthSample } from '../../../output/sweep/map-rows.ts';
import type { AsyncFeature } from '../../../runner/rounds.ts';
import { applyAdvice } from '../apply-advice.ts';
import { lacksOtherLengths } from '../missing-runs.ts';
import type { SetRunner } from '../run-sets.ts';
import type { SeedSet } from '../seed-set.ts';
import type { SweepFindings } from '../sweep-report.ts';
import { assembleMap, listMapColumns, listRankedGrids, type SampledMatrix } from './assemble-map.ts';
import { type LengthGrid, listContenders } from './length-grid.ts';
import { findUnmappedRace } from './plan-columns.ts';
import { sampleLengths } from './sample-lengths.ts';
import { weighFix } from './weigh-fix.ts';

interface RankedMatrix {
  readonly sampled: SampledMatrix | null;
  /** With the map, but without a fix. */
  readonly ranking: RankedCells;
  readonly best: SeedSet;
  readonly adviser: Pick<SetRunner, 'adviseOnWorstRun'>;
}

type RunToFix = Pick<SeedSet, 'plan' | 'worstSeed'> & { readonly name?: string };

/** The written fault has the written traffic, so the fix repeats it with no more seeds than this. */
const WRITTEN_SEEDS_MAX = 5;

/** `sampled` is null if the matrix has no map. */
export async function* adviseMatrix(
  cells: readonly SweepCell[],
  sets: readonly SeedSet[],
  sampled: SampledMatrix | null,
  adviser: RankedMatrix['adviser'],
): AsyncFeature<SweepFindings> {
  const ranking = rankCells(cells, sampled ? assembleMap(cells, sampled) : undefined);
  const { mapped, recommendations } = ranking;
  const [choice, other] = recommendations;
  if (choice === undefined || other !== undefined) return { mapped };
  if (mapped === undefined && lacksOtherLengths(cells, sets)) return { mapped };
  if (hasWinner(choice) && !isConclusive(choice, ranking)) return { mapped };
  const row = mapped?.map.rows[choice.cell];
  const best = sets[choice.cell]!;
  // The fix is for the written placement, in which a clean draw leaves nothing to cure.
  const inPlace = sampled ? recommend(listContenders([sampled.grid], cells)) : recommendations;
  const isClean = row === undefined || isCleanRow(row);
  if (isClean && ![...inPlace, choice].every(hasWinner)) return { mapped };
  const matrix = { sampled, ranking, best, adviser };
  const advised = yield* addFixRow(matrix, chooseRunToFix(best, mapped?.map, choice.cell));
  const lossy = row?.cells[findWorstColumn(row) ?? -1];
  if (!losesWithFix(advised) || !lossy || lossy.scorecard.lost === 0) return advised;
  // The cure of one length leaves a loss at another, which then matters more.
  const second = yield* addFixRow(matrix, toRunToFix(best, mapped!.map, choice.cell, lossy));
  return losesWithFix(second) === false ? second : advised;
}

function rankCells(cells: readonly SweepCell[], mapped: MappedFacts | undefined): RankedCells {
  return { cells, recommendations: recommend(mapped?.contenders ?? cells), mapped };
}

/** Undefined if the map has no row for a fix. */
function losesWithFix({ mapped }: SweepFindings): boolean | undefined {
  return mapped?.map.rows.find(({ isFix }) => isFix)?.cells.some((cell) => (cell?.scorecard.lost ?? 0) > 0);
}

/** Searches for the fix of one run of the best configuration, and tries it with every length. */
async function* addFixRow(
  { sampled, ranking, best, adviser }: RankedMatrix,
  toFix: RunToFix,
): AsyncFeature<SweepFindings> {
  const withoutFix = { mapped: ranking.mapped };
  const answer = yield* adviser.adviseOnWorstRun(toFix, sampled === null ? 'fixed' : 'fixed_alone');
  const weighed = answer && weighFix(ranking, best.plan.scenario, answer.do_this);
  if (answer === null || weighed === null) return withoutFix;

  const advised = { ...weighed, ...withoutFix, winner: { answer, name: toFix.name } };
  const { set = [] } = answer.do_this ?? {};
  // An operator's step has its time, which suits only one length.
  const isOfSettings = set.length > 0 && set.every((change) => !change.startsWith('chaos.'));
  const scenario = isOfSettings ? tryIfValid(() => applyAdvice(best.plan.scenario, set)) : null;
  if (sampled === null || scenario === null) return advised;
  // A fix that changes the tick time must not look safe only because its own race is off the map.
  const isNewTicktime = scenario.netTicktimeUs !== best.plan.scenario.netTicktimeUs;
  const race = isNewTicktime ? findUnmappedRace(scenario, sampled.grid.columns) : null;
  if (race !== null) yield* sampled.grid.runCells(selectOpen(ranking.mapped!.contenders), race);
  const fix = new Map<LengthGrid, readonly LengthSample[]>();
  for (const grid of listRankedGrids(sampled)) {
    const columns = listMapColumns(sampled, grid).map((column) =>
      column.isWritten ? { ...column, seeds: Math.min(column.seeds, WRITTEN_SEEDS_MAX) } : column,
    );
    const [samples] = yield* sampleLengths([{ ...best.plan, scenario }], columns, grid.placement);
    fix.set(
      grid,
      samples!.map(({ worst, ...sample }) => ({
        ...sample,
        worst: worst && { ...worst, set: [...set, ...worst.set] },
      })),
    );
  }
  return { ...advised, mapped: assembleMap(ranking.cells, sampled, fix) };
}

/**
 * The user's own run if it ends as badly as the longest fault. A fix for one lost race may only be luckier, so that
 * comes last.
 */
function chooseRunToFix(set: SeedSet, map: LengthMap | undefined, nth: number): RunToFix {
  if (map === undefined) return set;
  const row = map.rows[nth]!;
  const longest = row.cells[map.columns.findLastIndex(({ isRanked }) => isRanked)];
  const worst = longest && classifyMapCell(longest) !== 'clean' ? longest : row.cells[findWorstColumn(row)!]!;
  if (rankMapOutcome(classifyWritten(set)) <= rankMapOutcome(classifyMapCell(worst))) return set;
  return toRunToFix(set, map, nth, worst);
}

function toRunToFix({ plan }: SeedSet, map: LengthMap, nth: number, cell: LengthCell): RunToFix {
  return {
    plan: { ...plan, scenario: applyAdvice(plan.scenario, cell.run.set) },
    worstSeed: cell.run.seed,
    name: nameMapRun(map, nth, map.rows[nth]!.cells.indexOf(cell)),
  };
}

function classifyWritten({ runs }: SeedSet): MapOutcome {
  return classifyMapCell({ scorecard: mergeScorecards(runs.map(({ scorecard }) => scorecard)) });
}
