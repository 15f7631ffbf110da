/** The first statement of a run's answer is its headline. Released JSON joins all of them. */
import type { Answer, AnswerStatement } from '../result/answer.ts';

/** The fields of an answer that say what happened. */
export function stateAll(
  statements: readonly AnswerStatement[],
): Pick<Answer, 'what_happened' | 'in_short' | 'statements'> {
  const text = statements.map((statement) => statement.text).join(' ');
  return { what_happened: text, in_short: text, statements };
}
