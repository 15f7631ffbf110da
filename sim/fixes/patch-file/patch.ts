/** Writes a fix into the text of the user's scenario. Comments, order and layout stay as they are. */
import {
  type Data,
  type DataMap,
  isDataMap,
  readField,
  toList,
  toMap,
} from '../../scenario/text/document.ts';
import type { Scenario } from '../../scenario/model.ts';
import { parseOverride } from '../../scenario/settings/overrides.ts';
import { tryIfValid } from '../edits/change.ts';
import { type DiffLine, diffLines } from './diff.ts';
import { alignEntries, isSameData } from './rewrite-yaml.ts';
import { inspectCopy, toWrittenForm } from '../edits/sites.ts';
import { rewriteScenario } from './rewrite-scenario.ts';

export interface Patch {
  readonly file: string;
  /** Every line of the file, before and after the change. */
  readonly lines: readonly DiffLine[];
}

/** Keys that mean the same when they are empty as when they are absent. */
const IDLE_IF_EMPTY = new Set(['arguments', 'config', 'advanced_config', 'settings', 'limits', 'policies']);

/**
 * `set` has the arguments of `--set`. The patched text is loaded, and has to give the changed scenario. Null if it
 * does not: the change concerns an axis of the matrix, a value from the command line or an imported binding.
 */
export function createPatch(scenario: Scenario, set: readonly string[]): Patch | null {
  const { file, text } = scenario.source;
  const changes = set.map(parseOverride);
  const axes = Object.keys(scenario.matrix);
  if (changes.some(([path]) => axes.some((axis) => `${path}.`.startsWith(`${axis}.`)))) return null;
  return tryIfValid(() => {
    const before = toWrittenForm(scenario);
    const wanted = inspectCopy(scenario, text, changes);
    const after = toMap(wanted.written()[0]);
    const imports = 'definitions' in before;
    const patched = rewriteScenario(text, (own) => carryOver(toMap(own), before, after, imports));
    if (patched === text) return null;
    const loaded = inspectCopy(scenario, patched);
    const isFaithful = isSameData(normalise(toMap(loaded.written()[0]), imports), normalise(after, imports));
    return isFaithful && loaded.problems.length === 0 ? { file, lines: diffLines(text, patched) } : null;
  });
}

/** Makes the changes from `before` to `after` in the file's `own` data, which lacks imports and overrides. */
function carryOver(own: DataMap, before: DataMap, after: DataMap, imports = false): DataMap {
  const entries = Object.keys({ ...own, ...after }).flatMap((key) => {
    const [written, old, changed] = [own, before, after].map((map) => readField(map, key));
    const value = carryValue(written, old, changed, imports);
    return value === undefined || (value !== written && isIdle(key, value)) ? [] : [[key, value] as const];
  });
  return Object.fromEntries(entries);
}

function carryValue(
  own: Data | undefined,
  before: Data | undefined,
  after: Data | undefined,
  imports = false,
): Data | undefined {
  if (isSameData(before, after)) return own;
  // A row with `imported: true` is replaced whole, because it cannot remove an argument of the imported queue.
  if (readField(own, 'imported') === true) return after;
  if (isDataMap(before) && isDataMap(after)) return carryOver(toMap(own), before, after);
  const rows = toList(before);
  if (rows.length === 0 || !rows.every(isDataMap) || !Array.isArray(after)) return after;
  const { successors, added } = alignEntries(rows, toList(after));
  // Imported rows come first, and a row of the scenario replaces the imported one of the same name.
  const imported = imports ? Math.max(0, rows.length - toList(own).length) : 0;
  return [
    ...toList(own).map((row, index) => carryValue(row, rows[imported + index], successors[imported + index])),
    ...successors.slice(0, imported).filter((row, index) => !isSameData(row, rows[index])),
    ...added,
  ].filter((row) => row !== undefined);
}

function isIdle(key: string, value: Data): boolean {
  return IDLE_IF_EMPTY.has(key) && Object.keys(value ?? {}).length === 0;
}

/** Normalises data so that the order of keys does not matter. `sortsRows` also sorts the outermost lists. */
function normalise(data: Data, sortsRows = false): Data {
  if (Array.isArray(data)) {
    const rows = toList(data).map((row) => normalise(row));
    return sortsRows ? rows.map((row) => JSON.stringify(row)).toSorted() : rows;
  }
  if (!isDataMap(data)) return data;
  const keys = Object.keys(data).filter((key) => !isIdle(key, data[key]!));
  return Object.fromEntries(keys.toSorted().map((key) => [key, normalise(data[key]!, sortsRows)]));
}
