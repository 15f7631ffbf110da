/** A change of a scenario that may correct a mistake, and the document that results from it. */
import { isMap, isSeq, type Node, Pair, Scalar, YAMLMap, YAMLSeq } from 'yaml';
import { normaliseDocument } from '../spelling/normalise.ts';
import { readPath, replacePath } from '../text/data-paths.ts';
import {
  copyPosition,
  type Data,
  type DataMap,
  follow,
  isDataMap,
  type Path,
  readKeyText,
  type SourceDocument,
  toList,
} from '../text/document.ts';

export interface Correction {
  /** The keys that are replaced, the mistaken one first. */
  readonly removes: readonly Path[];
  /** The map into which `adds` is merged. */
  readonly target: Path;
  readonly adds: DataMap;
  /** True if it has a value that the user did not write. */
  readonly isExample: boolean;
}

/** The changed data and the paths of what was added. Undefined if the correction would overwrite a value. */
export function correctData(
  before: Data,
  { removes, target, adds, isExample }: Correction,
): { readonly data: Data; readonly added: readonly Path[] } | undefined {
  let data = removes.reduce<Data>((rest, path) => replacePath(rest, path, undefined), before);
  const added: Path[] = [];
  const add = (path: Path, value: Data): boolean => {
    const old = readPath(data, path);
    if (isDataMap(old) && isDataMap(value))
      return Object.entries(value).every(([key, inner]) => add([...path, key], inner));
    // Only lines, such as the options of a proxy, are appended.
    const areLines = [old, value].every((list) => typeof toList(list)[0] === 'string');
    if (old !== undefined && (isExample || !areLines)) return false;
    data = replacePath(data, path, old === undefined ? value : [...toList(old), ...toList(value)]);
    added.push(path);
    return true;
  };
  return add(target, adds) ? { data, added } : undefined;
}

/** A document with the data `after`. What was moved keeps its position, and what is new has that of the mistake. */
export function reviseDocument(
  document: SourceDocument,
  before: Data,
  after: Data,
  mistake: Path,
): SourceDocument {
  const written = follow(document, mistake);
  const moved = new Map<Data | undefined, Node>();
  const remember = (node: unknown, data: Data | undefined): void => {
    if (isMap(node) || isSeq(node)) moved.set(data, node);
    if (isMap(node))
      for (const pair of node.items) remember(pair.value, readPath(data, [readKeyText(pair) ?? '']));
  };
  remember(written.node, readPath(before, mistake));

  const build = (node: unknown, old: Data | undefined, data: Data): unknown => {
    if (old === data) return node;
    const source = moved.get(data);
    // Normalising changes nodes, and other corrections still need the original.
    if (source !== undefined && !document.foreign.has(source)) return source.clone();
    const place = <Made extends Node>(made: Made): Made =>
      copyPosition(document, (node ?? written.key ?? written.node) as Node, made);
    if (Array.isArray(data)) {
      const items = toList(data).map((each, at) =>
        build(isSeq(node) ? node.items[at] : null, toList(old)[at], each),
      );
      return Object.assign(place(new YAMLSeq()), { items });
    }
    if (!isDataMap(data)) return place(new Scalar(data));
    const items = Object.entries(data).map(([key, value]) => {
      const pair = isMap(node) ? node.items.find((each) => readKeyText(each) === key) : undefined;
      return new Pair(
        pair?.key ?? build(null, undefined, key),
        build(pair?.value, readPath(old, [key]), value),
      );
    });
    return Object.assign(place(new YAMLMap()), { items });
  };
  const contents = build(document.yaml.contents, before, after);
  const yaml = Object.assign(Object.create(document.yaml) as SourceDocument['yaml'], { contents });
  return normaliseDocument({ ...document, yaml });
}
