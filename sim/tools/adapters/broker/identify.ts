/** Numbers that stand for objects of the model in snapshots, so that a caller can match two snapshots. */

const ids = new WeakMap<object, number>();
let lastId = 0;

/** The same number for the same object. It depends on the order of calls, so it must not be shown or sorted by. */
export function identify(object: object): number {
  if (!ids.has(object)) ids.set(object, ++lastId);
  return ids.get(object)!;
}
