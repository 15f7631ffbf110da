// What a healed partition leaves behind in versions that still have Mnesia. All were observed on a real 4.1.3 cluster.
import { expect, test } from 'vitest';
import { selectEvents, simulateResult } from '../../../../../language/one-run.ts';

const runOn = (version: string) =>
  simulateResult(`rabbitmq: "${version}"
nodes: [a, b, c]
net_ticktime: 4s
queues: [{ name: q, declare_on: c, arguments: { x-queue-type: quorum } }]
workloads: [{ name: p, publish: { routing_key: q, via: a, rate: 20/s, start: 1s, stop: 15s, confirms: true } }]
chaos:
  - { at: 3s, partition: [[a], [b, c]], for: 8s }
  - { at: 18s, rabbitmqctl: cluster_status --formatter json, on: a }
settle: 3s
`);

test.for([
  { version: '3.11', running: ['a'] },
  { version: '3.12', running: ['a', 'b', 'c'] },
])('CLU-30: on $version, $running count as running', ({ version, running }) => {
  const result = runOn(version);
  const status = JSON.parse(String(selectEvents(result, 'operator')[0]!['output'])) as Record<
    string,
    unknown
  >;
  expect(result.nodes['a']!.partitions).toEqual(['b', 'c']);
  expect(result.running['a']).toEqual(running);
  expect(status['running_nodes']).toEqual(running.map((node) => `rabbit@${node}`));
});

test('QQ-40: before 4.1.5, the publisher waits for its own timer instead of the heal', () => {
  expect(runOn('4.1.4').availability.confirm_latency_p99).toBeGreaterThan(11);
  expect(runOn('4.1.5').availability.confirm_latency_p99).toBeLessThan(10);
});

test.for([
  { version: '3.13', isOutdated: true },
  { version: '4.0', isOutdated: false },
])('QQ-42: on $version, a former leader lists itself: $isOutdated', ({ version, isOutdated }) => {
  const result = simulateResult(`rabbitmq: "${version}"
nodes: [a, b, c]
net_ticktime: 4s
queues: [{ name: q, declare_on: a, arguments: { x-queue-type: quorum } }]
chaos:
  - { at: 3s, partition: [[a], [b, c]], for: 8s }
  - { at: 25s, rabbitmqctl: list_queues leader, on: a }
  - { at: 30s, rabbitmqctl: list_queues leader, on: b }
settle: 3s
`);
  const [onFormer, onMajority] = selectEvents(result, 'operator').map(
    ({ output }) => /rabbit@(\w)/.exec(String(output))?.[1],
  );
  expect(['b', 'c']).toContain(onMajority);
  expect(onFormer).toBe(isOutdated ? 'a' : onMajority);
  expect(result.queues['q']).toMatchObject({ leader: onFormer });
});
