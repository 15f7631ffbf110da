/** Explains syntax errors to users who write AMQP's words into YAML, or paste look-alikes of its characters. */
import { type YAMLError, Lexer } from 'yaml';
import { countOpenBrackets, findMisplacedLine } from './indentation.ts';

export interface SyntaxProblem {
  readonly offset: number;
  readonly message: string;
  readonly hint?: string;
  /** True if the fault can follow from an earlier one: YAML has read the text as something else. */
  readonly canFollow?: boolean;
}

const notInPlainText = 'unexpected YAML syntax';
const inSingleQuotes =
  'if a string contains quotes, brackets or a colon, wrap it in single quotes and double any single quotes inside it';

/** Maximum number of errors to explain, because finding their lines takes time. */
const errorLimit = 100;

/** Syntax errors in the order of the text, without errors that only follow from an earlier one. */
export function listSyntaxFaults(text: string, errors: readonly YAMLError[]): readonly SyntaxProblem[] {
  const faults: SyntaxProblem[] = [];
  const lines = new Set<number>();
  let isFenced = false;
  for (const error of errors.slice(0, errorLimit)) {
    const line = findLineStart(text, error.pos[0]);
    const fence = findFence(text, error.pos);
    // After a first error, the parser often misses brackets too, so such errors are skipped. A Markdown fence is
    // reported once, where it opens.
    const follows =
      lines.has(line) || (faults.length > 0 && leavesOpen(error)) || (isFenced && fence !== undefined);
    lines.add(line);
    isFenced ||= fence !== undefined;
    if (follows) continue;
    const fault = fence ?? toProblem(text, error, faults.length === 0);
    if (faults.length === 0 || fault.canFollow !== true) faults.push(fault);
  }
  return faults;
}

/** A Markdown fence, the line before and after a code block: three or more backticks or tildes. */
const fenceLine = /^[ \t]*(?=(?:`{3,}|~{3,})[^`\n]*$)/m;
/** A line with which git marks a conflict. */
const conflictLine = /^(?=(?:<{7}|={7}|>{7})(?: |\r?$))/m;

/** Finds a line of another program on the lines of a YAML error: a Markdown fence, or the mark of a conflict. */
function findFence(text: string, [from, to]: readonly [number, number]): SyntaxProblem | undefined {
  const start = findLineStart(text, from);
  const end = text.indexOf('\n', to);
  const lines = text.slice(start, end < 0 ? undefined : end);
  const conflict = conflictLine.exec(lines);
  if (conflict)
    return {
      offset: start + conflict.index,
      message: 'this line is a Git merge conflict marker',
      hint: 'resolve the conflict and remove the markers',
    };
  const found = fenceLine.exec(lines);
  if (!found) return undefined;
  return {
    offset: start + found.index + found[0].length,
    message: 'this line is a Markdown code fence, not YAML',
    hint: 'keep only the lines between the fences',
  };
}

function leavesOpen(error: YAMLError): boolean {
  return error.code === 'BAD_INDENT' || error.code === 'MISSING_CHAR';
}

const keyAlone = 'expected a colon and a value after this key';

/** Simpler messages for some errors of the YAML library, for users who have just begun to type a line. */
const plainWords = new Map([
  ['Implicit map keys need to be followed by map values', keyAlone],
  ['Implicit keys need to be on a single line', keyAlone],
  ['All mapping items must start at the same column', 'this key is not aligned with its siblings'],
]);

function toProblem(text: string, error: YAMLError, isFirst: boolean): SyntaxProblem {
  const [offset] = error.pos;
  const said = error.message.split(' at line ')[0] ?? error.message;
  const message = plainWords.get(said) ?? said;
  const bound = findUnquotedBound(text, offset);
  if (bound !== undefined) return bound;
  switch (error.code) {
    case 'TAB_AS_INDENT':
      return { offset, message: 'YAML must be indented with spaces, not tabs' };
    case 'BAD_DQ_ESCAPE':
      return {
        offset,
        message: `${message} in double quotes`,
        hint: 'use single quotes to keep backslashes literal',
      };
    case 'TAG_RESOLVE_FAILED':
      return { offset, message: `${message}: scenarios do not use YAML tags`, hint: mark(text, offset) };
    case 'BAD_ALIAS':
    case 'BAD_SCALAR_START':
      return { offset, message, hint: mark(text, offset) };
    case 'UNEXPECTED_TOKEN':
    case 'BLOCK_IN_FLOW':
    case 'BLOCK_AS_IMPLICIT_KEY':
      return lookAlike(text, offset) ?? { ...explainUnexpected(text, offset, isFirst), canFollow: true };
    default: {
      const known = lookAlike(text, offset) ?? (leavesOpen(error) ? findUnclosed(text, error) : undefined);
      if (known !== undefined) return known;
      const misplaced = isFirst && message !== keyAlone ? findMisplacedLine(text, offset) : undefined;
      return misplaced ?? { offset, message, ...suggestSpace(text, offset) };
    }
  }
}

const unquotedBound = /: +((?:>=?|!=) *(?:\d[\w.:]*(?: [a-z]+)?|[a-z_]+))(?= *(?:[,}#\r]|$))/g;

/** Explains `published: >= 10`. Without quotes, `< 10` is valid, so people write the other comparisons alike. */
function findUnquotedBound(text: string, offset: number): SyntaxProblem | undefined {
  const start = findLineStart(text, offset);
  for (const { index, 0: whole, 1: bound = '' } of readLine(text, offset).matchAll(unquotedBound)) {
    const end = start + index + whole.length;
    if (offset < end - bound.length || offset > end) continue;
    return {
      offset: end - bound.length,
      message: `a value that starts with ${bound[0]} needs quotes in YAML`,
      hint: `write "${bound}"`,
    };
  }
  return undefined;
}

/** Explains text that is not valid where it appears. `isFirst`: there was no earlier error. */
function explainUnexpected(text: string, offset: number, isFirst: boolean): SyntaxProblem {
  return (
    (isFirst ? findMisplacedLine(text, offset) : undefined) ??
    findStrayBracket(text, offset) ??
    findMissingComma(text, offset) ??
    findColonInText(text, offset) ?? { offset, message: notInPlainText, hint: inSingleQuotes }
  );
}

function findMissingComma(text: string, offset: number): SyntaxProblem | undefined {
  const before = text.slice(findLineStart(text, offset), offset);
  return countOpenBrackets(before) > 0 && /["'\]}][ \t]*$/.test(before)
    ? { offset, message: 'missing comma' }
    : undefined;
}

/** Explains a string such as `Two nodes: a test`, whose first part YAML reads as a key. */
function findColonInText(text: string, offset: number): SyntaxProblem | undefined {
  const isText = /^[^"{[\n]{1,400}?:[ \t]/.test(text.slice(offset, offset + 402));
  return isText
    ? {
        offset,
        message: 'this string contains a colon, so YAML reads the first part as a key',
        hint: 'quote strings that contain a colon',
      }
    : undefined;
}

function findStrayBracket(text: string, offset: number): SyntaxProblem | undefined {
  const bracket = text[offset] ?? '';
  return /[\]}]/.test(bracket) ? { offset, message: `unmatched bracket (${bracket})` } : undefined;
}

/** Hint for a text whose first character has another meaning in YAML. */
function mark(text: string, offset: number): string {
  return `quote strings that start with ${text[offset] ?? 'this character'}`;
}

/** Pattern for a comment in the place of a value: `{ routing_key: # }`. */
const commentForValue = /[:,[{][ \t]+#/;

/** Finds the quote or bracket that is not closed. YAML may report the error many lines further down. */
function findUnclosed(text: string, error: YAMLError): SyntaxProblem | undefined {
  const [offset] = error.pos;
  const quote = /^Missing closing (["'])/.exec(error.message)?.[1];
  if (quote !== undefined)
    return { offset: text.lastIndexOf(quote, offset), message: `unclosed quote (${quote})` };
  const bracket = /end with a |^Flow /.test(error.message) ? findUnmatchedBracket(text) : undefined;
  if (bracket === undefined) return undefined;
  const what = bracket.closes ? 'unmatched' : 'unclosed';
  return (
    findSwallowedBracket(text, bracket.offset, offset) ?? {
      offset: bracket.offset,
      message: `${what} bracket (${text[bracket.offset]})`,
    }
  );
}

/** Finds the first comment between two positions that contains closing brackets. */
function findSwallowedBracket(text: string, from: number, to: number): SyntaxProblem | undefined {
  for (let start = from; start < to; start = text.indexOf('\n', start) + 1) {
    const end = text.indexOf('\n', start);
    const line = text.slice(start, end < 0 ? undefined : end);
    const comment = commentForValue.exec(line);
    const at = comment ? comment.index + comment[0].length - 1 : line.length;
    const hint = mark(text, start + at);
    if (/[\]}]/.test(line.slice(at)))
      return { offset: start + at, message: 'this starts a comment, which hides the closing bracket', hint };
    if (end < 0) break;
  }
  return undefined;
}

const tightKey = /^[ \t]*(?:- +)*([\w.-]+):(?=[^\s:/])/;
const keyOfConf = /^[ \t]*(?:- +)*([\w.-]+)[ \t]*=/;

/** Hint for `rate:5/s`, which YAML reads as one text, and for `rate = 5/s`. */
function suggestSpace(text: string, offset: number): { readonly hint: string } | undefined {
  const line = readLine(text, offset);
  const key = tightKey.exec(line)?.[1];
  if (key !== undefined) return { hint: describeMissingSpace(key) };
  const assigned = keyOfConf.exec(line)?.[1];
  return assigned === undefined ? undefined : { hint: `YAML uses a colon after the key: "${assigned}: ..."` };
}

/** Hint for a key without a space between its colon and the value. */
export function describeMissingSpace(key: string): string {
  return `add a space after the colon: "${key}: ..."`;
}

const oddSpace = /[\u00a0\u1680\u2000-\u200b\u202f\u205f\u3000\ufeff]/;

/** The code point of the first character that only looks like a space, or that is invisible. */
export function findOddSpace(text: string): string | undefined {
  const [found] = oddSpace.exec(text) ?? [];
  return found && formatCodePoint(found);
}

/** Characters that look like YAML's own. The first group of each pattern is the text before the character. */
const lookAlikes = [
  { pattern: oddSpace, what: 'looks like a space' },
  { pattern: /^([ \t]*)[\u2010-\u2015\u2022\u2212]/, what: 'looks like a hyphen' },
  { pattern: /([:,[{][ \t]*)[\u00ab\u00bb\u2018-\u201f]/, what: 'looks like a quote' },
  { pattern: /^([ \t]*(?:- +)*[\w.-]+)\uff1a/, what: 'looks like a colon' },
] as const;

/** Finds a character on the line of `offset` that only looks like one of YAML's characters. */
function lookAlike(text: string, offset: number): SyntaxProblem | undefined {
  const found = lookAlikeIn(readLine(text, offset));
  return found && { ...found, offset: findLineStart(text, offset) + found.offset };
}

/** Explains why a whole text is not a map: there may be a special space after the colon. */
export function findLookAlike(text: string): SyntaxProblem | undefined {
  return lookAlike(text, Math.max(0, text.search(/\S/)));
}

function lookAlikeIn(line: string): SyntaxProblem | undefined {
  for (const { pattern, what } of lookAlikes) {
    const found = pattern.exec(line);
    if (!found) continue;
    const offset = found.index + (found[1] ?? '').length;
    return {
      offset,
      message: `this character (${formatCodePoint(line.slice(offset))}) ${what}, but is not one`,
    };
  }
  return undefined;
}

function readLine(text: string, offset: number): string {
  const end = text.indexOf('\n', offset);
  return text.slice(findLineStart(text, offset), end < 0 ? undefined : end);
}

function findLineStart(text: string, offset: number): number {
  return offset === 0 ? 0 : text.lastIndexOf('\n', offset - 1) + 1;
}

function formatCodePoint(character: string): string {
  return `U+${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`;
}

const typographicQuotes =
  /^[\u2018\u201a\u201c\u201e\u00ab][^\u2018-\u201f]*[\u2018\u2019\u201c\u201d\u00bb]$/;

/** Problem with an unquoted text that YAML accepts but the user probably did not mean; undefined if there is none. */
export function findMisleadingText(
  plain: string,
  at: 'key' | 'value',
): Omit<SyntaxProblem, 'offset'> | undefined {
  const odd = at === 'key' ? lookAlikeIn(plain) : undefined;
  if (odd) return { message: odd.message };
  if (!typographicQuotes.test(plain)) return undefined;
  return {
    message: `YAML does not recognise typographic quotes (${formatCodePoint(plain)}), so they would become part of the string`,
    hint: 'use " or \' instead, or wrap the whole string in " or \'',
  };
}

/** Marks of the lexer: a scalar follows; open brackets end here because of an error; a document begins. */
const marks = { scalar: '\u001f', flowEnd: '\u0018', document: '\u0002' } as const;

const openingOf: ReadonlyMap<string, string> = new Map([
  [']', '['],
  ['}', '{'],
]);

/** Position of the unmatched bracket, and whether it is a closing one; undefined if all brackets match. */
function findUnmatchedBracket(
  text: string,
): { readonly offset: number; readonly closes: boolean } | undefined {
  const open: { readonly bracket: string; readonly offset: number }[] = [];
  let offset = 0;
  let inScalar = false;
  for (const piece of new Lexer().lex(text)) {
    if (inScalar || !Object.values<string>(marks).includes(piece)) {
      const opening = inScalar ? undefined : openingOf.get(piece);
      if (!inScalar && (piece === '[' || piece === '{')) open.push({ bracket: piece, offset });
      if (opening !== undefined && open.at(-1)?.bracket === opening) open.pop();
      else if (opening !== undefined) {
        // This closing bracket was never opened, or closes an outer bracket while an inner one is still open.
        if (!open.some(({ bracket }) => bracket === opening)) return { offset, closes: true };
        break;
      }
      inScalar = false;
      offset += piece.length;
    } else {
      if (piece === marks.flowEnd && open.length > 0) break;
      inScalar = piece === marks.scalar;
    }
  }
  const last = open.at(-1);
  return last && { offset: last.offset, closes: false };
}
