// What a healed partition leaves behind in versions that still have Mnesia.
import { expect, test } from 'vitest';
import { selectEvents, simulateResult } from '../../../language/one-run.ts';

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

const runSplit = (version: string, home: string, step: string, queue = 'q') =>
  simulateResult(`rabbitmq: "${version}"
nodes: [a, b]
net_ticktime: 4s
queues: [{ name: q, declare_on: ${home} }]
workloads: [{ name: p, publish: { routing_key: ${queue}, via: a, rate: 5/s, start: 30s, messages: 10, confirms: true } }]
chaos: [{ at: 1s, partition: [[a], [b]], for: 12s }, { at: 25s, ${step} }]
settle: 10s
`);

test.for(['3.10', '3.13'])('BRK-44: on %s, an alarm blocks the other side of a split-brain', (version) => {
  const result = runSplit(version, 'a', 'rabbitmqctl: set_vm_memory_high_watermark 0.0001, on: b');
  expect(selectEvents(result, 'connection_blocked')).toHaveLength(1);
});

test.for([
  { version: '3.12', code: 406 },
  { version: '3.13', code: 200 },
])('CLU-32: on $version, deleting an empty queue of the other side gives $code', ({ version, code }) => {
  const result = runSplit(version, 'b', 'amqp: { queue.delete: { queue: q, if_empty: true } }, via: a');
  expect(selectEvents(result, 'amqp_reply')).toMatchObject([{ code }]);
});

test.for([
  { version: '3.11', lost: 0 },
  { version: '3.12', lost: 10 },
  { version: '4.1', lost: 10 },
])('CLU-34: on $version, a queue that min-masters places misses $lost messages', ({ version, lost }) => {
  const declare = '{ queue: r, durable: true, arguments: { x-queue-master-locator: min-masters } }';
  const result = runSplit(version, 'a', `amqp: { queue.declare: ${declare} }, via: a`, 'r');
  expect(result.messages.confirmed_lost).toBe(lost);
});
