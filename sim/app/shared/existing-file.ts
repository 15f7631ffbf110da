/** Finds out from its content what an output would replace. */
import { closeSync, openSync, readSync, statSync } from 'node:fs';
import path from 'node:path';
import { decodeLeniently } from '../../scenario/files/decode-text.ts';
import { appendChecksum, CHECKSUM_HOLDER, formatSiblingChecksum, removeChecksum } from './checksum.ts';
import { isResult } from './result-signatures.ts';

export interface ExistingFile {
  /** A missing file counts as empty. */
  readonly kind: 'empty' | 'result' | 'scenario' | 'configuration' | 'other';
  /** True if it holds none of the user's work. */
  readonly isDisposable: boolean;
}

/** The size of the largest definitions file. Of a larger file, such as a trace, only this much is read. */
const READ_BYTES_MAX = 32_000_000;

export function classifyFile(file: string): ExistingFile {
  const content = readBeginning(file);
  if (isResult(content)) return { kind: 'result', isDisposable: true };
  const text = decode(content);
  if (text.trim() === '' && content.length < READ_BYTES_MAX) return { kind: 'empty', isDisposable: true };
  return { kind: classifyText(file, text), isDisposable: isUnedited(file, text) };
}

/** True if `copy` has all that `file` has. It may add a checksum, which earlier releases did not write. */
export function isPreservedIn(file: string, copy: string): boolean {
  if (statSync(file).size >= READ_BYTES_MAX) return false;
  const copied = readBeginning(copy).toString('latin1');
  return [copied, removeChecksum(copied)].includes(readBeginning(file).toString('latin1'));
}

function isUnedited(file: string, text: string): boolean {
  if (appendChecksum(removeChecksum(text)) === text) return true;
  const { dir, base } = path.parse(file);
  try {
    return decode(readBeginning(path.join(dir, CHECKSUM_HOLDER))).includes(formatSiblingChecksum(base, text));
  } catch {
    return false;
  }
}

const SCENARIO_KEY = /^(?:nodes|clusters|workloads|chaos)$/;
/** Keys of definitions, manifests, Compose files and alert rules. */
const CONFIGURATION_KEY =
  /^(?:rabbit_version|vhosts|users|queues|exchanges|policies|apiVersion|services|groups)$/;
const SETTING_LINE = /^[\w.-]+ *=/;

function classifyText(file: string, text: string): ExistingFile['kind'] {
  const lines = text.split('\n').filter((line) => !/^\s*(?:[#%]|---|$)/.test(line));
  const keys = listTopKeys(lines);
  if (keys.includes('name') && keys.some((key) => SCENARIO_KEY.test(key))) return 'scenario';
  const isConfiguration =
    keys.some((key) => CONFIGURATION_KEY.test(key)) ||
    // The values of a Helm chart can have any keys.
    (/\.ya?ml$/i.test(file) && lines.some((line) => line.includes(':'))) ||
    (lines.length > 0 && lines.every((line) => SETTING_LINE.test(line.trim()))) ||
    // Erlang terms, as in advanced.config and enabled_plugins.
    /^\[[^]*\]\.$/.test(lines.join('').trim());
  return isConfiguration ? 'configuration' : 'other';
}

/** The keys of a JSON or YAML map. YAML is not parsed, because a scenario with a syntax error is still a scenario. */
function listTopKeys(lines: readonly string[]): readonly string[] {
  try {
    return Object.keys(JSON.parse(lines.join('\n')) as object);
  } catch {
    return lines.flatMap((line) => /^["']?(\w+)["']? *:(?: |$)/.exec(line)?.[1] ?? []);
  }
}

/** An editor may have added a byte order mark, and git may have converted the line ends. */
function decode(content: Buffer): string {
  return decodeLeniently(content).replaceAll('\r\n', '\n');
}

function readBeginning(file: string): Buffer {
  const stats = statSync(file, { throwIfNoEntry: false });
  if (stats?.isFile() !== true) return Buffer.alloc(0);
  const content = Buffer.alloc(Math.min(stats.size, READ_BYTES_MAX));
  const descriptor = openSync(file, 'r');
  try {
    return content.subarray(0, readSync(descriptor, content));
  } finally {
    closeSync(descriptor);
  }
}
