/**
 * Turns a diagnosis to the problem that has failed a cell. A run may lead with a long wait that the cell allows, and fail
 * it by two duplicates. "Why" and the search for a fix are then about the duplicates.
 */
import { type RunProblem, isBadEnding, type ProblemCause } from '../result/problems.ts';
import type { ExplainedProblems } from '../result/diagnosis.ts';
import type { ScorecardColumn } from '../result/scorecard-columns.ts';
import { findProblemColumn } from '../result/problem-column.ts';
import { findMainCause } from './main-cause.ts';

export interface FailedColumn {
  readonly column: ScorecardColumn;
  /** True if the check has found this failure itself, and no expectation of the run has. */
  readonly isBeyondExpect?: boolean | undefined;
  /** Present if the check knows the cause. */
  readonly cause?: unknown;
  readonly takesClientsDown: boolean;
}

/** Without a failure, the diagnosis stays as it is. */
export function focusDiagnosis<Text, Explained extends ExplainedProblems<Text>>(
  ofRun: Explained & ExplainedProblems<Text>,
  failure: FailedColumn | undefined,
): Explained {
  if (failure === undefined) return ofRun;
  const { column, isBeyondExpect, cause, takesClientsDown } = failure;
  const focused = leadWithColumn<Text, Explained>(ofRun, column);
  if (!isBeyondExpect || !takesClientsDown) return focused;
  const { chain: _chain, ...withoutChain } = focused;
  const problems = cause === undefined ? undefined : focused.problems;
  return { ...withoutChain, ...(problems && { problems: markExplained(problems) }) } as Explained;
}

/** The main cause of the column, unless the chain already explains it. */
export function findUnexplainedCause<Text>(
  explained: ExplainedProblems<Text>,
  column: ScorecardColumn,
): ProblemCause<Text> | undefined {
  const cause = findMainCause(explained, column);
  const problem = findColumnProblem(explained, column);
  return cause?.in_chain || (problem !== undefined && explained.lead?.problem === problem.key)
    ? undefined
    : cause;
}

function leadWithColumn<Text, Explained extends ExplainedProblems<Text>>(
  explained: Explained,
  column: ScorecardColumn,
): Explained {
  const cause = findUnexplainedCause<Text>(explained, column);
  if (cause === undefined) return explained;
  const problem = findColumnProblem<Text>(explained, column);
  const { chain: _chain, lead: _lead, ...rest } = explained;
  return {
    ...rest,
    ...(problem && { lead: { problem: problem.key, summary: problem.headline!.problem, column } }),
    ...(explained.problems && { problems: markExplained(explained.problems, column, cause.kind) }),
    hazard: cause.hazard ?? '',
    rule: cause.rule ?? '',
  } as Explained;
}

/** The first problem of the column that can be a headline. A bad ending stands for all that it holds up. */
export function findColumnProblem<Text>(
  { problems = [] }: ExplainedProblems<Text>,
  column: ScorecardColumn,
): RunProblem<Text> | undefined {
  const stated = problems.filter(({ headline }) => headline !== undefined);
  const own = stated.find(({ kind }) => findProblemColumn(kind) === column);
  const isLasting = column === 'stuck' || column === 'not_recovered' || column === 'outage';
  return (
    own ?? (isLasting ? stated.find(({ kind, end }) => end === 'never' || isBadEnding(kind)) : undefined)
  );
}

/**
 * Sets `in_chain` on the problems of `column` that have this kind of cause, and clears it on all others. "Why" opens
 * with them, now that there is no chain. Without a column, none is marked.
 */
function markExplained<Text>(
  problems: readonly RunProblem<Text>[],
  column?: ScorecardColumn,
  causeKind?: string,
): readonly RunProblem<Text>[] {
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
