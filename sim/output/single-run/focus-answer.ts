/** A run's answer opens with its worst problem, which the check may allow. That of a cell opens with what failed it. */
import type { RunAnswer } from '../../analysis/result/answer.ts';
import { type RunProblem, isBadEnding } from '../../analysis/result/problems.ts';
import type { ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import { stateAll } from '../words/headline.ts';
import { capitalise } from '../../text/phrases.ts';
import { findProblemColumn } from '../../analysis/result/problem-column.ts';
import { formatMainCause } from '../words/main-cause.ts';
import { findMainCause } from '../../analysis/diagnosis/main-cause.ts';
import { getHeadlineWords } from '../words/headline-kinds.ts';

export interface CellFocus {
  readonly column: ScorecardColumn;
  /** What the check says of the damage, for a run that has no sentence about it. */
  readonly damage: string;
  /** True if the check has found this failure itself, and no expectation of the run has. */
  readonly isBeyondExpect?: boolean | undefined;
  readonly cause?: string | undefined;
  readonly takesClientsDown: boolean;
}

/** The part of an answer that says what happened and why. */
type OpeningAndWhy = Omit<RunAnswer, 'do_this' | 'caveats'>;

export function focusOnFailure(ofRun: OpeningAndWhy, focus: CellFocus): OpeningAndWhy {
  const { column, isBeyondExpect, cause, takesClientsDown } = focus;
  const problem = findColumnProblem(ofRun, column);
  const answer = explainColumn(ofRun, column, problem);
  const { statements } = answer;
  if (problem !== undefined && problem.key === statements[0]?.problem && !isBeyondExpect) return answer;
  // The run's own sentence about a wait also covers the clients that went down with their zone.
  const effect = isBeyondExpect ? undefined : problem?.headline;
  const stated = statements.filter((each) => effect !== undefined && each.problem === problem?.key);
  const opening = stated.length > 0 ? stated : [{ text: effect?.sentence ?? `${focus.damage}.` }];
  // The check has found this cause itself, so the run's own answer lacks it.
  const hasOwnCause = isBeyondExpect === true && cause !== undefined;
  const { chain: _chain, ...withoutChain } = answer;
  return {
    ...(isBeyondExpect && takesClientsDown ? withoutChain : answer),
    ...(hasOwnCause && takesClientsDown && { problems: markExplained(answer.problems) }),
    ...stateAll([...opening, ...statements.filter((each) => !stated.includes(each))]),
    label:
      column === 'ends' && effect
        ? getHeadlineWords(effect.problem).label
        : capitalise(column.replace('_', ' ')),
    ...(hasOwnCause && { why: cause }),
  };
}

/** The first problem of the column that can be a headline. A bad ending stands for all that it holds up. */
function findColumnProblem({ problems }: OpeningAndWhy, column: ScorecardColumn): RunProblem | undefined {
  const stated = problems.filter(({ headline }) => headline !== undefined);
  const own = stated.find(({ kind }) => findProblemColumn(kind) === column);
  const isLasting = column === 'stuck' || column === 'not_recovered' || column === 'outage';
  return (
    own ?? (isLasting ? stated.find(({ kind, end }) => end === 'never' || isBadEnding(kind)) : undefined)
  );
}

function explainColumn(
  answer: OpeningAndWhy,
  column: ScorecardColumn,
  problem: RunProblem | undefined,
): OpeningAndWhy {
  const { chain: _chain, lead, ...rest } = answer;
  const cause = findMainCause(answer, column);
  if (!cause || cause.in_chain || (problem !== undefined && lead?.problem === problem.key)) return answer;
  return {
    ...rest,
    ...(problem && { lead: { problem: problem.key, summary: problem.headline!.problem, column } }),
    why: formatMainCause(answer, column),
    problems: markExplained(answer.problems, column, cause.kind),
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
