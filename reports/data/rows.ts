/** Packs lists of similar objects into keys and rows of values, which halves the size of chart data. */
interface PackedRows {
  readonly $keys: readonly string[];
  readonly rows: readonly (readonly unknown[])[];
}

type PlainObject = { readonly [key: string]: unknown };

const ALIKE_MIN = 4;

export function packRows(data: unknown): unknown {
  if (!Array.isArray(data)) return mapValues(data, packRows);
  const [first] = data as readonly unknown[];
  const keys = isPlain(first) ? Object.keys(first) : [];
  const isAlike = (each: unknown): each is PlainObject =>
    isPlain(each) && Object.keys(each).join('\n') === keys.join('\n');
  if (data.length < ALIKE_MIN || keys.length === 0 || !data.every(isAlike)) return data.map(packRows);
  return {
    $keys: keys,
    rows: data.map((each) => keys.map((key) => packRows(each[key]))),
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
