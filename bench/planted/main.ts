/**
 * `npm run bench -- planted SEED COUNT` scores the advice on COUNT planted cases, and prints those that it gets wrong.
 * It exits with 1 if fewer than 90% are right, or if any fix makes its run worse.
 *
 *     --cases KIND    `textbook` or `hazards`: score the advice on those scenarios instead, as `advice-board.ts` says
 *     --results FILE  add each score to this file, skip the cases that it has, and sum up all of them
 *     --from N        begin with case N, to share the cases between processes or to repeat one
 *     --keep FOLDER   write the scenarios of the wrong answers there
 *     --program FILE  score another build of Watership, such as an earlier release
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process, { argv, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import type { RunAnswer } from '../../sim/analysis/result/answer.ts';
import { formatChange } from '../../sim/fixes/edits/change.ts';
import { findFix } from '../../sim/app/shared/find-fix.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import { prepareForManyRuns } from '../../sim/app/cli/launch/v8-options.ts';
import { StoredScores } from '../shared/stored-scores.ts';
import { printAdviceBoard } from './advice-board.ts';
import { drawCase, type PlantedCase } from './cases.ts';
import { FAMILIES } from './setups.ts';
import { type PlantedScore, scoreAnswer } from './score.ts';

const RIGHT_SHARE_MIN = 0.9;

const { values, positionals } = parseArgs({
  args: argv.slice(2),
  allowPositionals: true,
  options: {
    from: { type: 'string', default: '0' },
    keep: { type: 'string' },
    program: { type: 'string' },
    cases: { type: 'string' },
    results: { type: 'string' },
  },
});
const [seed = Number.NaN, count = Number.NaN] = positionals.map(Number);
const from = Number(values.from);
const cases = (['textbook', 'hazards'] as const).find((kind) => kind === values.cases);
const isKnownKind = cases === values.cases;
if (![seed, count, from].every(Number.isSafeInteger) || count < 1 || from < 0 || !isKnownKind) {
  process.stderr.write(
    'usage: npm run bench -- planted SEED COUNT [--from N] [--keep FOLDER] [--program FILE] ' +
      '[--cases textbook|hazards] [--results FILE]\n',
  );
  process.exit(2);
}
if (cases !== undefined)
  process.exit(printAdviceBoard({ cases, seed, from, count, results: values.results }) ? 0 : 1);

/** Null if the program cannot read the case, because it has a setting that came later. */
function askProgram(program: string, { scenario }: PlantedCase): RunAnswer | null {
  const folder = mkdtempSync(path.join(tmpdir(), 'planted-'));
  try {
    const file = path.join(folder, 'planted.yaml');
    writeFileSync(file, scenario.source.text);
    const { stdout: json, status } = spawnSync(process.execPath, [program, 'run', file, '--json'], {
      encoding: 'utf8',
      maxBuffer: 1e9,
    });
    return status === 2 ? null : (JSON.parse(json) as { answer: RunAnswer }).answer;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function report(
  number: number,
  { family, planted, scenario }: PlantedCase,
  { chosen, isNamed, recovered, isWorse }: PlantedScore,
): void {
  const faults = [
    `recovers ${Math.round(100 * recovered)}%`,
    ...(isNamed ? [] : ['names no planted setting']),
    ...(isWorse ? ['is worse'] : []),
  ];
  stdout.write(`case ${number} (${family}): ${faults.join(', ')}\n`);
  stdout.write(
    `  planted ${planted.map(formatChange).join('  ')}\n  advised ${chosen.join('  ') || 'no tested fix'}\n`,
  );
  if (values.keep === undefined) return;
  mkdirSync(values.keep, { recursive: true });
  writeFileSync(path.join(values.keep, `${seed}-${number}.yaml`), scenario.source.text);
}

function countRight(some: readonly PlantedScore[]): number {
  return some.filter(({ isRight }) => isRight).length;
}

prepareForManyRuns();
const stored = new StoredScores<PlantedScore & Pick<PlantedCase, 'family'> & { readonly name: string }>(
  values.results,
);
for (let number = from; number < from + count; number += 1) {
  const name = `planted-${seed}-${number}`;
  if (stored.has(name)) continue;
  const planted = drawCase(seed, number);
  const answer =
    values.program === undefined
      ? findFix(planted.scenario, planted.run).result.answer
      : askProgram(values.program, planted);
  if (answer === null) {
    stdout.write(`case ${number} is left out: the program cannot read it\n`);
    continue;
  }
  const score = scoreAnswer(planted, answer);
  stored.add({ name, ...score, family: planted.family });
  if (!score.isRight) report(number, planted, score);
  const soFar = stored.list();
  if (soFar.length % FAMILIES.length === 0)
    process.stderr.write(`${countRight(soFar)} of ${soFar.length} so far\n`);
}

const scores = stored.list();
for (const [family, own] of groupBy(scores, (score) => score.family))
  stdout.write(`${family.padEnd(12)}${countRight(own)} of ${own.length}\n`);
const worse = scores.filter(({ isWorse }) => isWorse).length;
const advised = scores.filter(({ isRight, chosen }) => !isRight && chosen.length > 0).length;
const share = countRight(scores) / scores.length;
stdout.write(
  `${countRight(scores)} of ${scores.length} right (${(100 * share).toFixed(1)}%), ${advised} of the others with a change, ${worse} made worse\n`,
);
if (share < RIGHT_SHARE_MIN || worse > 0) process.exitCode = 1;
