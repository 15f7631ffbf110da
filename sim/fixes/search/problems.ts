/** Reads the problems of a run by service, for each total of the search. */
import { type SummedKind, findSummedKind } from '../../analysis/result/problem-order.ts';
import { needsAttention, type RunProblem } from '../../analysis/result/problems.ts';
import type { RunResult } from '../../analysis/result/result.ts';

/** The problems in this total that need a fix of their own. */
export function listOpenProblems({ answer }: RunResult, kind: SummedKind): readonly RunProblem[] {
  return (answer.problems ?? []).filter(
    (problem) => findSummedKind(problem.kind) === kind && needsAttention(problem),
  );
}

/** True if clients only wait for the downtime of a deployment. */
export function hasOnlyPlannedWaits(result: RunResult): boolean {
  const waits = listOpenProblems(result, 'wait');
  return waits.length > 0 && waits.every(({ planned }) => planned);
}
