/** Sizes, and the owners of a node's memory and disk, in words. */
import type { Owner, OwnerKind } from '../../world/records/resources.ts';
import { formatNumber, quote } from '../../text/phrases.ts';

const MIB = 1_048_576;
const UNITS = ['B', 'kB', 'MB', 'GB', 'TB'] as const;

/** A rounded size in decimal units: `135 MB`, `4.1 GB`. */
export function formatBytes(bytes: number): string {
  let value = bytes;
  let power = 0;
  for (; value >= 999.5 && power < UNITS.length - 1; value /= 1_000) power += 1;
  return `${formatNumber(Number(value.toFixed(value < 10 && power > 0 ? 1 : 0)))} ${UNITS[power]}`;
}

/** A configured size, in binary units if it was evidently written in them: `2 GiB`, `512 MiB`, `10 GB`. */
export function formatConfiguredBytes(bytes: number): string {
  if (bytes % MIB !== 0 || bytes % 1_000_000 === 0) return formatBytes(bytes);
  const mebibytes = bytes / MIB;
  return mebibytes % 1_024 === 0
    ? `${formatNumber(mebibytes / 1_024)} GiB`
    : `${formatNumber(mebibytes)} MiB`;
}

const OWNERS: Readonly<Record<OwnerKind, string>> = {
  runtime: 'the idle node',
  connections: 'connections and channels',
  queue: 'ready messages',
  unacknowledged: 'unacknowledged messages',
  wal: 'the WAL',
  segments: 'segment files',
  mirror_sync: 'mirror synchronisation',
  allocator: 'memory awaiting release',
  fault: 'an injected fault',
};

/** A noun phrase: `the WAL`, `ready messages of "orders"`. */
export function describeOwner({ kind, queue }: Owner): string {
  return queue === undefined || kind === 'wal' ? OWNERS[kind] : `${OWNERS[kind]} of ${quote(queue)}`;
}
