/** Compares two sets of runs by the columns of their scorecards. */
import { getTimingNoise } from '../result/compare-sizes.ts';
import { compareTotals, sumScorecard } from '../result/totals.ts';
import { type Scorecard, type ScorecardColumn, scorecardColumns } from './scorecard.ts';
import { findProblemColumn } from '../result/problem-column.ts';

export interface ScorecardComparison {
  readonly verdict: 'better' | 'worse' | 'trade_off' | 'same';
  /** The columns in which the second set is better or worse, in the scorecard's order. */
  readonly better: readonly ScorecardColumn[];
  readonly worse: readonly ScorecardColumn[];
}

/** How `after` differs from `before`. Both need at least one run. */
export function compareScorecards(
  before: readonly Scorecard[],
  after: readonly Scorecard[],
): ScorecardComparison {
  const changes = compareTotals(before.map(sumScorecard), after.map(sumScorecard), getTimingNoise);
  // Lower bounds can show that a set is worse, but not that it is better.
  const select = (isBetter: boolean, leading: readonly Scorecard[]): readonly ScorecardColumn[] =>
    leading.some(({ isIncomplete }) => isIncomplete)
      ? []
      : scorecardColumns.filter(
          (column) => changes.find(({ kind }) => findProblemColumn(kind) === column)?.isBetter === isBetter,
        );
  const [better, worse] = [select(true, after), select(false, before)];
  return { verdict: chooseVerdict(better.length > 0, worse.length > 0), better, worse };
}

function chooseVerdict(isBetter: boolean, isWorse: boolean): ScorecardComparison['verdict'] {
  if (isBetter) return isWorse ? 'trade_off' : 'better';
  return isWorse ? 'worse' : 'same';
}
