/** Parses strict JSON (RFC 8259) into YAML nodes with positions, so that errors can point into an imported file. */
import { printParseErrorCode, visit } from 'jsonc-parser';
import { isMap, Pair, Scalar, YAMLMap, YAMLSeq, type Node } from 'yaml';
import { locateOffset, type Origin } from './document.ts';
import { type ProblemDetail, ScenarioError } from '../problem.ts';

/** The parser is recursive, so the depth is limited while it runs. */
const depthLimit = 40;

const syntaxErrors: Readonly<Record<ReturnType<typeof printParseErrorCode>, string>> = {
  InvalidSymbol: 'unexpected character',
  InvalidNumberFormat: 'malformed number',
  UnexpectedEndOfNumber: 'malformed number',
  PropertyNameExpected: 'expected a key in double quotes',
  ValueExpected: 'expected a value',
  ColonExpected: 'expected a colon',
  CommaExpected: 'expected a comma',
  CloseBraceExpected: 'expected a comma or }',
  CloseBracketExpected: 'expected a comma or ]',
  EndOfFileExpected: 'unexpected text after the value',
  InvalidCommentToken: 'comments are not allowed',
  UnexpectedEndOfComment: 'comments are not allowed',
  UnexpectedEndOfString: 'unterminated string',
  InvalidUnicode: 'invalid escape sequence',
  InvalidEscapeCharacter: 'invalid escape sequence',
  InvalidCharacter: 'unescaped control character in a string',
  '<unknown ParseErrorCode>': 'syntax error',
};

/** Parses the single value in `text`. Positions refer to `origin`. Throws ScenarioError. */
export function readJson(origin: Origin, text: string): Node {
  const refuse = (message: string, offset: number, fault?: ProblemDetail): never => {
    throw new ScenarioError([
      { kind: 'syntax', ...locateOffset(origin, offset), message, ...(fault && { fault }) },
    ]);
  };
  if (/^[ \t\r\n]*$/.test(text)) refuse('the file is empty: expected JSON', text.length);

  const document = new YAMLSeq<Node>();
  const open: (YAMLMap | YAMLSeq)[] = [document];
  const add = <Added extends Node>(node: Added, offset: number, length: number): Added => {
    if (open.length - 1 > depthLimit) refuse('the nesting is too deep', offset);
    const parent = open.at(-1)!;
    if (isMap(parent)) parent.items.at(-1)!.value = node;
    else parent.items.push(node);
    return placeNode(node, offset, offset + length);
  };
  const close = (offset: number, length: number): void => {
    const node = open.pop()!;
    placeNode(node, node.range![0], offset + length);
  };
  visit(
    text,
    {
      onObjectBegin: (offset, length) => void open.push(add(new YAMLMap(), offset, length)),
      onArrayBegin: (offset, length) => void open.push(add(new YAMLSeq(), offset, length)),
      onObjectEnd: close,
      onArrayEnd: close,
      onObjectProperty: (key, offset, length) =>
        void open.at(-1)!.items.push(new Pair(placeNode(new Scalar(key), offset, offset + length))),
      onLiteralValue: (value: unknown, offset, length) => void add(new Scalar(value), offset, length),
      onError(code, offset) {
        const name = printParseErrorCode(code);
        // Single quotes and bare words are the usual mistakes in JSON that was written like JavaScript or YAML.
        const isUnquoted = name === 'InvalidSymbol' && /['A-Za-z_]/.test(text[offset] ?? '');
        refuse(
          `invalid JSON: ${isUnquoted ? 'keys and strings need double quotes' : syntaxErrors[name]}`,
          offset,
          { kind: 'invalid_json' },
        );
      },
    },
    { disallowComments: true },
  );
  return document.items[0]!;
}

function placeNode<Placed extends Node>(node: Placed, from: number, to: number): Placed {
  node.range = [from, to, to];
  return node;
}

/** Null if the text is not JSON. */
export function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
