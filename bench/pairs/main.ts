/**
 * `npm run bench -- pairs SEED COUNT` checks at least COUNT sound setups with `survives`, and as many as it takes to
 * cover every valid pair of features. One planted mistake must then make each fail. It exits with 1 if a pair is
 * missing, or unless the differences are those in `known-differences.yaml`. `--results FILE` keeps the scores, so that
 * a later call resumes. `--from N` begins with that case, `--only N,N` runs only those, and
 * `--keep FOLDER` writes the scenarios.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process, { argv, stderr, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import { failOnNews } from '../shared/known-differences.ts';
import { StoredScores } from '../shared/stored-scores.ts';
import { drawPairCases } from './cases.ts';
import { measurePairCoverage } from './cover.ts';
import { listPairDifferences, type PairScore, scorePairCase } from './score.ts';

const { values, positionals } = parseArgs({
  args: argv.slice(2),
  allowPositionals: true,
  options: {
    results: { type: 'string' },
    from: { type: 'string', default: '0' },
    only: { type: 'string' },
    keep: { type: 'string' },
  },
});
const [seed = 52_709, count = 0] = positionals.map(Number);
const from = Number(values.from);
const only = values.only?.split(',').map(Number);
if (![seed, count, from, ...(only ?? [])].every((number) => Number.isSafeInteger(number) && number >= 0)) {
  stderr.write('SEED, COUNT, --from and --only must be whole numbers.\n');
  process.exit(2);
}

const cases = drawPairCases(seed, count);
if (only?.some((nth) => nth >= cases.length)) {
  stderr.write(`--only takes numbers from 0 to ${cases.length - 1}.\n`);
  process.exit(2);
}
if (values.keep !== undefined) {
  mkdirSync(values.keep, { recursive: true });
  for (const { name, sound, broken } of cases) {
    writeFileSync(path.join(values.keep, `${name}.yaml`), sound);
    writeFileSync(path.join(values.keep, `${name}-broken.yaml`), broken);
  }
}

const stored = new StoredScores<PairScore>(values.results);
for (const each of only?.map((nth) => cases[nth]!) ?? cases.slice(from)) {
  if (stored.has(each.name)) continue;
  const score = scorePairCase(each);
  stored.add(score);
  stdout.write(`${JSON.stringify(score)}\n`);
}

const scored = cases.filter(({ name }) => stored.has(name));
const scores = stored.list().filter(({ name }) => scored.some((each) => each.name === name));
const { valid, missing } = measurePairCoverage(scored.map(({ features }) => features));
stdout.write(`${scores.length} setups cover ${valid - missing.length} of ${valid} valid pairs.\n`);

function printCount(label: string, isMeant: (score: PairScore) => boolean): void {
  const names = scores.filter(isMeant).map(({ name }) => name);
  stdout.write(`${label}: ${[names.length, ...names].join(' ')}\n`);
}

printCount('False passes', ({ falsePasses, caughtBy }) => falsePasses.length > 0 || caughtBy === null);
printCount('False losses', ({ falseLosses }) => falseLosses.length > 0);
printCount('Sound setups that failed', ({ alarms }) => alarms.length > 0);
printCount('Of these, with unfinished orders', ({ damagedRuns }) => damagedRuns.length > 0);
printCount('With accepted losses', ({ acceptedLosses }) => acceptedLosses.length > 0);
printCount('With accepted cells', ({ acceptedCells }) => acceptedCells > 0);
failOnNews('pairs', new Map(scores.map((score) => [score.name, listPairDifferences(score)])));
if (scored.length === cases.length && missing.length > 0) process.exitCode = 1;
