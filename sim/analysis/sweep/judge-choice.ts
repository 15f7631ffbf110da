/** Whether the configuration that ranks first may be recommended, and how good it is. */
import type { LengthMap, LengthRow } from '../result/length-map.ts';
import { INCOMPLETE, rateSummary } from '../result/problem-summary.ts';
import type { Rating } from '../result/result.ts';
import {
  classifyMapCell,
  dependsOnLength,
  findWorstMap,
  isCleanRow,
  isWorseRow,
  listMapOutcomes,
  rankMapOutcome,
  selectRanked,
} from './map-outcomes.ts';
import { countRunsWith, countUnfinishedRuns, missesDetection } from './measures.ts';
import { listOwnCriticalFindings } from './risk-order.ts';
import type { Recommendation, SweepCell, SweepReport } from './sweep.ts';

export interface MappedFacts {
  readonly map: LengthMap;
  /** The configurations with the figures by which they were ranked. */
  readonly contenders: readonly SweepCell[];
  /** True if the length at which the fault ends as it is detected could not be tried. */
  readonly hasUnmappedRace?: boolean;
}

export interface RankedCells {
  readonly cells: readonly SweepCell[];
  readonly recommendations: readonly Recommendation[];
  /** Absent if only the written faults were run. */
  readonly mapped?: MappedFacts | undefined;
}

/** One configuration ranks above another. The answer may still be inconclusive. */
export function hasWinner({ losers, evaders }: Recommendation): boolean {
  return losers.length > 0 && evaders.length === 0;
}

/**
 * True if the choice has a winner, and its lead proves something. It does not if the cluster never noticed the fault, or
 * if a rival did better in the written fault, which a map does not rank by.
 */
export function isConclusive(choice: Recommendation, { cells, mapped }: RankedCells): boolean {
  if (!hasWinner(choice)) return false;
  return mapped
    ? listBetterAsWritten(mapped.map, choice).length === 0
    : !missesDetection(cells[choice.cell]!);
}

/** The rivals that did better in the written fault, which is not ranked but may alone reach a TTL. */
export function listBetterAsWritten(
  map: LengthMap,
  { cell, compared }: Recommendation,
): readonly LengthRow[] {
  const written = map.columns.findIndex(({ isWritten }) => isWritten);
  const own = { ...map.rows[cell]!, cells: [map.rows[cell]!.cells[written] ?? null] };
  if (!isWorseRow(own, selectRanked(map).rows[cell]!)) return [];
  return compared.map((nth) => map.rows[nth]!).filter((row) => isWorseRow(own, row));
}

/** True if "Use X." or "No difference" alone would hide something that the map shows. */
export function needsMap(map: LengthMap, choice: Recommendation): boolean {
  return findCommonLoss(map, choice) !== null || dependsOnLength(map) || map.placements !== undefined;
}

/** Null unless the best one loses messages, and each other one does too, or has its loss ahead in a partition. */
export function findCommonLoss(
  map: LengthMap,
  { cell, compared }: Recommendation,
): 'lost' | 'lost_or_partitioned' | null {
  const findWorst = (nth: number) => listMapOutcomes([findWorstMap(map, nth).rows[nth]!])[0]!;
  const lossless = compared.filter((nth) => rankMapOutcome(findWorst(nth)) > rankMapOutcome('lost'));
  if (lossless.includes(cell) || lossless.some((nth) => findWorst(nth) !== 'partitioned')) return null;
  return lossless.length > 0 ? 'lost_or_partitioned' : 'lost';
}

/** True if the winner of any case does damage, may do so, or brings a risk. */
export function hasDrawback(facts: RankedCells): boolean {
  return facts.recommendations.some((choice) => {
    const { gone, unfinished } = facts.cells[choice.cell]!.work;
    return gone.max + unfinished.max > 0 || mayDoWorse(choice.cell, facts) || bringsRisk(choice, facts.cells);
  });
}

/** True if `check` has a critical finding for the chosen configuration that some rival does without. */
export function bringsRisk({ cell, compared }: Recommendation, cells: readonly SweepCell[]): boolean {
  const rivals = compared.map((nth) => cells[nth]!);
  return listOwnCriticalFindings(cells[cell]!, rivals).length > 0;
}

/** True if the configuration does damage, or may with another fault length or winner of a split-brain. */
function mayDoWorse(nth: number, { cells, mapped }: Pick<RankedCells, 'cells' | 'mapped'>): boolean {
  const cell = cells[nth]!;
  const hasDamage = cell.scorecards.some((scorecard) => classifyMapCell({ scorecard }) !== 'clean');
  if (mapped === undefined) return hasDamage || missesDetection(cell);
  return !isCleanRow(findWorstMap(mapped.map, nth).rows[nth]!);
}

/** The rating of the worst run of any recommended configuration. Any stalled or unfinished run rules out `good`. */
export function rateChoices({ recommendations, cells, mapped }: RankedCells): Rating {
  const chosen = recommendations.flatMap(({ cell, equals }) => [cell, ...equals]);
  const ratings = new Set(chosen.map((nth) => rateSummary(cells[nth]!.worst ?? INCOMPLETE)));
  if (ratings.has('bad')) return 'bad';
  const isInDoubt = cells.some(
    (cell) => cell.goneShare === null || countUnfinishedRuns(cell) + countRunsWith(cell, 'stalled') > 0,
  );
  const isRisky = recommendations.some((choice) => bringsRisk(choice, cells));
  return ratings.has('unsure') ||
    isInDoubt ||
    isRisky ||
    chosen.some((nth) => mayDoWorse(nth, { cells, mapped }))
    ? 'unsure'
    : 'good';
}

export function toRankedCells(report: SweepReport): RankedCells {
  const { cells, recommendations, answer, contenders = cells } = report;
  const { length_map: map } = answer;
  return { cells, recommendations, mapped: map && { map, contenders } };
}
