/** Reads the problems of a run by service, for each total of the search. */
import { type SummedKind, findSummedKind } from '../../analysis/result/problem-order.ts';
import { needsAttention, type RunProblem } from '../../analysis/result/problems.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import type { Unworded } from '../../analysis/result/unworded.ts';
import type { TriedRun } from '../trials/trials.ts';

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

/** Equal for two runs in which this kind of damage has the same recorded causes. */
export function identifyCauses({ problems }: TriedRun, kind: SummedKind): string {
  const own = problems.filter((problem) => findSummedKind(problem.kind) === kind);
  const causes = own.flatMap(({ evidence }) => [
    ...evidence.causes.map((cause) => `${cause.kind} ${cause.hazard}`),
    ...evidence.waitCauses.map((cause) => `${cause.kind} ${cause.reasonKind} ${cause.hazard}`),
  ]);
  return [...new Set(causes)].toSorted().join();
}
