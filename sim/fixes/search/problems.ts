/** Reads the problems of a run by service, in the measures of the search. */
import { type Measure, findProblemMeasure } from '../../analysis/result/problem-order.ts';
import { needsAttention, type RunProblem } from '../../analysis/result/problems.ts';
import type { RunResult } from '../../analysis/result/result.ts';

/** The problems of this measure that need a fix of their own. */
export function listOpenProblems({ answer }: RunResult, measure: Measure): readonly RunProblem[] {
  return (answer.problems ?? []).filter(
    (problem) => findProblemMeasure(problem.kind) === measure && needsAttention(problem),
  );
}

/** True if clients only wait for the downtime of a deployment. */
export function hasOnlyPlannedWaits(result: RunResult): boolean {
  const waits = listOpenProblems(result, 'outage');
  return waits.length > 0 && waits.every(({ planned }) => planned);
}
