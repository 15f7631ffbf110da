/** Changes values and comments in a YAML text through the library's syntax tree. Every line keeps its number. */
import { CST, Parser } from 'yaml';

export type ScalarValue = string | number | boolean | null;

/**
 * `values` has the new values by the offsets of the scalars or aliases that they replace. `text` must be valid YAML.
 * `rewriteComment` gets each comment with its `#`.
 */
export function rewriteYaml(
  text: string,
  values: ReadonlyMap<number, ScalarValue>,
  rewriteComment: (comment: CST.SourceToken) => string,
): string {
  const tree = [...new Parser().parse(text)];
  const tokens = listTokens(tree).toSorted((a, b) => a.offset - b.offset);
  // Comments come first, because a new value shifts the offset of the comment behind it.
  for (const token of tokens) if (token.type === 'comment') token.source = rewriteComment(token);
  let tag: CST.SourceToken | undefined;
  for (const token of tokens) {
    if (token.type === 'tag') tag = token;
    else if (token.type === 'alias' || CST.isScalar(token)) {
      const value = token.source === '' ? undefined : values.get(token.offset);
      // A tag such as `!!int` may not fit the new value.
      if (value !== undefined && tag) tag.source = '';
      if (value !== undefined) setValue(token, value);
      tag = undefined;
    } else if (token.type === 'flow-collection') tag = undefined;
  }
  return tree.map((token) => CST.stringify(token)).join('');
}

function listTokens(part: unknown): readonly CST.Token[] {
  if (typeof part !== 'object' || part === null) return [];
  const below = Object.values(part).flatMap(listTokens);
  return 'type' in part ? [part as CST.Token, ...below] : below;
}

function setValue(token: CST.FlowScalar | CST.BlockScalar, value: ScalarValue): void {
  const text = String(value);
  const breaks = token.source.match(/\r?\n */g) ?? [];
  const isBlock = token.type === 'block-scalar';
  // A pasted file stays a block, so that its settings stay on their lines.
  if (isBlock && /^\S.*\n/.test(text) && countLineBreaks(text.replace(/\n?$/, '\n')) === breaks.length) {
    CST.setScalarValue(token, text, { type: 'BLOCK_LITERAL', afterKey: true });
    return;
  }
  CST.setScalarValue(token, text, { type: chooseStyle(token, value), implicitKey: true, inFlow: true });
  // In braces, what follows the value on its last line needs the indentation of that line.
  token.source += isBlock ? '\n'.repeat(breaks.length) : breaks.join('');
}

function countLineBreaks(text: string): number {
  return text.split('\n').length - 1;
}

function chooseStyle({ type }: CST.Token, value: ScalarValue): 'PLAIN' | 'QUOTE_SINGLE' | 'QUOTE_DOUBLE' {
  if (typeof value !== 'string' || type === 'scalar') return 'PLAIN';
  return type === 'single-quoted-scalar' ? 'QUOTE_SINGLE' : 'QUOTE_DOUBLE';
}
