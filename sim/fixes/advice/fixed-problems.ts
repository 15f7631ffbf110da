/** Measures how much of each problem in the user's run is left with the whole fix. */
import {
  doesDamage,
  measureProblem,
  needsAttention,
  type RunProblem,
} from '../../analysis/result/problems.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import { isQuotable } from '../../analysis/result/skipped-steps.ts';
import {
  compareProblems,
  listRemainingProblems,
  listGrownProblems,
} from '../../analysis/scorecard/compare-problems.ts';
import { type Edits, onlyContains } from '../edits/edit.ts';
import { DETECTED_OUTAGE_S, LONG_OUTAGE_S } from '../measures/run-metrics.ts';
import { omitWaivedTimeouts } from '../measures/waived-timeouts.ts';
import type { Trial } from '../trials/trials.ts';
import type { FixedProblems } from '../found-fix.ts';
import type { Unworded } from '../../analysis/result/unworded.ts';

/**
 * Compares the problems of the run as written with those after the fix. With `listsFixed`, the gains are also
 * stated as a whole, for a fix whose steps have no figures at the user's traffic.
 */
export function compareFixed(
  written: AnalysedResult,
  { scenario, run: { result: fixed } }: Pick<Trial, 'scenario' | 'run'>,
  patch: Edits,
  listsFixed: boolean,
): FixedProblems | null {
  const [before, after] = [written.diagnosis.problems, fixed.diagnosis.problems];
  if (!isQuotable(fixed)) return null;
  const gains = omitWaivedTimeouts(compareProblems(before, after).gains, scenario);
  const remaining = listRemainingProblems(before, after);
  const left = new Set(remaining.map(({ key }) => key));
  const fixedProblems = gains.filter(({ key }) => !left.has(key));
  const lead = before.find((problem) => problem.in_chain && needsAttention(problem));
  const unhelped = gains.some(({ key }) => key === lead?.key)
    ? undefined
    : remaining.find(({ key }) => key === lead?.key);
  const isQuick = (wait: RunProblem<Unworded>): boolean =>
    measureProblem(wait) < (gains.some(({ key }) => key === wait.key) ? DETECTED_OUTAGE_S : LONG_OUTAGE_S);
  // Quick failovers, planned downtime and messages that the fix parks on purpose are not open problems.
  const isOpen = (problem: RunProblem<Unworded>): boolean =>
    needsAttention(problem) &&
    doesDamage(problem.kind) &&
    !problem.planned &&
    (problem.kind !== 'wait' || problem.fails === true || !isQuick(problem)) &&
    (problem.kind !== 'parked' || !patch.some(onlyContains));
  return {
    remaining: [...fixedProblems, ...remaining],
    overall: { gains: listsFixed ? gains : [], costs: listGrownProblems(before, after) },
    open: after.filter(isOpen).map((problem) => ({
      problem,
      isExplained: before.some(
        (each) => needsAttention(each) && identifyCauses(each) === identifyCauses(problem),
      ),
    })),
    ...(unhelped && { unhelped }),
  };
}

function identifyCauses({ key, parts, causes, end }: RunProblem<Unworded>): string {
  const reasons = parts !== undefined && end === undefined ? parts : causes;
  return [key, ...reasons.map(({ kind }) => kind)].join();
}
