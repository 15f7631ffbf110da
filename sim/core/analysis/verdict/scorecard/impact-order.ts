/** Which impact outweighs which. This only chooses between runs and changes: no figure is derived from it. */
import { LONG_DELAY_US } from '../../result/ordering.ts';
import type { ScorecardComparison } from './compare-scorecards.ts';
import { badEndings, isGrave, type Scorecard, type ScorecardColumn } from './scorecard.ts';

/**
 * The one order of impacts, worst first. The columns of a tier are often measures of the same trouble, such as an
 * outage and the messages that it refuses. Within a run, their sizes decide which of them is stated first.
 */
const TIERS: readonly (readonly ScorecardColumn[])[] = [
  ['lost', 'dropped'],
  ['stuck', 'ends', 'not_recovered'],
  ['unconfirmed', 'parked'],
  ['outage', 'refused'],
  // Unroutable messages rank low: many are meant for nobody, and fewer refusals mean more of them.
  ['unroutable'],
  ['duplicates'],
];

export const impactOrder = TIERS.flat();

/** 0 for the worst. */
export function findTier(column: ScorecardColumn): number {
  return TIERS.findIndex((tier) => tier.includes(column));
}

/** The columns that make a run serious. */
export const seriousColumns = impactOrder.slice(0, impactOrder.indexOf('unconfirmed') + 1);

/** True if the run is grave, or a message or a client is missing. An all-clear allows neither. */
export function isSerious(run: Scorecard): boolean {
  return isGrave(run) || run.dropped + run.unconfirmed + run.not_recovered > 0;
}

export function measureImpact(run: Scorecard, column: ScorecardColumn): number {
  if (column === 'outage') return measureOutage(run.outage);
  if (column !== 'ends') return run[column];
  return run.ends.length === 0 ? 0 : badEndings.length - badEndings.indexOf(run.ends[0]!);
}

/** A wait that is too short for a stall is no impact, so it only breaks ties. */
function measureOutage({ seconds, end }: Scorecard['outage']): number {
  if (end === 'never') return Number.MAX_SAFE_INTEGER;
  return seconds * 1_000_000 < LONG_DELAY_US ? 0 : seconds;
}

function listSortKeys(run: Scorecard): readonly number[] {
  const sizes = impactOrder.map((column) => measureImpact(run, column));
  // A run that a limit has ended may yet lose messages.
  return [...sizes.toSpliced(seriousColumns.length, 0, Number(run.isIncomplete)), run.outage.seconds];
}

/** A total order of runs without any tolerance. Positive if `a` is worse. */
export function compareRunsByImpact(a: Scorecard, b: Scorecard): number {
  const ofB = listSortKeys(b);
  const orders = listSortKeys(a).map((key, nth) => key - ofB[nth]!);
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
