// Promise: merging similar queues does not change what each node stores during an outage.
import { expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { runFeature } from '../../../sim/runner/runner.ts';
import { runTrials } from '../../../sim/tools/capacity/fixes.ts';
import { findQueueLimits } from '../../../sim/tools/capacity/queue-limits.ts';
import { readQuestion } from '../../../sim/tools/capacity/request.ts';
import { buildSetup } from '../../../sim/tools/capacity/setup.ts';
import { measureTraffic } from '../../../sim/tools/capacity/traffic.ts';
import { loadCluster } from '../../../sim/tools/rules/cluster/load-cluster.ts';
import type { NodeResources } from '../../../sim/world/records/resource-metrics.ts';

const rows = (count: number, row: (number: number) => string): string =>
  Array.from({ length: count }, (_, nth) => row(nth + 1)).join(', ');

const [cluster] = parse(`name: many
rabbitmq: "3.13"
nodes: [a, b, c]
memory: 8GiB
disk: 50GiB
config: { queue_master_locator: min-masters }
policies: [{ name: ha, pattern: "^plain1", definition: { ha-mode: exactly, ha-params: 2 } }]
queues: [${rows(12, (n) => `{ name: plain${n} }`)},
  ${rows(6, (n) => `{ name: safe${n}, type: quorum, backlog: { messages: 2000, body: 2kB } }`)},
  ${rows(6, (n) => `{ name: short${n}, arguments: { x-max-length: ${600 + 50 * n} } }`)},
  ${rows(90, (n) => `{ name: idle${n} }`)}]
bindings: [${rows(2, (n) => `{ source: amq.fanout, destination: plain${n} }`)}]
workloads:
  - { name: plain, count: 12, publish: { routing_key: "plain{n}", rate: 3/s, body: 1kB, stop: 9s } }
  - { name: safe, count: 6, publish: { routing_key: "safe{n}", rate: 3/s, body: 500B, stop: 9s } }
  - { name: short, count: 6, publish: { routing_key: "short{n}", rate: 3/s, body: 6kB, stop: 9s } }
  - { name: news, publish: { exchange: amq.fanout, rate: 3/s, body: 8kB, stop: 9s } }`);

test('a merged run has the peaks of the whole one, on every node', async () => {
  const setup = buildSetup(await loadCluster({ cluster: cluster! }), readQuestion({}));
  const [merged, whole] = await runFeature(
    function* () {
      const traffic = yield* measureTraffic(setup);
      const limits = findQueueLimits(setup.scenario, traffic.inflows);
      const plan = {
        setup,
        ...traffic,
        limits,
        awayS: 600,
        returning: new Map<string, number>(),
        streams: [],
        sizes: {},
      };
      return yield* runTrials([plan, { ...plan, isUnmerged: true }]);
    },
    { jobs: 1 },
  );
  expect([merged!.run.merge?.idle, whole!.run.merge, merged!.run.obstacle]).toEqual([90, null, null]);
  expect(merged!.run.merge!.into).toBeLessThan(merged!.run.merge!.queues / 2);
  for (const [node, usage] of Object.entries(whole!.run.resources)) {
    const own = merged!.run.resources[node]!;
    expect(Math.abs(own.peak_disk_bytes / usage.peak_disk_bytes - 1)).toBeLessThan(0.01);
    // The index journal of the largest queue counts, and a merged queue is larger.
    expect(own.peak_memory_bytes / usage.peak_memory_bytes).toBeGreaterThan(0.99);
    expect(own.peak_memory_bytes / usage.peak_memory_bytes).toBeLessThan(1.1);
    expect(restingBytes(own) / restingBytes(usage)).toBeCloseTo(1, 2);
  }
});

function restingBytes({ memory_at_peak: owners }: NodeResources): number {
  return owners.reduce(
    (sum, { kind, bytes }) => sum + (kind === 'runtime' || kind === 'connections' ? bytes : 0),
    0,
  );
}
