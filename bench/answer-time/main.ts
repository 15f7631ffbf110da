/**
 * `npm run bench -- answer-time SEED PREVIOUS` times the whole answers of six drawn systems and six drawn incidents, in
 * turn with a built checkout of an earlier release. Each has one job and no cache. A scenario that the earlier release
 * refuses, because it has a newer key, is replaced by the next.
 */
import { spawnSync } from 'node:child_process';
import process, { argv, execPath, stdout } from 'node:process';
import { drawIncident, drawSystemIncident } from '../laws/incidents/draw.ts';
import { measure, program, programIn } from '../shared/measure-command.ts';

const EACH_KIND = 6;

const [, , givenSeed, previous] = argv;
const seed = Number(givenSeed);
if (!Number.isSafeInteger(seed) || previous === undefined) {
  process.stderr.write('usage: npm run bench -- answer-time SEED PREVIOUS\n');
  process.exit(2);
}

const programs = [programIn(program), programIn(previous)];
const sums = [0, 0];
for (const draw of [drawSystemIncident, drawIncident])
  for (let [index, timed] = [0, 0]; timed < EACH_KIND; index += 1) {
    const { name, text } = draw(seed, index);
    if (!isKnownTo(programs[1]!, text)) continue;
    timed += 1;
    const seconds = programs.map(
      (main) => measure(main, text, ['run', 'input', '--report', 'none'])!.cpuSeconds,
    );
    for (const [nth, each] of seconds.entries()) sums[nth]! += each;
    stdout.write(`${name}: ${formatPair(seconds)}\n`);
  }
stdout.write(`In all: ${formatPair(sums)}\n`);

function formatPair([own, earlier]: readonly number[]): string {
  return `${own!.toFixed(1)} s of processor time, and ${earlier!.toFixed(1)} s before (${(own! / earlier!).toFixed(2)})`;
}

function isKnownTo(main: string, text: string): boolean {
  const words = [main, 'check', '-'];
  return spawnSync(execPath, words, { input: text, stdio: ['pipe', 'ignore', 'ignore'] }).status !== 2;
}
