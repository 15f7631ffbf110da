/** The replies of a cluster's management API, and access to fields that any version or state may omit. */
import {
  type Data,
  type DataMap,
  isDataMap,
  readField,
  toList,
  toMap,
} from '../../../scenario/text/document.ts';

/** Replies by their path below `/api/`, which is also their file name in a snapshot folder. */
export const REPLY_NAMES = [
  'overview',
  'whoami',
  'nodes',
  'vhosts',
  'queues',
  'exchanges',
  'bindings',
  'policies',
  'operator-policies',
  'connections',
  'channels',
  'consumers',
  'feature-flags',
  'deprecated-features/used',
  // Not a reply: why each list that is missing could not be read.
  'failures',
  // The same lists with a minute of samples, if the plain ones lack them.
  'last-minute/queues',
  'last-minute/exchanges',
  'last-minute/channels',
  // With `rates_mode detailed`: the busy exchanges one by one, each with the channels that publish to it.
  'detailed/exchanges',
] as const;

export type ReplyName = (typeof REPLY_NAMES)[number];

/** A reply that was refused, or that the version does not have, is absent. */
export type ManagementSnapshot = { readonly [name in ReplyName]?: Data };

/** An entry of `failures`. Snapshots store it, so its form must not change. */
export function encodeFailure(status: number): string {
  return status === 200 ? 'the reply was not a list' : `HTTP ${status}`;
}

/** The entries of `failures` that only mean that the broker's version has no such list. */
export const UNKNOWN_TO_BROKER: ReadonlySet<string> = new Set([404, 405].map(encodeFailure));

/** The rows of a plain list, a page or a list of pages; null if the reply is none of these. */
export function readRows(reply: Data | undefined): readonly DataMap[] | null {
  if (isDataMap(reply)) return Array.isArray(reply['items']) ? readRows(reply['items']) : null;
  if (!Array.isArray(reply)) return null;
  return toList(reply)
    .filter((row) => isDataMap(row))
    .flatMap((row) => (Array.isArray(row['items']) ? (readRows(row) ?? []) : [row]));
}

const SAMPLED_FIELDS = new Set(['message_stats', 'messages_details', 'messages_unacknowledged_details']);

/** The rows of a list, with the averages of the last minute where the snapshot has them. */
export function readSampledRows(
  snapshot: ManagementSnapshot,
  list: 'queues' | 'exchanges' | 'channels',
): readonly DataMap[] | null {
  const plain = readRows(snapshot[list]);
  const sampled = readRows(snapshot[`last-minute/${list}`]);
  if (plain === null || sampled === null) return plain ?? sampled;
  const byKey = new Map(sampled.map((row) => [toRowKey(row), row]));
  return plain.map((row) => {
    const fields = Object.entries(byKey.get(toRowKey(row)) ?? {});
    return { ...row, ...Object.fromEntries(fields.filter(([key]) => SAMPLED_FIELDS.has(key))) };
  });
}

export function toResourceKey(vhost: string, name: string): string {
  return `${vhost.length}:${vhost}${name}`;
}

export function toRowKey(row: DataMap): string {
  return toResourceKey(readVhost(row), readText(row, 'name') ?? '');
}

export function readVhost(row: Data | undefined): string {
  return readText(row, 'vhost') ?? '/';
}

export function readText(row: Data | undefined, key: string): string | null {
  const value = readField(row, key);
  return typeof value === 'string' ? value : null;
}

export function readNumber(row: Data | undefined, key: string): number | null {
  const value = readField(row, key);
  return typeof value === 'number' && Number.isFinite(value) ? value : null;
}

export function readTexts(row: Data | undefined, key: string): readonly string[] {
  return toList(readField(row, key)).filter((each) => typeof each === 'string');
}

/** Older versions write an empty table as `[]`. */
export function readTable(row: Data | undefined, key: string): DataMap {
  return toMap(readField(row, key));
}

/** The value of a counter in `message_stats`. */
export function readTotal(row: DataMap, counter: string): number {
  return readNumber(row['message_stats'], counter) ?? 0;
}

/** The summed rates of counters in `message_stats`. */
export function readRate(row: Data | undefined, ...counters: readonly string[]): number {
  const stats = readField(row, 'message_stats');
  return sum(counters, (counter) => Math.max(0, computeAverageRate(readField(stats, `${counter}_details`))));
}

/** The rate of the last few seconds, for comparisons with objects that have no samples. */
export function readLatestRate(row: Data | undefined, counter: string): number {
  return readNumber(readField(readField(row, 'message_stats'), `${counter}_details`), 'rate') ?? 0;
}

/**
 * The average over the samples, or else the rate of the last few seconds. RabbitMQ pads the time before a counter
 * existed with zeros, so its own `avg_rate` understates the rate of a young channel.
 */
export function computeAverageRate(details: Data | undefined): number {
  const latest = readNumber(details, 'rate') ?? 0;
  const samples = toList(readField(details, 'samples'));
  if (samples.length === 0) return readNumber(details, 'avg_rate') ?? latest;
  const [newest] = samples;
  const oldest = samples.findLast((sample) => (readNumber(sample, 'sample') ?? 0) > 0);
  const difference = (key: string): number => (readNumber(newest, key) ?? 0) - (readNumber(oldest, key) ?? 0);
  if (oldest === undefined || difference('timestamp') <= 0) return latest;
  return (1_000 * difference('sample')) / difference('timestamp');
}

export function sum<Item>(items: readonly Item[], getAmount: (item: Item) => number): number {
  return items.reduce((total, item) => total + getAmount(item), 0);
}

/** Sorted by code units and without duplicates, so that the order of the replies does not matter. */
export function sortDistinct(names: Iterable<string>): readonly string[] {
  return [...new Set(names)].toSorted();
}
