/** Finds a number with a comma that YAML would misread: `{ x-delay: 15,000 }` is 15, and a key `000`. */
import { isScalar, type Node, type Pair, type YAMLMap } from 'yaml';
import { isSecretName } from './secret-name.ts';

interface SplitNumber {
  /** The part before the first comma. */
  readonly node: Node;
  readonly message: string;
  readonly hint: string;
}

/** The number may be part of a bound, as in `< 1,500ms`. */
const FIRST_PART = /^[<>= ]*[+-]?\d+$/;
const LATER_PART = /^\d[\w./% ]{0,20}$/;

const WITH_THOUSANDS = /^\d{1,3}(?:,\d{3})+$/;

/** Looks at the value of the pair with this index, and at the keys without a value that follow it. */
export function findSplitNumber({ flow, items }: YAMLMap, index: number): SplitNumber | undefined {
  const { key, value } = items[index]!;
  if (flow !== true || items[index + 1]?.value !== null) return findNumberAsText(items[index]!);
  const first = readPlainText(value);
  if (!FIRST_PART.test(first)) return undefined;
  const parts = [first];
  for (let at = index + 1; isLaterPart(items[at]); at++) parts.push(readPlainText(items[at]!.key));
  if (parts.length === 1) return undefined;
  const node = value as Node;
  if (isSecretName(readPlainText(key)))
    return { node, message: 'in braces, a comma ends the value', hint: 'put the value in quotes' };
  const hasThousands = parts.length > 2 || /^\d{3}(?!\d)/.test(parts[1]!);
  return {
    node,
    message: `in braces, a comma ends the value, so YAML reads ${parts.join(',')} as ${first}`,
    hint: `write ${parts.join(hasThousands ? '' : '.')}`,
  };
}

/** Outside braces, YAML reads the same number as text. Only the `x-` keys of AMQP tables take both, and ignore text. */
function findNumberAsText({ key, value }: Pair): SplitNumber | undefined {
  const text = readPlainText(value);
  const name = readPlainText(key);
  if (!WITH_THOUSANDS.test(text) || !name.startsWith('x-') || isSecretName(name)) return undefined;
  return {
    node: value as Node,
    message: `YAML reads ${text} as text, not as a number`,
    hint: `write ${text.replaceAll(',', '')}, or put it in quotes if it is text`,
  };
}

function isLaterPart(pair: Pair | undefined): boolean {
  return pair?.value === null && LATER_PART.test(readPlainText(pair.key));
}

function readPlainText(node: unknown): string {
  return isScalar(node) && node.type === 'PLAIN' ? (node.source ?? '') : '';
}
