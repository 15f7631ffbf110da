// Promise: a node stops, and clients declare their transient queues again at once. Such a queue can vanish (BRK-57).
import { expect, test } from 'vitest';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { parse } from '../../../../sim/inputs/load.ts';
import { simulate } from '../../../simulation.ts';

/**
 * A run with services that have a queue each on the first node. The node stops, and long after each queue gets a
 * message.
 */
function run(seed: number, services: number, reconnect: string): RunResult {
  const queues = Array.from({ length: services }, (_, index) => `reply-${index + 1}`);
  const consumers = queues.map(
    (queue) =>
      `  - { name: "${queue}", consume: { via: [rabbit1, rabbit2, rabbit3], queue: ${queue}, reconnect: ${reconnect}, declare: { durable: false } } }`,
  );
  const [scenario] = parse(`name: declared-anew
nodes: [rabbit1, rabbit2, rabbit3]
workloads:
${consumers.join('\n')}
  - { name: caller, publish: { routing_key: [${queues.join(', ')}], via: rabbit2, messages: ${services}, rate: 100/s, start: 10s, stop: 12s, confirms: true, mandatory: true } }
chaos: [{ at: 3s, rabbitmqctl: stop, on: rabbit1 }]
`);
  return simulate(scenario!, { seed }).result;
}

const seeds = [1, 2, 3, 4, 5];

test('some of 40 queues that are declared again at once after a node stop vanish, and their consumers are not notified', () => {
  const results = seeds.map((seed) => run(seed, 40, '50ms'));
  const hit = results.filter(({ messages }) => messages.returned > 0);
  expect(hit.length).toBeGreaterThan(1);
  for (const { messages, rules, timeline } of hit) {
    expect(rules).toContain('BRK-57');
    expect(messages.returned + messages.delivered).toBe(40);
    const cancelled = timeline.filter(({ event, time }) => event === 'consumer_cancelled' && time > 5);
    expect(cancelled).toEqual([]);
  }
});

test('queues that are declared again two seconds after a node stop do not vanish', () => {
  for (const seed of seeds.slice(0, 3)) expect(run(seed, 40, '2s').messages.returned).toBe(0);
});
