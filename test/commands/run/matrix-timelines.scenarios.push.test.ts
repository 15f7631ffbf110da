// Promise: a matrix opens with its recommendation, and each figure that it draws is that of a single run.
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import type { RunResult } from '../../../sim/analysis/result/result.ts';
import { SetRunner } from '../../../sim/commands/run/run-sets.ts';
import { runScenarios } from '../../../sim/commands/run/run.ts';
import { selectDrawn } from '../../../reports/sweep/answer.ts';
import { fileWith, perform } from '../../app/cli/captured.ts';

const FERRY = `name: ferry
rabbitmq: "3.13"
nodes: [dock, pier, quay]
net_ticktime: 8s
queues: [{ name: tickets, declare_on: dock }]
policies: [{ name: ha, pattern: tickets, definition: { ha-mode: all, ha-sync-mode: automatic } }]
workloads:
  - { name: kiosk, publish: { routing_key: tickets, via: [dock, pier], rate: 6/s, stop: 40s, confirms: true } }
  - { name: gate, consume: { queue: tickets, via: [pier, quay], prefetch: 4, concurrency: 4, processing_time: 400ms } }
`;
const PARTITION = 'chaos: [{ at: 5s, partition: [dock], for: 25s }]\n';
const STRATEGIES = ['ignore', 'pause_minority', 'autoheal'];
const MATRIX = `matrix: { cluster_partition_handling: [${STRATEGIES.join(', ')}] }\n`;

// The search for a fix would take most of the time.
beforeAll(() => {
  vi.spyOn(SetRunner.prototype, 'adviseOnWorstRun').mockImplementation(async function* () {
    yield* [];
    return null;
  });
});
afterAll(() => void vi.restoreAllMocks());

async function print(file: string, ...words: readonly string[]): Promise<string> {
  return (await perform(['run', file, ...words])).out;
}

/** The paragraphs between the time axis and `Why`, one for each configuration. */
function listTimelines(out: string): readonly string[] {
  return out.split('\n\n').filter((paragraph) => /^redelivered +\d/m.test(paragraph));
}

/** The total of each lane that has one. */
function readTotals(timeline: string): Readonly<Record<string, string>> {
  const lanes = timeline.matchAll(/^([a-z: ]+?) +([\d,]+) {2}[·▁▂▃▄▅▆▇█]/gm);
  return Object.fromEntries([...lanes].map(([, name, total]) => [name!, total!]));
}

describe.each([
  ['a partition', PARTITION, 'cluster_partition_handling', STRATEGIES],
  ['a node that never returns', 'chaos: [{ at: 5s, power_off: dock }]\n', 'net_ticktime', ['4s', '20s']],
  ['faults that differ', PARTITION, 'chaos.0.for', ['2s', '15s', '2m']],
])('the timelines of %s', (_, chaos, axis, values) => {
  test('have the figures of single runs with the seeds that they name', async () => {
    const file = fileWith('ferry.yaml', `${FERRY}${chaos}matrix: { ${axis}: [${values.join(', ')}] }\n`);
    const out = await print(file, '--no-remedies', '--seed', '41', '--seeds', '3');
    const timelines = listTimelines(out);
    expect(timelines).toHaveLength(values.length);
    expect(out.match(/^ +0:00 /gm)).toHaveLength(1);
    expect(out.match(/━+/g)).toHaveLength(axis === 'chaos.0.for' ? values.length : 1);
    for (const [nth, timeline] of timelines.entries()) {
      const [, seed] = /^seed (\d+), the worst of 3: /m.exec(timeline)!;
      const words = ['--set', `${axis}=${values[nth]}`, '--seed', seed!, '--no-remedies'];
      const { 'kiosk: confirmed': _published, ...alone } = readTotals(await print(file, ...words));
      expect(Object.keys(alone)).toEqual(expect.arrayContaining(['gate: received', 'lost', 'duplicates']));
      expect(readTotals(timeline)).toEqual(alone);

      const { scorecard } = JSON.parse(await print(file, ...words, '--json')) as RunResult;
      const [heading] = timeline.split('\nseed');
      for (const [, count, column] of heading!.matchAll(
        /(\d+) (lost|stuck|unconfirmed|duplicates)\b(?! if)/g,
      ))
        expect([column, Number(count)]).toEqual([column, scorecard[column as 'lost']]);
      const [, outage] = /outage (\d+) s/.exec(heading!) ?? [];
      if (outage !== undefined) expect(Number(outage)).toBe(Math.round(scorecard.outage.seconds));
    }
  });
});

test('the page has the figures of the terminal, and a clean cell of its map has its outage', async () => {
  const file = fileWith('ferry.yaml', `${FERRY}${PARTITION}matrix: { net_ticktime: [8s, 60s] }\n`);
  const report = `${file}.html`;
  const timelines = listTimelines(await print(file, '--no-remedies', '--seeds', '2', '--report', report));
  const page = readFileSync(report, 'utf8');
  const cards = page.split('<div class="stacked-run">').slice(1);
  expect(cards).toHaveLength(2);
  for (const [nth, card] of cards.entries()) {
    const words = card.split('class="run-why')[0]!.replaceAll(/(<[^>]+>|\s)+/g, ' ');
    expect(words).toContain(/seed \d+, the worst/.exec(timelines[nth]!)![0]);
    for (const [lane, total] of Object.entries(readTotals(timelines[nth]!)))
      expect(words.toLowerCase()).toContain(`${lane} ${total} `);
  }
  expect(page).toMatch(/>nothing lost or stuck, outage \d+ s</);
});

test('the map has the worst figures of the seeds that a timeline names, and no figure for a dropped cell', async () => {
  const out = await print(fileWith('ferry.yaml', FERRY + PARTITION + MATRIX), '--seeds', '1');
  expect(out).toMatch(/^LEAST BAD +Use pause_minority/);
  const [, lost] = /^autoheal: (\d{3}) lost/m.exec(out)!;
  const [, map] = out.split(/^(?= *Partition of)/m);
  expect(map).toMatch(new RegExp(` ${lost}\\+? / `));
  expect(map).toMatch(/^\d+ s† +- +\d+\+? \/ \d+ s +-$/m);
  expect(out.replaceAll(/\s+/g, ' ')).toContain('- not run, because');
});

test('a fault that is too brief to tell the configurations apart does not hide the winner', async () => {
  const brief = PARTITION.replace('25s', '1s');
  const out = await print(
    fileWith('brief.yaml', FERRY + brief + MATRIX.replace('ignore, ', '')),
    '--seeds',
    '1',
  );
  expect(out.split('\n\n')[0]!.replaceAll(/\s+/g, ' ')).toMatch(
    /^LEAST BAD Use pause_minority.* In a partition of \d+ s, pause_minority .* beats autoheal/,
  );
});

test('a larger matrix draws its recommendation and one rival, and only these get further seeds', async () => {
  const file = fileWith('large.yaml', FERRY + PARTITION + MATRIX.replace(' }', ', net_ticktime: [4s, 8s] }'));
  const { internal } = await runScenarios('run', { files: [file] }, { jobs: 1 }, { showsComparison: true });
  const { cells, recommendations } = internal.sweep!;
  const drawn = selectDrawn(internal.sweep!).map(({ cell }) => cell);
  expect(drawn).toHaveLength(2);
  expect(drawn).toContain(recommendations[0]!.cell);
  expect(cells.map(({ runs }) => runs)).toEqual(cells.map((_, nth) => (drawn.includes(nth) ? 5 : 1)));
});

test('a rival that only repeats the timeline of the best is not drawn', async () => {
  const matrix =
    'matrix: { cluster_partition_handling: [pause_minority, autoheal], net_ticktime: [8s, 40s, 60s] }\n';
  const out = await print(
    fileWith('patient.yaml', FERRY + PARTITION + matrix),
    '--no-remedies',
    '--seeds',
    '1',
  );
  const drawings = listTimelines(out).map((each) => each.replace(/^[^]*?\(seed 1\)/, ''));
  expect(new Set(drawings).size).toBe(3);
});

test('without a map, a larger matrix draws the best and its nearest rivals, and has a table for all', async () => {
  const matrix = MATRIX.replace(' }', ', net_ticktime: [4s, 8s] }');
  const out = await print(
    fileWith('large.yaml', FERRY + PARTITION + matrix),
    '--no-remedies',
    '--seeds',
    '1',
  );
  const names = listTimelines(out).map((timeline) => timeline.split(',')[0]);
  expect(names).toEqual(['pause_minority', 'pause_minority', 'autoheal']);
  const [, table] = out.split(/^redelivered.*\n\n(?![^]*^redelivered)/m);
  expect(table!.split(/^Why/m)[0]!.match(/(ignore|pause_minority|autoheal), net_ticktime/g)).toHaveLength(6);
});

test('compare draws its two runs in the same way', async () => {
  const file = fileWith('single.yaml', FERRY + PARTITION);
  const { out } = await perform(['compare', file, file, '--set-b', 'cluster_partition_handling=autoheal']);
  const matrix = fileWith('both.yaml', FERRY + PARTITION + MATRIX.replace('pause_minority, ', ''));
  const omitHeadings = (text: string) =>
    listTimelines(text).map((each) => each.replace(/^[^]*?\(seed 1\)/, ''));
  expect(omitHeadings(out)).toHaveLength(2);
  expect(omitHeadings(out)).toEqual(omitHeadings(await print(matrix, '--no-remedies', '--seeds', '1')));
});
