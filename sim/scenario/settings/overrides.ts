/**
 * Sets one value in a document by its path, before validation: `--set key=value` and the cells of a matrix. Values
 * keep their original position, so that errors point there.
 *
 * A path consists of keys with dots between them. Some keys contain dots (`config.vm_memory_high_watermark.relative`,
 * `policies.ha.all.priority`); then the longest existing key counts. An element of a list is given by its number, from
 * 0, or by its `name` or `vhost/name`. `+` adds a new element at the end. The value `!unset` removes a key
 * or an element.
 */
import { isMap, isNode, isSeq, Pair, Scalar, YAMLMap, YAMLSeq, type Node } from 'yaml';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { readKeyText, createOrigin, readDocument, type SourceDocument } from '../text/document.ts';
import { ScenarioError } from '../problem.ts';
import { UNSET } from './setting.ts';
import { didYouMean } from '../text/suggest.ts';
import { expandAliases } from '../text/aliases.ts';

/** An override from the command line: the path, and the value as YAML text. */
export type Override = readonly [path: string, yamlText: string];

/** Reads an argument of `--set`, which is also the form in which results list the changes of a fix. */
export function parseOverride(argument: string): Override {
  const at = argument.indexOf('=');
  return [argument.slice(0, at), argument.slice(at + 1)];
}

/** Step of a path that adds an element to a list: `policies.+`. */
const ADDED = '+';

/** Drops each override whose path is set again later, where that leaves the result unchanged. */
export function omitOverwritten(overrides: readonly Override[]): readonly Override[] {
  return overrides.filter(([path, value], nth) => {
    const again = overrides.findIndex(([other], at) => at > nth && other === path);
    if (again === -1 || value === UNSET || path.split('.').includes(ADDED)) return true;
    // It is kept if an override in between sets a path below it, or removes something, which can shift list indexes.
    return overrides
      .slice(nth + 1, again + 1)
      .some(([other, text]) => other.startsWith(`${path}.`) || text === UNSET);
  });
}

/**
 * Applies `--set path=text`. On an axis of the matrix, it selects the cells with that value. Throws a ScenarioError
 * whose position is inside the option.
 */
export function applyOverride(document: SourceDocument, override: Override): void {
  const [path, yamlText] = splitAfterNames(document, override);
  const option = `${path}=${yamlText}`;
  const shift = path.length + 1;
  const fail = (message: string, hint?: string, column = 1): never => {
    const place = { file: '--set', line: 1, column, excerpt: option };
    throw new ScenarioError([{ kind: 'invalid', ...place, message, hint }]);
  };
  if (/^\s*#/.test(yamlText))
    fail('YAML reads this value as a comment', 'quote strings that start with #', shift + 1);
  let value: SourceDocument;
  try {
    value = readDocument('--set', yamlText === UNSET ? '' : yamlText);
    expandAliases(value);
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    const [first] = error.problems;
    return fail(
      first?.message ?? 'the value is not valid YAML',
      first?.hint,
      first?.line === 1 ? shift + first.column : 1,
    );
  }
  const origin = createOrigin('--set', option);
  const node = (value.yaml.contents as Node | null) ?? new Scalar(null);
  eachNode(node, (each) => document.foreign.set(each, { origin, shift }));
  const removes = yamlText === UNSET;
  const axis = findAxis(document, path);
  if (axis !== undefined) {
    // The matrix would replace the value, so the value becomes the only one of its axis.
    if (removes || axis !== path) document.yaml.deleteIn(['matrix', axis]);
    if (!removes)
      return document.yaml.setIn(
        ['matrix', createKeyNode(document, path, node)],
        Object.assign(new YAMLSeq(), { items: [node] }),
      );
  }
  const problem = setPath(document, path, node, { removes });
  if (problem) fail(problem.message, problem.hint);
}

/** An argument is split at its first `=`. Only the document shows whether that is part of a name in the path. */
function splitAfterNames(document: SourceDocument, override: Override): Override {
  const [path, yamlText] = override;
  if (!yamlText.includes('=')) return override;
  const option = `${path}=${yamlText}`;
  let end = path.length;
  eachNode(document.yaml.contents, (node) => {
    const name = readName(node);
    if (typeof name !== 'string') return;
    const at = option.lastIndexOf(`.${name}`, path.length);
    if (at !== -1) end = Math.max(end, option.indexOf('=', at + 1 + name.length));
  });
  return [option.slice(0, end), option.slice(end + 1)];
}

/** The axis of the matrix that varies this path, in any spelling. */
function findAxis({ yaml, spelling }: SourceDocument, path: string): string | undefined {
  const matrix = yaml.get('matrix');
  if (!isMap(matrix)) return undefined;
  const respell = (written: string): string => spelling?.respellPath(written) ?? written;
  return matrix.items.map((pair) => readKeyText(pair) ?? '').find((axis) => respell(axis) === respell(path));
}

/** Calls `visit` for a node and all nodes in it. */
export function eachNode(node: unknown, visit: (node: Node) => void): void {
  if (!isNode(node)) return;
  visit(node);
  if (isSeq(node)) for (const item of node.items) eachNode(item, visit);
  if (isMap(node))
    for (const pair of node.items) {
      eachNode(pair.key, visit);
      eachNode(pair.value, visit);
    }
}

interface PathProblem {
  readonly message: string;
  readonly hint?: string;
}

/** Sets `value` at `path` in a document without aliases, and creates missing maps. */
export function setPath(
  document: SourceDocument,
  path: string,
  value: Node,
  { removes = false } = {},
): PathProblem | undefined {
  const followed: (string | number)[] = [];
  // A new key is respelled together with its value.
  const usualPath = (removes && document.spelling?.respellPath(path)) || path;
  const problem = followAndSet(document, usualPath, value, removes, followed);
  if (problem === undefined && !removes) document.spelling?.normalise(followed);
  return problem;
}

/** Baselines put quotes around a name that has a dot. */
const QUOTED_NAME = /(?<=\.)"([^".]*\.[^"]*)"(?=\.|$)/g;

/** Adds each key and index on the way to `followed`. */
function followAndSet(
  document: SourceDocument,
  path: string,
  value: Node,
  removes: boolean,
  followed: (string | number)[],
): PathProblem | undefined {
  const steps = path.replaceAll(QUOTED_NAME, '$1').split('.');
  if (steps.some((step) => step === '' || step === '__proto__'))
    return { message: `"${path}" is not a valid path` };
  let node: unknown = document.yaml.contents;
  let parentKey = '';
  let above: YAMLMap | undefined;
  let at = 0;
  while (at < steps.length) {
    if (isMap(node)) {
      const map: YAMLMap = node;
      const found = findLongestKey(map, steps.slice(at), parentKey);
      followed.push(found.key);
      const last = at + found.length === steps.length;
      const pair = map.items.find((each) => readKeyText(each) === found.key);
      if (found.key === 'name' || found.key === 'vhost') namesOfLists.delete(document);
      if (removes && (last || pair === undefined)) {
        map.items = map.items.filter((each) => each !== pair);
        return undefined;
      }
      if (last) {
        if (pair) pair.value = value;
        else map.items.push(new Pair(createKeyNode(document, found.key, value), value));
        forgetOtherForm(found.key, map, above);
        return undefined;
      }
      if (pair && (isMap(pair.value) || isSeq(pair.value))) node = pair.value;
      else {
        const created = steps[at + found.length] === ADDED ? new YAMLSeq() : new YAMLMap();
        created.range = value.range;
        // A single name stands for a list of one.
        const single: unknown = pair?.value instanceof Scalar && pair.value.value;
        const isRepeated = value instanceof Scalar && value.value === single;
        if (isSeq(created) && typeof single === 'string' && !isRepeated) created.items.push(pair!.value);
        if (pair) pair.value = created;
        else map.items.push(new Pair(createKeyNode(document, found.key, value), created));
        node = created;
      }
      parentKey = found.key;
      above = map;
      at += found.length;
    } else if (isSeq(node)) {
      const list = node;
      if (steps[at] === ADDED && at === steps.length - 1) {
        followed.push(list.items.length);
        list.items.push(value);
        return undefined;
      }
      const names = indexPlacesByName(document, list);
      const found = findLongestName(names, steps.slice(at));
      const index = found?.index ?? (/^\d{1,6}$/.test(steps[at] ?? '') ? Number(steps[at]) : -1);
      if (index < 0 || index >= list.items.length) {
        const known = [...names.keys()].filter((name) => typeof name === 'string');
        // Names may contain dots, so the following steps may belong to the same name.
        const meant = steps.slice(at).map((_, more) => steps.slice(at, at + more + 1).join('.'));
        const hint = meant.map((name) => didYouMean(name, known)).find((each) => each !== undefined);
        const problem =
          index < 0 ? `no list entry is named "${steps[at]}"` : describeOutOfRange(index, list.items.length);
        return { message: `"${path}": ${problem}`, ...(hint && { hint }) };
      }
      followed.push(index);
      at += found?.length ?? 1;
      if (at === steps.length) {
        if (removes) {
          namesOfLists.get(document)?.delete(list);
          list.items.splice(index, 1);
          return undefined;
        }
        if (readName(list.items[index]) !== readName(value)) namesOfLists.get(document)?.delete(list);
        list.items[index] = value;
        return undefined;
      }
      node = list.items[index];
    } else return { message: `"${path}": "${steps[at - 1]}" has no key "${steps[at]}"` };
  }
  return undefined;
}

/**
 * The places of the first `indexed` entries of a list by name. A fix for a large cluster sets a value in thousands of
 * entries, and must not search the list for each. `setPath` drops an index when a name may change.
 */
const namesOfLists = new WeakMap<
  SourceDocument,
  Map<YAMLSeq, { readonly places: Map<unknown, number>; indexed: number }>
>();

function indexPlacesByName(document: SourceDocument, list: YAMLSeq): ReadonlyMap<unknown, number> {
  if (!namesOfLists.has(document)) namesOfLists.set(document, new Map());
  const index = getOrInsert(namesOfLists.get(document)!, list, () => ({ places: new Map(), indexed: 0 }));
  for (; index.indexed < list.items.length; index.indexed++) {
    for (const name of listNames(list.items[index.indexed]))
      if (!index.places.has(name)) index.places.set(name, index.indexed);
  }
  return index.places;
}

/** Results write an entry of another virtual host as `vhost/name`. */
function listNames(item: unknown): readonly unknown[] {
  const [name, vhost] = [readName(item), isMap(item) ? item.get('vhost') : undefined];
  return typeof name === 'string' && typeof vhost === 'string' && vhost !== '/'
    ? [name, `${vhost}/${name}`]
    : [name];
}

function readName(item: unknown): unknown {
  return isMap(item) ? item.get('name') : undefined;
}

function describeOutOfRange(index: number, length: number): string {
  const entries =
    length === 1 ? 'has 1 entry, numbered 0' : `has ${length} entries, numbered 0 to ${length - 1}`;
  return `there is no entry ${index}: the list ${length === 0 ? 'is empty' : entries}`;
}

/** Removes the older of two queue types, since the type can be set both as a key and as an argument. */
function forgetOtherForm(key: string, map: YAMLMap, above: YAMLMap | undefined): void {
  const table = key === 'arguments' ? map.get(key) : undefined;
  if (isMap(table) && table.has(TYPE_ARGUMENT)) map.delete('type');
  if (key === TYPE_ARGUMENT) above?.delete('type');
  const beside = key === 'type' ? map.get('arguments') : undefined;
  if (isMap(beside)) beside.delete(TYPE_ARGUMENT);
}

const TYPE_ARGUMENT = 'x-queue-type';

/** Makes a new key. Errors at the key point to the position of its value. */
function createKeyNode(document: SourceDocument, key: string, value: Node): Scalar {
  const scalar = new Scalar(key);
  scalar.range = value.range;
  const foreign = document.foreign.get(value);
  if (foreign) document.foreign.set(scalar, { ...foreign, shift: 0 });
  return scalar;
}

/** The key of the map that the next steps of a path name, and the number of these steps. */
function findLongestKey(
  map: YAMLMap,
  steps: readonly string[],
  parentKey: string,
): { readonly key: string; readonly length: number } {
  for (let length = steps.length; length > 0; length--) {
    const key = steps.slice(0, length).join('.');
    if (map.items.some((pair) => readKeyText(pair) === key)) return { key, length };
  }
  // Keys of rabbitmq.conf and of frameworks, and paths of a matrix, are on one level: the rest of the path is one key.
  const length = ['config', 'settings', 'matrix'].includes(parentKey) ? steps.length : 1;
  return { key: steps.slice(0, length).join('.'), length };
}

function findLongestName(
  names: ReadonlyMap<unknown, number>,
  steps: readonly string[],
): { readonly index: number; readonly length: number } | undefined {
  for (let length = steps.length; length > 0; length--) {
    const index = names.get(steps.slice(0, length).join('.'));
    if (index !== undefined) return { index, length };
  }
  return undefined;
}
