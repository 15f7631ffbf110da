/** Makes a YAML or JSON text hold other data, in one pass. What stays the same keeps its comments and layout. */
import { isAlias, isMap, isNode, isSeq, type Node, type Pair, type YAMLMap, type YAMLSeq } from 'yaml';
import {
  type Data,
  type DataMap,
  isDataMap,
  isMergePair,
  readDocument,
  readField,
  readKeyText,
  toData,
  toList,
} from '../../scenario/text/document.ts';
import { formatFlowValue, formatKey } from '../../scenario/text/flow-text.ts';
import { applySplices, type TextSplice, YamlWriter } from './yaml-writer.ts';
import { eachNode } from '../../scenario/settings/overrides.ts';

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
  /** The new data of each anchor so far, or undefined once it is gone. An alias that has to differ is written out. */
  private readonly anchors = new Map<string, Data | undefined>();
  private readonly changedAnchors = new Set<string>();

  constructor(
    private readonly writer: YamlWriter,
    private readonly inJson: boolean,
  ) {}

  *rewrite(node: unknown, before: Data, after: Data, owner?: Pair): Generator<TextSplice> {
    if (isNode(node) && node.anchor !== undefined) {
      this.anchors.set(node.anchor, after);
      if (isSameData(before, after)) this.changedAnchors.delete(node.anchor);
      else this.changedAnchors.add(node.anchor);
    }
    if (isMap(node) && isDataMap(before) && isDataMap(after)) {
      const inherited = this.readInherited(node);
      // A merged key can be overridden, but not removed.
      const canMerge = inherited !== undefined && Object.keys(inherited).every((key) => key in after);
      if (canMerge && Object.keys(before).some((key) => key in after))
        return yield* this.rewriteMap(node, before, after, inherited);
    }
    if (isSeq(node) && toList(before).every(isDataMap)) {
      const aligned = alignEntries(toList(before), toList(after));
      if (aligned.successors.some(isDataMap)) return yield* this.rewriteList(node, toList(before), aligned);
    }
    if (isSameData(before, after) && !this.usesChangedAnchor(node)) return;
    if (isAlias(node) && isSameData(this.anchors.get(node.source), after)) return;
    this.dropAnchors(node);
    const text = this.format(after);
    yield owner === undefined ? this.writer.replace(node as Node, text) : this.writer.assign(owner, text);
  }

  private usesChangedAnchor(node: unknown): boolean {
    let uses = false;
    eachNode(node, (each) => (uses ||= isAlias(each) && this.changedAnchors.has(each.source)));
    return uses;
  }

  private dropAnchors(node: unknown): void {
    eachNode(node, ({ anchor }) => {
      if (anchor === undefined) return;
      this.anchors.set(anchor, undefined);
      this.changedAnchors.add(anchor);
    });
  }

  /** What the merge key of a map provides in the new text; undefined if that is not known. */
  private readInherited(map: YAMLMap): DataMap | undefined {
    const merged = map.items.find(isMergePair)?.value;
    if (merged === undefined) return {};
    const sources = (isSeq(merged) ? merged.items : [merged]).map((source) => {
      if (isAlias(source)) return this.anchors.get(source.source);
      const { anchor } = source as Node;
      const data = (source as Node).toJSON() as Data;
      if (anchor !== undefined) this.anchors.set(anchor, data);
      return data;
    });
    return sources.every(isDataMap) ? (Object.assign({}, ...sources.toReversed()) as DataMap) : undefined;
  }

  private *rewriteMap(
    map: YAMLMap,
    before: DataMap,
    after: DataMap,
    inherited: DataMap,
  ): Generator<TextSplice> {
    const removed = new Set<unknown>();
    for (const pair of map.items.filter((each) => !isMergePair(each))) {
      const key = readKeyText(pair) ?? '';
      if (Object.hasOwn(after, key)) yield* this.rewrite(pair.value, before[key]!, after[key]!, pair);
      else {
        removed.add(pair);
        this.dropAnchors(pair.value);
      }
    }
    const ownKeys = new Set(map.items.map(readKeyText));
    for (const [key, value] of Object.entries(after)) {
      if (ownKeys.has(key) || isSameData(readField(inherited, key), value)) continue;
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
      if (successor === undefined) {
        removed.add(list.items[index]);
        this.dropAnchors(list.items[index]);
      } else yield* this.rewrite(list.items[index], before[index]!, successor);
    for (const entry of added) yield this.writer.append(list, this.format(entry), removed);
    yield* this.writer.remove(list, removed);
  }

  private format(data: Data): string {
    return this.inJson ? JSON.stringify(data, null, 1).replaceAll(/\n */g, ' ') : formatFlowValue(data);
  }
}
