import type { WaitDivision } from '../../analysis/result/wait-parts.ts';
import { addFurtherWaits } from '../../analysis/problems/wait-problems.ts';
import type { FurtherWait } from '../../analysis/causes/chain/divided-waits.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { Answer } from '../../analysis/result/answer.ts';
import type { RunProblem } from '../../analysis/result/problems.ts';
import type { Headline, NoteSummary } from '../../analysis/result/result.ts';
import type { JobGroup } from '../../analysis/result/work.ts';
import { countUnbound } from '../../analysis/problems/evidence.ts';
import { listProblems } from '../../analysis/problems/list-problems.ts';
import type { FoundProblem } from '../../analysis/problems/problem.ts';
import type { DamageFacts } from '../../analysis/causes/chain/damage-parts.ts';
import { citeTimers } from '../../analysis/causes/chain/timers.ts';
import { addFactors } from './add-factors.ts';
import { type AnswerFacts, buildRunAnswer } from './answer-of-run.ts';
import { createHeadline } from './create-headline.ts';
import { type LeadExplanation, type LeadFacts, explainLead } from './explain-lead.ts';
import { explainProblemsOfRun } from './explain-problems.ts';
import { narrowToRow } from './explained-row.ts';
import { stateProblemsOfRun } from './problem-sentences.ts';
import { traceDamage } from './trace-damage.ts';
import { traceDelays } from './trace-delays.ts';
import type { DescribedProblem } from '../clauses/describe-chain.ts';

/** Takes a run from its facts to its answer: lists its problems, traces their causes, and words them. */

export type RunAnswerFacts = Omit<AnswerFacts & LeadFacts, 'headline' | 'sentences'> & {
  /** Traces the other waits of a service whose longest is divided. Only an answer needs that. */
  readonly findRecurrence?: (service: string) => RunProblem['recurrence'];
  readonly listFurtherWaits?: (service: string) => readonly FurtherWait<WaitDivision>[];
  /** Absent without the journal of the run, and then no problem has causes. */
  readonly records?: { readonly scenario: Scenario; readonly damage: DamageFacts } | undefined;
};

export interface AnsweredProblems {
  readonly problems: readonly FoundProblem[];
  readonly headline: Headline;
  readonly notes: readonly NoteSummary[];
  readonly answer: Answer;
}

/** `describeRun` adds what depends on the headline. */
export function answerProblems(
  given: Omit<RunAnswerFacts, 'notes' | 'caveats'>,
  describeRun: (headline: Headline, groups: readonly JobGroup[]) => Pick<AnswerFacts, 'notes' | 'caveats'>,
): AnsweredProblems {
  const problems = listProblems(given);
  const { stated: sentences, byProblem } = stateProblemsOfRun(problems, given);
  const headline = createHeadline(sentences, given.messages);
  const facts = { ...given, ...describeRun(headline, sentences[0]?.groups ?? []), headline, sentences };
  const opening = explainLead(problems, facts);
  const { chain, explanations } = traceCauses(problems, opening, facts);
  const explained = problems.map((found): RunProblem => {
    const { evidence: _evidence, ...problem } = found;
    const main = byProblem.get(found);
    const recurrence = problem.parts && given.findRecurrence?.(problem.service);
    return {
      ...problem,
      ...(recurrence && { recurrence }),
      ...(main && { headline: { kind: main.kind, sentence: main.sentence } }),
      ...(explanations.get(found) ?? { causes: [] }),
    };
  });
  return {
    problems,
    headline,
    notes: facts.notes,
    answer: {
      ...buildRunAnswer(facts, { ...opening, chain }),
      problems: addFurtherWaits(explained, given, given.listFurtherWaits ?? (() => [])),
    },
  };
}

/** The causes of each problem, and the chain with the settings that decided the damage. */
function traceCauses(
  problems: readonly FoundProblem[],
  { lead, chain }: LeadExplanation,
  facts: RunAnswerFacts & LeadFacts,
) {
  const { records, sentences } = facts;
  if (records === undefined) return { chain, explanations: new Map<FoundProblem, never>() };
  const { scenario, damage } = records;
  const subject = narrowToRow(lead, sentences, facts);
  const count = countUnbound(facts) || facts.scorecard.unroutable;

  const damages = traceDamage(problems, { chain, lead: subject }, damage, {
    count,
    state: facts.explainUnroutable,
  });
  const traceOutage = (): DescribedProblem | undefined => {
    const traced = facts.traceOutage();
    return traced && { ...traced, chain: traced.chain && citeTimers(traced.chain, problems) };
  };
  const delays = traceDelays(sentences, { chain, lead }, damage, facts.checked);
  return {
    chain: chain && citeTimers(addFactors(chain, subject, scenario, damage, damages), problems),
    explanations: explainProblemsOfRun(problems, { lead, chain, damages, delays, traceOutage }, damage),
  };
}
