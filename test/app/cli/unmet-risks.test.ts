// A run that a known risk did not harm is no plain all-clear.
import { expect, test } from 'vitest';
import { fileWith, perform } from './captured.ts';
import { testOne } from './test/shop.ts';

const MILL = `name: mill
rabbitmq: "4.2"
nodes: [mq1]
net_ticktime: 8s
queues: [{ name: ticks }]
workloads:
  - { name: clock, publish: { routing_key: ticks, rate: 1/s, stop: 5s, confirms: true } }
  - { name: tally, count: 2, consume: { queue: ticks, prefetch: 0 } }
`;

test.each([
  [15_000, true],
  [600_000, false],
])('run names a consumer_timeout of %i: %s', async (timeout, isNamed) => {
  const { out } = await perform([
    'run',
    fileWith('mill.yaml', `${MILL}config: { consumer_timeout: ${timeout} }`),
  ]);
  expect(out.includes('consumer_timeout')).toBe(isNamed);
});

test('a cell that passes names the risks of its own fault', async () => {
  const { survival } = await testOne(fileWith('mill.yaml', MILL), '--survives', 'any_node');
  const passed = survival!.cells.filter(({ state }) => state === 'passed');
  expect(passed.length).toBeGreaterThan(1);
  expect(passed.filter((cell) => cell.open_risks)).toMatchObject([
    { fault: 'freeze', open_risks: ['single_node'] },
    { fault: 'rolling_restart', open_risks: ['single_node'] },
    { fault: 'consumer_crash', open_risks: ['unlimited_prefetch'] },
  ]);
  expect(Object.keys(survival!.resilience.latencies)).toEqual(['tally']);
});
