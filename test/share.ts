/** Shares of long lists of cases, which keep the tests short. `WATERSHIP_EVERY_CASE=1` tests the whole list. */
import { createHash } from 'node:crypto';

export const isWhole = process.env['WATERSHIP_EVERY_CASE'] === '1';

/** The same number for a name on every platform. */
export function hashName(name: string): number {
  return createHash('sha256').update(name.replaceAll('\\', '/')).digest().readUInt32BE();
}

/** About one in `oneIn` cases. Only its own name decides on a case, so a new one shifts no other. */
export function share<T extends string | readonly string[]>(
  cases: readonly T[],
  oneIn: number,
): readonly T[] {
  if (isWhole) return cases;
  const sample = cases.filter((name) => hashName(String(name)) < 2 ** 32 / oneIn);
  if (sample.length === 0) throw new Error(`a share of 1 in ${oneIn} leaves none of ${cases.length} cases`);
  return sample;
}
