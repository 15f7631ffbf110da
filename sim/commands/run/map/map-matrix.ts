/** Runs all configurations of a matrix with the same lengths of their fault, and then the fix for the best one. */
import { seriousColumns } from '../../../analysis/scorecard/run-order.ts';
import type { SweepCell } from '../../../analysis/sweep/sweep.ts';
import { hasProblem, mergeScorecards } from '../../../analysis/scorecard/scorecard.ts';
import type { SeedSet } from '../seed-set.ts';
import type { SetRunner } from '../run-sets.ts';
import type { PlannedSet } from '../../../runner/plan.ts';
import type { LengthCell, LengthColumn, LengthMap } from '../../../analysis/result/length-map.ts';
import type { Rounds, AsyncFeature } from '../../../runner/rounds.ts';
import { planColumns, findUnmappedRace } from './plan-columns.ts';
import { sampleLengths } from './sample-lengths.ts';
import { lightenTraffic, listRates } from './stage-length.ts';
import { describeOwnRun } from '../../../runs/fault-lengths.ts';
import { applyAdvice } from '../apply-advice.ts';
import { tryIfValid } from '../../../fixes/edits/change.ts';
import { type OtherPlacements, type SampledMap, tryPlacements } from './try-placements.ts';
import { labelConfigurations } from '../set-names.ts';
import {
  buildMapRow,
  describeWrittenWorst,
  type LengthSample,
  toMapContender,
} from '../../../output/sweep/map-rows.ts';
import {
  hasWinner,
  isConclusive,
  type RankedCells,
  type MappedFacts,
} from '../../../analysis/sweep/judge-choice.ts';
import {
  classifyMapCell,
  findWorstColumn,
  isCleanRow,
  rankMapOutcome,
} from '../../../analysis/sweep/map-outcomes.ts';
import { nameMapRun } from '../../../output/sweep/map-outcomes.ts';
import { recommend } from '../../../analysis/sweep/recommendation.ts';
import { lacksOtherLengths } from '../missing-runs.ts';
import type { SweepFindings } from '../sweep-report.ts';
import { weighFix } from './weigh-fix.ts';
import { describePlacement } from '../../../output/advice/case-names.ts';

/** A column of the map, with a sample for each configuration. */
interface SampledColumn {
  readonly column: LengthColumn;
  readonly samples: readonly LengthSample[];
  /** The same with the written traffic, if the column is light. These rank, but the map has one rate throughout. */
  readonly heavySamples?: readonly LengthSample[];
}

interface MapOptions {
  /** The option `--seeds`. */
  readonly seeds?: number | undefined;
  /** Without it, no fix is searched for. */
  readonly adviser?: Pick<SetRunner, 'adviseOnWorstRun'>;
}

interface MappedMatrix extends Required<Pick<MapOptions, 'adviser'>> {
  readonly sets: readonly SeedSet[];
  readonly sampled: readonly SampledColumn[] | null;
  readonly others: OtherPlacements;
  /** With the map, but without a fix. */
  readonly ranking: RankedCells;
  readonly best: SeedSet;
}

type RunToFix = Pick<SeedSet, 'plan' | 'worstSeed'> & { readonly name?: string };

const AS_WRITTEN: OtherPlacements = { sampled: [] };

export async function* mapMatrix(
  cells: readonly SweepCell[],
  sets: readonly SeedSet[],
  options: MapOptions = {},
): AsyncFeature<SweepFindings> {
  const ranked = sets.some(({ runs }) => runs.length === 0) ? null : yield* sampleRanked(sets, options);
  const sampled = ranked && (yield* addWrittenColumn(ranked, cells, sets));
  const inPlace = rankCells(cells, sampled ? assemble(cells, sets, sampled) : undefined);
  const plans = sets.map(({ plan }) => plan);
  const others =
    ranked && inPlace.recommendations.length > 0
      ? yield* tryPlacements(plans, cells, toSampledMap(ranked), inPlace.recommendations)
      : AS_WRITTEN;
  const ranking =
    sampled && others.sampled.length > 0 ? rankCells(cells, assemble(cells, sets, sampled, others)) : inPlace;

  const { mapped, recommendations } = ranking;
  const [choice, other] = recommendations;
  if (choice === undefined || other !== undefined || options.adviser === undefined) return { mapped };
  if (mapped === undefined && lacksOtherLengths(cells, sets)) return { mapped };
  if (hasWinner(choice) && !isConclusive(choice, ranking)) return { mapped };
  const row = mapped?.map.rows[choice.cell];
  const best = sets[choice.cell]!;
  const isClean = row === undefined || (isCleanRow(row) && classifyMapCell(mergeRuns(best)) === 'clean');
  // The fix is for the written placement, in which a clean draw leaves nothing to cure.
  if (isClean && ![inPlace.recommendations[0]!, choice].every(hasWinner)) return { mapped };
  const matrix = { sets, sampled, others, ranking, best, adviser: options.adviser };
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

function toSampledMap(sampled: readonly SampledColumn[]): SampledMap {
  return {
    columns: sampled.map(({ column }) => column),
    rows: sampled[0]!.samples.map((_, row) => sampled.map(({ samples }) => samples[row]!)),
  };
}

/** Undefined if the map has no row for a fix. */
function losesWithFix({ mapped }: SweepFindings): boolean | undefined {
  return mapped?.map.rows.find(({ isFix }) => isFix)?.cells.some((cell) => (cell?.scorecard.lost ?? 0) > 0);
}

/** Searches for the fix of one run of the best configuration, and tries it with every length. */
async function* addFixRow(
  { sets, sampled, others, ranking, best, adviser }: MappedMatrix,
  toFix: RunToFix,
): AsyncFeature<SweepFindings> {
  const plans = sets.map(({ plan }) => plan);
  const withoutFix = { mapped: ranking.mapped };
  const answer = yield* adviser.adviseOnWorstRun(toFix);
  if (answer === null) return withoutFix;

  const advise = (ranked: RankedCells): SweepFindings => {
    const weighed = weighFix(ranked, best.plan.scenario, answer.do_this);
    return weighed ? { ...weighed, mapped: ranked.mapped, winner: { answer, name: toFix.name } } : withoutFix;
  };
  const { set = [] } = answer.do_this ?? {};
  // An operator's step has its time, which suits only one length.
  const isOfSettings = set.length > 0 && set.every((change) => !change.startsWith('chaos.'));
  const scenario = isOfSettings ? tryIfValid(() => applyAdvice(best.plan.scenario, set)) : null;
  if (sampled === null || scenario === null) return advise(ranking);
  // A fix that changes the tick time must not look safe only because its own race is off the map.
  const race = findUnmappedRace(
    scenario,
    sampled.map(({ column }) => column),
  );
  const isNewRace =
    race !== null && plans.every((plan) => plan.scenario.netTicktimeUs !== scenario.netTicktimeUs);
  const all = sortColumns([...sampled, ...(isNewRace ? yield* sampleColumns(plans, [race]) : [])]);
  const fix: (readonly LengthSample[])[] = [];
  for (const { columns, placement } of [{ ...toSampledMap(all), placement: undefined }, ...others.sampled]) {
    const [samples] = yield* sampleLengths([{ ...best.plan, scenario }], columns, placement);
    fix.push(
      samples!.map(({ runs, worst }) => ({
        runs,
        worst: worst && { ...worst, set: [...set, ...worst.set] },
      })),
    );
  }
  return advise(rankCells(ranking.cells, assemble(ranking.cells, sets, all, others, fix)));
}

/**
 * Light traffic will do if it shows every problem of the written traffic. The longest fault tells that, and has the
 * amounts to compare. If it is too costly with the written traffic, the written fault tells.
 */
function* sampleRanked(
  sets: readonly SeedSet[],
  { seeds }: MapOptions,
): Rounds<readonly SampledColumn[] | null> {
  const plans = sets.map(({ plan }) => plan);
  const scenarios = plans.map(({ scenario }) => scenario);
  const rates = scenarios.map((each) => listRates(each));
  // A matrix that varies the rate asks about those rates.
  const canLighten = new Set(rates.map(String)).size === 1 && lightenTraffic(scenarios[0]!).length > 0;
  const columns = canLighten
    ? (planColumns(scenarios, 'all_but_longest', seeds) ?? planColumns(scenarios, 'all', seeds))
    : planColumns(scenarios, 'none', seeds);
  if (columns === null) return null;
  if (!canLighten) return yield* sampleColumns(plans, columns);
  const last = columns.at(-1)!;
  if (last.hasLightTraffic) {
    const sampled = yield* sampleColumns(plans, columns);
    return showsMore(sets, sampled) ? null : sampled;
  }
  const [longest, light] = yield* sampleColumns(plans, [last, { ...last, hasLightTraffic: true }]);
  const needsTraffic = showsMore(longest!.samples, [light!]);
  const planned = needsTraffic ? planColumns(scenarios, 'none', seeds) : columns;
  const shown = needsTraffic ? longest! : { ...light!, heavySamples: longest!.samples };
  return planned && [...(yield* sampleColumns(plans, planned.slice(0, -1))), shown];
}

function* sampleColumns(
  plans: readonly PlannedSet[],
  columns: readonly LengthColumn[],
): Rounds<readonly SampledColumn[]> {
  const rows = yield* sampleLengths(plans, columns);
  return columns.map((column, nth) => ({ column, samples: rows.map((row) => row[nth]!) }));
}

/** True if some configuration has a problem with every seed here, and with none in `others`. */
function showsMore(
  samples: readonly Pick<LengthSample, 'runs'>[],
  others: readonly SampledColumn[],
): boolean {
  return samples.some(({ runs }, row) =>
    [...seriousColumns, 'parked' as const].some(
      (problem) =>
        runs.every(({ scorecard }) => hasProblem(scorecard, problem)) &&
        !others
          .flatMap((other) => other.samples[row]!.runs)
          .some(({ scorecard }) => hasProblem(scorecard, problem)),
    ),
  );
}

function* addWrittenColumn(
  ranked: readonly SampledColumn[],
  cells: readonly SweepCell[],
  sets: readonly SeedSet[],
): Rounds<readonly SampledColumn[]> {
  const seconds = describeOwnRun(sets[0]!.plan.scenario).faultSeconds!;
  const seeds = Math.min(...sets.map(({ size }) => size));
  const column = { seconds, seeds, isWritten: true, isRanked: false, hasLightTraffic: false };
  const samples = sets.map(({ runs }, nth) => ({ runs, worst: describeWrittenWorst(cells[nth]!) }));
  if (!ranked[0]!.column.hasLightTraffic) return sortColumns([...ranked, { column, samples }]);
  const lightSeeds = Math.min(seeds, Math.max(...ranked.map((each) => each.column.seeds)));
  const [light] = yield* sampleColumns(
    sets.map(({ plan }) => plan),
    [{ ...column, seeds: lightSeeds, hasLightTraffic: true }],
  );
  return sortColumns([...ranked, { ...light!, heavySamples: samples }]);
}

function sortColumns(sampled: readonly SampledColumn[]): readonly SampledColumn[] {
  return sampled.toSorted((a, b) => a.column.seconds! - b.column.seconds!);
}

/**
 * The user's own run if it ends as badly as the longest fault. A fix for one lost race may only be luckier, so that
 * comes last.
 */
function chooseRunToFix(set: SeedSet, map: LengthMap | undefined, nth: number): RunToFix {
  if (map === undefined) return set;
  const row = map.rows[nth]!;
  const longest = row.cells[map.columns.findLastIndex(({ isRanked }) => isRanked)] ?? null;
  const isTelling = longest !== null && classifyMapCell(longest) !== 'clean';
  const worst = isTelling ? longest : row.cells[findWorstColumn(row)!]!;
  if (rankMapOutcome(classifyMapCell(mergeRuns(set))) <= rankMapOutcome(classifyMapCell(worst))) return set;
  return toRunToFix(set, map, nth, worst);
}

function toRunToFix({ plan }: SeedSet, map: LengthMap, nth: number, cell: LengthCell): RunToFix {
  return {
    plan: { ...plan, scenario: applyAdvice(plan.scenario, cell.run.set) },
    worstSeed: cell.run.seed,
    name: nameMapRun(map, nth, map.rows[nth]!.cells.indexOf(cell)),
  };
}

/** `fix` has a row for the written placement, and then one for each of `others`. */
function assemble(
  cells: readonly SweepCell[],
  sets: readonly SeedSet[],
  sampled: readonly SampledColumn[],
  others = AS_WRITTEN,
  fix: SampledMap['rows'] = [],
): MappedFacts {
  const inPlace = toSampledMap(sampled);
  const { columns } = inPlace;
  const labels = labelConfigurations(cells);
  const nouns = new Set(cells.map((cell) => cell.fault!.noun));
  const fault = nouns.size > 1 ? 'fault' : [...nouns][0]!;
  const contenders =
    others.contenders ??
    cells.map((cell, nth) =>
      toMapContender(
        cell,
        columns,
        sampled.map(({ samples, heavySamples = samples }) => heavySamples[nth]!),
      ),
    );
  const [rate, ...otherRates] = new Set(
    sets.flatMap(({ plan }) => listRates(plan.scenario, columns[0]!.hasLightTraffic)),
  );
  const buildMap = (own: SampledMap, ofFix: readonly LengthSample[] | undefined): LengthMap => ({
    fault,
    ...(Number.isInteger(rate) && otherRates.length === 0 && { ratePerSecond: rate! }),
    columns: own.columns,
    rows: [
      ...cells.map(({ name }, nth) =>
        buildMapRow({ name, label: labels[nth]!, isFix: false }, own.columns, own.rows[nth]!),
      ),
      ...(ofFix
        ? [buildMapRow({ name: 'the fix', label: 'with the fix', isFix: true }, own.columns, ofFix)]
        : []),
    ],
  });
  const placements = others.sampled.map((each, nth) => ({
    ...buildMap(each, fix[nth + 1]),
    where: describePlacement(each.placement.where),
    weakRow: each.weakRow,
  }));
  const map = { ...buildMap(inPlace, fix[0]), ...(placements.length > 0 && { placements }) };
  const isTrafficTooHeavy = sampled.every(
    ({ column, heavySamples }) => column.isWritten || (column.hasLightTraffic && !heavySamples),
  );
  return {
    map,
    contenders,
    ranksByLightTraffic: others.contenders ? columns[0]!.hasLightTraffic : isTrafficTooHeavy,
    ranksByPlacement: others.contenders !== undefined,
    isTrafficTooHeavy,
    heavyCells: sampled.flatMap(({ heavySamples = [] }, column) =>
      heavySamples.map((sample, row) => ({ row, column, cell: mergeRuns(sample) })),
    ),
    hasUnmappedRace: sets.some(({ plan }) => findUnmappedRace(plan.scenario, columns) !== null),
  };
}

function mergeRuns({ runs }: Pick<LengthSample, 'runs'>) {
  return runs.length === 0 ? null : { scorecard: mergeScorecards(runs.map(({ scorecard }) => scorecard)) };
}
