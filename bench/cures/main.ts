/**
 * `npm run bench -- cures missed|claimed|rates FILE...` scores the advice for these incidents, as the file of that name
 * says. It exits with 1 if too many have a problem, or if the measure applies to none.
 *
 *     --draw SEED     add incidents in which messages fail: 24, or `--count N`
 *     --results FILE  add each score and answer to this file, skip the incidents that it has, and sum up all of them
 */
import { readFileSync } from 'node:fs';
import process, { argv, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import { prepareForManyRuns } from '../../sim/app/cli/launch/v8-options.ts';
import { loadText } from '../../sim/scenario/load.ts';
import { StoredScores } from '../shared/stored-scores.ts';
import type { CureScore } from './ask.ts';
import { scoreClaimedCures } from './claimed.ts';
import { scoreMissedCures } from './missed.ts';
import { scoreHighRate } from './rates.ts';
import { drawCarelessIncident } from './draw.ts';

const MEASURES = new Map([
  ['missed', { score: scoreMissedCures, failingShareMax: 2 / 40 }],
  ['claimed', { score: scoreClaimedCures, failingShareMax: 1 / 30 }],
  ['rates', { score: scoreHighRate, failingShareMax: 1 / 12 }],
]);

const { values, positionals } = parseArgs({
  args: argv.slice(2),
  allowPositionals: true,
  options: {
    results: { type: 'string' },
    draw: { type: 'string' },
    count: { type: 'string', default: '24' },
  },
});
const [kind = '', ...files] = positionals;
const measure = MEASURES.get(kind);
const seed = Number(values.draw);
const incidents = [
  ...files.map((name) => ({ name, text: readFileSync(name, 'utf8') })),
  ...Array.from({ length: Number.isSafeInteger(seed) ? Number(values.count) : 0 }, (_, index) =>
    drawCarelessIncident(seed, index),
  ),
];
if (measure === undefined || incidents.length === 0) {
  process.stderr.write(
    'usage: npm run bench -- cures missed|claimed|rates [FILE...] [--draw SEED [--count N]] [--results FILE]\n',
  );
  process.exit(2);
}

prepareForManyRuns();
const stored = new StoredScores<CureScore & { readonly name: string }>(values.results);
for (const { name, text } of incidents) {
  if (stored.has(name)) continue;
  const score = measure.score(loadText(name, text)[0]!);
  stored.add({ name, ...score });
  stdout.write(`${name}: ${(score.problems ?? ['does not apply']).join('; ') || 'ok'}\n`);
}
const judged = stored.list().filter(({ problems }) => problems !== null);
const failing = judged.filter(({ problems }) => problems!.length > 0).length;
const seconds = judged.reduce((sum, { cpuSeconds = 0 }) => sum + cpuSeconds, 0);
stdout.write(
  `${failing} of ${judged.length} answers have a problem. They took ${seconds.toFixed(0)} s of processor time\n`,
);
if (judged.length === 0 || failing / judged.length > measure.failingShareMax) process.exitCode = 1;
