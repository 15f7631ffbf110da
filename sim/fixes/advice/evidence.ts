/** Compares the fix with the original over other seeds, fault lengths and nodes. */
import { findLongestWaitProblem } from '../../analysis/result/problem-column.ts';
import { isQuotable } from '../../analysis/result/skipped-steps.ts';
import { describeOwnRun } from '../../runs/fault-lengths.ts';
import type { FixCase } from '../search/fix-case.ts';
import type { ProblemLimit } from '../search/goals.ts';
import { type Steps, type Trial, joinSteps } from '../trials/trials.ts';
import { type FixContext, listPatchedMoves, recordRun } from './context.ts';
import type { FixEvidence } from '../found-fix.ts';

export interface PairedRuns {
  readonly each: FixCase;
  readonly before: Pick<Trial, 'scenario' | 'run'>;
  readonly after: Trial;
}

/** The cases whose two runs could be made and have settled. Cases with the same run count once. */
export function* compareCases({ fix }: FixContext, cases: readonly FixCase[]): Steps<readonly PairedRuns[]> {
  const { searcher } = fix;
  const fixed = yield* joinSteps(cases.map((each) => searcher.run(listPatchedMoves(fix), each)));
  const written = yield* joinSteps(cases.map((each) => each.run([])));
  const seen = new Set([searcher.trials.baseline.run]);
  return cases.flatMap((each, nth) => {
    const [before, after] = [written[nth], fixed[nth]];
    if (!before || !after || seen.has(before.run) || !isQuotable(after.run.result)) return [];
    seen.add(before.run);
    return { each, before, after };
  });
}

/** Records the other runs. Null if there are too few, or if the caller judges them itself. */
export function collectEvidence(context: FixContext, compared: readonly PairedRuns[]): FixEvidence | null {
  if (compared.length < 2 || compared.some(({ each }) => each.judge)) return null;
  const parksHealthy = compared.some(({ before }) => before.run.result.work.parked_healthy > 0);
  const runs = compared.map(({ each, before, after }) => ({
    fault: each.subject,
    fault_seconds: describeOwnRun(before.scenario).faultSeconds,
    ...(each.check === 'other_node' && ({ is_elsewhere: true } as const)),
    ...((each.traffic === 'light' || context.reduced) && ({ is_light: true } as const)),
    ...(backsOff(after) && ({ backs_off: true } as const)),
    before: recordRun(context, before),
    after: recordRun(context, after),
  }));
  return { runs, parksHealthy };
}

function backsOff({ run }: Trial): boolean {
  const { parts = [], end } = findLongestWaitProblem(run.result.diagnosis.problems) ?? {};
  return end === undefined && parts.length > 0 && parts.every(({ kind }) => kind === 'retry_delay');
}

/** True if `main`, the problem that the fix is for, comes back with the same fault or a longer one. */
export function* returnsWithFault(
  { fix }: FixContext,
  compared: readonly PairedRuns[],
  main: ProblemLimit | undefined,
): Steps<boolean> {
  if (main === undefined) return false;
  for (const { each } of compared) {
    const counts =
      each.check === 'same_fault' || (each.check === 'longer_fault' && main.kind !== 'partitioned');
    if (counts && (yield* fix.searcher.isLeft(listPatchedMoves(fix), main, each))) return true;
  }
  return false;
}
