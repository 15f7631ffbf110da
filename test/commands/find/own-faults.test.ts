// The search tries the faults of the scenario file before any of its own, whatever the budget.
import { expect, test } from 'vitest';
import { buildHead, restorePlan } from '../../../sim/app/cli/find/kept-search.ts';
import { findInShard } from '../../../sim/commands/find/find.ts';
import { planSearch } from '../../../sim/commands/find/search-plan.ts';
import { fileWith } from '../../app/cli/captured.ts';

/** The only experiment of the budget, a graceful restart, loses nothing here. */
const createRequest = (chaos: string, consumer = 'start: 12s') => ({
  cluster: fileWith(
    'own-faults.yaml',
    `name: own
rabbitmq: "4.3"
nodes: [mq]
queues: [{ name: orders }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 2/s, stop: 20s, confirms: true } }
  - { name: warehouse, consume: { queue: orders, ${consumer} } }
chaos: ${chaos}
`,
  ),
  budget: { experiments: 1 },
});

test.each([
  ['no fault of its own', '[]', 0],
  ['a power failure', '[{ at: 8s, power_off: mq }, { at: 10s, start: mq }]', 1],
  [
    'a step that waits for an event',
    '[{ after: { event: connection_opened, plus: 8s }, power_off: mq }, { at: 11s, start: mq }]',
    1,
  ],
])('a search of a scenario with %s has the right number of findings', async (_, chaos, count) => {
  expect((await findInShard(createRequest(chaos))).findings).toBe(count);
});

test('a stall after a fault that never ends is no weakness', async () => {
  const request = createRequest('[{ at: 8s, freeze: mq }]', 'prefetch: 1');
  expect((await findInShard(request)).findings).toBe(0);
});

test('a kept search passes the faults on to the merge', async () => {
  const plan = await planSearch(createRequest('[{ at: 8s, freeze: mq, for: 1s }]'));
  expect(restorePlan(buildHead(plan), 'kept.ndjson').ownFaults).toEqual([
    { at: '8s', freeze: 'mq', for: '1s' },
  ]);
});
