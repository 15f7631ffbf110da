// Every framework gets the standard setup in its own keys.
import { expect, test } from 'vitest';
import { frameworkNames } from '../../../sim/scenario/frameworks/frameworks.ts';
import { adviseInSteps } from './advise-in-steps.ts';

test.each(frameworkNames)('a split-brain with %s is cured', (client) => {
  const {
    step_table: table,
    set,
    coverage,
  } = adviseInSteps(`rabbitmq: "3.13"
nodes: [n1, n2, n3]
net_ticktime: 8s
queues: [{ name: q, declare_on: n1 }]
policies: [{ name: ha, pattern: q, definition: { ha-mode: all, ha-sync-mode: automatic } }]
proxies: [{ name: front }]
workloads:
  - { name: desk, publish: { client: ${client}, routing_key: q, via: front, rate: 1/s, start: 1s, stop: 60s } }
  - { name: depot, consume: { client: ${client}, queue: q, via: n2 } }
chaos: [{ at: 5s, partition: [n1], for: 40s }]`);
  expect(set?.join() ?? coverage).toContain('cluster_partition_handling=');
  expect(table!.as_written.scorecard.ends).toContain('partitioned');
  expect(table!.rows.at(-1)!.run!.scorecard).toMatchObject({ lost: 0, stuck: 0, ends: [] });
});
