/** Removes data that does not fit the schema. `kept` has the places in the file of the remaining elements. */
import { type Data, readField, type Path } from '../text/document.ts';
import type { ShapeProblem } from '../checks/shape-problem.ts';

export interface PrunedData {
  readonly data: Data;
  /** Original indices of the remaining elements, for each top-level list that lost elements. */
  readonly kept: ReadonlyMap<string, readonly number[]>;
}

/** Removes the values with problems, or the whole map if a required key is missing. */
export function prune(pruned: PrunedData, problems: readonly ShapeProblem[]): PrunedData {
  let data = pruned.data;
  const lost = new Map<string, Set<number>>();
  for (const problem of problems) {
    let path = problem.path;
    // Only top-level lists can lose single elements. In other lists the whole list is removed: `[a, 5]` is not a pair
    // without the 5.
    while (typeof path.at(-1) === 'number' && path.length !== 2) path = path.slice(0, -1);
    const [list, index] = path;
    if (path.length === 2 && typeof list === 'string' && typeof index === 'number')
      lost.set(list, (lost.get(list) ?? new Set()).add(index));
    else data = omitPath(data, path);
  }
  const kept = new Map(pruned.kept);
  for (const [list, indices] of lost) {
    const elements = readField(data, list);
    if (!Array.isArray(elements)) continue;
    const before = kept.get(list) ?? elements.map((_, index) => index);
    kept.set(
      list,
      before.filter((_, index) => !indices.has(index)),
    );
    const rest = elements.filter((_, index) => !indices.has(index)) as readonly Data[];
    data = { ...(data as { readonly [key: string]: Data }), [list]: rest };
  }
  return { data, kept };
}

function omitPath(data: Data, path: Path): Data {
  const [step, ...further] = path;
  if (step === undefined || typeof data !== 'object' || data === null) return data;
  if (Array.isArray(data)) {
    const list: readonly Data[] = data;
    return list.map((each, index) => (index === step ? omitPath(each, further) : each));
  }
  const entries = Object.entries(data as { readonly [key: string]: Data });
  if (further.length === 0) return Object.fromEntries(entries.filter(([key]) => key !== step));
  return Object.fromEntries(
    entries.map(([key, value]) => [key, key === step ? omitPath(value, further) : value]),
  );
}
