/** Says in advance whether a text can be parsed, because Node.js cannot recover from a full heap. */
import { getHeapStatistics } from 'node:v8';
import { formatNumber } from '../text/phrases.ts';

/** An estimate. Readers keep each value with its place in the file, and several of them read one text. */
const HEAP_BYTES_PER_VALUE = 3_000;
/** The program itself, and the young generation, which holds nothing for long. */
const RESERVED_BYTES = 280_000_000;
/** A small heap has a smaller young generation, so it still has this share free. */
const FREE_SHARE_MIN = 1 / 8;

export const MORE_HEAP = 'give Node.js more memory with NODE_OPTIONS=--max-old-space-size=MEGABYTES';

/** Why the text is too large, as a clause; null if it fits. Commas must separate its values, as in JSON. */
export function findHeapShortage(
  text: string,
  heapBytes = getHeapStatistics().heap_size_limit,
): string | null {
  let values = 1;
  for (let at = text.indexOf(','); at !== -1; at = text.indexOf(',', at + 1)) values += 1;
  const parsedBytes = values * HEAP_BYTES_PER_VALUE;
  const neededBytes = Math.min(RESERVED_BYTES + parsedBytes, parsedBytes / FREE_SHARE_MIN);
  if (neededBytes <= heapBytes) return null;
  const [needed, present] = [neededBytes, heapBytes].map((bytes) =>
    formatNumber(Math.ceil(bytes / 1_000_000)),
  );
  return `it needs about ${needed} MB of heap, and Node.js has ${present} MB`;
}
