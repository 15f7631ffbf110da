/**
 * Parses a text once for all its readers. A search applies hundreds of changes, each to a copy of the same document.
 */
import { type Document, isMap, isScalar, isSeq, Pair, Scalar, YAMLMap, YAMLSeq } from 'yaml';
import { readDocument, type SourceDocument } from './document.ts';

/** A longer text is not kept, because the document of a large cluster takes hundreds of megabytes. */
const KEPT_CHARACTERS_MAX = 200_000;

let latest: SourceDocument | undefined;

/** Like `readDocument`. The caller may change the document. */
export function readOwnCopy(file: string, text: string): SourceDocument {
  if (text.length > KEPT_CHARACTERS_MAX) return readDocument(file, text);
  if (latest?.text !== text) latest = readDocument(file, text);
  const yaml = Object.create(latest.yaml) as Document.Parsed;
  yaml.contents = copyNode(latest.yaml.contents) as Document.Parsed['contents'];
  return { ...latest, file, yaml, foreign: new Map() };
}

/** The library's `clone` copies property descriptors, which is about as slow as parsing. */
function copyNode(node: unknown): unknown {
  if (isScalar(node)) return Object.assign(new Scalar(node.value), node);
  if (isSeq(node)) return Object.assign(new YAMLSeq(node.schema), node, { items: node.items.map(copyNode) });
  if (!isMap(node)) return node;
  const items = node.items.map(({ key, value }) => new Pair(copyNode(key), copyNode(value)));
  return Object.assign(new YAMLMap(node.schema), node, { items });
}
