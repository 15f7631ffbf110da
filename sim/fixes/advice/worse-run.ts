/** Finds the other run of the user's fault that ends worst, and sizes its problems at the user's traffic. */
import { needsAttention, rankProblem, type RunProblem } from '../../analysis/result/problems.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import { isQuotable } from '../../analysis/result/skipped-steps.ts';
import { compareSeverity } from '../../analysis/scorecard/run-order.ts';
import { findWorseKind } from '../../analysis/scorecard/claims.ts';
import type { FixCase } from '../search/fix-case.ts';
import { joinSteps, type Steps, type Trial } from '../trials/trials.ts';
import { type FixContext, recordRun } from './context.ts';
import type { FoundWorseRun } from '../found-fix.ts';
import type { Unworded } from '../../analysis/result/unworded.ts';

export interface WorseCase {
  readonly each: FixCase;
  readonly found: FoundWorseRun;
}

/**
 * This many of the worst runs are repeated at the user's traffic. One is not enough, because more traffic can change
 * how a race ends.
 */
const REPEATED_MAX = 2;
const PROBLEMS_MAX = 2;

export function* findWorseCase(context: FixContext): Steps<WorseCase | undefined> {
  const { cases, searcher } = context.fix;
  const userResult = context.run.result;
  const all = [...new Set([...cases.varied, ...cases.others])].filter(({ check }) => check !== 'longer_run');
  const trials = yield* joinSteps(all.map((each) => each.run([])));
  const found = all
    .flatMap((each, nth) =>
      listWorseProblems(trials[nth]!, userResult).length > 0 ? { each, trial: trials[nth]! } : [],
    )
    .toSorted((a, b) => compareSeverity(b.trial.run.result.scorecard, a.trial.run.result.scorecard));
  const [worst] = found;
  if (worst === undefined) return undefined;
  const record = (each: FixCase, trial: Trial): WorseCase => ({
    each,
    found: {
      subject: each.subject,
      run: trial.run,
      record: recordRun(context, trial),
      isLight: hasLightTraffic(context, each),
      problems: listWorseProblems(trial, userResult),
    },
  });
  const rank = (trial: Trial | null): number => {
    const [first] = listWorseProblems(trial, userResult);
    return first === undefined ? Infinity : rankProblem(first);
  };
  for (const { each, trial } of found
    .filter((one) => rank(one.trial) <= rank(worst.trial))
    .slice(0, REPEATED_MAX)) {
    const full = chooseFullTraffic(context, each);
    const repeated = full === each ? trial : yield* full.run([]);
    if (rank(repeated) <= rank(worst.trial)) return record(full, repeated!);
    if (searcher.trials.countRunsLeft() === 0) break;
  }
  return record(worst.each, worst.trial);
}

/** Returns this case at the user's traffic, unless the budget has no room for its runs. */
export function chooseFullTraffic({ fix, reduced }: FixContext, each: FixCase): FixCase {
  const isAffordable = reduced === undefined && fix.searcher.trials.countRunsLeft() > FULL_RUNS_MIN;
  return (isAffordable && each.withFullTraffic) || each;
}

/**
 * More than this many runs must be left in the budget. A step needs one run before and one after it, and a longer fault
 * makes each cost more than the user's run.
 */
const FULL_RUNS_MIN = 4;

export function hasLightTraffic({ reduced }: FixContext, { traffic }: FixCase): boolean {
  return reduced !== undefined || traffic === 'light';
}

/** The problems of a worse kind than any that the user's run has. */
function listWorseProblems(trial: Trial | null, own: AnalysedResult): readonly RunProblem<Unworded>[] {
  if (trial === null) return [];
  const { result } = trial.run;
  if (!isQuotable(result) || findWorseKind(result.scorecard, own.scorecard) === undefined) return [];
  const ranks = own.diagnosis.problems.filter(needsAttention).map(rankProblem);
  return result.diagnosis.problems
    .filter((problem) => needsAttention(problem) && ranks.every((rank) => rankProblem(problem) < rank))
    .slice(0, PROBLEMS_MAX);
}
