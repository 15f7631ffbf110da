/** Decodes the user's text: UTF-8, unless a byte order mark says UTF-16. The mark is not part of the text. */
import type { TextDecoder as Decoder } from 'node:util';
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

/** Returns the decoder for a text that starts with these bytes. With `fatal`, it throws TypeError on invalid bytes. */
export function createDecoder(beginning: Uint8Array, options: { readonly fatal?: boolean } = {}): Decoder {
  return new TextDecoder(getBOMEncoding(beginning) ?? 'utf-8', options);
}

/** Each invalid byte becomes U+FFFD. This suits text that is only searched or shown, such as a program's output. */
export function decodeLeniently(bytes: Uint8Array): string {
  return createDecoder(bytes).decode(bytes);
}
