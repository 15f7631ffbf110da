/**
 * `npm run bench -- pairs SEED COUNT` checks at least COUNT sound setups with `survives`, and as many as it takes to
 * cover every valid pair of features. One planted mistake must then make each fail. It exits with 1 after a false pass,
 * a false loss, or if more than two sound setups fail, whether or not their damage is real.
 * `--results FILE` keeps the scores, so that a later call resumes,
 * `--from N` begins with that case, and `--keep FOLDER` writes the scenarios.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process, { argv, stderr, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import { StoredScores } from '../stored-scores.ts';
import { drawPairCases } from './cases.ts';
import { measurePairCoverage } from './cover.ts';
import { type PairScore, scorePairCase } from './score.ts';

const ALARMS_MAX = 2;

const { values, positionals } = parseArgs({
  args: argv.slice(2),
  allowPositionals: true,
  options: { results: { type: 'string' }, from: { type: 'string', default: '0' }, keep: { type: 'string' } },
});
const [seed = 1, count = 60] = positionals.map(Number);
const from = Number(values.from);
if (![seed, count, from].every((number) => Number.isSafeInteger(number) && number >= 0)) {
  stderr.write('SEED, COUNT and --from must be whole numbers.\n');
  process.exit(2);
}

const cases = drawPairCases(seed, count);
if (values.keep !== undefined) {
  mkdirSync(values.keep, { recursive: true });
  for (const { name, sound, broken } of cases) {
    writeFileSync(path.join(values.keep, `${name}.yaml`), sound);
    writeFileSync(path.join(values.keep, `${name}-broken.yaml`), broken);
  }
}

const stored = new StoredScores<PairScore>(values.results);
for (const each of cases.slice(from)) {
  if (stored.has(each.name)) continue;
  const score = scorePairCase(each);
  stored.add(score);
  stdout.write(`${JSON.stringify(score)}\n`);
}

const scored = cases.filter(({ name }) => stored.has(name));
const scores = stored.list().filter(({ name }) => scored.some((each) => each.name === name));
const { valid, missing } = measurePairCoverage(scored.map(({ features }) => features));
stdout.write(`${scores.length} setups cover ${valid - missing.length} of ${valid} valid pairs.\n`);

function printCount(label: string, isMeant: (score: PairScore) => boolean): number {
  const names = scores.filter(isMeant).map(({ name }) => name);
  stdout.write(`${label}: ${[names.length, ...names].join(' ')}\n`);
  return names.length;
}

const wrong =
  printCount('False passes', ({ falsePasses, caughtBy }) => falsePasses.length > 0 || caughtBy === null) +
  printCount('False losses', ({ falseLosses }) => falseLosses.length > 0);
const alarmed = printCount('Sound setups that failed', ({ alarms }) => alarms.length > 0);
printCount('Of these, with unfinished orders', ({ damagedRuns }) => damagedRuns.length > 0);
printCount('With accepted losses', ({ acceptedLosses }) => acceptedLosses.length > 0);
printCount('With accepted cells', ({ acceptedCells }) => acceptedCells > 0);
if (missing.length > 0 || wrong > 0 || alarmed > ALARMS_MAX) process.exitCode = 1;
