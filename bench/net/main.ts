/**
 * The net shows whether a change alters what the analysis finds, whatever the wording and the shape of the output:
 *
 *   record FILE      records each bundled scenario with three seeds, one strict run, and the advice for 40 of them
 *     --only TEXT    keeps the files whose path contains one of the texts
 *     --sample N     keeps N files, drawn by the seed
 *     --no-advice    skips the searches for a fix
 *     --seed N       the first seed
 *     --jobs N       the number of threads
 *   compare FILE FILE [--ignore KIND]...   lists the differences by kind, and exits with 1 if there are any
 *   store FILE       keeps the runs of a record as the result that the slow tests expect
 */
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import process, { argv, stderr, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { RandomStream } from '../../sim/kernel/random.ts';
import { bundledPaths } from '../shared/bundled-file.ts';
import { listCases, nameCase, type NetCase } from './cases.ts';
import { compareRecords, differenceKinds, formatValue, type NetRecord, type RunRecord } from './compare.ts';
import { recordCase } from './record.ts';
import { storeNet } from './stored.ts';

const { values, positionals } = parseArgs({
  args: argv.slice(2),
  allowPositionals: true,
  options: {
    only: { type: 'string', multiple: true, default: [''] },
    sample: { type: 'string' },
    'no-advice': { type: 'boolean', default: false },
    seed: { type: 'string', default: '1' },
    jobs: { type: 'string', default: '1' },
    ignore: { type: 'string', multiple: true, default: [] },
  },
});

function refuse(message: string): never {
  stderr.write(`${message}\n`);
  process.exit(2);
}

function readCount(option: 'sample' | 'seed' | 'jobs'): number {
  const count = Number(values[option]);
  return Number.isSafeInteger(count) && count > 0 ? count : refuse(`--${option} takes a positive integer.`);
}

function selectCases(): NetCase[] {
  const files = bundledPaths.filter((file) => values.only.some((text) => file.includes(text)));
  const size = values.sample === undefined ? Infinity : readCount('sample');
  const random = new RandomStream(values.seed);
  while (files.length > size) files.splice(random.integer(files.length), 1);
  return files
    .flatMap((file) => listCases(file, readCount('seed')))
    .filter(({ mode }) => mode !== 'advised' || !values['no-advice']);
}

async function recordCases(cases: readonly NetCase[]): Promise<NetRecord> {
  const records: Record<string, RunRecord> = {};
  for (const each of cases) {
    const name = nameCase(each);
    const beganMs = performance.now();
    records[name] = await recordCase(each);
    stderr.write(`${((performance.now() - beganMs) / 1_000).toFixed(1).padStart(5)} s  ${name}\n`);
  }
  return records;
}

async function recordInThread(cases: readonly NetCase[]): Promise<NetRecord> {
  const [records] = await once(new Worker(import.meta.filename, { workerData: cases }), 'message');
  return records as NetRecord;
}

async function record(file: string): Promise<void> {
  const cases = selectCases();
  if (cases.length === 0) refuse('No bundled scenario matches --only.');
  const jobs = readCount('jobs');
  const shares = Array.from({ length: jobs }, (_, job) => cases.filter((__, nth) => nth % jobs === job));
  const parts = await Promise.all(shares.map(jobs === 1 ? recordCases : recordInThread));
  const entries = parts.flatMap((part) => Object.entries(part)).toSorted(([a], [b]) => (a < b ? -1 : 1));
  const lines = entries.map(([name, run]) => `${JSON.stringify(name)}: ${JSON.stringify(run)}`);
  writeFileSync(file, `{\n${lines.join(',\n')}\n}\n`);
  const broken = entries.filter(([, { error }]) => error !== undefined);
  for (const [name, { error }] of broken) stdout.write(`${name}: ${String(error)}\n`);
  stdout.write(`${entries.length} runs recorded, ${broken.length} with an error\n`);
  if (broken.length > 0) process.exitCode = 1;
}

function read(file: string): NetRecord {
  return JSON.parse(readFileSync(file, 'utf8')) as NetRecord;
}

function compare(first: string, second: string): void {
  if (!values.ignore.every((word) => differenceKinds.some((kind) => kind === word)))
    refuse(`--ignore takes one of ${differenceKinds.join(', ')}.`);
  const { compared, unpaired, differences } = compareRecords(read(first), read(second));
  const shown = differences.filter(({ kind }) => !values.ignore.includes(kind));
  const countRuns = (some: typeof shown): number => new Set(some.map(({ name }) => name)).size;
  for (const kind of differenceKinds) {
    const own = shown.filter((each) => each.kind === kind);
    if (own.length > 0) stdout.write(`${kind}: ${countRuns(own)} of ${compared} runs\n`);
    for (const { name, path, before, after } of own)
      stdout.write(`  ${name}: ${path || kind} ${formatValue(before)} -> ${formatValue(after)}\n`);
  }
  stdout.write(`${compared} runs compared, ${countRuns(shown)} differ; ${unpaired} are in one record only\n`);
  if (shown.length > 0 || compared === 0) process.exitCode = 1;
}

const [action, ...paths] = positionals;
// oxlint-disable-next-line unicorn/require-post-message-target-origin
if (!isMainThread) parentPort!.postMessage(await recordCases(workerData as readonly NetCase[]));
else if (action === 'record' && paths.length === 1) await record(paths[0]!);
else if (action === 'compare' && paths.length === 2) compare(paths[0]!, paths[1]!);
else if (action === 'store' && paths.length === 1)
  storeNet(read(paths[0]!), bundledPaths.flatMap((file) => listCases(file, 1)).map(nameCase));
else refuse('Usage: record FILE [OPTION...] | compare FILE FILE [--ignore KIND]... | store FILE');
