/** Names for the configurations of a sweep: what distinguishes each one, such as `autoheal`. */
import path from 'node:path';
import type { SweepCell } from '../../analysis/sweep/sweep.ts';
import { nameConfigurations } from '../../output/words/configuration-names.ts';
import { formatCellValues } from '../../runner/plan.ts';
import type { SeedSet } from './seed-set.ts';

/** The name of the file if there are several files, and what distinguishes a configuration from others of its file. */
export function setNames(sets: readonly SeedSet[]): readonly string[] {
  const files = new Set(sets.map(({ plan }) => plan.file));
  return sets.map((set) => {
    const file = path.basename(set.plan.file);
    const ofFile = sets.filter(({ plan }) => plan.file === set.plan.file);
    if (ofFile.length === 1) return file;
    const name = nameConfigurations(ofFile.map(({ plan }) => formatCellValues(plan.scenario.matrix)))[
      ofFile.indexOf(set)
    ]!;
    return files.size === 1 ? name : `${file}, ${name}`;
  });
}

/** Like `setNames`, but each value comes with its key, for places without a table header: `chaos.0.for=7s`. */
export function listKeyedSetNames(sets: readonly SeedSet[]): readonly string[] {
  const areSeveral = new Set(sets.map(({ plan }) => plan.file)).size > 1;
  return sets.map((set) => {
    const ofFile = sets.filter(({ plan }) => plan.file === set.plan.file);
    const cells = ofFile.map(({ plan }) => formatCellValues(plan.scenario.matrix));
    const settings = Object.entries(set.plan.scenario.matrix).flatMap(([key, value]) => {
      const column = cells.map((cell) => cell[key] ?? null);
      if (new Set(column).size === 1) return [];
      if (typeof value !== 'object' || value === null) return `${key}=${String(value)}`;
      // A list or a map is too long to print, so it is named by what distinguishes it.
      const distinct = [...new Set(column)];
      const names = nameConfigurations(distinct.map((each) => ({ [key]: each })));
      return `${key}: ${names[distinct.indexOf(column[ofFile.indexOf(set)]!)]!}`;
    });
    const file = areSeveral || settings.length === 0 ? [path.basename(set.plan.file)] : [];
    return [...file, ...settings].join(', ');
  });
}

/** The values of a configuration. If there are several files, the name of the file is a value, too. */
export function listValues({ plan }: SeedSet, sets: readonly SeedSet[]): SweepCell['values'] {
  const areSeveral = new Set(sets.map((set) => set.plan.file)).size > 1;
  return { ...(areSeveral && { file: path.basename(plan.file) }), ...formatCellValues(plan.scenario.matrix) };
}

/** Shorter names for a matrix of several axes, if its values speak for themselves: `autoheal, 60s`. */
export function labelConfigurations(cells: readonly SweepCell[]): readonly string[] {
  const axes = Object.keys(cells[0]!.values).filter(
    (axis) => new Set(cells.map(({ values }) => values[axis])).size > 1,
  );
  const count = (pattern: RegExp): number =>
    axes.filter((axis) =>
      cells.every(({ values }) => typeof values[axis] === 'string' && pattern.test(values[axis])),
    ).length;
  const [words, amounts] = [count(/^[a-z][\w-]*$/i), count(/^\d[\w./]*$/)];
  const isPlain = words > 0 && amounts <= 1 && words + amounts === axes.length && axes.length > 1;
  return cells.map(({ name, values }) => (isPlain ? axes.map((axis) => values[axis]).join(', ') : name));
}
