/** Writes values as one line of YAML. A text that YAML could misread is quoted, so that a name stays one name. */
import type { Data } from './document.ts';

/** Words that YAML or a reader could take for another value. */
const reserved = new Set(['true', 'false', 'null', 'yes', 'no', 'on', 'off', 'y', 'n']);
const plain = /^(?:[A-Za-z_][A-Za-z0-9_./-]*|\d{1,9}(?:\.\d{1,9})?(?:s|\/s))$/;
/** Maximum length of a key without the mark `?`. YAML does not recognise longer keys without it. */
const keyCharacters = 1_000;

export function formatScalar(text: string): string {
  return plain.test(text) && !reserved.has(text.toLowerCase()) ? text : quoteText(text);
}

/** Writes a text in quotes. Invisible or misleading characters are escaped. */
function quoteText(text: string): string {
  return JSON.stringify(text).replaceAll(
    /[^ \p{L}\p{M}\p{N}\p{P}\p{S}]|\p{Default_Ignorable_Code_Point}/gu,
    (character) =>
      Array.from({ length: character.length }, (_, at) => formatUnicodeEscape(character.charCodeAt(at))).join(
        '',
      ),
  );
}

function formatUnicodeEscape(unit: number): string {
  return `\\u${unit.toString(16).padStart(4, '0')}`;
}

/** A key of a map, with its colon. */
export function formatKey(key: string): string {
  const text = formatScalar(key);
  return `${text.length > keyCharacters ? '? ' : ''}${text}:`;
}

/** Any value on one line. A string is quoted only if YAML or a reader could misread it. */
export function formatFlowValue(value: Data): string {
  if (typeof value === 'string') return formatScalar(value);
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map((each: Data) => formatFlowValue(each)).join(', ')}]`;
  const entries = Object.entries(value as { readonly [key: string]: Data });
  if (entries.length === 0) return '{}';
  return `{ ${entries.map(([key, each]) => `${formatKey(key)} ${formatFlowValue(each)}`).join(', ')} }`;
}
