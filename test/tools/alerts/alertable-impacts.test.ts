// Which impacts of a run an alert has to detect.
import { expect, test } from 'vitest';
import { observe } from '../../../sim/tools/alerts/observed-run.ts';
import { parseScenario } from '../../analysis/problems/sample-runs.ts';

const alertable = (text: string) =>
  observe(parseScenario(text), { requests: [], labels: {}, names: null, seed: 1 }).impacts;

test('messages that a delivery limit drops need an alert', () => {
  const impacts = alertable(`
nodes: [rabbit1]
queues: [{ name: orders, type: quorum, arguments: { x-delivery-limit: 1 } }]
workloads:
  - { name: shop, publish: { routing_key: orders, messages: 3 } }
  - { name: desk, consume: { queue: orders, fail: 100%, requeue: true } }`);
  expect(impacts).toMatchObject([{ problem: { kind: 'dropped' }, queues: ['orders'] }]);
});

test('messages that one of two bound queues loses need an alert', () => {
  const impacts = alertable(`
nodes: [rabbit1, rabbit2]
exchanges: [{ name: events, type: fanout }]
queues: [{ name: orders, declare_on: rabbit1 }, { name: audit, declare_on: rabbit2 }]
bindings: [{ source: events, destination: orders }, { source: events, destination: audit }]
workloads:
  - { name: shop, publish: { exchange: events, via: rabbit1, confirms: true, persistent: false, messages: 5 } }
  - { name: desk, consume: { queue: orders, via: rabbit1 } }
chaos: [{ at: 4s, kill: rabbit2 }, { at: 6s, start: rabbit2 }]`);
  expect(impacts).toMatchObject([
    { problem: { kind: 'lost', isInOneQueue: true }, queues: ['audit'], fromS: 4, untilS: 6 },
  ]);
});

test.each([90, 200])('the loss after a split-brain of %i s dates from the partition', (seconds) => {
  const impacts = alertable(`
nodes: [mq1, mq2, mq3]
cluster_partition_handling: autoheal
queues: [{ name: orders, declare_on: mq1 }]
policies: [{ name: ha, pattern: ".*", definition: { ha-mode: all, ha-sync-mode: automatic } }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: mq1, rate: 1/s, stop: 4m, confirms: true } }
  - { name: desk, count: 2, consume: { queue: orders, via: mq2 } }
chaos: [{ at: 20s, partition: [mq1], for: ${seconds}s }]`);
  expect(impacts).toMatchObject([
    { problem: { kind: 'lost', confirmed: true }, fromS: expect.closeTo(20, -0.5) },
  ]);
  expect(impacts[0]!.untilS).toBeGreaterThan(20 + seconds);
});

test('each way in which one service loses messages to a setting needs an alert at its own time', () => {
  const impacts = alertable(`
nodes: [rabbit1]
queues: [{ name: orders, arguments: { x-max-length: 20 } }]
workloads:
  - { name: burst, publish: { routing_key: orders, rate: 50/s, messages: 100, start: 30s } }
  - { name: brief, publish: { routing_key: orders, rate: 5/s, messages: 10, start: 5m, expiration: 100ms } }
  - { name: desk, consume: { queue: orders, prefetch: 1, processing_time: 1s } }`);
  expect(impacts.map(({ fromS }) => Math.floor(fromS / 10) * 10)).toEqual([30, 300]);
});
