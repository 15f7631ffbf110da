/** Names the cases of a matrix that also varies faults or load. Each case compares the same configurations. */
import type { Recommendation, SweepCell } from '../../analysis/sweep/sweep.ts';
import { isStructured, nameConfigurations } from '../words/configuration-names.ts';
import { list } from '../../text/phrases.ts';

/** `chaos.0.for = 9s`, `partition mq1 for 30s`. Empty if the matrix varies only what an operator can choose. */
export function nameCase({ given }: Recommendation, all: readonly Recommendation[]): string {
  return list(
    Object.entries(given).map(([path, value]) => {
      if (!isStructured(value)) return `${path} = ${String(value)}`;
      const values = [...new Set(all.map((each) => each.given[path] ?? null))];
      return nameConfigurations(values.map((each) => ({ [path]: each })))[values.indexOf(value)]!;
    }),
  );
}

/** `With chaos.0.for = 9s: `, or empty. */
export function describeCircumstances(choice: Recommendation, all: readonly Recommendation[]): string {
  const name = nameCase(choice, all);
  return name === '' ? '' : `With ${name}: `;
}

/** Returns all cells, with those of this case renamed by only what distinguishes them from each other. */
export function nameWithinCase(
  cells: readonly SweepCell[],
  { compared, given }: Recommendation,
): readonly SweepCell[] {
  if (Object.keys(given).length === 0) return cells;
  const names = nameConfigurations(compared.map((nth) => cells[nth]!.values));
  return cells.map((cell, nth) =>
    compared.includes(nth) ? { ...cell, name: names[compared.indexOf(nth)]! } : cell,
  );
}
