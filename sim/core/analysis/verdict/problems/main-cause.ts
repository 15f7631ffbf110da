import type { Answer } from '../../result/answer.ts';
import type { Chain } from '../../result/chain.ts';
import type { CheckedExpectation } from '../../result/checked-expectation.ts';
import type { ProblemCause, ProblemMetrics } from '../../result/problems.ts';
import type { Failure } from '../../result/result.ts';
import type { ScorecardColumn } from '../../result/scorecard-columns.ts';
import { findProblemColumn } from './problem-column.ts';
import { findStatedLink } from '../../why/chain/shorten.ts';
import {
  NO_LINKS,
  appendSettings,
  formatWhy,
  listKeyFaults,
  listShownSettings,
  listWhyLines,
} from '../../../output/words/why-lines.ts';

/** The main cause of a column of the scorecard, for readers and searches that take one column at a time. */

type ExplainedAnswer = Pick<Answer, 'problems' | 'chain' | 'lead' | 'hazard' | 'rule'>;

/** That of the column's first problem, or of the longest wait. Undefined if no record shows one. */
export function findMainCause(answer: ExplainedAnswer, column: ScorecardColumn): ProblemCause | undefined {
  const { problems = [], chain, lead, hazard, rule } = answer;
  const own = problems.filter(({ kind }) => findProblemColumn(kind) === column);
  const problem = column === 'outage' ? findLongestWaitProblem(own) : own[0];
  const [cause] = problem?.causes.filter(({ text }) => text !== '') ?? [];
  const isOfChain =
    column === (chain?.column ?? lead?.column)
      ? column !== 'outage' || problem?.in_chain !== undefined || !cause
      : problem?.in_chain === true && !cause;
  // Reruns correct the steps of the chain, so it knows better than the records of the problem.
  const ofChain = isOfChain && chain ? summariseChain(chain) : undefined;
  return ofChain ? { ...ofChain, hazard, rule: rule || ofChain.rule, in_chain: true } : cause;
}

export function findLongestWaitProblem<Measured extends ProblemMetrics>(
  problems: readonly Measured[],
): Measured | undefined {
  return problems
    .filter(({ kind }) => kind === 'wait')
    .toSorted((a, b) => Number(b.end === 'never') - Number(a.end === 'never') || b.size - a.size)[0];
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

/** A strict check often fails in several columns at once, and "Why" begins with only one of them. */
export function addFailureCauses(
  failures: readonly Failure[],
  checked: readonly CheckedExpectation[],
  answer: Answer,
): readonly Failure[] {
  return failures.map((failure) => {
    const { column } =
      checked.find(({ expected, path }) => expected === failure.expected && path.at(-1) !== 'guarantee') ??
      {};
    const cause = column && findMainCause(answer, column);
    return cause && !cause.in_chain ? { ...failure, cause: cause.text } : failure;
  });
}
