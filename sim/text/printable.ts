/**
 * Makes text from scenario files and the command line safe to print. A terminal obeys control characters, and such text
 * can contain them. JSON output does not need this, because JSON escapes control characters itself.
 */

const unsafe =
  // oxlint-disable-next-line no-control-regex -- control characters are what it looks for
  /[\u0000-\u001f\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069\ufeff\p{Surrogate}]/gu;

/** Returns the text on one line, with control characters and changes of writing direction as `\x1b` or `\u202e`. */
export function toPrintable(text: string): string {
  return text.replaceAll(unsafe, (character) => {
    const code = character.charCodeAt(0);
    return code < 256
      ? `\\x${code.toString(16).padStart(2, '0')}`
      : `\\u${code.toString(16).padStart(4, '0')}`;
  });
}

/** Makes the text printable, and cuts it to `limit` characters. */
export function toExcerpt(text: string, limit: number): string {
  const shown = toPrintable(text);
  return shown.length <= limit ? shown : `${shown.slice(0, limit - 1)}…`;
}
