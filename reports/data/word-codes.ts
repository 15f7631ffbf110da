/**
 * Replaces the repeated words of an ASCII text by codes of one or two bytes, which makes a compressed program 7%
 * smaller. The bytes are the text's length and the words, one to a line, an empty line, and the text.
 */
/** The most frequent tokens of minified code and of English count as words, too. A plural uses the singular. */
const WORD =
  /\.(?:map|filter|flatMap|some|push|get|includes)\(| (?:the|a|is|and|to|in|that) |this\.|\)?=>|[=!]==|\$\{|&&|\|\||\?\?|\.\.\.|\.length|\[0\]|if\(|(?:function|return|let|new| of) |void 0|[A-Za-z][a-z]{2,}?(?=s?(?![a-z]))/g;
const USES_MIN = 6;
/** Codes use the 128 bytes above ASCII. The first 114 are whole codes; the others are followed by a second byte. */
const BASE = 128;
const SHORT_CODES = 114;
const BYTE_VALUES = 256;
const CODES = SHORT_CODES + (BASE - SHORT_CODES) * BYTE_VALUES;
const NEWLINE = 10;
const LOWERCASE_A = 97;
const LOWERCASE_Z = 122;
const CASE_BIT = 32;

export function encodeWords(text: string): Uint8Array {
  if (/[^\p{ASCII}]/u.test(text)) throw new Error('only ASCII text can be encoded');
  const readEntry = (word: string, at: number): string =>
    String.fromCharCode(swapCamelCase(word.charCodeAt(0), text.charCodeAt(at - 1))) + word.slice(1);
  const uses = new Map<string, number>();
  for (const { 0: written, index } of text.matchAll(WORD)) {
    const word = readEntry(written, index);
    uses.set(word, (uses.get(word) ?? 0) + 1);
  }
  const frequent = [...uses]
    .filter(([, count]) => count >= USES_MIN)
    .toSorted((a, b) => b[1] - a[1])
    .slice(0, CODES)
    .map(([word]) => word);
  // A sorted list packs better.
  const words = [...frequent.slice(0, SHORT_CODES), ...frequent.slice(SHORT_CODES).toSorted()];
  const codes = new Map(words.map((word, index) => [word, formatCode(index)]));
  const list = words.map((word) => `${word}\n`).join('');
  const body = text.replaceAll(WORD, (word, at: number) => codes.get(readEntry(word, at)) ?? word);
  const encoded = `${text.length}\n${list}\n${body}`;
  return new Uint8Array(encoded.length).map((_, at) => encoded.charCodeAt(at));
}

function formatCode(index: number): string {
  if (index < SHORT_CODES) return String.fromCharCode(BASE + index);
  const long = index - SHORT_CODES;
  return String.fromCharCode(BASE + SHORT_CODES + Math.floor(long / BYTE_VALUES), long % BYTE_VALUES);
}

/** Swaps the case of a letter after a lowercase letter, so that `queue` and `deleteQueue` share a code. */
function swapCamelCase(character: number, previous: number): number {
  return isLowercase(previous) && isLowercase(character | CASE_BIT) ? character ^ CASE_BIT : character;
}

function isLowercase(character: number): boolean {
  return character >= LOWERCASE_A && character <= LOWERCASE_Z;
}

export function decodeWords(bytes: Uint8Array): string {
  let at = bytes.indexOf(NEWLINE) + 1;
  const text = new Uint8Array(Number(String.fromCharCode(...bytes.subarray(0, at))));
  const words: Uint8Array[] = [];
  while (bytes[at] !== NEWLINE) {
    const end = bytes.indexOf(NEWLINE, at);
    words.push(bytes.subarray(at, end));
    at = end + 1;
  }
  let length = 0;
  for (at += 1; at < bytes.length; at += 1) {
    const code = bytes[at]! - BASE;
    if (code < 0) {
      text[length] = bytes[at]!;
      length += 1;
      continue;
    }
    const isShort = code < SHORT_CODES;
    if (!isShort) at += 1;
    const word = words[isShort ? code : SHORT_CODES + (code - SHORT_CODES) * BYTE_VALUES + bytes[at]!]!;
    text.set(word, length);
    text[length] = swapCamelCase(word[0]!, text[length - 1] ?? 0);
    length += word.length;
  }
  return new TextDecoder().decode(text);
}
