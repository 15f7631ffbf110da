/** Suggests known ids for a mistyped id. */

const SUGGESTIONS_MAX = 3;
const EDITS_MAX = 2;

/** The known ids at most two edits away from `asked`, nearest first, then in the order given; at most three. */
export function findSimilar(asked: string, known: readonly string[]): readonly string[] {
  const typed = asked.trim().toUpperCase();
  return known
    .map((id) => ({ id, edits: countEdits(typed, id) }))
    .filter(({ edits }) => edits <= EDITS_MAX)
    .toSorted((a, b) => a.edits - b.edits)
    .slice(0, SUGGESTIONS_MAX)
    .map(({ id }) => id);
}

/**
 * Number of insertions, deletions, substitutions and swaps of neighbours between two words (optimal string alignment).
 */
export function countEdits(a: string, b: string): number {
  let beforePrevious: number[] = [];
  let previous = Array.from({ length: b.length + 1 }, (_, column) => column);
  for (let row = 1; row <= a.length; row++) {
    const current = [row];
    for (let column = 1; column <= b.length; column++) {
      const same = a[row - 1] === b[column - 1];
      let least = Math.min(
        (previous[column] ?? 0) + 1,
        (current[column - 1] ?? 0) + 1,
        (previous[column - 1] ?? 0) + (same ? 0 : 1),
      );
      const swapped = row > 1 && column > 1 && a[row - 1] === b[column - 2] && a[row - 2] === b[column - 1];
      if (swapped) least = Math.min(least, (beforePrevious[column - 2] ?? 0) + 1);
      current.push(least);
    }
    beforePrevious = previous;
    previous = current;
  }
  return previous[b.length] ?? 0;
}
