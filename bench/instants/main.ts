/**
 * `npm run bench -- instants SEED COUNT` draws setups with services, proxies, partitions, streams and two faults. An
 * oracle moves their faults to 100 instants. It exits with 1 if the check misses more than one exposed setup in 20, or
 * fails a setup without a run that shows damage. `--keep FOLDER` saves those setups.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process, { argv, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import { drawInstantsCase } from './draw.ts';
import { type InstantsScore, scoreInstants } from './score.ts';

const EXPOSED_PER_MISS = 20;

const { values, positionals } = parseArgs({
  args: argv.slice(2),
  allowPositionals: true,
  options: { keep: { type: 'string' } },
});
const [seed = 1, count = 50] = positionals.map(Number);
const scores: InstantsScore[] = [];
for (let index = 0; index < count; index++) {
  const drawn = drawInstantsCase(seed, index);
  const score = await scoreInstants(drawn);
  scores.push(score);
  if (score.passed !== score.isExposed) continue;
  const failure =
    score.isConfirmed === true ? 'fails at an instant or seed that the oracle lacks' : 'false alarm';
  stdout.write(
    `${drawn.name} (${drawn.shape}, ${drawn.mistake}): ${score.passed ? 'false pass' : failure}\n`,
  );
  if (values.keep === undefined) continue;
  mkdirSync(values.keep, { recursive: true });
  writeFileSync(path.join(values.keep, `${drawn.name}.yaml`), drawn.write());
}

const countScores = (holds: (score: InstantsScore) => boolean): number => scores.filter(holds).length;
const exposed = countScores(({ isExposed }) => isExposed);
const missed = countScores(({ isExposed, passed }) => isExposed && passed);
const lucky = countScores(({ isExposed, failsAsWritten }) => isExposed && !failsAsWritten);
const falseAlarms = countScores(({ isConfirmed }) => isConfirmed === false);
const further = countScores(({ isConfirmed }) => isConfirmed === true);
stdout.write(
  `The check found ${exposed - missed} of ${exposed} exposed setups, of which ${lucky} have no damage as written.\n` +
    `Of the ${count - exposed} others, it failed ${further} with a run that has damage, and ${falseAlarms} without.\n`,
);
process.exitCode = missed * EXPOSED_PER_MISS > exposed || falseAlarms > 0 ? 1 : 0;
