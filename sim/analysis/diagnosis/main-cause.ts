/** The main cause of a column of the scorecard, for readers and searches that take one column at a time. */
import type { Chain, ChainLink } from '../result/chain.ts';
import { type ProblemCause, isBadEnding } from '../result/problems.ts';
import { findLongestWaitProblem, findProblemColumn } from '../result/problem-column.ts';
import { listKeyFaults, listShownSettings } from './shown-settings.ts';
import type { ExplainedProblems } from '../result/diagnosis.ts';
import type { ScorecardColumn } from '../result/scorecard-columns.ts';
import { findStatedLink } from '../causes/chain/shorten.ts';

/** That of the column's first problem, or of the longest wait. Undefined if no record shows one. */
export function findMainCause<Text>(
  explained: ExplainedProblems<Text>,
  column: ScorecardColumn,
): ProblemCause<Text> | undefined {
  const { problems = [], chain, lead, hazard, rule } = explained;
  const own = problems.filter(({ kind }) => findProblemColumn(kind) === column);
  // An outage in which no client is left to wait is that of the bad ending.
  const problem =
    column === 'outage'
      ? (findLongestWaitProblem(own) ?? problems.find(({ kind }) => isBadEnding(kind)))
      : own[0];
  const [cause] = problem?.causes.filter(({ text }) => Boolean(text)) ?? [];
  const isOfChain =
    column === (chain?.column ?? lead?.column)
      ? column !== 'outage' || problem?.in_chain !== undefined || !cause
      : problem?.in_chain === true && !cause;
  // Reruns correct the steps of the chain, so it knows better than the records of the problem.
  const ofChain = isOfChain && chain ? summariseChain(chain) : undefined;
  return ofChain ? { ...ofChain, hazard, rule: rule || ofChain.rule, in_chain: true } : cause;
}

/** The link with which a chain reaches the damage. */
export function summariseChain<Text>({
  links,
}: Chain<ChainLink<Text>, Text>): ProblemCause<Text> | undefined {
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
