/** The format of the net's records, and their comparison. The format is fixed, so that old records stay usable. */

export const differenceKinds = [
  'error',
  'journal',
  'trace_hash',
  'check',
  'totals',
  'headline',
  'problems',
  'order',
  'causes',
  'why',
  'advice',
] as const;
export type DifferenceKind = (typeof differenceKinds)[number];

/** What one run showed, as plain data without sentences. */
export type RunRecord = { readonly [kind in DifferenceKind]?: unknown };

/** By the name of each case, such as `scenarios/tour/tour.yaml seed 1 strict`. */
export type NetRecord = Readonly<Record<string, RunRecord>>;

export interface NetDifference {
  readonly kind: DifferenceKind;
  readonly name: string;
  /** The place within the kind, such as `scorecard.lost`. Empty if the kind is a single value or a list. */
  readonly path: string;
  readonly before: unknown;
  readonly after: unknown;
}

/** Compares the cases that both records hold, so that a sample can be compared with a full record. */
export function compareRecords(
  before: NetRecord,
  after: NetRecord,
): { readonly compared: number; readonly unpaired: number; readonly differences: readonly NetDifference[] } {
  const names = Object.keys(before).filter((name) => name in after);
  const differences = differenceKinds.flatMap((kind) =>
    names.flatMap((name) =>
      listChanges(before[name]![kind], after[name]![kind], []).map((change) => ({ kind, name, ...change })),
    ),
  );
  const unpaired = Object.keys(before).length + Object.keys(after).length - 2 * names.length;
  return { compared: names.length, unpaired, differences };
}

function listChanges(
  before: unknown,
  after: unknown,
  path: readonly string[],
): Omit<NetDifference, 'kind' | 'name'>[] {
  if (isTable(before) && isTable(after))
    return Object.keys({ ...before, ...after }).flatMap((key) =>
      listChanges(before[key], after[key], [...path, key]),
    );
  return formatValue(before) === formatValue(after) ? [] : [{ path: path.join('.'), before, after }];
}

/** Rounds to microseconds, the clock's unit, because another order of additions changes the last digits. */
export function formatValue(value: unknown): string {
  const round = (_: string, each: unknown) => (typeof each === 'number' ? Number(each.toFixed(6)) : each);
  return value === undefined ? 'absent' : JSON.stringify(value, round);
}

function isTable(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
