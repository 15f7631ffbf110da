/** Unwraps the errors that RabbitMQ prints into a binary before it logs them, so that they read like any other. */
import { decodeLeniently } from '../../../scenario/files/decode-text.ts';

const errorBytes = /(\{error,\s*)<<(\d[\d,\s]*)(?:\.\.\.)?(?:>>|$)/g;
const errorTerm = /(\{error,\s*)<<"(\{[a-z{](?:[^"\\]|\\.)*)\\?(?:"(?:\/utf8)?(?:\.\.\.)?>>|$)/gs;

/** The text that a list of bytes spells; null if it is no text. */
export function decodeBytes(numbers: string): string | null {
  const bytes = numbers.match(/\d+/g)?.map(Number) ?? [];
  const isText = bytes.length > 3 && bytes.every((byte) => byte === 10 || (byte >= 32 && byte < 256));
  return isText ? decodeLeniently(Uint8Array.from(bytes)) : null;
}

export function unwrapErrors(text: string): string {
  if (!text.includes('<<')) return text;
  return text
    .replaceAll(errorBytes, (whole, head: string, numbers: string) => {
      const decoded = decodeBytes(numbers);
      return decoded === null ? whole : `${head}<<${JSON.stringify(decoded)}>>`;
    })
    .replaceAll(
      errorTerm,
      (_, head: string, term: string) =>
        head + term.replaceAll(/\\(.)/gs, (__, escaped: string) => ('nt'.includes(escaped) ? ' ' : escaped)),
    );
}
