/** Reads the beginning of a file, whatever its encoding. */
import { closeSync, openSync, readSync } from 'node:fs';

/** The first bytes of a file, one character for each. The caller must know that it is an ordinary file. */
export function readSample(file: string, bytesMax: number): string {
  const descriptor = openSync(file, 'r');
  try {
    const buffer = Buffer.allocUnsafe(bytesMax);
    return buffer.toString('latin1', 0, readSync(descriptor, buffer));
  } finally {
    closeSync(descriptor);
  }
}
