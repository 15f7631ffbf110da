/**
 * Finds out whether messages that were acknowledged too early would have been lost anyway. Their cause stays the one
 * in their records. A rerun with manual acknowledgements only adds a second one, such as autoheal.
 */
import type { AnalysedResult } from '../analysis/result/result.ts';
import type { ProblemCause, RunProblem, SecondCause } from '../analysis/result/problems.ts';
import type { Unworded } from '../analysis/result/unworded.ts';
import type { AnalysedRounds } from './analysed-rounds.ts';
import { CLEAR_SHARE, type Reruns } from './reruns.ts';

type FoundCause = ProblemCause<Unworded>;

export function* findSecondCauses(
  result: AnalysedResult,
  reruns: Reruns,
): AnalysedRounds<ReadonlyMap<FoundCause, SecondCause>> {
  const found = new Map<FoundCause, SecondCause>();
  for (const problem of result.diagnosis.problems.filter(({ kind }) => kind === 'lost')) {
    const cause = problem.causes.find(({ kind }) => kind === 'found_auto_acked');
    if (cause === undefined) continue;
    const rerun = yield* reruns.run({ without: [], seed: result.seed, hasManualAcks: true });
    const after = rerun?.diagnosis.problems.find(({ key }) => key === problem.key);
    const hazard = after && findSuccessor(cause, problem, after);
    if (hazard) found.set(cause, { hazard, lost: countLost(after, hazard) });
  }
  return found;
}

/** The hazard that takes most of the messages of `cause` in the rerun, on top of those that it took before. */
function findSuccessor(
  cause: FoundCause,
  before: RunProblem<Unworded>,
  after: RunProblem<Unworded>,
): string | undefined {
  const least = CLEAR_SHARE * (cause.count ?? before.size);
  return after.causes
    .map(({ hazard }) => hazard)
    .filter((hazard) => hazard !== cause.hazard && hazard !== 'unexplained')
    .find((hazard) => countLost(after, hazard) - countLost(before, hazard) >= least);
}

function countLost({ causes }: RunProblem<Unworded>, hazard: string | undefined): number {
  return causes.reduce((sum, each) => sum + (each.hazard === hazard ? (each.count ?? 0) : 0), 0);
}
