/** Words the main cause of a column of the scorecard, for readers that take one column at a time. */
import type { Failure } from '../../analysis/result/result.ts';
import type { ScorecardColumn } from '../../analysis/result/scorecard-columns.ts';
import { NO_LINKS, appendSettings, formatWhy, listWhyLines } from './why-lines.ts';
import type { ExplainedProblems } from '../../analysis/result/diagnosis.ts';
import { findMainCause } from '../../analysis/diagnosis/main-cause.ts';

/** The text of the cause that "Why" explains. */
export function findLeadCause(answer: ExplainedProblems<string>): string | undefined {
  const column = answer.chain?.column ?? answer.lead?.column;
  return column && findMainCause(answer, column)?.text;
}

/** The main cause of a column in sentences, for a reader who sees no "Why". */
export function formatMainCause(answer: ExplainedProblems<string>, column: ScorecardColumn): string {
  const { chain, lead } = answer;
  const cause = findMainCause(answer, column);
  if (cause === undefined) return chain?.attribution && lead?.column === column ? formatWhy(chain) : NO_LINKS;
  const lines =
    cause.in_chain && chain
      ? listWhyLines(chain)
      : [...cause.faults, { text: appendSettings(cause, cause.settings) }];
  return lines.map(({ text }) => text).join(' ');
}

/** A check often fails in several columns at once, and "Why" begins with only one of them. */
export function addFailureCauses(
  failures: readonly Failure[],
  answer: ExplainedProblems<string>,
): readonly Failure[] {
  return failures.map((failure) => {
    const causes = (failure.columns ?? []).flatMap((column) => findMainCause(answer, column) ?? []);
    const texts = new Set(causes.filter(({ in_chain: isInChain }) => !isInChain).map(({ text }) => text));
    return texts.size > 0 ? { ...failure, cause: [...texts].join(' ') } : failure;
  });
}

/** For programs, which may show a failure without the answer: adds the causes that "Why" gives. */
export function completeFailureCauses(
  failures: readonly Failure[],
  answer: ExplainedProblems<string>,
): readonly Failure[] {
  return failures.map((failure) => {
    const explained = (failure.columns ?? []).filter((column) => findMainCause(answer, column) !== undefined);
    const texts = new Set(explained.map((column) => formatMainCause(answer, column)));
    return texts.size > 0 ? { ...failure, cause: [...texts].join(' ') } : failure;
  });
}
