/** Relates problems to the columns of the scorecard. */
import { type ProblemMetrics, isBadEnding } from './problems.ts';
import { type ScorecardColumn, getColumn } from './scorecard-columns.ts';
import { jobOutcomes } from './job-outcomes.ts';
import type { ProblemKind, SummedKind } from './problem-order.ts';

/** Returns the column of the scorecard that sums up a kind of problem. Some kinds, such as lateness, have none. */
export function findProblemColumn(kind: ProblemKind | SummedKind): ScorecardColumn | undefined {
  if (kind === 'expectations') return undefined;
  if (kind === 'not_recovered' || kind === 'unroutable' || kind === 'refused') return kind;
  if (isBadEnding(kind)) return 'ends';
  if (kind === 'wait') return 'outage';
  const outcome = jobOutcomes.find((each) => each === kind);
  return outcome && getColumn(outcome);
}

export function findLongestWaitProblem<Measured extends ProblemMetrics>(
  problems: readonly Measured[],
): Measured | undefined {
  return problems
    .filter(({ kind }) => kind === 'wait')
    .toSorted((a, b) => Number(b.end === 'never') - Number(a.end === 'never') || b.size - a.size)[0];
}
