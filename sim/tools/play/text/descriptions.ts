/** Short texts that distinguish scenarios, and the cells of a matrix. */
import { parse } from 'yaml';
import { idPattern } from '../../../catalog/rules/registry.ts';
import { type Html, html } from '../../../../reports/page/markup.ts';
import type { FieldValue } from '../../../scenario/model.ts';

const HAZARD = new RegExp(`^${idPattern}\\.\\s+`);

/** A description without the name of its hazard, such as `HAZ-22.` at the beginning of gallery descriptions. */
export function stripHazardId(description: string): string {
  return description.replace(HAZARD, '');
}

/** Parses only this key, since whole files take too long for hundreds of scenarios. Empty if it has no text. */
export function readTopValue(text: string, key: 'name' | 'description'): string {
  const [block = ''] = new RegExp(`^${key}:.*(?:\\n(?:[ \\t]+.*)?)*`, 'm').exec(text) ?? [];
  try {
    const value = (parse(block, { schema: 'failsafe' }) as Readonly<Record<string, unknown>> | null)?.[key];
    return typeof value === 'string' ? value : '';
  } catch {
    return '';
  }
}

/** Sets what stands between backticks in code type. */
export function renderDescription(text: string): Html {
  return html`${text.split(/`([^`]*)`/).map((part, nth) => (nth % 2 === 0 ? part : html`<code>${part}</code>`))}`;
}

/** A text as searches compare it: in lower case, and with `HAZ-08` as `haz-8`. */
export function toSearchText(text: string): string {
  return text.toLowerCase().replaceAll(/(?<=-)0+(?=\d)/g, '');
}

type Cell = { readonly [path: string]: FieldValue };

/** For each cell of a matrix, the values that distinguish it from the other cells: `for 30s, autoheal`. */
export function describeCells(cells: readonly Cell[]): readonly string[] {
  const axes = Object.keys(cells[0] ?? {}).map((axis) =>
    describeAxis(
      axis,
      cells.map((cell) => cell[axis]!),
    ),
  );
  return cells.map((_, nth) => axes.flatMap((words) => words[nth]!).join(', ') || `cell ${nth + 1}`);
}

/** The words for each value of an axis. What a value lacks is only named if it has nothing of its own. */
function describeAxis(axis: string, values: readonly FieldValue[]): readonly (readonly string[])[] {
  const leaves = values.map((value) => new Map(listLeaves(axis, value)));
  const paths = new Set(leaves.flatMap((each) => [...each.keys()]));
  const differing = [...paths].filter((path) => new Set(leaves.map((each) => each.get(path))).size > 1);
  return leaves.map((each) => {
    const own = [...each].filter(([path]) => differing.includes(path));
    if (own.length === 0) return differing.slice(0, 1).map((path) => `without ${readLastKey(path)}`);
    // A word such as `autoheal` needs no more. A number, and a part of a larger value, gets the name of its key.
    return own.map(([path, text]) =>
      path === axis && /^(?!true$|false$)[a-z]/i.test(text) ? text : `${readLastKey(path)} ${text}`,
    );
  });
}

/** The single values in a value, with their paths. A list of names counts as one value. */
function listLeaves(path: string, value: FieldValue): readonly (readonly [path: string, text: string])[] {
  if (typeof value !== 'object' || value === null) return [[path, String(value)]];
  if (Array.isArray(value) && value.every((item) => typeof item !== 'object'))
    return [[path, value.join(' and ')]];
  return Object.entries(value).flatMap(([key, inner]) => listLeaves(`${path}.${key}`, inner as FieldValue));
}

function readLastKey(path: string): string {
  return path.split('.').findLast((part) => !/^\d+$/.test(part)) ?? path;
}
