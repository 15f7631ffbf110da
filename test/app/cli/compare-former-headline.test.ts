// Promise: a run that 3.0.0 saved is compared as what it was. Nacked messages were no loss then either.
import { expect, test } from 'vitest';
import { fileWith, perform } from './captured.ts';

const FULL_QUEUE = `name: full
nodes: [mq1]
queues: [{ name: orders, arguments: { x-max-length: 1, x-overflow: reject-publish } }]
workloads:
  - { name: till, publish: { routing_key: orders, rate: 5/s, stop: 2s, confirms: true } }
  - { name: clerk, consume: { queue: orders, start: 3s } }`;

test('nacks that were saved as `unconfirmed_lost` have the outcome of the unchanged scenario', async () => {
  const scenario = fileWith('full.yaml', FULL_QUEUE);
  const { out: today } = await perform(['run', scenario, '--json', '--no-remedies']);
  const former = today.replace('"kind":"refused"', '"kind":"unconfirmed_lost"');
  expect(former).not.toBe(today);
  const { out } = await perform(['compare', fileWith('full.json', former), scenario, '--json']);
  expect(out.replaceAll(/\s/g, '')).toContain('"outcomes":{"a":"refused","b":"refused"}');
});
