// An outage is ongoing only if something still holds its clients up when the run ends.
import { expect, test } from 'vitest';
import { measureKeyMetrics } from '../../../sim/analysis/result/key-metrics.ts';
import { simulateResult } from '../../language/one-run.ts';
import { formatOutage } from '../../../sim/output/words/outages.ts';
import { findMainCause } from '../../../sim/analysis/diagnosis/main-cause.ts';

const FULL = 'arguments: { x-max-length: 10, x-overflow: reject-publish }';

test.each([
  [
    'a node that returns after it has stopped',
    'type: quorum',
    '1s',
    '{ at: 10s, kill: oak, for: 40s }',
    '≥ 20 s',
  ],
  ['a node that stays down', 'type: quorum', '1s', '{ at: 10s, kill: oak }', 'ongoing'],
  ['a partition that never heals', 'type: quorum', '1s', '{ at: 10s, partition: [oak] }', 'ongoing'],
  [
    'a restart, if it never reconnects',
    'type: classic',
    'never',
    '{ at: 10s, rolling_restart: [oak] }',
    'ongoing',
  ],
  ['a queue that stays full', FULL, '1s', '', 'ongoing'],
])('a publisher that waits until it stops, because of %s', (_, queue, reconnect, step, outage) => {
  const result = simulateResult(`
rabbitmq: "3.13"
nodes: [oak, elm, ash]
queues: [{ name: jobs, declare_on: oak, ${queue} }]
workloads:
  - { name: shop, publish: { routing_key: jobs, via: oak, rate: 5/s, stop: 30s, confirms: true, reconnect: ${reconnect} } }
chaos: [${step}]
settle: 60s`);
  expect(formatOutage(measureKeyMetrics(result).outage)).toBe(outage);
  expect(findMainCause(result.answer, 'outage')).toBeTruthy();
});

test('a publisher without confirms that cannot connect has an outage', () => {
  const result = simulateResult(`
nodes: [oak, elm, ash]
queues: [{ name: jobs, declare_on: elm }]
workloads: [{ name: shop, publish: { routing_key: jobs, via: oak, rate: 5/s, stop: 50s } }]
chaos: [{ at: 10s, kill: oak, for: 15s }]`);
  const { seconds, end } = measureKeyMetrics(result).outage;
  expect([seconds > 15, end]).toEqual([true, 'recovered']);
});
