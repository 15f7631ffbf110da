/** Words the statements of the analysis by a table with a row for each kind. */
import type { Statement } from '../../analysis/result/statement.ts';

export type StatementTexts<Subjects extends Record<keyof Subjects, readonly unknown[]>> = {
  readonly [Kind in keyof Subjects]: (...subjects: Subjects[Kind]) => string;
};

export function createDescriber<Subjects extends Record<keyof Subjects, readonly unknown[]>>(
  texts: StatementTexts<Subjects>,
) {
  return <Kind extends keyof Subjects>({ kind, subjects }: Statement<Subjects, Kind>): string =>
    texts[kind](...subjects);
}
