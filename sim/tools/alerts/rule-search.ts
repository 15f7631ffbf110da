/** Finds rules in any part of a document: kubectl, Helm values and ConfigMaps put them at different depths. */
import { isMap, isScalar, isSeq, type Scalar, type YAMLSeq } from 'yaml';
import { locateOffset, type Origin } from '../../scenario/text/document.ts';
import type { Place } from '../../scenario/problem.ts';

export type RuleSearchResult =
  | { readonly kind: 'groups'; readonly node: YAMLSeq }
  /** The values of some charts have a list of rules without a group. */
  | { readonly kind: 'rules'; readonly node: YAMLSeq }
  /** A whole rule file inside a string, as in a ConfigMap. */
  | { readonly kind: 'file'; readonly node: Scalar<string> };

/** Keys of a rule in Prometheus' files, in its API, and in Grafana's exports. */
const KEYS_OF_RULES = ['alert', 'record', 'expr', 'query', 'condition'];
/** kubectl keeps a second copy of the whole object here. */
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

export function* searchRules(node: unknown): Generator<RuleSearchResult> {
  if (isSeq(node)) {
    const [first] = node.items;
    if (isMap(first) && (first.has('alert') || first.has('record'))) yield { kind: 'rules', node };
    else for (const item of node.items) yield* searchRules(item);
  } else if (isMap(node)) {
    for (const { key, value } of node.items) {
      const name = isScalar(key) ? key.value : null;
      if (name === 'groups' && isSeq(value) && value.items.some(isRuleGroup))
        yield { kind: 'groups', node: value };
      else if (name !== LAST_APPLIED) yield* searchRules(value);
    }
  } else if (isRuleFile(node)) yield { kind: 'file', node };
}

/** Users, host lists and API permissions have `groups`, too. */
function isRuleGroup(node: unknown): boolean {
  if (!isMap(node)) return false;
  const isRule = (item: unknown): boolean => isMap(item) && KEYS_OF_RULES.some((key) => item.has(key));
  if (node.items.some(({ value }) => isSeq(value) && value.items.some(isRule))) return true;
  // An empty group, or one whose rules are not a list.
  const rules = node.get('rules');
  return node.has('name') && node.has('rules') && !(isSeq(rules) && rules.items.length > 0);
}

function isRuleFile(node: unknown): node is Scalar<string> {
  if (!isScalar(node) || typeof node.value !== 'string') return false;
  return /(?:^|[\n{])[ \t]*"?groups"?:/.test(node.value) && /\b(?:alert|record|expr)"?:/.test(node.value);
}

/** Translates a place inside the string `node` to the file around it. Only a `|` block keeps its lines. */
export function locateInFile(origin: Origin, node: Scalar<string>, { line, column, excerpt }: Place): Place {
  const start = locateOffset(origin, node.range?.[0] ?? 0);
  const lineStart = origin.lines.lineStarts[start.line + line - 1];
  if (node.type !== 'BLOCK_LITERAL' || lineStart === undefined) return start;
  const outer = locateOffset(origin, lineStart);
  return { ...outer, column: column + outer.excerpt.length - excerpt.length };
}
