/** A run's answer opens with its worst problem, which the check may allow. That of a cell opens with what failed it. */
import type { Answer } from '../../analysis/result/answer.ts';
import { type RunProblem, isBadEnding } from '../../analysis/result/problems.ts';
import type { ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import { stateAll } from '../../output/words/headline.ts';
import { capitalise } from '../../output/words/phrases.ts';
import type { ScenarioRun } from '../../runs/engine-types.ts';
import type { AddedFault } from '../../faults/selections/survives.ts';
import { takesClientsDown } from './failover.ts';
import { describeCellDamage } from './failures.ts';
import type { CellFailure } from './judge-cell.ts';
import { getHeadlineLabel } from '../../output/words/headline-labels.ts';
import { findProblemColumn } from '../../analysis/result/problem-column.ts';
import { findMainCause, formatMainCause } from '../../output/words/main-cause.ts';

export function focusAnswer(
  { result }: ScenarioRun,
  added: AddedFault,
  failure: CellFailure | undefined,
): Answer {
  // The run itself leads with the damage that has broken the limit of a workload.
  if (!failure?.column || failure.service) return result.answer;
  const { column, isBeyondExpect, cause } = failure;
  const problem = findColumnProblem(result.answer, column);
  const answer = explainColumn(result.answer, column, problem);
  const { statements = [] } = answer;
  if (problem !== undefined && problem.key === statements[0]?.problem && !isBeyondExpect) return answer;
  // The run's own sentence about a wait also covers the clients that went down with their zone.
  const effect = isBeyondExpect ? undefined : problem?.headline;
  const stated = statements.filter((each) => effect !== undefined && each.problem === problem?.key);
  const opening =
    stated.length > 0 ? stated : [{ text: effect?.sentence ?? `${describeCellDamage(added, failure)}.` }];
  // The check has found this cause itself, so the run's own answer lacks it.
  const hasOwnCause = isBeyondExpect === true && cause !== undefined;
  const { chain: _chain, ...withoutChain } = answer;
  return {
    ...(isBeyondExpect && takesClientsDown(added) ? withoutChain : answer),
    ...(hasOwnCause &&
      takesClientsDown(added) &&
      answer.problems && { problems: markExplained(answer.problems) }),
    ...stateAll([...opening, ...statements.filter((each) => !stated.includes(each))]),
    label: column === 'ends' && effect ? getHeadlineLabel(effect.kind) : capitalise(column.replace('_', ' ')),
    ...(hasOwnCause && { why: cause }),
  };
}

/** The first problem of the column that can be a headline. A bad ending stands for all that it holds up. */
function findColumnProblem({ problems = [] }: Answer, column: ScorecardColumn): RunProblem | undefined {
  const stated = problems.filter(({ headline }) => headline !== undefined);
  const own = stated.find(({ kind }) => findProblemColumn(kind) === column);
  const isLasting = column === 'stuck' || column === 'not_recovered' || column === 'outage';
  return (
    own ?? (isLasting ? stated.find(({ kind, end }) => end === 'never' || isBadEnding(kind)) : undefined)
  );
}

function explainColumn(answer: Answer, column: ScorecardColumn, problem: RunProblem | undefined): Answer {
  const { chain: _chain, lead, ...rest } = answer;
  const cause = findMainCause(answer, column);
  if (!cause || cause.in_chain || (problem !== undefined && lead?.problem === problem.key)) return answer;
  return {
    ...rest,
    ...(problem && { lead: { problem: problem.key, kind: problem.headline!.kind, column } }),
    why: formatMainCause(answer, column),
    ...(answer.problems && { problems: markExplained(answer.problems, column, cause.kind) }),
    hazard: cause.hazard ?? '',
    rule: cause.rule ?? '',
  };
}

/**
 * Sets `in_chain` on the problems of `column` that have this kind of cause, and clears it on all others. "Why" opens
 * with them, now that the answer has no chain. Without a column, none is marked.
 */
function markExplained(
  problems: readonly RunProblem[],
  column?: ScorecardColumn,
  causeKind?: string,
): readonly RunProblem[] {
  const ofColumn = problems.filter(({ kind }) => column !== undefined && findProblemColumn(kind) === column);
  // For an outage only the longest wait is marked, because the column's cause explains no other.
  const candidates = new Set(column === 'outage' ? ofColumn.slice(0, 1) : ofColumn);
  return problems.map((whole) => {
    const { in_chain: _inChain, ...problem } = whole;
    const causes = problem.causes.map(({ in_chain: _ofCause, ...cause }) =>
      candidates.has(whole) && cause.kind === causeKind ? { ...cause, in_chain: true as const } : cause,
    );
    const isExplained =
      candidates.has(whole) && (column === 'outage' || causes.some((each) => 'in_chain' in each));
    return { ...problem, ...(isExplained && { in_chain: true }), causes };
  });
}
