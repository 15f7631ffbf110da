import { jobOutcomes } from '../../result/job-outcomes.ts';
import type { ProblemKind } from '../../result/problem-order.ts';
import { isBadEnding } from '../../result/problems.ts';
import { getColumn, type ScorecardColumn } from '../scorecard/scorecard.ts';

/** Returns the column of the scorecard that sums up a kind of problem. Some kinds, such as lateness, have none. */
export function findProblemColumn(kind: ProblemKind): ScorecardColumn | undefined {
  if (isBadEnding(kind)) return 'ends';
  if (kind === 'wait') return 'outage';
  if (kind === 'not_recovered' || kind === 'unroutable') return kind;
  const outcome = jobOutcomes.find((each) => each === kind);
  return outcome && getColumn(outcome);
}
