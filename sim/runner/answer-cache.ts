/**
 * Keeps computed values on disk, one file for each. Files are replaced whole and carry a checksum, so concurrent
 * commands need no lock. Whatever goes wrong with the cache is a miss.
 */
import { createHash, randomUUID } from 'node:crypto';
import { readdirSync, readFileSync, renameSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { openCachePart } from './cache-folder.ts';

const BYTES_MAX = 256 * 1_024 * 1_024;
const CHECKSUM_BYTES = 32;
/** An entry, or the remains of an interrupted write. No other file is ever deleted. */
const OWN_FILE = /^[0-9a-f]{64}(?:\.[0-9a-f-]{36})?$/;

/** The user's cache for this build. Null without a folder, and for the sources, which have no hash. */
export function openAnswerCache(): AnswerCache | null {
  const build = tryOnDisk(() => readFileSync(path.join(import.meta.dirname, 'program.sha256'), 'utf8'));
  const folder = build === undefined ? null : openCachePart('answers');
  return folder === null ? null : new AnswerCache(folder, build!);
}

export class AnswerCache {
  constructor(
    private readonly folder: string,
    private readonly build: string,
    private readonly bytesMax = BYTES_MAX,
  ) {}

  /** `key` is everything that the value depends on, as data for JSON. Only its hash is stored. */
  read(key: unknown): unknown {
    const name = this.nameEntry(key);
    const file = path.join(this.folder, name);
    const stored = tryOnDisk(() => readFileSync(file));
    const body = stored?.subarray(CHECKSUM_BYTES);
    if (body === undefined || !hash(name, body).equals(stored!.subarray(0, CHECKSUM_BYTES))) return undefined;
    tryOnDisk(() => utimesSync(file, new Date(), new Date()));
    // A newer Node.js may have written it in a newer format.
    return tryOnDisk((): unknown => deserialize(body));
  }

  write(key: unknown, value: unknown): void {
    const name = this.nameEntry(key);
    const draft = path.join(this.folder, `${name}.${randomUUID()}`);
    tryOnDisk(() => {
      const body = serialize(value);
      if (CHECKSUM_BYTES + body.length > this.bytesMax) return;
      this.makeRoom(CHECKSUM_BYTES + body.length);
      writeFileSync(draft, Buffer.concat([hash(name, body), body]), { mode: 0o600, flag: 'wx' });
      renameSync(draft, path.join(this.folder, name));
    });
    tryOnDisk(() => rmSync(draft, { force: true }));
  }

  private nameEntry(key: unknown): string {
    return hash(this.build, JSON.stringify(key)).toString('hex');
  }

  /** Deletes the entries that were used longest ago. */
  private makeRoom(neededBytes: number): void {
    const entries = readdirSync(this.folder)
      .filter((name) => OWN_FILE.test(name))
      .flatMap((name) => {
        const file = path.join(this.folder, name);
        const stats = statSync(file, { throwIfNoEntry: false });
        return stats?.isFile() ? { file, bytes: stats.size, usedMs: stats.mtimeMs } : [];
      });
    let totalBytes = neededBytes;
    for (const { file, bytes } of entries.toSorted((a, b) => b.usedMs - a.usedMs)) {
      totalBytes += bytes;
      if (totalBytes > this.bytesMax) rmSync(file, { force: true });
    }
  }
}

function hash(...parts: readonly (string | Buffer)[]): Buffer {
  return parts.reduce((digest, part) => digest.update(part), createHash('sha256')).digest();
}

function tryOnDisk<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}
