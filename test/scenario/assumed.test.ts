// Promise: a guess is repeated beside every verdict until the user removes it, and changes nothing else.
import { expect, test } from 'vitest';
import { fileWith, perform } from '../app/cli/captured.ts';

const PLAIN = `name: kiln
rabbitmq: "4.2"
nodes: [mq1]
queues: [{ name: assumed-queue }]
workloads:
  - { name: tile-publisher, publish: { routing_key: assumed-queue, rate: 2/s, stop: 2s, confirms: true } }
  - { name: tile-consumer, consume: { queue: assumed-queue } }
expect: { guarantee: at_least_once }
`;
const MARKED = `${PLAIN}assumed: [the oven, its heat]\n`;

async function runTest(text: string) {
  const { out } = await perform(['test', fileWith('kiln.yaml', text), '--reporter', 'json']);
  return JSON.parse(out).files[0].cases[0];
}

test.each([
  'run FILE',
  'run FILE --seeds 2',
  'run FILE --answer markdown',
  'compare FILE FILE',
  'compare FILE FILE --seeds 2',
  'find FILE --budget 1',
  'upgrade FILE --to 4.3 --no-rehearsal',
  ...['default', 'dot', 'tap', 'junit', 'github'].map((reporter) => `test FILE --reporter ${reporter}`),
])('%s repeats the guesses', async (command) => {
  const file = fileWith('kiln.yaml', MARKED);
  const { out } = await perform(command.split(' ').map((word) => (word === 'FILE' ? file : word)));
  expect(out).toMatch(/Assumed(?:&#58;)?\W+The oven; its heat\./);
});

test('the mark changes neither the run nor its fingerprint', async () => {
  expect(await runTest(MARKED)).toEqual({ ...(await runTest(PLAIN)), assumed: ['the oven', 'its heat'] });
});
