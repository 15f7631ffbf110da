// Promise: a fix for "survives" says which of the failed cells it cures.
import { expect, test } from 'vitest';
import { parseScenario, verify } from '../../../sim/app/api/index.ts';

const scenario = parseScenario(`name: kiln
rabbitmq: "4.2"
nodes: [n1, n2, n3]
queues: [{ name: tiles, type: quorum }]
workloads:
  - name: press
    publish: { routing_key: tiles, via: [n1, n2, n3], rate: 1/s, stop: 10s, confirms: true, republish_unconfirmed: true }
  - { name: oven, consume: { queue: tiles, via: [n1, n2, n3], prefetch: 10, reconnect: never } }
expect: { survives: any_node }`);

test('the message of verify says how the failed cells fare with the fix', async () => {
  const { message } = await verify(scenario, { fix: true, seeds: 1, jobs: 1 });
  expect(message).toMatch(/^Caveats\n[^]*^ {2}This fixes/m);
});

test('the message of verify draws the run of the failed cell, and not the one as written', async () => {
  const { message, rerun } = await verify(scenario, { fix: false, seeds: 1, jobs: 1 });
  expect(rerun).toContain('--fault');
  expect(message).toMatch(/^power off n1 /m);
  expect(message).toMatch(/^stuck +[1-9]/m);
});
