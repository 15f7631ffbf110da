/** Withholds the values of a JSON text that an allow-list does not name. All positions in the text stay the same. */
import { isMap, isScalar, isSeq, type Node, type Scalar, type YAMLMap } from 'yaml';
import { readKeyText } from '../text/document.ts';
import { isPlainInAnyCase, isPlainValue, redactUri, WITHHELD } from './values.ts';

/**
 * What may stay of a value, or of each item of a list. `name`: any scalar. `plain`: numbers and keywords. `number`: no
 * text. A function decides for the keys of a map. Null: nothing.
 */
export type AllowedContent =
  | 'name'
  | 'plain'
  | 'number'
  | 'uri'
  | null
  | ((key: string, map: YAMLMap | null) => AllowedContent);

/** `root` is the parsed `text`. */
export function redactJson(text: string, root: Node, allowed: AllowedContent): string {
  const parts: string[] = [];
  let copied = 0;
  const replace = ({ range }: Scalar, value: string): void => {
    const [from = 0, to = 0] = range ?? [];
    const fitting = [value, '**', '*', '']
      .map((each) => JSON.stringify(each))
      .find(({ length }) => length <= to - from);
    if (fitting === undefined) return;
    parts.push(text.slice(copied, from), fitting.padEnd(to - from));
    copied = to;
  };
  const visit = (node: unknown, rule: AllowedContent, isItem = false): void => {
    const under = (key: string, map: YAMLMap | null): AllowedContent =>
      typeof rule === 'function' ? rule(key, map) : null;
    if (isMap(node)) for (const pair of node.items) visit(pair.value, under(readKeyText(pair) ?? '', node));
    else if (isSeq(node)) {
      const [key, value] = node.items;
      // RabbitMQ exports some maps as lists of pairs. A list of two rows is not a pair, even if its first row is
      // invalid.
      const isRows = !isItem && isMap(value);
      const isPair = typeof rule === 'function' && node.items.length === 2 && isScalar(key) && !isRows;
      if (isPair && isPlainValue(String(key.value))) visit(value, under(String(key.value), null));
      else for (const item of node.items) visit(item, rule, true);
    } else if (isScalar(node)) {
      const shown = chooseReplacement(node.value, rule);
      if (shown !== null) replace(node, shown);
    }
  };
  visit(root, allowed);
  return parts.join('') + text.slice(copied);
}

/** Null: the value stays. */
function chooseReplacement(value: unknown, rule: AllowedContent): string | null {
  if (typeof value === 'number') return rule === null ? WITHHELD : null;
  if (typeof value !== 'string' || value === '' || rule === 'name') return null;
  if (rule === 'uri') return redactUri(value);
  return rule === 'plain' && isPlainInAnyCase(value) ? null : WITHHELD;
}
