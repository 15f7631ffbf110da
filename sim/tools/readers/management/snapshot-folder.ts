/** Reads and writes a snapshot folder, which has one JSON file for each reply. */
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import { readText, tryReadText } from '../../../inputs/text-file.ts';
import type { Data } from '../../../scenario/text/document.ts';
import { UsageError } from '../../../inputs/usage-error.ts';
import { redactReply } from './redact.ts';
import { REPLY_NAMES, type ManagementSnapshot } from './snapshot.ts';

const FILE_BYTES_MAX = 400_000_000;

const locateFile = (folder: string, name: string): string => path.join(folder, `${name}.json`);

/** Also true for a damaged snapshot, so that its error is reported rather than "no RabbitMQ found". */
export function isSnapshotFolder(folder: string): boolean {
  const has = (name: string): boolean => existsSync(locateFile(folder, name));
  if (!has('overview')) return has('whoami') && has('queues');
  return (
    has('queues') || /"(?:rabbitmq|management)_version"/.test(tryReadText(locateFile(folder, 'overview')))
  );
}

/** Throws UsageError. */
export function readSnapshot(folder: string): ManagementSnapshot {
  if (!existsSync(locateFile(folder, 'overview')))
    throw new UsageError(`the snapshot ${folder} has no overview.json`, 'save it again with --save-snapshot');
  const names = REPLY_NAMES.filter((name) => existsSync(locateFile(folder, name)));
  return Object.fromEntries(names.map((name) => [name, redactReply(readJson(locateFile(folder, name)))]));
}

function readJson(file: string): Data {
  const text = readText(file, FILE_BYTES_MAX);
  // curl leaves an empty file for a request that was refused.
  if (text.trim() === '') return null;
  try {
    return JSON.parse(text) as Data;
  } catch {
    // The parser's message quotes the text, which has not been redacted.
    throw new UsageError(`${file} is not valid JSON`, 'save the snapshot again with --save-snapshot');
  }
}

/** Throws UsageError unless the folder is new or empty. */
export function checkSnapshotTarget(folder: string): void {
  let isFree = false;
  try {
    isFree = readdirSync(folder).length === 0;
  } catch (error) {
    isFree = (error as NodeJS.ErrnoException).code === 'ENOENT' && folder !== '';
  }
  if (!isFree)
    throw new UsageError(
      `cannot save the snapshot in ${folder}, which is not an empty folder`,
      'name a new folder',
    );
}

/** The folder appears complete or not at all. Throws UsageError. */
export function saveSnapshot(folder: string, snapshot: ManagementSnapshot): void {
  const target = path.resolve(folder);
  let staging: string | null = null;
  try {
    mkdirSync(path.dirname(target), { recursive: true });
    staging = mkdtempSync(`${target}.partial-`);
    for (const [name, reply] of Object.entries(snapshot)) {
      mkdirSync(path.dirname(locateFile(staging, name)), { recursive: true });
      writeFileSync(locateFile(staging, name), `${JSON.stringify(reply)}\n`);
    }
    // This fails if the folder has gained files in the meantime.
    if (existsSync(target)) rmdirSync(target);
    renameSync(staging, target);
  } catch (error) {
    if (staging !== null) rmSync(staging, { recursive: true, force: true });
    const { code } = error as NodeJS.ErrnoException;
    if (code === undefined) throw error;
    throw new UsageError(`cannot save the snapshot in ${folder} (${code})`);
  }
}
