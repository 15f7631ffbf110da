/**
 * `npm run bench -- matrices SEED COUNT --previous FOLDER` runs drawn matrices with this build and with the built
 * checkout of 3.0.0 in FOLDER, which runs every cell. The two take turns, with one job and no cache. It exits with 1 if
 * this build needs more than half the processor time, or if more than one in ten recommendations neither equal those of
 * 3.0.0 nor tie with them. `--results FILE` keeps the scores, so that a later call resumes, and `--keep FOLDER` keeps
 * the scenarios and both answers.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process, { argv, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import { measure, program, programIn } from '../shared/measure-command.ts';
import { StoredScores } from '../shared/stored-scores.ts';
import { type DrawnMatrix, drawMatrix } from './draw.ts';

const TIME_SHARE_MAX = 0.5;
const MATRICES_PER_MISS = 10;
const CONFIGURATION = /(?:ignore|autoheal|pause_minority), net_ticktime \d+s/g;

interface MeasuredAnswer {
  readonly cpuSeconds: number;
  readonly lines: number;
  /** The configuration to use or to prefer, and then those that tie with it. Empty if the answer names none. */
  readonly choices: readonly string[];
}

interface MatrixScore {
  readonly name: string;
  readonly previous: MeasuredAnswer;
  readonly current: MeasuredAnswer;
}

const { values, positionals } = parseArgs({
  args: argv.slice(2),
  allowPositionals: true,
  options: { previous: { type: 'string' }, results: { type: 'string' }, keep: { type: 'string' } },
});
if (values.previous === undefined) throw new Error('--previous must name a built checkout of 3.0.0');
const [seed = 1, count = 10] = positionals.map(Number);
const programs = { previous: programIn(values.previous), current: programIn(program) };
const stored = new StoredScores<MatrixScore>(values.results);

function keep(file: string, text: string): void {
  if (values.keep === undefined) return;
  mkdirSync(values.keep, { recursive: true });
  writeFileSync(path.join(values.keep, file), text);
}

/** Only the terminal's answer has the recommendation of a map, so this reads its sentences. */
function readChoices(output: string): readonly string[] {
  const text = output.replaceAll(/\s+/g, ' ');
  const [chosen] = new RegExp(`(?<=\\b(?:Use|Prefer) )${CONFIGURATION.source}`).exec(text) ?? [];
  const ties = text.match(/\b(?:It ties with|It ranks above|So do(?:es)?) [^.]*/g) ?? [];
  return chosen === undefined ? [] : [chosen, ...(ties.join(' ').match(CONFIGURATION) ?? [])];
}

function measureAnswer({ name, text }: DrawnMatrix, side: keyof typeof programs): MeasuredAnswer {
  let output = '';
  const usage = measure(programs[side], text, ['run', 'input'], { onEnd: (_, out) => void (output = out) });
  if (usage === null) throw new Error(`${name} did not end with the ${side} program`);
  keep(`${name}.${side}.txt`, output);
  return { cpuSeconds: usage.cpuSeconds, lines: output.split('\n').length - 1, choices: readChoices(output) };
}

function scoreMatrix(index: number): MatrixScore {
  const drawn = drawMatrix(seed, index);
  const { name } = drawn;
  keep(`${name}.yaml`, drawn.text);
  if (!stored.has(name))
    stored.add({
      name,
      previous: measureAnswer(drawn, 'previous'),
      current: measureAnswer(drawn, 'current'),
    });
  return stored.list().find((each) => each.name === name)!;
}

function agrees({
  previous,
  current: {
    choices: [chosen],
  },
}: MatrixScore): boolean {
  return chosen === undefined ? previous.choices.length === 0 : previous.choices.includes(chosen);
}

function formatAnswer({ cpuSeconds, lines, choices: [chosen = 'no choice'] }: MeasuredAnswer): string {
  return `${cpuSeconds.toFixed(1)} s, ${lines} lines, ${chosen}`;
}

const scores = Array.from({ length: count }, (_, index) => {
  const score = scoreMatrix(index);
  const { name, previous, current } = score;
  stdout.write(
    `${name}: ${formatAnswer(previous)} -> ${formatAnswer(current)}${agrees(score) ? '' : ' (DIFFERS)'}\n`,
  );
  return score;
});
const sum = (read: (score: MatrixScore) => number): number =>
  scores.reduce((all, each) => all + read(each), 0);
const [beforeS, afterS] = [
  sum(({ previous }) => previous.cpuSeconds),
  sum(({ current }) => current.cpuSeconds),
];
const agreeing = scores.filter(agrees).length;
stdout.write(
  [
    `Processor time: ${afterS.toFixed(0)} s of ${beforeS.toFixed(0)} s, a share of ${(afterS / beforeS).toFixed(2)}`,
    `Equal or tied recommendations: ${agreeing} of ${count}`,
    `Lines on average: ${Math.round(sum(({ current }) => current.lines) / count)}, from ${Math.round(sum(({ previous }) => previous.lines) / count)}`,
    '',
  ].join('\n'),
);
if (afterS > beforeS * TIME_SHARE_MAX || (count - agreeing) * MATRICES_PER_MISS > count) process.exitCode = 1;
