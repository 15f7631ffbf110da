/** Applies edits to the text of a file. The edits of several findings can be applied together. */
import {
  type Document,
  isAlias,
  isCollection,
  isMap,
  isNode,
  isScalar,
  isSeq,
  parseAllDocuments,
  stringify,
  type YAMLMap,
} from 'yaml';
import { applySplices, type TextSplice, YamlWriter } from '../../../fixes/patch-file/yaml-writer.ts';
import { isJson, rewriteYaml } from '../../../fixes/patch-file/rewrite-yaml.ts';
import { type Data, isDataMap, readField, toList, toMap } from '../../../scenario/text/document.ts';

export type KeyPath = readonly (string | number)[];

/** A value in a YAML or JSON file. Unlike an offset, it stays valid while other edits are made. */
export interface DataPlace {
  readonly file: string;
  readonly document: number;
  readonly path: KeyPath;
}

interface Splice extends TextSplice {
  readonly file: string;
}

/** Maps are merged, and a scalar is replaced. Undefined removes the key. */
export interface DataEdit extends DataPlace {
  readonly value: Data | undefined;
}

export type FileEdit = Splice | DataEdit;

/** A value that other places share, or may inherit, cannot be changed for one of them. */
export class SharedValueError extends Error {}

/** Most edits look at the same few texts, and a file of Helm values takes long to parse. */
const PARSED_MAX = 4;
const parsedTexts = new Map<string, readonly Document.Parsed[]>();

function parseDocuments(text: string): readonly Document.Parsed[] {
  const documents = parsedTexts.get(text) ?? parseAllDocuments(text, { uniqueKeys: false });
  parsedTexts.delete(text);
  parsedTexts.set(text, documents);
  if (parsedTexts.size > PARSED_MAX) parsedTexts.delete(parsedTexts.keys().next().value!);
  return documents;
}

/** Throws SharedValueError. */
export function applyEdits(text: string, edits: readonly FileEdit[]): string {
  const distinct = [...new Map(edits.map((edit) => [JSON.stringify(edit), edit])).values()];
  const spliced = distinct
    .filter((edit) => 'start' in edit)
    .toSorted((a, b) => b.start - a.start)
    .reduce((sofar, edit) => sofar.slice(0, edit.start) + edit.text + sofar.slice(edit.end), text);
  const ofData = distinct.filter((edit) => 'path' in edit);
  if (!isJson(spliced)) return ofData.reduce(applyDataEdit, spliced);
  // Exported definitions can be large, and share no values, so they are parsed once.
  return rewriteYaml(spliced, (data) =>
    ofData.reduce((sofar, { path, value }) => mergeAt(sofar, path, value) ?? null, data),
  );
}

function mergeAt(
  data: Data | undefined,
  [step, ...rest]: KeyPath,
  value: Data | undefined,
): Data | undefined {
  if (step === undefined)
    return isDataMap(value)
      ? Object.entries(value).reduce<Data | undefined>(
          (sofar, [key, inner]) => mergeAt(sofar, [key], inner),
          toMap(data),
        )
      : value;
  if (Array.isArray(data))
    return toList(data).map((item, index) => (index === step ? (mergeAt(item, rest, value) ?? null) : item));
  const { [step]: _old, ...others } = toMap(data);
  const merged = mergeAt(readField(data, String(step)), rest, value);
  return merged === undefined ? data && others : { ...toMap(data), [step]: merged };
}

/** Each setting that an edit writes, with its value. */
export function listAssignments(edit: FileEdit): readonly (readonly [target: string, value: string])[] {
  if ('start' in edit) return [[JSON.stringify([edit.file, edit.start, edit.text.split('=')[0]]), edit.text]];
  const { file, document, path, value = null } = edit;
  return isDataMap(value)
    ? Object.entries(value).flatMap(([key, inner]) =>
        listAssignments({ ...edit, path: [...path, key], value: inner }),
      )
    : [[JSON.stringify([file, document, path]), JSON.stringify(value)]];
}

/** The path of the outermost key on this line, or of the last one above it. */
export function findDataPlace(file: string, text: string, line: number): DataPlace {
  const lines = text.split('\n');
  const lineStart = lines.slice(0, line - 1).reduce((sum, each) => sum + each.length + 1, 0);
  const lineEnd = lineStart + (lines[line - 1]?.length ?? 0);
  const documents = parseDocuments(text);
  const document = documents.findLastIndex(({ contents }) => (contents?.range[0] ?? Infinity) <= lineEnd);
  const path: (string | number)[] = [];
  let node: unknown = documents[document]?.contents;
  while (isCollection(node)) {
    const starts = node.items.map((item) => {
      const first = isNode(item) ? item : (item as { readonly key: unknown }).key;
      return isNode(first) ? first.range![0] : Infinity;
    });
    const onLine = starts.findIndex((start) => start >= lineStart && start <= lineEnd);
    const nth = onLine >= 0 ? onLine : starts.findLastIndex((start) => start < lineStart);
    if (nth < 0) break;
    path.push(isMap(node) ? String(node.items[nth]!.key) : nth);
    if (onLine >= 0 && isMap(node)) break;
    node = isMap(node) ? node.items[nth]!.value : node.items[nth];
  }
  return { file, document, path };
}

/** Undefined if the place does not exist, or the text is not valid. */
export function readData(text: string, { document, path }: DataPlace): Data | undefined {
  const parsed = parseDocuments(text)[document];
  if (parsed === undefined || parsed.errors.length > 0) return undefined;
  const node = path.length === 0 ? parsed.contents : parsed.getIn(path, true);
  return isNode(node) ? (node.toJSON() as Data) : undefined;
}

function applyDataEdit(text: string, edit: DataEdit): string {
  const { document, path, value } = edit;
  const writer = new YamlWriter(text);
  let node: unknown = parseDocuments(text)[document]?.contents;
  for (const [depth, key] of path.entries()) {
    if (!isCollection(node) || node.anchor !== undefined) throw new SharedValueError();
    if (isSeq(node)) {
      node = node.items[Number(key)];
      continue;
    }
    const pair = node.items.findLast((each) => String(each.key) === key);
    const isLast = depth === path.length - 1;
    if (value === undefined && (pair === undefined || isLast))
      return pair === undefined ? text : applySplices(text, writer.remove(node, new Set([pair])));
    const nested = path
      .slice(depth + 1)
      .reduceRight<Data>((inner, each) => ({ [each]: inner }), value ?? null);
    if (pair === undefined) {
      if (node.has('<<') && typeof nested === 'object') throw new SharedValueError();
      return applySplices(text, [writer.append(node, formatPair(String(key), nested, node))]);
    }
    if (isAlias(pair.value) || (isNode(pair.value) && pair.value.anchor !== undefined))
      throw new SharedValueError();
    if (!isCollection(pair.value) || (isLast && (typeof value !== 'object' || value === null))) {
      const isSame = isScalar(pair.value) && pair.value.value === nested;
      return isSame ? text : applySplices(text, [writer.assign(pair, formatFlow(nested))]);
    }
    node = pair.value;
  }
  if (!isMap(node) || value === undefined || !isDataMap(value)) throw new SharedValueError();
  return Object.entries(value).reduce(
    (sofar, [key, inner]) => applyDataEdit(sofar, { ...edit, path: [...path, key], value: inner }),
    text,
  );
}

function formatFlow(data: Data): string {
  return stringify(data, {
    collectionStyle: 'flow',
    lineWidth: 0,
    flowCollectionPadding: isDataMap(data),
  }).trimEnd();
}

function formatPair(key: string, data: Data, { flow }: YAMLMap): string {
  return flow === true ? `${formatFlow(key)}: ${formatFlow(data)}` : formatBlock({ [key]: data });
}

export function formatBlock(data: Data): string {
  return stringify(data, { lineWidth: 0, nullStr: '' }).trimEnd();
}
