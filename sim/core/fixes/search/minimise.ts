/** The one minimiser. */
import type { Steps } from '../trials/trials.ts';

/**
 * Leaves out each item without which the others suffice, the first one first. `fails` runs one check. Only the checks
 * that have failed before meet every attempt, and the others only the result, because most of them never fail.
 * `listOwnChecks` are those that are likely to fail without an item.
 */
export function* minimise<Item, Check>(
  items: readonly Item[],
  [first, ...others]: readonly Check[],
  fails: (kept: readonly Item[], check: Check) => Steps<boolean>,
  listOwnChecks: (item: Item) => readonly Check[] = () => [],
): Steps<readonly Item[]> {
  const telling: Check[] = first === undefined ? [] : [first];
  for (;;) {
    let kept = items;
    for (const item of items) {
      const fewer = kept.filter((each) => each !== item);
      const checks = [...listOwnChecks(item), ...telling];
      if ((yield* findFirst(checks, (check) => fails(fewer, check))) === undefined) kept = fewer;
    }
    if (kept === items) return items;
    const open = others.filter((check) => !telling.includes(check));
    const failed = yield* findFirst(open, (check) => fails(kept, check));
    if (failed === undefined) return kept;
    telling.push(failed);
  }
}

/** `find` for a test that takes runs. */
export function* findFirst<Item>(
  items: Iterable<Item>,
  test: (item: Item) => Steps<boolean>,
): Steps<Item | undefined> {
  for (const item of items) if (yield* test(item)) return item;
  return undefined;
}
