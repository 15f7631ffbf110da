import type { RunAnswer } from '../../sim/analysis/result/answer.ts';
import type { ProblemKind } from '../../sim/analysis/result/problem-order.ts';
import type { ProblemCause, RunProblem } from '../../sim/analysis/result/problems.ts';

type PlacedCause = ProblemCause & { readonly outcome: ProblemKind; readonly service: string };

/** The causes of all problems, or of those of one kind. */
export function listCauses(
  { problems }: Pick<RunAnswer, 'problems'>,
  only?: ProblemKind,
): readonly PlacedCause[] {
  return problems
    .filter(({ kind }) => only === undefined || kind === only)
    .flatMap(({ kind, service, causes }) => causes.map((cause) => ({ ...cause, outcome: kind, service })));
}

/** What a headline could say about the problems, in their order. */
export function listHeadlines({
  problems,
}: Pick<RunAnswer, 'problems'>): readonly NonNullable<RunProblem['headline']>[] {
  return [
    ...new Map(
      problems.flatMap(({ headline }) => (headline ? [[headline.sentence, headline]] : [])),
    ).values(),
  ];
}
