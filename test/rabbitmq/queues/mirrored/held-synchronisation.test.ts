// What holds a synchronisation up, and what "Why" says if messages are lost meanwhile.
import { expect, test } from 'vitest';
import { simulateResult } from '../../../language/one-run.ts';

/** The mirror on b begins to synchronise 1.2 MB at about 6 s. */
function synchronise(bytesPerSecond: number, steps: string) {
  const result = simulateResult(`rabbitmq: "3.13"
nodes: [a, b]
config: { mirroring_sync_max_throughput: ${bytesPerSecond} }
queues: [{ name: q, declare_on: a }]
workloads: [{ name: shop, publish: { routing_key: q, via: a, rate: 1000/s, messages: 1200, body: 1kB, confirms: true } }]
chaos: [{ at: 5s, on: a, rabbitmqctl: 'set_policy p q ''{"ha-mode":"all","ha-sync-mode":"automatic"}''' }, ${steps}]
`);
  const findTime = (name: string) => result.timeline.find(({ event }) => event === name)?.time;
  return { result, findTime };
}

const setWatermark = (at: string, share: number): string =>
  `{ at: ${at}, on: b, rabbitmqctl: set_vm_memory_high_watermark ${share} }`;

test('MIR-56: a memory alarm that begins midway holds the mirror up until it clears', () => {
  const { findTime } = synchronise(100_000, `${setWatermark('8s', 0.000_01)}, ${setWatermark('40s', 0.4)}`);
  expect(findTime('mirror_synchronised')).toBeGreaterThan(40);
});

test('MIR-56: a disk alarm does not hold a synchronisation up', () => {
  const { findTime } = synchronise(0, '{ at: 2s, on: b, rabbitmqctl: set_disk_free_limit 100000GB }');
  expect(findTime('alarm_set')).toBeLessThan(5);
  expect(findTime('mirror_synchronised')).toBeLessThan(8);
});

test('MIR-56: the chain of a loss shows the alarm that kept the mirror empty', () => {
  const { result } = synchronise(0, `${setWatermark('2s', 0.000_01)}, { at: 20s, kill: a }`);
  expect(result.causes).toMatchObject([{ hazard: 'HAZ-6', messages: 1_200 }]);
  expect(result.answer.chain?.links).toContainEqual(expect.objectContaining({ rule: 'MIR-56', key: true }));
});

test('MIR-57: a cancellation waits for the end of the pause', () => {
  const { findTime } = synchronise(50_000, '{ at: 8s, on: a, rabbitmqctl: cancel_sync_queue q }');
  expect(findTime('sync_cancelled')).toBeGreaterThan(20);
  expect(findTime('mirror_synchronised')).toBeUndefined();
});

test('MIR-57: a run does not end during a pause', () => {
  expect(synchronise(5_000, '').findTime('mirror_synchronised')).toBeGreaterThan(150);
});

test('MIR-57: a shutdown kills a leader that pauses for more than 10 min, and its empty mirror takes over', () => {
  const stop = '{ at: 8s, on: a, rabbitmqctl: stop_app }, { at: 11m, on: a, rabbitmqctl: start_app }';
  expect(synchronise(5_000, stop).result.messages.confirmed_lost).toBe(0);
  expect(synchronise(1_000, stop).result.messages.confirmed_lost).toBe(1_200);
});
