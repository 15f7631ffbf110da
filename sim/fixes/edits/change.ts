/**
 * Represents and formats changes of a scenario, which are written like arguments of `--set`. In a cell of a matrix, the
 * cell's values are set last, so a change of one of them is made in the cell.
 */
import { formatFlowValue } from '../../scenario/text/flow-text.ts';
import type { FieldValue, Scenario } from '../../scenario/model.ts';
import type { Override } from '../../scenario/settings/overrides.ts';
import { ScenarioError } from '../../scenario/problem.ts';
import { UNSET } from '../../scenario/settings/setting.ts';

export interface Change {
  readonly path: string;
  readonly value: FieldValue;
}

/** Settings with which a scenario is read again. */
export interface RereadOptions {
  readonly overrides: readonly Override[];
  /** Values of the matrix cell; `{}` without a matrix. */
  readonly matrix: { readonly [path: string]: FieldValue };
}

/** The settings that read the scenario with these changes. */
export function toRereadOptions({ source, matrix }: Scenario, changes: readonly Change[]): RereadOptions {
  const cell: Record<string, FieldValue> = { ...matrix };
  const overrides: Override[] = [...(source.overrides ?? [])];
  for (const { path: written, value } of changes) {
    const path = findTypeAxis(written, cell) ?? written;
    const axis = Object.keys(cell).find((each) => path === each || path.startsWith(`${each}.`));
    if (axis === undefined) overrides.push([path, formatValue(value)]);
    else cell[axis] = setInValue(cell[axis] ?? null, path.slice(axis.length + 1), value);
  }
  return { overrides, matrix: cell };
}

/** Finds the axis that varies a queue's `type`. It would undo a change of `x-queue-type`, so it gets that change. */
function findTypeAxis(path: string, cell: RereadOptions['matrix']): string | undefined {
  const argument = '.arguments.x-queue-type';
  const axis = `${path.slice(0, -argument.length)}.type`;
  return path.endsWith(argument) && axis in cell ? axis : undefined;
}

/** Turns the options into `--set` arguments. The cell becomes a matrix with one value for each axis. */
export function toOverrides({ overrides, matrix }: RereadOptions): readonly Override[] {
  const isAxis = (path: string): boolean => Object.keys(matrix).some((axis) => path === `matrix.${axis}`);
  return [
    ...overrides.filter(([path]) => !isAxis(path)),
    ...Object.entries(matrix).map(([path, value]): Override => [`matrix.${path}`, JSON.stringify([value])]),
  ];
}

/** The change as a person would write it after `--set`: `path=value`. */
export function formatChange({ path, value }: Change): string {
  return `${path}=${formatValue(value)}`;
}

export function formatValue(value: FieldValue): string {
  return value === UNSET ? UNSET : formatFlowValue(value);
}

/** The result of `make`, or null if a scenario that it reads or runs is not valid. */
export function tryIfValid<Result>(make: () => Result): Result | null {
  try {
    return make();
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
}

function setInValue(whole: FieldValue, rest: string, value: FieldValue): FieldValue {
  if (rest === '') return value;
  const map = typeof whole === 'object' && whole !== null && !Array.isArray(whole) ? whole : {};
  const key = Object.keys(map).find((each) => rest === each || rest.startsWith(`${each}.`));
  const step = key ?? rest.split('.')[0]!;
  if (value === UNSET && step === rest)
    return Object.fromEntries(Object.entries(map).filter(([each]) => each !== step));
  const inner = (map as { readonly [key: string]: FieldValue })[step] ?? null;
  return { ...map, [step]: setInValue(inner, rest.slice(step.length + 1), value) };
}
