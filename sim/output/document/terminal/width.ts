/** The number of terminal columns that a text occupies. */
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type stringWidth from 'string-width';

/** Latin, Greek and Cyrillic letters, and the symbols that Watership prints: each takes one column. */
const narrow = /^[ -~\u00a0-\u00ac\u00ae-\u02ff\u0370-\u0482\u2010-\u2027←→↳≥●✓✗\u2500-\u259f]*$/;

let measure: typeof stringWidth | undefined;

export function measureWidth(text: string): number {
  const plain = text.includes('\u001b') ? stripVTControlCharacters(text) : text;
  if (narrow.test(plain)) return plain.length;
  measure ??= loadStringWidth();
  return measure(plain);
}

/** Its Unicode tables take 0.1 s to load, so the build puts the package in a file of its own next to the program. */
function loadStringWidth(): typeof stringWidth {
  const bundled = path.join(import.meta.dirname, 'string-width.cjs');
  const loaded: unknown = createRequire(import.meta.url)(existsSync(bundled) ? bundled : 'string-width');
  return (loaded as { readonly default: typeof stringWidth }).default;
}
