/** Short texts that distinguish scenarios, and the cells of a matrix. */
import { parse } from 'yaml';
import { idPattern } from '../../../../core/public/results.ts';
import type { FieldValue } from '../../../../core/public/scenario.ts';

const HAZARD = new RegExp(`^${idPattern}\\.\\s+`);

/** A description without the name of its hazard, such as `HAZ-22.` at the beginning of gallery descriptions. */
export function stripHazardId(description: string): string {
  return description.replace(HAZARD, '');
}

/** Parses only the description, since whole files take too long for hundreds of scenarios. */
export function readDescription(text: string): string {
  const [block = ''] = /^description:.*(?:\n(?:[ \t]+.*)?)*/m.exec(text) ?? [];
  try {
    const { description } = (parse(block) ?? {}) as { readonly description?: unknown };
    return typeof description === 'string' ? description : '';
  } catch {
    return '';
  }
}

export function extractFirstSentence(text: string): string {
  return /^.*?[.:!?](?=\s|$)/s.exec(text)?.[0] ?? text;
}

type Cell = { readonly [path: string]: FieldValue };

/**
 * For each cell of a matrix, the values that distinguish it from the other cells: `confirms true`, `without confirms`.
 */
export function describeCells(cells: readonly Cell[]): readonly string[] {
  const leaves = cells.map(
    (cell) => new Map(Object.entries(cell).flatMap(([path, value]) => listLeaves(path, value))),
  );
  const paths = new Set(leaves.flatMap((each) => [...each.keys()]));
  const differing = [...paths].filter((path) => new Set(leaves.map((each) => each.get(path))).size > 1);
  return leaves.map((each, nth) => {
    const words = differing.map((path) => formatLeaf(path, each.get(path)));
    return words.length === 0 ? `cell ${nth + 1}` : words.join(', ');
  });
}

/** The single values in a value, with their paths. A list of names counts as one value. */
function listLeaves(path: string, value: FieldValue): readonly (readonly [path: string, text: string])[] {
  if (typeof value !== 'object' || value === null) return [[path, String(value)]];
  if (Array.isArray(value) && value.every((item) => typeof item !== 'object'))
    return [[path, value.join(' and ')]];
  return Object.entries(value).flatMap(([key, inner]) => listLeaves(`${path}.${key}`, inner as FieldValue));
}

/** The text for a value. A word such as `autoheal` needs no more; a number gets the name of its key. */
function formatLeaf(path: string, text: string | undefined): string {
  const key = path.split('.').findLast((part) => !/^\d+$/.test(part)) ?? path;
  if (text === undefined) return `without ${key}`;
  return /^[a-z]/i.test(text) && text !== 'true' && text !== 'false' ? text : `${key} ${text}`;
}
