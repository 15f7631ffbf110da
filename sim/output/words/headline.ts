/** The first statement of a run's answer is its headline. */
import type { RunAnswer, AnswerStatement } from '../../analysis/result/answer.ts';

/** The fields of an answer that say what happened. */
export function stateAll(statements: readonly AnswerStatement[]): Pick<RunAnswer, 'sentence' | 'statements'> {
  return { sentence: statements.map(({ text }) => text).join(' '), statements };
}
