/**
 * `npm run bench -- decoys SEED COUNT [--hazards] [--reruns-every N]` adds a harmless fault to COUNT textbook
 * scenarios, and with `--hazards` to each bundled hazard. Harmless means that the scorecard stays the same. "Why" must
 * then name the same causes, and date no effect before its cause. Every Nth scenario is also compared after the reruns
 * that confirm the blame; by default, each one. It exits with 1 if more than 1 % have a flaw.
 */
import process, { argv, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import { parseDocument } from 'yaml';
import { parse } from '../../sim/core/inputs/load.ts';
import { loadFile } from '../../sim/core/scenario/load.ts';
import { bundledPaths } from '../../test/bundled/bundled-file.ts';
import { drawTextbookCase } from '../textbook/draw.ts';
import { tryDecoy } from './decoys.ts';

const FLAWED_SHARE_MAX = 0.01;

const { values, positionals } = parseArgs({
  args: argv.slice(2),
  allowPositionals: true,
  options: { hazards: { type: 'boolean', default: false }, 'reruns-every': { type: 'string', default: '1' } },
});
const [seed = 1, count = 200] = positionals.map(Number);

/** A second consumer, on another node, that loses the deliveries in flight to it. */
function addCompetitor(text: string): string {
  const scenario = parseDocument(text);
  scenario.addIn(['workloads'], { name: 'rival', consume: { queue: 'payments', via: 'mq2', ack: 'auto' } });
  return String(scenario);
}

const hazards = bundledPaths
  .filter((path) => values.hazards && path.startsWith('scenarios/hazards/'))
  .map((path) => ({ name: path, load: () => loadFile(path)[0]! }));
const textbook = Array.from({ length: count }, (_, index) => drawTextbookCase(seed, index)).map(
  ({ name, text }, index) => ({ name, load: () => parse(index % 2 === 0 ? text : addCompetitor(text))[0]! }),
);
// In turns, so that a run which is cut short has samples of both.
const cases = [hazards, textbook]
  .flatMap((list) => list.map((each, index) => ({ ...each, index })))
  .toSorted((a, b) => a.index - b.index);

const counts = { compared: 0, flawed: 0, 'nothing to explain': 0, 'no harmless fault': 0 };
for (const { name, load, index } of cases) {
  const withReruns = index % Number(values['reruns-every']) === 0;
  const outcome = tryDecoy(load(), `${seed} ${name}`, withReruns);
  counts[outcome.kind] += 1;
  if (outcome.kind === 'no harmless fault') {
    stdout.write(`${name}: ${outcome.kind}\n`);
    continue;
  }
  const { kind, decoy, flaws } = outcome;
  if (flaws.length > 0) counts.flawed += 1;
  stdout.write(
    `${name}${kind === 'compared' ? '' : ` (${kind})`} + ${decoy}${withReruns ? ', with reruns' : ''}: ${flaws.length === 0 ? 'same' : `FLAW ${flaws.join('; ')}`}\n`,
  );
}
stdout.write(
  `${Object.entries(counts)
    .map(([kind, number]) => `${number} ${kind}`)
    .join(', ')}\n`,
);
if (counts.flawed > counts.compared * FLAWED_SHARE_MAX) process.exitCode = 1;
