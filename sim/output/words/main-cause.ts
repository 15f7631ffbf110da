import type { Answer } from '../../analysis/result/answer.ts';
import type { Chain } from '../../analysis/result/chain.ts';
import { type ProblemCause, isBadEnding } from '../../analysis/result/problems.ts';
import type { Failure } from '../../analysis/result/result.ts';
import type { ScorecardColumn } from '../../analysis/result/scorecard-columns.ts';
import { findProblemColumn, findLongestWaitProblem } from '../../analysis/result/problem-column.ts';
import { findStatedLink } from '../../analysis/causes/chain/shorten.ts';
import {
  NO_LINKS,
  appendSettings,
  formatWhy,
  listKeyFaults,
  listShownSettings,
  listWhyLines,
} from './why-lines.ts';

/** The main cause of a column of the scorecard, for readers and searches that take one column at a time. */

type ExplainedAnswer = Pick<Answer, 'problems' | 'chain' | 'lead' | 'hazard' | 'rule'>;

/** That of the column's first problem, or of the longest wait. Undefined if no record shows one. */
export function findMainCause(answer: ExplainedAnswer, column: ScorecardColumn): ProblemCause | undefined {
  const { problems = [], chain, lead, hazard, rule } = answer;
  const own = problems.filter(({ kind }) => findProblemColumn(kind) === column);
  // An outage in which no client is left to wait is that of the bad ending.
  const problem =
    column === 'outage'
      ? (findLongestWaitProblem(own) ?? problems.find(({ kind }) => isBadEnding(kind)))
      : own[0];
  const [cause] = problem?.causes.filter(({ text }) => text !== '') ?? [];
  const isOfChain =
    column === (chain?.column ?? lead?.column)
      ? column !== 'outage' || problem?.in_chain !== undefined || !cause
      : problem?.in_chain === true && !cause;
  // Reruns correct the steps of the chain, so it knows better than the records of the problem.
  const ofChain = isOfChain && chain ? summariseChain(chain) : undefined;
  return ofChain ? { ...ofChain, hazard, rule: rule || ofChain.rule, in_chain: true } : cause;
}

/** The text of the cause that "Why" explains. */
export function findLeadCause(answer: ExplainedAnswer): string | undefined {
  const column = answer.chain?.column ?? answer.lead?.column;
  return column && findMainCause(answer, column)?.text;
}

/** The link with which a chain reaches the damage. */
export function summariseChain({ links }: Chain): ProblemCause | undefined {
  const link = findStatedLink(links);
  if (link === undefined) return undefined;
  const timers = listShownSettings(
    { ...link, settings: link.timers ?? [] },
    links.map((each) => ({ ...each, settings: each.timers ?? [] })),
  );
  const { kind, actor, text, rule } = link;
  return {
    kind,
    actor,
    text,
    rule,
    faults: listKeyFaults(links),
    settings: listShownSettings(link, links),
    ...(timers.length > 0 && { timers }),
  };
}

/** The same in sentences, for a reader who sees no "Why". */
export function formatMainCause(answer: ExplainedAnswer, column: ScorecardColumn): string {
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
export function addFailureCauses(failures: readonly Failure[], answer: Answer): readonly Failure[] {
  return failures.map((failure) => {
    const causes = (failure.columns ?? []).flatMap((column) => findMainCause(answer, column) ?? []);
    const texts = new Set(causes.filter(({ in_chain: isInChain }) => !isInChain).map(({ text }) => text));
    return texts.size > 0 ? { ...failure, cause: [...texts].join(' ') } : failure;
  });
}

/** For programs, which may show a failure without the answer: adds the causes that "Why" gives. */
export function completeFailureCauses(failures: readonly Failure[], answer: Answer): readonly Failure[] {
  return failures.map((failure) => {
    const explained = (failure.columns ?? []).filter((column) => findMainCause(answer, column) !== undefined);
    const texts = new Set(explained.map((column) => formatMainCause(answer, column)));
    return texts.size > 0 ? { ...failure, cause: [...texts].join(' ') } : failure;
  });
}
