/**
 * Replaces the repeated words of an ASCII text by codes of one or two bytes, which makes a compressed program 6%
 * smaller. The bytes are the words, one to a line, an empty line, and the text.
 */
/** The most frequent tokens of minified code and of English count as words, too. */
const WORD =
  /\.(?:map|filter|flatMap|some|push|get|includes)\(| (?:the|a|is|and|to|in|that) |this\.|\)?=>|[=!]==|\$\{|&&|\|\||\?\?|\.\.\.|\.length|\[0\]|if\(|(?:function|return|let|new| of) |[A-Z][a-z]{2,}|[a-z]{3,}/g;
const USES_MIN = 6;
/** Codes use the 128 bytes above ASCII. The first 108 are whole codes; the others are followed by a second byte. */
const BASE = 128;
const SHORT_CODES = 108;
const BYTE_VALUES = 256;
const CODES = SHORT_CODES + (BASE - SHORT_CODES) * BYTE_VALUES;
const NEWLINE = 10;

export function encodeWords(text: string): Uint8Array {
  if (/[^\p{ASCII}]/u.test(text)) throw new Error('only ASCII text can be encoded');
  const uses = new Map<string, number>();
  for (const [word] of text.matchAll(WORD)) uses.set(word, (uses.get(word) ?? 0) + 1);
  const frequent = [...uses]
    .filter(([, count]) => count >= USES_MIN)
    .toSorted((a, b) => b[1] - a[1])
    .slice(0, CODES)
    .map(([word]) => word);
  // A sorted list packs better.
  const words = [...frequent.slice(0, SHORT_CODES), ...frequent.slice(SHORT_CODES).toSorted()];
  const codes = new Map(words.map((word, index) => [word, formatCode(index)]));
  const list = words.map((word) => `${word}\n`).join('');
  const encoded = `${list}\n${text.replaceAll(WORD, (word) => codes.get(word) ?? word)}`;
  return new Uint8Array(encoded.length).map((_, at) => encoded.charCodeAt(at));
}

function formatCode(index: number): string {
  if (index < SHORT_CODES) return String.fromCharCode(BASE + index);
  const long = index - SHORT_CODES;
  return String.fromCharCode(BASE + SHORT_CODES + Math.floor(long / BYTE_VALUES), long % BYTE_VALUES);
}

export function decodeWords(bytes: Uint8Array): string {
  const words: string[] = [];
  let at = 0;
  while (bytes[at] !== NEWLINE) {
    const end = bytes.indexOf(NEWLINE, at);
    words.push(String.fromCharCode(...bytes.subarray(at, end)));
    at = end + 1;
  }
  const parts: string[] = [];
  for (at += 1; at < bytes.length; at += 1) {
    const code = bytes[at]! - BASE;
    if (code < 0) parts.push(String.fromCharCode(bytes[at]!));
    else if (code < SHORT_CODES) parts.push(words[code]!);
    else {
      at += 1;
      parts.push(words[SHORT_CODES + (code - SHORT_CODES) * BYTE_VALUES + bytes[at]!]!);
    }
  }
  return parts.join('');
}
