/**
 * Quotes the error of a failed start without its data. The quote keeps the structure of the term, its atoms, the names
 * of resources and files, and the plain words of error messages. Any other text can be a secret and becomes "…".
 */
import { toExcerpt } from '../../../text/printable.ts';
import { hasStackTrace } from '../logs/exit-reasons.ts';
import { type LoggedTerm, parseTerms, readTag } from '../logs/logged-terms.ts';
import { decodeBytes } from '../logs/wrapped-errors.ts';
import { explainError } from './catalog/error-codes.ts';
import { toShape } from './shape.ts';

const CHARACTERS_MAX = 200;
/** A longer term is reduced to its core, because its outer layers are mostly the supervisors that passed it on. */
const CORE_CHARACTERS_MAX = 120;
const ITEMS_MAX = { tuple: 4, list: 3 };
const GAP = '…';

/** What precedes the error, the most reliable first. Since 3.7, stack frames can stand between a heading and it. */
const introductions = [
  /Error during startup: ?/,
  /(?:Exception during startup|Error description):.*?(?<![\w:'])(?:error|exit|throw):(?!\w+\/\d)/,
  /Error description: ?(?![\w']+:\S+\/\d)/,
  /BOOT FAILED(?: =+)? (?!=|Exception during|Error descr)/,
  /(?:terminating in do_boot"?,?|terminating during boot|exited with reason:|rabbit,? exited:) ?\(?/,
  /(?=\{(?:application_start_failure|could_not_start),)/,
];
const afterError = / (?:Log files?(?:\(s\))? \(may|Stack trace:|Crash dump|[a-z]\w*:\S+\/\d+,? line).*/;
const secretKey =
  /pass|pwd|psk|(?:^|_)(?:pw|pin)$|secret|token|cookie|credential|key$|^(?:en|de)crypted$|^plaintext$/i;
/** The tags of tuples whose text is a message for people. */
const holdsMessage = /error|^exit$|^throw$|fail|^could_not|^cannot|^unable|^bad_return/i;

/** Null if the text has no error, or none with a readable part. */
export function quoteBootError(text: string): string | null {
  for (const introduction of introductions) {
    const match = introduction.exec(text);
    const quoted = match === null ? GAP : quoteError(text.slice(match.index + match[0].length));
    if (/[a-z]{3}/i.test(quoted.replace('{error', ''))) return quoted;
  }
  return null;
}

function quoteError(text: string): string {
  const [term] = parseTerms(text);
  if (term === undefined) return GAP;
  if (!/^(?:[{["]|<<|\w+$)/.test(text.replace(afterError, '').trim()))
    return quoteMessage(text.replace(afterError, ''));
  // A long error loses its outer layers before its core.
  let shown: LoggedTerm | undefined = term;
  let quoted = format(term, true);
  while (quoted.length > CORE_CHARACTERS_MAX && (shown = findCore(shown)) !== undefined)
    quoted = `${GAP}${format(shown, true)}`;
  return toExcerpt(quoted, CHARACTERS_MAX);
}

/** The largest tuple in a tuple. */
function findCore({ items }: LoggedTerm): LoggedTerm | undefined {
  const measure = (item: LoggedTerm): number => format(item, true).length;
  return items.filter(({ type }) => type === 'tuple').toSorted((a, b) => measure(b) - measure(a))[0];
}

function quoteMessage(text: string): string {
  const words = text.replaceAll(/\\[nt]|\s+/g, ' ').replaceAll('\\"', '"');
  return /[a-z] +[a-z]/i.test(words) ? toExcerpt(`"${toShape(words)}"`, CHARACTERS_MAX) : GAP;
}

/** `isMessage`: a text in this place is a message, not data. */
function format(term: LoggedTerm, isMessage: boolean): string {
  const { type, text, items, isCutOff } = term;
  if (type === 'atom') return /^(?:[a-z][a-z\d_]*(?:@[\w.-]+)?|EXIT)$/.test(text) ? text : GAP;
  if (type === 'function') return text;
  const spelled = readText(term);
  if (spelled !== null) {
    const file = /^(?:[A-Za-z]:)?\/(?:[\w@.-]+\/)+([\w@.-]+)$/.exec(spelled)?.[1];
    // Base64 can look like a path, so a last part with capitals is only shown if it has an extension.
    if (file !== undefined && /\.|^[^A-Z]+$/.test(file)) return `"${GAP}/${file}"`;
    return isMessage ? quoteMessage(spelled) : GAP;
  }
  if (type !== 'tuple' && type !== 'list') return /^\d{1,5}$/.test(text) ? text : GAP;
  if (hasStackTrace(term)) return format(items[0]!, isMessage);
  const tag = readTag(term);
  if (tag === 'resource') return `{${items.map(({ text: name }) => name).join(',')}}`;
  const keyAt = items.findIndex((item) => secretKey.test(item.text) && !/[ /]/.test(item.text));
  const isHidden = (item: LoggedTerm, nth: number): boolean =>
    keyAt >= 0 && nth > keyAt && explainError(item.text) === undefined;
  // Of a queue's record, only the name says anything.
  const shown = items.slice(0, tag === 'amqqueue' ? 2 : ITEMS_MAX[type]);
  const parts = shown.map((item, nth) => (isHidden(item, nth) ? GAP : format(item, holdsMessage.test(tag))));
  if (shown.length < items.length || (isCutOff === true && items.at(-1)?.isCutOff !== true)) parts.push(GAP);
  const inner = parts.filter((part, nth) => part !== GAP || parts[nth - 1] !== GAP).join(',');
  return type === 'tuple' ? `{${inner}}` : `[${inner}]`;
}

/** The text of a string or a binary, also if it is printed as numbers; null for any other term. */
function readText({ type, text, items }: LoggedTerm): string | null {
  if (type === 'string' || type === 'binary') return text;
  if (text.startsWith('<<')) return decodeBytes(text) ?? '';
  const isNumbers = type === 'list' && items.length > 0 && items.every((item) => /^\d+$/.test(item.text));
  return isNumbers ? (decodeBytes(items.map((item) => item.text).join(',')) ?? '') : null;
}
