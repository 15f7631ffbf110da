/**
 * Edits and formats a scenario as plain data, with the keys of the scenario language. Searches remove parts from it to
 * make a small file. Removed names are only taken out of lists. The loader reports any other broken reference, and the
 * part then stays.
 */
import type { Data } from '../../scenario/text/document.ts';
import { formatFlowValue, formatKey } from '../../scenario/text/flow-text.ts';

export type Draft = { readonly [key: string]: Data };

/** Keys in the order in which a person would write them. */
const order = [
  'name',
  'description',
  'assumed',
  'seeds',
  'nodes',
  'net_ticktime',
  'cluster_partition_handling',
  'config',
  'advanced_config',
  'links',
  'disks',
  'timings',
  'vhosts',
  'users',
  'permissions',
  'topic_permissions',
  'policies',
  'operator_policies',
  'parameters',
  'shovels',
  'exchanges',
  'queues',
  'bindings',
  'proxies',
  'workloads',
  'chaos',
  'settle',
  'expect',
];

export function isMap(data: Data | undefined): data is Draft {
  return typeof data === 'object' && data !== null && !Array.isArray(data);
}

export function readRows(draft: Draft, key: string): readonly Data[] {
  const rows = draft[key];
  return Array.isArray(rows) ? (rows as readonly Data[]) : [];
}

/** The draft with these changes. Keys with the value undefined are removed. */
export function setKeys(draft: Draft, changes: { readonly [key: string]: Data | undefined }): Draft {
  const entries = Object.entries({ ...draft, ...changes });
  return Object.fromEntries(entries.filter((entry): entry is [string, Data] => entry[1] !== undefined));
}

/**
 * The text of the file: one line for each key, and one line for each row of a list. `remarks` come first, as comments.
 */
export function formatDraft(draft: Draft, remarks: readonly string[] = []): string {
  const rank = (key: string): number => (order.includes(key) ? order.indexOf(key) : order.length);
  const lines = Object.keys(draft)
    .filter((key) => !Array.isArray(draft[key]) || readRows(draft, key).length > 0)
    .toSorted((a, b) => rank(a) - rank(b))
    .flatMap((key) => formatLines(key, draft[key]!));
  return `${[...remarks.map((remark) => `# ${remark.replaceAll(/\s+/g, ' ')}`), ...lines].join('\n')}\n`;
}

function formatLines(key: string, value: Data): readonly string[] {
  if (Array.isArray(value) && value.some((each: Data) => isMap(each)))
    return [formatKey(key), ...value.map((row: Data) => `  - ${formatFlowValue(row)}`)];
  if (key === 'expect' && isMap(value))
    return [
      formatKey(key),
      ...Object.entries(value).map(([field, each]) => `  ${formatKey(field)} ${formatFlowValue(each)}`),
    ];
  return [`${formatKey(key)} ${formatFlowValue(value)}`];
}

/**
 * The draft with other settings for some clients: `change` gets the settings of a client, such as those under
 * `publish`, with their kind and the number of the client.
 */
export function changeClients(
  draft: Draft,
  change: (settings: Draft, kind: string, nth: number) => Draft,
): Draft {
  const workloads = readRows(draft, 'workloads').map((row, nth): Data => {
    const kind = isMap(row) ? Object.keys(row).find((key) => isMap(row[key])) : undefined;
    if (!isMap(row) || kind === undefined) return row;
    return { ...row, [kind]: change(row[kind] as Draft, kind, nth) };
  });
  return setKeys(draft, { workloads });
}

/** The data without list elements or keys with this name, at any depth. */
export function removeName(data: Data, name: string): Data {
  if (Array.isArray(data))
    return data.filter((each: Data) => each !== name).map((each: Data) => removeName(each, name));
  if (!isMap(data)) return data;
  return Object.fromEntries(
    Object.entries(data)
      .filter(([key, value]) => key !== name && !(value === name && key === 'declare_on'))
      .map(([key, value]) => [key, removeName(value, name)]),
  );
}

/** A time in seconds, as in a scenario file. */
export function formatSeconds(us: number): string {
  return `${us / 1_000_000}s`;
}
