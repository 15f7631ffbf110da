/** Which impact outweighs which. This only chooses between runs and changes: no figure is derived from it. */
import type { ScorecardComparison } from './compare-scorecards.ts';
import { badEndings, isGrave, type Scorecard, type ScorecardColumn } from './scorecard.ts';

/** Worst first. */
export const impactOrder: readonly ScorecardColumn[] = [
  'lost',
  'dropped',
  'stuck',
  'ends',
  'unconfirmed',
  'parked',
  'outage',
  'refused',
  // Such messages are often meant for nobody, and a publisher that is refused less often sends more of them.
  'unroutable',
  'duplicates',
];

/** The columns that make a run serious. */
export const seriousColumns = impactOrder.slice(0, impactOrder.indexOf('unconfirmed') + 1);

/** True if the run is grave, or a message that was sent never arrived. An all-clear allows neither. */
export function isSerious(run: Scorecard): boolean {
  return isGrave(run) || run.dropped + run.unconfirmed > 0;
}

function measureImpact(run: Scorecard, column: ScorecardColumn): number {
  if (column === 'outage') return run.outage.end === 'never' ? Number.MAX_SAFE_INTEGER : run.outage.seconds;
  if (column !== 'ends') return run[column];
  return run.ends.length === 0 ? 0 : badEndings.length - badEndings.indexOf(run.ends[0]!);
}

/** A total order of runs without any tolerance. Positive if `a` is worse. */
export function compareRunsByImpact(a: Scorecard, b: Scorecard): number {
  const orders = impactOrder.map((column) => measureImpact(a, column) - measureImpact(b, column));
  return orders.find((order) => order !== 0) ?? 0;
}

/** The worst column in which two sets differ, and whether the second is better there; null if there is none. */
export function findDecisiveColumn({
  better,
  worse,
}: Pick<ScorecardComparison, 'better' | 'worse'>): { column: ScorecardColumn; isBetter: boolean } | null {
  const column = impactOrder.find((each) => better.includes(each) !== worse.includes(each));
  return column === undefined ? null : { column, isBetter: better.includes(column) };
}
