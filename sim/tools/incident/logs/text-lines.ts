/** Decodes a stream of bytes into lines. */
import { createDecoder } from '../../../scenario/files/decode-text.ts';

/** Longer lines are truncated. */
const lineCharactersMax = 1_000_000;
/** A CR alone ends a line, too. As the last character of a chunk, it may belong to the LF of the next chunk. */
const lineEnd = /\r?\n|\r(?!$)/;
/** `copytruncate` and power failures leave runs of zero bytes. Shorter ones belong to journald's export format. */
// oxlint-disable-next-line no-control-regex -- zero bytes are not text
const hole = /\u0000{9,}/g;

/** Yields the lines of each chunk together. */
export async function* readLines(chunks: AsyncIterable<Uint8Array>): AsyncIterable<readonly string[]> {
  let decoder: ReturnType<typeof createDecoder> | null = null;
  let rest = '';
  for await (let chunk of chunks) {
    if (decoder === null) {
      const textAt = chunk.findIndex((byte) => byte !== 0);
      if (textAt < 0) continue;
      chunk = chunk.subarray(textAt);
      decoder = createDecoder(chunk);
    }
    // Text that was copied from a web page has no-break spaces.
    const text = rest + decoder.decode(chunk, { stream: true }).replaceAll('\u00a0', ' ');
    const lines = (text.includes('\u0000') ? text.replaceAll(hole, '\n') : text).split(lineEnd);
    rest = (lines.pop() ?? '').slice(0, lineCharactersMax);
    yield lines;
  }
  if (rest !== '') yield [rest];
}
