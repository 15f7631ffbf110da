/** What fails a test under `--fail-on worse`. */
import { formatScorecardCell, type ScorecardColumn } from '../../analysis/verdict/index.ts';
import type { BaselineComparison, GridMove, MovedMetric } from './report.ts';
import { OLDER_COUNTS, readScorecard, type BaselinePair, type StoredRun } from './stored-scorecard.ts';
import { computeAllowedRange, type Tolerances } from './tolerance.ts';

/** What got worse by more than the tolerance of the metric that measures the same. */
export function listRegressions(
  { verdict, columns, shortfalls = [] }: BaselineComparison,
  pairs: readonly BaselinePair[],
  tolerances: Tolerances,
): readonly Omit<MovedMetric, 'seed'>[] {
  if (verdict !== 'worse') return [];
  return [
    ...columns
      .filter(
        ({ column, change }) =>
          change === 'worse' && !pairs.every((pair) => isTolerated(column, pair, tolerances)),
      )
      .map(({ column, was, is }) => ({ figure: column, was, is, allowed: null })),
    ...shortfalls
      .filter(
        ({ kind, was, is }) => kind !== 'work' || is < computeAllowedRange('work.total', was, tolerances)![0],
      )
      .map(({ kind, was, is }) => ({ figure: kind, was, is, allowed: null })),
  ];
}

/** What got worse in the setup, which no metric has to show. It also fails a test under `--fail-on changed`. */
export function listSetupRegressions({
  shortfalls = [],
}: BaselineComparison): readonly Omit<MovedMetric, 'seed'>[] {
  return shortfalls
    .filter(({ kind }) => kind === 'flow' || kind === 'resilience')
    .map(({ kind, was, is }) => ({ figure: kind, was, is, allowed: null }));
}

function isTolerated(
  column: ScorecardColumn,
  [before, after]: BaselinePair,
  tolerances: Tolerances,
): boolean {
  if (column === 'ends') return false;
  const read = (run: StoredRun): number | null => formatScorecardCell([readScorecard(run)], column).value;
  return listRelatedMetrics(column).some(
    (metric) =>
      (read(after) ?? Infinity) <= (computeAllowedRange(metric, read(before), tolerances)?.[1] ?? Infinity),
  );
}

/** True if the move is within the tolerance of the metric that measures the same, in either direction. */
export function isToleratedMove({ column, was, is }: GridMove, tolerances: Tolerances): boolean {
  if (column === 'ends' || was === null || is === null) return false;
  return listRelatedMetrics(column).some((metric) => {
    const [least, most] = computeAllowedRange(metric, was, tolerances)!;
    return is >= least && is <= most;
  });
}

function listRelatedMetrics(column: ScorecardColumn): readonly string[] {
  return column === 'outage'
    ? ['longest_without_confirm', 'longest_without_delivery']
    : [OLDER_COUNTS[column] ?? column];
}
