/** The one order of failures. Every output explains, and reruns, the first of them. */
import { rankKind } from '../../analysis/result/problem-order.ts';
import { rankedColumns, findColumnTier } from '../../analysis/result/scorecard-columns.ts';
import { countColumns, type ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import type { CellFailure } from './judge-cell.ts';
import { readMeasure } from '../../analysis/scorecard/claims.ts';

type RankedFailure = Pick<CellFailure, 'column' | 'hazards' | 'scorecard' | 'service'> & {
  /** Its cell was tried with several seeds, and failed with each. */
  readonly isCertain?: boolean;
};

/** The worst first: by the kind of damage, then what fails with every seed, then by size. */
export function compareFailures(a: RankedFailure, b: RankedFailure): number {
  return (
    rankDamage(a) - rankDamage(b) ||
    Number(b.isCertain === true) - Number(a.isCertain === true) ||
    measureDamage(b) - measureDamage(a)
  );
}

export function findWorstFailure(failures: readonly CellFailure[]): CellFailure | undefined {
  return failures.toSorted(compareFailures)[0];
}

/** Lower is more serious. What a user can fix comes before what RabbitMQ cannot avoid. */
export function rankDamage({ column, hazards }: Pick<CellFailure, 'column' | 'hazards'>): number {
  if (column === null) return 2 * rankedColumns.length;
  return (
    rankedColumns.findIndex((each) => isSameKind(each, column)) +
    (hazards.length > 0 ? rankedColumns.length : 0)
  );
}

/** Within a tier, counts of messages compare by size. No count outweighs a loss. */
function isSameKind(a: ScorecardColumn, b: ScorecardColumn): boolean {
  const areCounts = [a, b].every(
    (column) => column !== 'lost' && countColumns.some((each) => each === column),
  );
  return a === b || (areCounts && findColumnTier(a) === findColumnTier(b));
}

function measureDamage({ column, scorecard, service }: RankedFailure): number {
  if (service) return service.size;
  if (column === null) return 0;
  if (column === 'ends') return -rankKind(scorecard.ends[0] ?? null);
  return Math.min(readMeasure(scorecard, column), Number.MAX_SAFE_INTEGER);
}
