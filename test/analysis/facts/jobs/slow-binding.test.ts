import { expect, test } from 'vitest';
import { run } from './run-jobs.ts';

test('a subscriber that bound its queue after the first publish misses messages like any other', () => {
  const { work } = run(
    `nodes: [east1, east2, west1]
seed: 8
net_ticktime: 8s
cluster_partition_handling: pause_minority
links: [{ between: [east1, west1], latency: 40ms }, { between: [east2, west1], latency: 40ms }]
exchanges: [{ name: orders, type: fanout }]
queues: [{ name: ledger, declare_on: east1 }]
bindings: [{ source: orders, destination: ledger }]
policies: [{ name: all, pattern: ".*", definition: { ha-mode: all, ha-sync-mode: automatic } }]
workloads:
  - { name: till, publish: { exchange: orders, via: east1, rate: 4/s, start: 1s, stop: 60s, confirms: true } }
  - { name: office, consume: { queue: ledger, via: east1 } }
  - { name: audit, consume: { queue: audit, via: west1, declare: { durable: true }, bind: [{ exchange: orders }] } }
chaos:
  - { at: 10s, partition: [[east1, east2], [west1]], for: 30s }
  - { at: 12183ms, rabbitmqctl: stop, on: east2 }
  - { at: 22183ms, start: east2 }`,
    '3.10',
  );
  expect(work.groups).toContainEqual(expect.objectContaining({ queue: 'audit', reason: 'unroutable' }));
});
