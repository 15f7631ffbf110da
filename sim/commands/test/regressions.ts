/** What has got worse than the baseline, and so fails a test. */
import type { ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import type { BaselineComparison, GridMove, MovedMetric, ProblemCost } from './report.ts';
import { readScorecard, type BaselinePair, type StoredRun } from './stored-scorecard.ts';
import { computeAllowedRange, type Tolerances, COLUMN_METRICS } from './tolerance.ts';
import { formatScorecardCell } from '../../output/scorecard/scorecard-table.ts';

/** What got worse by more than the tolerance of the metric that measures the same. */
export function listRegressions(
  { verdict, columns, shortfalls = [], problems }: BaselineComparison,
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
    ...listProblemRegressions(problems, tolerances),
    ...shortfalls
      .filter(
        ({ kind, was, is }) => kind !== 'work' || is < computeAllowedRange('work.total', was, tolerances)![0],
      )
      .map(({ kind, was, is }) => ({ figure: kind, was, is, allowed: null })),
  ];
}

/** What got worse although no metric of the run has to show it. It also fails a test under `--fail-on changed`. */
export function listSetupRegressions(
  { shortfalls = [], problems }: BaselineComparison,
  tolerances: Tolerances,
): readonly Omit<MovedMetric, 'seed'>[] {
  return [
    ...listProblemRegressions(problems, tolerances),
    ...shortfalls
      .filter(({ kind }) => kind !== 'work')
      .map(({ kind, was, is }) => ({ figure: kind, was, is, allowed: null })),
  ];
}

function listProblemRegressions(
  problems: readonly ProblemCost[] | undefined,
  tolerances: Tolerances,
): readonly Omit<MovedMetric, 'seed'>[] {
  // True if a tolerance on a related metric allows the new size. A metric without a tolerance never does, even at the
  // same maximum, because the problem can have grown in the other seeds.
  const isWithin = ({ kind, column, was, is }: ProblemCost): boolean =>
    (column ? listRelatedMetrics(column) : [kind === 'late' ? 'end_to_end_latency_max' : kind]).some(
      (metric) => {
        const [least = 0, most = 0] = computeAllowedRange(metric, was, tolerances) ?? [];
        return least < most && (is ?? Infinity) <= most;
      },
    );
  return (problems ?? [])
    .filter((each) => each.excuse === undefined && !isWithin(each))
    .map(({ kind, service, queue, was, is }) => ({
      figure: (service ?? queue) === undefined ? kind : `${kind} (${service ?? queue})`,
      was: was ?? 'no end',
      is: is ?? 'no end',
      allowed: null,
    }));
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
    : [COLUMN_METRICS[column] ?? column];
}
