/** Puts the sentences of a run where its diagnosis has only their indexes. `texts` are those of its narration. */
import type { Attribution, Chain } from '../../analysis/result/chain.ts';
import type { ProblemCause, ProblemMetrics, RunProblem } from '../../analysis/result/problems.ts';
import type { ExplainedProblems, FoundChain, RunDiagnosis } from '../../analysis/result/diagnosis.ts';
import type { Unworded } from '../../analysis/result/unworded.ts';

/** Empty if there is nothing to say. */
export function findText(texts: readonly string[], place: Unworded): string {
  return place === null ? '' : texts[place.statement]!;
}

export function fillInText<Part extends { readonly text: Unworded }>(
  texts: readonly string[],
  part: Part,
): Omit<Part, 'text'> & { readonly text: string } {
  return { ...part, text: findText(texts, part.text) };
}

export function fillInDiagnosis(
  texts: readonly string[],
  { problems, lead, chain, hazard, rule }: RunDiagnosis,
): ExplainedProblems<string> {
  return {
    problems: problems.map((problem) => fillInProblem(texts, problem)),
    ...(lead && { lead }),
    ...(chain && { chain: fillInChain(texts, chain) }),
    hazard,
    rule,
  };
}

export function fillInChain(texts: readonly string[], { attribution, factors, ...chain }: FoundChain): Chain {
  return {
    ...chain,
    links: chain.links.map((link) => fillInText(texts, link)),
    ...(attribution && { attribution: fillInAttribution(texts, attribution) }),
    ...(factors && { factors: factors.map((factor) => fillInText(texts, factor)) }),
  };
}

function fillInAttribution(
  texts: readonly string[],
  { example, ...attribution }: Attribution<Unworded>,
): Attribution {
  return { ...attribution, ...(example && { example: findText(texts, example) }) };
}

export function fillInProblem(texts: readonly string[], problem: RunProblem<Unworded>): RunProblem {
  const { parts, headline, causes } = problem;
  // The fields keep their places, which are those of the JSON.
  const measured: ProblemMetrics = problem;
  return {
    ...measured,
    ...(parts && {
      parts: parts.map(({ fault, ...part }) => ({
        ...fillInText(texts, part),
        ...(fault && { fault: fillInText(texts, fault) }),
      })),
    }),
    ...(headline && { headline: { ...headline, sentence: findText(texts, headline.sentence) } }),
    causes: causes.map((cause) => fillInCause(texts, cause)),
  };
}

function fillInCause(
  texts: readonly string[],
  { decided_by: decider, ...cause }: ProblemCause<Unworded>,
): ProblemCause {
  return {
    ...fillInText(texts, cause),
    ...(decider && { decided_by: fillInText(texts, decider) }),
    faults: cause.faults.map((fault) => fillInText(texts, fault)),
  };
}
