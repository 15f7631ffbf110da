/** Packs lists of similar objects into keys and rows of values, which halves the size of chart data. */
interface PackedRows {
  readonly $keys: readonly string[];
  readonly rows: readonly (readonly unknown[])[];
}

type PlainObject = { readonly [key: string]: unknown };

const ALIKE_MIN = 4;

export function packRows(data: unknown): unknown {
  if (!Array.isArray(data)) return mapValues(data, packRows);
  if (data.length < ALIKE_MIN || !data.every(isPlain)) return data.map(packRows);
  // A row may lack its last keys.
  const keys = data.map((each) => Object.keys(each)).reduce((a, b) => (b.length > a.length ? b : a));
  const isAlike = (each: PlainObject): boolean => Object.keys(each).every((key, nth) => key === keys[nth]);
  if (keys.length === 0 || !data.every(isAlike)) return data.map(packRows);
  return {
    $keys: keys,
    rows: data.map((each) => Object.values(each).map(packRows)),
  } satisfies PackedRows;
}

export function unpackRows(data: unknown): unknown {
  if (Array.isArray(data)) return data.map(unpackRows);
  if (!isPlain(data) || !('$keys' in data)) return mapValues(data, unpackRows);
  const { $keys: keys, rows } = data as unknown as PackedRows;
  return rows.map((row) => Object.fromEntries(row.map((value, nth) => [keys[nth], unpackRows(value)])));
}

function isPlain(data: unknown): data is PlainObject {
  return typeof data === 'object' && data !== null && !Array.isArray(data);
}

function mapValues(data: unknown, change: (value: unknown) => unknown): unknown {
  if (!isPlain(data)) return data;
  return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, change(value)]));
}
