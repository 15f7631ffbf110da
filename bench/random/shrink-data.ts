/**
 * Makes a scenario smaller while it keeps a property. `npm run bench -- random` uses this for experiments that break.
 */

/** Leaves out rows and keys, larger parts first, while `isStillOne` holds. Tries at most `attemptLimit` scenarios. */
export function shrinkData<T extends object>(
  data: T,
  isStillOne: (smaller: T) => boolean,
  attemptLimit = 500,
): T {
  let best = data;
  let attempts = 0;
  for (let nth = 0; attempts < attemptLimit;) {
    const smaller = removePart(best, nth);
    if (smaller === undefined) return best;
    attempts += 1;
    if (isStillOne(smaller as T)) best = smaller as T;
    else nth += 1;
  }
  return best;
}

/**
 * The data without its part number `nth`. Rows and keys are counted from the outside in. Undefined after the last part.
 */
function removePart(data: unknown, nth: number): unknown {
  let left = nth;
  const level: { readonly path: readonly string[]; readonly value: unknown }[] = [{ path: [], value: data }];
  for (const { path, value } of level) {
    if (typeof value !== 'object' || value === null) continue;
    for (const [key, part] of Object.entries(value)) {
      if (left === 0) return without(data, [...path, key]);
      left -= 1;
      level.push({ path: [...path, key], value: part });
    }
  }
  return undefined;
}

function without(data: unknown, [key, ...rest]: readonly string[]): unknown {
  if (Array.isArray(data))
    return rest.length === 0
      ? data.toSpliced(Number(key), 1)
      : data.with(Number(key), without(data[Number(key)], rest));
  const map = data as Readonly<Record<string, unknown>>;
  return Object.fromEntries(
    Object.entries(map).flatMap(([name, value]) => {
      if (name !== key) return [[name, value]];
      return rest.length === 0 ? [] : [[name, without(value, rest)]];
    }),
  );
}
