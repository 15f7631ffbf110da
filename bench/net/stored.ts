/**
 * The net's result as the repository keeps it. A whole record has several megabytes, so each kind of each run is reduced
 * to a short hash. That shows which runs differ in what, and `compare` then shows how.
 */
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import {
  type DifferenceKind,
  differenceKinds,
  formatValue,
  type NetRecord,
  type RunRecord,
} from './compare.ts';

const STORED_FILE = 'bench/net/stored.json';
const HASH_LENGTH = 6;

/** By the name of each case: the hashes of its kinds in their order, with a space between them. */
type StoredNet = Readonly<Record<string, string>>;

export function readStoredNet(): StoredNet {
  return JSON.parse(readFileSync(STORED_FILE, 'utf8')) as StoredNet;
}

/** Replaces the stored runs that `record` has, and drops those whose names are not among `current`. */
export function storeNet(record: NetRecord, current: readonly string[]): void {
  const stored = readStoredNet();
  const entries = current.toSorted().map((name) => {
    const run = record[name];
    return [name, run ? differenceKinds.map((kind) => hashValue(run[kind])).join(' ') : stored[name]];
  });
  writeFileSync(STORED_FILE, `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`);
}

/** The kinds in which a run differs from its stored hashes. A run that is not stored differs in all. */
export function listChangedKinds(
  run: RunRecord,
  stored = '',
  kinds: readonly DifferenceKind[] = differenceKinds,
): readonly DifferenceKind[] {
  const hashes = stored.split(' ');
  return kinds.filter((kind) => hashValue(run[kind]) !== hashes[differenceKinds.indexOf(kind)]);
}

function hashValue(value: unknown): string {
  const sorted: unknown = JSON.parse(JSON.stringify(value ?? null), (_, each: unknown) =>
    each !== null && typeof each === 'object' && !Array.isArray(each)
      ? Object.fromEntries(Object.entries(each).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : each,
  );
  return createHash('sha256').update(formatValue(sorted)).digest('hex').slice(0, HASH_LENGTH);
}
