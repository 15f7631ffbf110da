/** Whether the configuration that ranks first may be recommended, and how good it is. Commands decide on this, too. */
import { countRunsWith, countUnfinishedRuns, missesDetection } from '../../analysis/sweep/measures.ts';
import { listOwnCriticalFindings } from '../../analysis/sweep/risk-order.ts';
import type { Recommendation, SweepCell } from '../../analysis/sweep/sweep.ts';
import type { Rating } from '../../analysis/result/result.ts';
import { INCOMPLETE, rateSummary } from '../../analysis/result/problem-summary.ts';
import { hasWinner } from '../sweep/map-rows.ts';
import { classifyMapCell, findWorstMap, isCleanRow } from '../sweep/map-outcomes.ts';
import { listBetterAsWritten, type MappedFacts } from './map-headline.ts';

export interface RankedCells {
  readonly cells: readonly SweepCell[];
  readonly recommendations: readonly Recommendation[];
  /** Absent if only the written faults were run. */
  readonly mapped?: MappedFacts | undefined;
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
  const hasDamage = ({ scorecards }: SweepCell): boolean =>
    scorecards.some((scorecard) => classifyMapCell({ scorecard }) !== 'clean');
  if (mapped === undefined) return hasDamage(cell) || missesDetection(cell);
  // The runs as written count too, because the map's row may have had lighter traffic.
  return (
    !isCleanRow(findWorstMap(mapped.map, nth).rows[nth]!) || [cell, mapped.contenders[nth]!].some(hasDamage)
  );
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
