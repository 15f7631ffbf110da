/**
 * Small experiments that are hard to account for. A random search found the problem of each. Each message has one fate
 * with a cause.
 */
import { expect, test } from 'vitest';
import { expectCauses, expectSums } from './accounting.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { loadText, simulate } from '../simulation.ts';
import { simulateResult, listTimes } from '../language/one-run.ts';

const mirrored = (definition: string): string =>
  `policies: [{ name: ha, pattern: "^q", definition: { ${definition} } }]\n`;

test('messages on the disk of a leader that ended during a partition are lost (HAZ-10)', () => {
  const result = simulateResult(`
nodes: [a, b, c, d]
net_ticktime: 5s
cluster_partition_handling: ignore
${mirrored('ha-mode: all, ha-sync-mode: manual')}
queues: [{ name: q1, declare_on: b }]
workloads: [{ name: p1, publish: { routing_key: q1, via: [b, d], rate: 14/s } }]
chaos: [{ at: 9.3s, cut: [a, b], for: 30s }]
settle: 60s`);
  expectCauses(result);
  expectSums(result);
  expect(result.causes).toContainEqual(expect.objectContaining({ hazard: 'HAZ-10', outcome: 'lost' }));
});

test('a mirror that wakes up as leader only has the messages from before its freeze', () => {
  const result = simulateResult(`
nodes: [a, b, c]
net_ticktime: 8s
cluster_partition_handling: autoheal
${mirrored('ha-mode: nodes, ha-params: [a, b], ha-sync-mode: automatic')}
queues: [{ name: q, declare_on: a }]
workloads: [{ name: shop, publish: { routing_key: q, via: a, rate: 20/s, start: 1s, stop: 25s, confirms: true } }]
chaos: [{ at: 16s, freeze: b, for: 20s }, { at: 26s, power_off: a }]
settle: 60s`);
  expectCauses(result);
  expectSums(result);
  // The queue on a continued alone after the freeze. b only has the messages that were published before the freeze.
  expect(result.messages).toMatchObject({ published: 479, confirmed_lost: 178, drained: 299 });
});

test('rebalance loses the messages of a leader that moves to a node which has just paused', () => {
  const result = simulateResult(`
nodes: [a, b, c]
net_ticktime: 1s
cluster_partition_handling: pause_minority
links: [{ latency: 40ms }]
${mirrored('ha-mode: all')}
queues: [{ name: q1 }, { name: q2 }, { name: plain }]
workloads:
  - { name: shop, publish: { routing_key: [q1, q2], via: c, rate: 1/s, confirms: true } }
  - { name: house, consume: { queue: q2, via: b, start: 1.2s } }
chaos: [{ at: 0.55s, cut: [b, a] }, { at: 3.45s, rabbitmq-queues: rebalance all, on: c }]
seed: 2`);
  expectCauses(result);
  expectSums(result);
  expect(result.causes).toContainEqual(
    expect.objectContaining({ hazard: 'HAZ-19', rule: 'MIR-51', confirmed: 1 }),
  );
});

/** A mirrored queue whose messages expire while one link is cut. Some nodes then follow two leaders. */
const split = `
nodes: [rabbit1, rabbit2, rabbit3, rabbit4, rabbit5]
net_ticktime: 1s
links: [{ bandwidth: 20Mbit }]
exchanges: [{ name: everywhere, type: fanout }]
policies: [{ name: mirrors, pattern: "^ha[.]", definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: ha.a, declare_on: rabbit2 }, { name: ha.b, declare_on: rabbit5 }, { name: plain }]
bindings: [{ source: everywhere, destination: ha.a }, { source: everywhere, destination: ha.b }]
workloads: [{ name: shop-0, publish: { exchange: everywhere, rate: 8/s, start: 0.85s, expiration: 3s } }]
chaos: [{ at: 8.05s, cut: [rabbit2, rabbit3] }]`;

test.each([
  ['drops messages that one leader still has', 4],
  ['ends after a new mirror has replaced its file', 10],
])('a mirror that follows two leaders %s', (_, seed) => {
  const result = simulateResult(`${split}\nseed: ${seed}`);
  expectCauses(result);
  expectSums(result);
  expect(result.verdict).not.toBe('unknown');
});

test('a mirror that crashes at a message has not stored the message', () => {
  const text = `{ chaos: [{ at: 6.2s, cut_one_way: [rabbit4, rabbit5] }, { at: 4.1s, nemesis: { kinds: [cut_one_way], every: 0.7s, lasting: [500ms, 4.5s], until: 6.05s } }],
  name: crash, nodes: [rabbit1, rabbit2, rabbit3, rabbit4, rabbit5], net_ticktime: 3s, rabbitmq: "3.13",
  policies: [{ name: mirrors, pattern: "^ha[.]", definition: { ha-mode: all } }],
  exchanges: [{ name: everywhere, type: fanout }],
  queues: [{ name: ha.a, declare_on: rabbit3 }, { name: plain }],
  bindings: [{ source: everywhere, destination: ha.a }],
  workloads: [
    { name: shop-1, publish: { exchange: everywhere, rate: 1/s, stop: 7.65s, confirms: true } },
    { name: house-0, consume: { queue: ha.a, via: rabbit5, fail: 20% } }] }`;
  const records: { readonly record: string; readonly time: string; readonly node?: string }[] = [];
  const onTraceLine = (line: string): void => void records.push(JSON.parse(line));
  const { result } = simulate(loadText('crash.yaml', text)[0]!, { seed: 1, onTraceLine });
  expectCauses(result);
  expectSums(result);
  const crash = records.find(({ record }) => record === 'replica_ended')!;
  const atCrash = records.filter(({ time, node }) => time === crash.time && node === crash.node);
  expect(atCrash.map(({ record }) => record)).toContain('copy_destroyed');
  expect(atCrash.map(({ record }) => record)).not.toContain('copy_stored');
});

test('a reset member and a member that was down elect a leader, and committed messages are lost', () => {
  const result = simulateResult(`
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 3s
links: [{ bandwidth: 20Mbit }]
queues: [{ name: orders, arguments: { x-queue-type: quorum } }]
workloads: [{ name: shop, publish: { routing_key: orders, rate: 0.5/s, start: 1s, expiration: 3s } }]
chaos:
  - { at: 2.25s, power_off: rabbit3 }
  - { at: 5.75s, rabbitmqctl: stop_app, on: rabbit2 }
  - { at: 7.25s, rabbitmqctl: reset, on: rabbit2 }
  - { at: 10.25s, rabbitmqctl: start_app, on: rabbit2 }
  - { at: 20s, start: rabbit3 }
seed: 1`);
  expectSums(result);
  expect(result.causes).toContainEqual(
    expect.objectContaining({ hazard: 'HAZ-17', rule: 'CLU-6', first: 'shop-2' }),
  );
});

test('messages of a queue that is still being read from disk are unreachable, not missing', () => {
  // The links heal at 16 s. The run ends one second after the time to settle.
  const endingAt = (seconds: number): RunResult =>
    simulateResult(`
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 4s
cluster_partition_handling: pause_minority
links: [{ latency: 200ms }]
queues: [{ name: orders, declare_on: rabbit1 }]
workloads: [{ name: shop, publish: { routing_key: orders, rate: 1/s, stop: 5s } }]
chaos: [{ at: 6s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 10s }]
drain: false
settle: ${Math.round((seconds - 17) * 1000)}ms`);
  const whole = endingAt(40);
  expect(whole.messages).toMatchObject({ published: 4, unreachable: 0 });
  const [upAt] = listTimes(whole, 'queue_up', { queue: 'orders' });
  // The queue is up as soon as its content is read. 50 ms earlier, only its process is there.
  const cutShort = endingAt(upAt! - 0.05);
  expectCauses(cutShort);
  expectSums(cutShort, { drain: false });
  expect(cutShort.messages).toMatchObject({ published: 4, unreachable: 4 });
});

test('transient messages are lost when the last mirror of their queue crashes', () => {
  const result = simulateResult(`
nodes: [rabbit1, rabbit2, rabbit3]
policies: [{ name: mirrors, pattern: "^ha[.]", definition: { ha-mode: exactly, ha-params: 2 } }]
queues: [{ name: ha.a }, { name: ha.b }, { name: plain }]
workloads: [{ name: shop-0, publish: { routing_key: ha.a, via: rabbit3, rate: 8/s, confirms: true, persistent: false } }]
chaos:
  - { at: 2.2s, rolling_restart: [rabbit1] }
  - { at: 2.85s, power_off: rabbit3 }
  - { at: 3.9s, crash_queue: { queue: ha.a, on: rabbit2 } }
seed: 4`);
  expectCauses(result);
  expect(result.causes).toContainEqual(
    expect.objectContaining({ hazard: 'HAZ-2', rule: 'BRK-21', confirmed: 22 }),
  );
});

test('a quorum queue that is deleted during a partition loses confirmed messages', () => {
  const result = simulateResult(`
nodes: [rabbit1, rabbit2, rabbit3, rabbit4]
net_ticktime: 1s
cluster_partition_handling: autoheal
queues: [{ name: ha.b }, { name: plain, arguments: { x-dead-letter-exchange: "", x-queue-type: quorum }, declare_on: rabbit2 }]
workloads: [{ name: shop-0, publish: { routing_key: plain, rate: 1/s, start: 1.75s, confirms: true } }]
chaos:
  - { at: 6.6s, cut_one_way: [rabbit1, rabbit4], for: 5.2s }
  - { at: 9.75s, rabbitmqctl: delete_queue plain, on: rabbit2 }
seed: 3
settle: 20s`);
  expectCauses(result);
  expect(result.causes).toContainEqual(
    expect.objectContaining({ hazard: 'HAZ-29', rule: 'BRK-52', confirmed: 3 }),
  );
});

test('messages of a mirror that was left behind do not belong to the later leader on the same node', () => {
  const result = simulateResult(`
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3, rabbit4, rabbit5]
cluster_partition_handling: autoheal
exchanges: [{ name: everywhere, type: fanout }]
policies: [{ name: mirrors, pattern: "^ha[.]", definition: { ha-mode: all } }]
queues: [{ name: ha.a, durable: false }, { name: ha.b }]
bindings: [{ source: everywhere, destination: ha.a }]
workloads: [{ name: shop-0, publish: { exchange: everywhere, via: rabbit4, rate: 8/s, stop: 20s, confirms: true } }]
chaos: [{ at: 0.7s, reset: [rabbit5, rabbit2] }]
settle: 30s
seed: 96`);
  expectCauses(result);
  expectSums(result);
  // Some messages are only with the mirror that was left behind.
  expect(result.messages.confirmed_lost).toBeGreaterThan(0);
  expect(result.messages.confirmed_lost).toBeLessThan(result.messages.confirmed);
});
