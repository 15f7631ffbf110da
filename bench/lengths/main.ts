/**
 * `npm run bench -- lengths SEED COUNT` draws partitions and freezes until COUNT of them lose confirmed messages in at
 * least 5 % of a dense sweep. It counts those in which `test --vary-faults` and `run` find a loss, and exits with 1 if
 * the former misses more than one in 15, or takes more than 100 runs. `--file SCENARIO` tries that file from COUNT
 * first seeds instead. `--results FILE` keeps the scores, so that a later call resumes.
 */
import process, { argv, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import { parse } from '../../sim/inputs/load.ts';
import { loadFile } from '../../sim/scenario/load.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { StoredScores } from '../shared/stored-scores.ts';
import { drawLengthsCase } from './draw.ts';
import { type LossSearch, searchAsRun, searchAsTest, SWEEP_RUNS, sweepWindow } from './score.ts';

const LOSING_SHARE_MIN = 0.05;
/** Above this share, a few blind runs would find the loss too. */
const RARE_SHARE_MAX = 0.25;
const CASES_PER_MISS = 15;
const RUNS_MAX = 100;
/** First seeds this far apart share no variation. */
const SEED_STEP = 100;

interface LengthsScore {
  readonly name: string;
  /** Of the sweep; absent for a file. */
  readonly losingShare?: number;
  /** Absent if the sweep lost too rarely. */
  readonly searches?: Readonly<Record<'test' | 'run', LossSearch>>;
}

const { values, positionals } = parseArgs({
  args: argv.slice(2),
  allowPositionals: true,
  options: { file: { type: 'string' }, results: { type: 'string' } },
});
const [seed = 1, count = 30] = positionals.map(Number);
const stored = new StoredScores<LengthsScore>(values.results);

function recall(name: string, measure: () => Omit<LengthsScore, 'name'>): LengthsScore {
  if (!stored.has(name)) stored.add({ name, ...measure() });
  return stored.list().find((each) => each.name === name)!;
}

function scoreCase(index: number): LengthsScore {
  const { file } = values;
  const firstSeed = seed + SEED_STEP * index;
  const search = (written: Scenario): Pick<LengthsScore, 'searches'> => {
    const scenario = { ...written, seed: firstSeed };
    return { searches: { test: searchAsTest(scenario), run: searchAsRun(scenario) } };
  };
  if (file !== undefined) return recall(`${file}, seed ${firstSeed}`, () => search(loadFile(file)[0]!));
  const drawn = drawLengthsCase(seed, index);
  return recall(drawn.name, () => {
    const losingShare = sweepWindow(drawn) / SWEEP_RUNS;
    return {
      losingShare,
      ...(losingShare >= LOSING_SHARE_MIN && search(parse(drawn.write(drawn.writtenS))[0]!)),
    };
  });
}

const scores: LengthsScore[] = [];
for (let index = 0; scores.length < count; index++) {
  const score = scoreCase(index);
  stdout.write(`${JSON.stringify(score)}\n`);
  if (score.searches !== undefined) scores.push(score);
}
const rare = scores.filter(({ losingShare = 1 }) => losingShare <= RARE_SHARE_MAX);
for (const command of ['test', 'run'] as const) {
  const countFound = (some: readonly LengthsScore[]): number =>
    some.filter(({ searches }) => searches![command].findsLoss).length;
  const runs = Math.max(...scores.map(({ searches }) => searches![command].runs));
  const ofRare = rare.length === 0 ? '' : ` (${countFound(rare)} of the ${rare.length} rare ones)`;
  stdout.write(
    `${command} finds ${countFound(scores)} of ${count} losses${ofRare}, in at most ${runs} runs\n`,
  );
  if (command === 'test' && (count - countFound(scores) > count / CASES_PER_MISS || runs > RUNS_MAX))
    process.exitCode = 1;
}
