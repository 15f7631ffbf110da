/**
 * Changes single values in a scenario's text. Comments and layout stay as they are. Paths are written as for `--set`.
 */
import { formatFlowValue, formatKey } from '../../../scenario/text/flow-text.ts';
import { eachNode, type Override, setPath, parseOverride } from '../../../scenario/settings/overrides.ts';
import { UNSET } from '../../../scenario/settings/setting.ts';
import { rewriteScenario } from '../../../fixes/patch-file/rewrite-scenario.ts';
import { readScenarioDocument } from '../../../scenario/spelling/normalise.ts';
import { scenario } from '../../../scenario/schema/scenario.ts';
import {
  type Data,
  type Path,
  readDocument,
  readKeyText,
  type SourceDocument,
  toData,
} from '../../../scenario/text/document.ts';
import { ScenarioError } from '../../../scenario/problem.ts';
import type { FieldValue } from '../../../scenario/model.ts';
import { readPath, replacePath } from '../../../scenario/text/data-paths.ts';
import { isCollection, isMap, isPair, isScalar, isSeq, type Node, parse, type YAMLMap } from 'yaml';
import { applySplices, type TextSplice, YamlWriter } from '../../../fixes/patch-file/yaml-writer.ts';

/** A path, as in `--set`, and its new value. */
export type PathValue = readonly [path: string, value: FieldValue];

type PathSegment = string | number;

/** The text with a value set; `+` adds an item to a list. Null if the text is invalid or has no such place. */
export function setValue(text: string, path: string, value: FieldValue): string | null {
  try {
    const before = readDocument('scenario', text);
    const after = readScenarioDocument('scenario', text);
    const old = toData(after);
    const node = after.yaml.createNode(value, { aliasDuplicateObjects: false });
    if (setPath(after, path, node, { removes: value === UNSET }) !== undefined) return null;
    const steps = findPath(after.yaml.contents, node);
    const typed = steps && keepTypeForm(old, toData(after), steps);
    if (typed !== null) return rewriteScenario(text, () => typed);
    if (value === UNSET || after.spelling.differsFromText) return rewriteScenario(text, () => toData(after));
    return steps && applySplices(text, [writeAtPath(new YamlWriter(text), before, steps, value)]);
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
}

const TYPE_ARGUMENT = ['arguments', 'x-queue-type'];

/**
 * A queue has its type as a key or as an argument, and setting one form removes the other. Returns the data with the
 * new type in the form that the text uses, or null if the change at `steps` has removed neither.
 */
function keepTypeForm(before: Data, after: Data, steps: Path): Data | null {
  if (steps[0] !== 'queues') return null;
  const forms = [['type'], TYPE_ARGUMENT].map((form) => [...steps.slice(0, 2), ...form]);
  const [old, set] = [before, after].map((data) => forms.find((form) => readPath(data, form) !== undefined));
  if (old === undefined || set === undefined || old === set) return null;
  return replacePath(removeWithEmptyParents(after, set), old, readPath(after, set));
}

/** The text without a key or a row. Maps and lists that become empty go, too. Throws ScenarioError. */
export function removeValue(text: string, path: Path): string {
  return rewriteScenario(text, (data) => removeWithEmptyParents(data, path));
}

function removeWithEmptyParents(data: Data, path: Path): Data {
  if (readPath(data, path) === undefined) return data;
  const above = path.slice(0, -1);
  const parent = readPath(data, above) as Data[] | object;
  if (above.length > 0 && Object.keys(parent).length === 1) return removeWithEmptyParents(data, above);
  return Array.isArray(parent)
    ? replacePath(data, above, parent.toSpliced(Number(path.at(-1)), 1))
    : replacePath(data, path, undefined);
}

/** The text with several values set, in their order. Null if one of them has no place. */
export function setValues(text: string, values: readonly PathValue[]): string | null {
  let changed: string | null = text;
  for (const [path, value] of values) changed = changed === null ? null : setValue(changed, path, value);
  return changed;
}

/** Reads `path=value`, the form in which the advice of a run lists the changes of a fix. */
export function parsePathValue(change: string): PathValue {
  return toPathValue(parseOverride(change));
}

/** A version such as 3.10 stays a text, since YAML would read the number 3.1. */
export function toPathValue([path, written]: Override): PathValue {
  return [path, written === UNSET || /^\d+\.\d*0$/.test(written) ? written : (parse(written) as FieldValue)];
}

/**
 * The text without a row of a top-level list. If this was the last row, the list is removed, too. Comments around it
 * stay.
 */
export function removeRow(text: string, list: string, index: number): string | null {
  const document = tryReadDocument(text);
  const root = document?.yaml.contents;
  const pair = isMap(root) ? root.items.find((each) => readKeyText(each) === list) : undefined;
  const rows = pair?.value;
  if (!isMap(root) || !isSeq(rows) || rows.items[index] === undefined) return null;
  const isLast = rows.items.length === 1;
  // Other rows may use an anchor of this one.
  if (hasAnchor(rows.items[index])) return setValue(text, isLast ? list : `${list}.${index}`, UNSET);
  const [owner, removed] = isLast ? [root, pair] : [rows, rows.items[index]];
  return applySplices(text, new YamlWriter(text).remove(owner, new Set([removed])));
}

export function hasAnchor(node: unknown): boolean {
  let isFound = false;
  eachNode(node, ({ anchor }) => (isFound ||= anchor !== undefined));
  return isFound;
}

function tryReadDocument(text: string): SourceDocument | null {
  try {
    return readDocument('scenario', text);
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
}

/** The path from one node of the document to another node inside it. Null if `wanted` is not inside. */
function findPath(from: unknown, wanted: Node): readonly PathSegment[] | null {
  if (from === wanted) return [];
  if (!isCollection(from)) return null;
  for (const [index, item] of from.items.entries()) {
    const step = isPair(item) ? (readKeyText(item) ?? '') : index;
    const rest = findPath(isPair(item) ? item.value : item, wanted);
    if (rest !== null) return [step, ...rest];
  }
  return null;
}

/** Follows the path as far as it exists in the text, and writes the missing rest there. */
function writeAtPath(
  writer: YamlWriter,
  { yaml }: SourceDocument,
  steps: readonly PathSegment[],
  value: FieldValue,
): TextSplice {
  let node: unknown = yaml.contents;
  for (const [at, step] of steps.entries()) {
    const rest = nestValue(steps.slice(at + 1), value);
    if (isMap(node)) {
      const pair = node.items.find((each) => readKeyText(each) === step);
      if (pair === undefined) return insertPair(writer, node, String(step), rest, at === 0);
      const isEmpty = pair.value === null || (isScalar(pair.value) && pair.value.source === '');
      if (isEmpty) return writer.assign(pair, formatFlowValue(rest));
      node = pair.value;
    } else if (isSeq(node)) {
      const item = node.items[Number(step)];
      if (item === undefined) return writer.append(node, formatFlowValue(rest));
      node = item;
    } else break;
  }
  return writer.replace(node as Node, formatFlowValue(value));
}

/** The value inside the maps and lists that are missing around it. */
function nestValue(steps: readonly PathSegment[], value: FieldValue): FieldValue {
  return steps.reduceRight<FieldValue>(
    (inner, step) => (typeof step === 'number' ? [inner] : { [step]: inner }),
    value,
  );
}

const ORDER = Object.keys(scenario.shape);

/** A top-level key takes its place in the order of the language reference, and its list gets a line for each item. */
function insertPair(
  writer: YamlWriter,
  map: YAMLMap,
  key: string,
  value: FieldValue,
  isTop: boolean,
): TextSplice {
  const inline = `${formatKey(key)} ${formatFlowValue(value)}`;
  if (!isTop || map.flow === true) return writer.append(map, inline);
  const pair = Array.isArray(value)
    ? formatKey(key) + value.map((item: FieldValue) => `\n  - ${formatFlowValue(item)}`).join('')
    : inline;
  const before = map.items.findLast((each) => ORDER.indexOf(readKeyText(each) ?? '') <= ORDER.indexOf(key));
  return writer.insertLines(map, pair, before);
}
