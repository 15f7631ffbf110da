/** Reads the problems of a run by service, for each total of the search. */
import { type SummedKind, findSummedKind } from '../../analysis/result/problem-order.ts';
import { needsAttention, type RunProblem } from '../../analysis/result/problems.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import type { Unworded } from '../../analysis/result/unworded.ts';

/** The problems in this total that need a fix of their own. */
export function listOpenProblems(
  { diagnosis }: AnalysedResult,
  kind: SummedKind,
): readonly RunProblem<Unworded>[] {
  return diagnosis.problems.filter(
    (problem) => findSummedKind(problem.kind) === kind && needsAttention(problem),
  );
}

/** True if clients only wait for the downtime of a deployment. */
export function hasOnlyPlannedWaits(result: AnalysedResult): boolean {
  const waits = listOpenProblems(result, 'wait');
  return waits.length > 0 && waits.every(({ planned }) => planned);
}
