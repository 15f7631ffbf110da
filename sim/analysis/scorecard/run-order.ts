/** Sorts runs from worst to best by their scorecards, in the order of `../result/problem-order.ts`. */
import { summedKinds } from '../result/problem-order.ts';
import { rankedColumns } from '../result/scorecard-columns.ts';
import { isSubstantial } from '../result/substantial.ts';
import { sumScorecard, type RunTotals } from '../result/totals.ts';
import type { ScorecardComparison } from './compare-scorecards.ts';
import { isGrave, type AnyScorecard, type ScorecardColumn } from './scorecard.ts';

/** The columns that make a run serious. */
export const seriousColumns = rankedColumns.slice(0, rankedColumns.indexOf('unconfirmed') + 1);

/** True if the run is grave, or a message or a client is missing. An all-clear allows neither. */
export function isSerious(run: AnyScorecard): boolean {
  return isGrave(run) || run.dropped + run.unconfirmed + run.not_recovered > 0;
}

/** A wait that is too short to be substantial only breaks ties. */
function listSortKeys(run: AnyScorecard): readonly number[] {
  const totals: RunTotals = sumScorecard(run);
  const outage = Math.min(totals.wait!, Number.MAX_SAFE_INTEGER);
  const sizes = { ...totals, wait: isSubstantial('outage', outage) ? outage : 0 };
  const keys = summedKinds.map((kind) => sizes[kind] ?? 0);
  // A run that a limit has ended may yet lose messages.
  return [...keys.toSpliced(summedKinds.indexOf('parked'), 0, Number(run.isIncomplete)), run.outage.seconds];
}

/** A total order of runs without any tolerance. Positive if `a` is worse. */
export function compareSeverity(a: AnyScorecard, b: AnyScorecard): number {
  const ofB = listSortKeys(b);
  const orders = listSortKeys(a).map((key, nth) => key - ofB[nth]!);
  return orders.find((order) => order !== 0) ?? 0;
}

/** The worst column in which two sets differ, and whether the second is better there; null if there is none. */
export function findDecisiveColumn({
  better,
  worse,
}: Pick<ScorecardComparison, 'better' | 'worse'>): { column: ScorecardColumn; isBetter: boolean } | null {
  const column = rankedColumns.find((each) => better.includes(each) || worse.includes(each));
  return column === undefined ? null : { column, isBetter: better.includes(column) };
}
