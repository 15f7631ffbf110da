/** Makes a YAML or JSON text hold other data, in one pass. What stays the same keeps its comments and layout. */
import { isAlias, isMap, isNode, isSeq, type Node, type Pair, type YAMLMap, type YAMLSeq } from 'yaml';
import {
  type Data,
  type DataMap,
  isDataMap,
  readDocument,
  readField,
  readKeyText,
  toData,
  toList,
} from '../scenario/text/document.ts';
import { formatFlowValue, formatKey } from '../scenario/text/flow-text.ts';
import { applySplices, type TextSplice, YamlWriter } from './yaml-writer.ts';

/** Throws ScenarioError if the text cannot be read. */
export function rewriteYaml(text: string, change: (data: Data) => Data): string {
  const document = readDocument('', text);
  const before = toData(document);
  const rewriter = new YamlRewriter(new YamlWriter(text), isJson(text));
  return applySplices(text, [...rewriter.rewrite(document.yaml.contents, before, change(before))]);
}

export function isSameData(a: Data | undefined, b: Data | undefined): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}

/** What became of each entry of a list, which is undefined for a removed one, and the entries that were appended. */
export function alignEntries(
  before: readonly Data[],
  after: readonly Data[],
): { readonly successors: readonly (Data | undefined)[]; readonly added: readonly Data[] } {
  let next = 0;
  const isNext = (entry: Data): boolean =>
    ['name', 'vhost'].every((key) => readField(entry, key) === readField(after[next], key));
  const successors = before.map((entry) => (isNext(entry) ? after[next++] : undefined));
  return { successors, added: after.slice(next) };
}

export function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

class YamlRewriter {
  /** The new data of each anchor so far. An alias that has to differ from it is written out. */
  private readonly anchors = new Map<string, Data>();

  constructor(
    private readonly writer: YamlWriter,
    private readonly inJson: boolean,
  ) {}

  *rewrite(node: unknown, before: Data, after: Data, owner?: Pair): Generator<TextSplice> {
    if (isNode(node) && !isAlias(node) && node.anchor !== undefined) this.anchors.set(node.anchor, after);
    if (
      isMap(node) &&
      isDataMap(before) &&
      isDataMap(after) &&
      Object.keys(before).some((key) => key in after)
    )
      return yield* this.rewriteMap(node, before, after);
    if (isSeq(node) && toList(before).every(isDataMap)) {
      const aligned = alignEntries(toList(before), toList(after));
      if (aligned.successors.some(isDataMap)) return yield* this.rewriteList(node, toList(before), aligned);
    }
    if (isSameData(isAlias(node) ? (this.anchors.get(node.source) ?? before) : before, after)) return;
    const text = this.format(after);
    yield owner === undefined ? this.writer.replace(node as Node, text) : this.writer.assign(owner, text);
  }

  private *rewriteMap(map: YAMLMap, before: DataMap, after: DataMap): Generator<TextSplice> {
    const removed = new Set<unknown>();
    for (const pair of map.items) {
      const key = readKeyText(pair) ?? '';
      if (Object.hasOwn(after, key)) yield* this.rewrite(pair.value, before[key]!, after[key]!, pair);
      else removed.add(pair);
    }
    for (const [key, value] of Object.entries(after)) {
      if (Object.hasOwn(before, key)) continue;
      const head = this.inJson ? `${JSON.stringify(key)}:` : formatKey(key);
      const rows = map.flow !== true && toList(value).some(isDataMap) ? toList(value) : null;
      const body = rows?.map((row) => `\n  - ${this.format(row)}`).join('') ?? ` ${this.format(value)}`;
      yield this.writer.append(map, head + body, removed);
    }
    yield* this.writer.remove(map, removed);
  }

  private *rewriteList(
    list: YAMLSeq,
    before: readonly Data[],
    { successors, added }: ReturnType<typeof alignEntries>,
  ): Generator<TextSplice> {
    const removed = new Set<unknown>();
    for (const [index, successor] of successors.entries())
      if (successor === undefined) removed.add(list.items[index]);
      else yield* this.rewrite(list.items[index], before[index]!, successor);
    for (const entry of added) yield this.writer.append(list, this.format(entry), removed);
    yield* this.writer.remove(list, removed);
  }

  private format(data: Data): string {
    return this.inJson ? JSON.stringify(data, null, 1).replaceAll(/\n */g, ' ') : formatFlowValue(data);
  }
}
