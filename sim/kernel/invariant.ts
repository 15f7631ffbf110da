/**
 * Invariants: conditions that always hold unless this simulator has a defect. A broken invariant ends the run with exit
 * code 3. Mistakes in a scenario are not invariants and are reported elsewhere.
 */

/** A defect of the simulator, never a mistake of the user. */
export class InvariantError extends Error {
  override readonly name = 'InvariantError';
}

/** Throws unless `condition` holds. On a hot path, `if (!condition) fail(...)` builds the text only after a failure. */
export function invariant(condition: boolean, message: string): asserts condition {
  if (!condition) fail(message);
}

export function fail(message: string): never {
  throw new InvariantError(message);
}
