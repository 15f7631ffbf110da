/**
 * The guard proves that a refactoring changes nothing that users see. Record it before and after, and compare:
 *
 *   record FOLDER [--sample N] [--seed N] [--only TEXT]...   writes one file for each case
 *   compare FOLDER FOLDER                                    prints the differences, and exits with 1 if there are any
 *
 * `--sample` draws N of the bundled scenarios, and `--only` keeps the cases whose name contains a text.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process, { argv, stderr, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import { RandomStream } from '../../sim/kernel/random.ts';
import {
  type GuardCase,
  listAdviceCases,
  listCommandCases,
  listHelpCases,
  listScenarioCases,
} from './cases.ts';
import { readDeclarations } from './declarations.ts';
import { recordCase } from './record.ts';

const { values, positionals } = parseArgs({
  args: argv.slice(2),
  allowPositionals: true,
  options: {
    sample: { type: 'string' },
    seed: { type: 'string', default: '1' },
    only: { type: 'string', multiple: true, default: [''] },
  },
});

function drawSample(cases: GuardCase[]): GuardCase[] {
  const random = new RandomStream(values.seed);
  const size = Number(values.sample ?? Infinity);
  while (cases.length > size) cases.splice(random.integer(cases.length), 1);
  return cases;
}

async function record(folder: string): Promise<void> {
  const isWanted = (name: string): boolean => values.only.some((text) => name.includes(text));
  const write = (name: string, text: string): void => {
    const file = path.join(folder, `${name}.txt`);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, text);
  };
  const cases = [
    ...listHelpCases(),
    ...listCommandCases(),
    ...listAdviceCases(),
    ...drawSample(listScenarioCases()),
  ];
  for (const each of cases.filter(({ name }) => isWanted(name))) {
    const began = process.cpuUsage();
    write(each.name, await recordCase(each));
    stderr.write(`${(process.cpuUsage(began).user / 1e6).toFixed(1).padStart(5)} s  ${each.name}\n`);
  }
  if (!isWanted('declarations')) return;
  const declarations = readDeclarations();
  if (declarations === null) stderr.write('The declarations were not recorded: they need `npm run build`.\n');
  else write('declarations', declarations);
}

/** Compares the cases that both folders hold, so that a sample can be compared with a full record. */
function compare(before: string, after: string): void {
  const list = (folder: string): string[] =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.txt'));
  const inBefore = list(before);
  const inAfter = list(after);
  const shared = inBefore.filter((file) => inAfter.includes(file)).toSorted();
  const changed = shared.filter(
    (file) => !readFileSync(path.join(before, file)).equals(readFileSync(path.join(after, file))),
  );
  for (const file of changed) printDifference(path.join(before, file), path.join(after, file));
  const unpaired = inBefore.length + inAfter.length - 2 * shared.length;
  stdout.write(
    `${shared.length} cases compared, ${changed.length} differ; ${unpaired} are in one folder only\n`,
  );
  // Only scenarios are sampled, so any other case without a partner went unchecked.
  const unchecked = [...inBefore, ...inAfter].filter(
    (file) => !shared.includes(file) && !file.startsWith(`scenarios${path.sep}`),
  );
  for (const file of unchecked) stdout.write(`Not compared: ${file}\n`);
  if (changed.length > 0 || unchecked.length > 0 || shared.length === 0) process.exitCode = 1;
}

function printDifference(before: string, after: string): void {
  const diff = spawnSync('diff', ['-U1', before, after], { encoding: 'utf8', maxBuffer: Infinity });
  for (const line of diff.stdout.split('\n').slice(0, 20)) stdout.write(`${line.slice(0, 200)}\n`);
}

const [action, first, second] = positionals;
if (action === 'record' && first !== undefined) await record(first);
else if (action === 'compare' && first !== undefined && second !== undefined) compare(first, second);
else {
  stderr.write('Usage: record FOLDER [--sample N] [--seed N] [--only TEXT]... | compare FOLDER FOLDER\n');
  process.exitCode = 2;
}
