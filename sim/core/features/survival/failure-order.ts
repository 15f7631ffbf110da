/** The one order of failures. Every output explains, and reruns, the first of them. */
import {
  countColumns,
  findTier,
  impactOrder,
  measureImpact,
  type ScorecardColumn,
} from '../../analysis/verdict/index.ts';
import type { CellFailure } from './judge-cell.ts';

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
  if (column === null) return 2 * impactOrder.length;
  return (
    impactOrder.findIndex((each) => isSameKind(each, column)) + (hazards.length > 0 ? impactOrder.length : 0)
  );
}

/** Within a tier, counts of messages compare by size. No count outweighs a loss. */
function isSameKind(a: ScorecardColumn, b: ScorecardColumn): boolean {
  const areCounts = [a, b].every(
    (column) => column !== 'lost' && countColumns.some((each) => each === column),
  );
  return a === b || (areCounts && findTier(a) === findTier(b));
}

function measureDamage({ column, scorecard, service }: RankedFailure): number {
  if (service) return service.size;
  if (column === null) return 0;
  // A wait that is too short for an impact can still break a limit.
  return Math.max(measureImpact(scorecard, column), column === 'outage' ? scorecard.outage.seconds : 0);
}
