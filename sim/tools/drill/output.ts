/**
 * Keeps the useful part of what an application prints: the beginning, the last error and the end. An application may
 * print gigabytes, so the memory and the work for each chunk are small.
 */
import { decodeLeniently } from '../../scenario/files/decode-text.ts';

const BEGINNING_BYTES = 4_096;
const END_BYTES = 8_192;
/** The bytes after an error that are kept with its line. */
const ERROR_BYTES = 2_048;

/** Parts of words that stand in lines with errors, in the spellings of most programs. */
const ERROR_MARKS = ['Error', 'ERROR', 'xception', 'error:', 'FATAL', 'fatal'];

export class Output {
  private beginning = Buffer.alloc(0);
  private error = Buffer.alloc(0);
  private end = Buffer.alloc(0);
  /** The number of bytes so far, and the place of the last error among them. */
  private bytes = 0;
  private errorAt = -1;

  add(chunk: Buffer): void {
    const room = BEGINNING_BYTES - this.beginning.length;
    if (room > 0) this.beginning = Buffer.concat([this.beginning, chunk.subarray(0, room)]);
    const isErrorOpen = this.errorAt >= 0 && this.error.length < ERROR_BYTES;
    if (isErrorOpen)
      this.error = Buffer.concat([this.error, chunk.subarray(0, ERROR_BYTES - this.error.length)]);
    const at = Math.max(...ERROR_MARKS.map((mark) => chunk.lastIndexOf(mark)));
    if (at >= 0) {
      const from = chunk.lastIndexOf('\n', at) + 1;
      this.error = Buffer.from(chunk.subarray(from, from + ERROR_BYTES));
      this.errorAt = this.bytes + from;
    }
    // A copy, because the end of a chunk would keep the whole chunk in memory.
    this.end = Buffer.concat([this.end, chunk.subarray(-END_BYTES)]).subarray(-END_BYTES);
    this.bytes += chunk.length;
  }

  get isEmpty(): boolean {
    return this.bytes === 0;
  }

  /** The parts that were kept, in their order. A line that is cut off is left out. */
  text(): string {
    const { beginning, error, end } = this;
    const endAt = this.bytes - end.length;
    if (endAt === 0) return decodeLeniently(end);
    const isBetween = this.errorAt >= beginning.length && this.errorAt < endAt;
    return decodeLeniently(
      Buffer.concat([
        toLastLineFeed(beginning),
        isBetween ? toLastLineFeed(error) : Buffer.alloc(0),
        end.subarray(end.indexOf('\n') + 1),
      ]),
    );
  }
}

function toLastLineFeed(bytes: Buffer): Buffer {
  return bytes.subarray(0, bytes.lastIndexOf('\n') + 1);
}
