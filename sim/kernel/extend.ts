/**
 * `{ ...base, ...more }` for objects that hot code reads. On Node 20, a literal that begins with a spread and adds
 * properties gets a new hidden class each time, so V8 would deoptimise its readers in every run.
 */
export function extend<Base extends object, const More extends object>(
  base: Base,
  more: More,
): Omit<Base, keyof More> & More {
  return Object.assign({}, base, more);
}
