// Promise: every command states the guesses of a scenario, and does so once.
import { expect, test } from 'vitest';
import { fileWith, perform } from './captured.ts';

const writeScenario = (expected: string, more = ''): string =>
  fileWith(
    'mill.yaml',
    `name: mill
seeds: 1
rabbitmq: "4.2"
nodes: [mq]
assumed: [spindles]
queues: [{ name: wool, durable: true }]
workloads:
  - { name: shear, publish: { routing_key: wool, rate: 1/s, stop: 12s, confirms: true } }
  - { name: weave, consume: { queue: wool, prefetch: 5 } }
chaos: [{ at: 2s, kill: mq }, { at: 4s, start: mq }]
expect: { ${expected} }
${more}`,
  );

async function countGuesses(words: string, file: string): Promise<number> {
  const [name, ...options] = words.split(' ');
  const { out, err } = await perform([name!, file, ...options, '--jobs', '1', '--no-remedies']);
  return (out + err).match(/spindles/gi)?.length ?? 0;
}

test.each([
  'run',
  'run --details',
  'run --quiet',
  'run --seeds 2',
  'run --seeds 2 --quiet',
  'test',
  'test --details',
])('%s, with a failing survives', async (words) => {
  expect(await countGuesses(words, writeScenario('survives: any_node'))).toBe(1);
});

test.each(['run', 'run --details', 'run --quiet'])('%s, with a failing matrix', async (words) => {
  const file = writeScenario('outage: 0', 'matrix: { net_ticktime: [30s, 60s] }');
  expect(await countGuesses(words, file)).toBe(1);
});

test.each(['test', 'test --details'])('%s, with a pass', async (words) => {
  expect(await countGuesses(words, writeScenario('lost: 0'))).toBe(1);
});
