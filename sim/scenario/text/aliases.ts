/** Gives each user of an anchor its own copy, so that a later change affects only the path that it names. */
import { isAlias, isMap, isNode, isSeq, type Node, type Pair, type YAMLMap } from 'yaml';
import { isMergePair, readKeyText, type SourceDocument, toData } from './document.ts';

/** Replaces aliases and merge keys by what they stand for. Returns whether there were any. Throws ScenarioError. */
export function expandAliases(document: SourceDocument): boolean {
  if (!/[&*]|<</.test(document.text)) return false;
  // This refuses unknown anchors, cycles and documents that grow too large.
  toData(document);
  const anchors = new Map<string, Node>();
  let hasExpanded = false;
  const expand = (node: unknown): unknown => {
    if (isAlias(node)) {
      hasExpanded = true;
      return Object.assign(anchors.get(node.source)!.clone(), { range: node.range });
    }
    if (isNode(node) && node.anchor !== undefined) anchors.set(node.anchor, node);
    if (isSeq(node)) node.items = node.items.map(expand);
    if (!isMap(node)) return node;
    for (const pair of node.items) pair.value = expand(pair.value);
    if (node.items.some(isMergePair)) {
      hasExpanded = true;
      node.items = mergePairs(node.items);
    }
    return node;
  };
  expand(document.yaml.contents);
  return hasExpanded;
}

/** A map's own keys win, and then those of the earlier source. */
function mergePairs(pairs: readonly Pair[]): Pair[] {
  const taken = new Set(pairs.map(readKeyText));
  return pairs.flatMap((pair) => {
    if (!isMergePair(pair)) return pair;
    const sources = (isSeq(pair.value) ? pair.value.items : [pair.value]) as YAMLMap[];
    return sources
      .flatMap(({ items }) => items)
      .filter((each) => !taken.has(readKeyText(each)) && taken.add(readKeyText(each)));
  });
}
