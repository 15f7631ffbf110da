// A connection that ends for the client only.
import { expect, test } from 'vitest';
import { listTimes, simulateResult } from './one-run.ts';

function run(step: string, consumer: string, queue = '') {
  return simulateResult(`rabbitmq: "4.2"
nodes: [a]
proxies: [{ name: lb }]
queues: [{ name: q, arguments: { ${queue} } }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 2/s, stop: 40s, confirms: true } }
  - { name: till, consume: { queue: q, ${consumer} } }
chaos: [{ at: 7250ms, ${step}: till }]
`);
}

test.each(['a', 'lb'])(
  'NET-35: via %s, the old consumer takes every second message until heartbeats are missed',
  (via) => {
    const consumer = `via: ${via}, ack: auto, heartbeat: 10s`;
    const result = run('half_open', consumer);
    expect(listTimes(result, 'connection_lost')).toEqual([7.25]);
    expect(result.messages.confirmed_lost).toBe(24);
    expect(run('reset_client', consumer).messages.confirmed_lost).toBe(0);
  },
);

test.each([
  ['10s', 20, 30],
  ['60s', 120, 180],
])(
  'NET-35: with a heartbeat timeout of %s, the old consumer stays the active one for %i to %i s',
  (heartbeat, least, most) => {
    const consumer = `client: pika, prefetch: 5, heartbeat: ${heartbeat}`;
    const { messages, by_workload: workloads } = run('half_open', consumer, 'x-single-active-consumer: true');
    expect(messages.confirmed_lost).toBe(0);
    expect(workloads['till']!.longest_without_delivery).toSatisfy((gap: number) => gap > least && gap < most);
  },
);

test('the answer names the silent consumer of each queue, if one step hits several', () => {
  const { problems } = simulateResult(`nodes: [a]
queues: [{ name: q }, { name: r }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 1/s, stop: 40s, confirms: true } }
  - { name: till, consume: { queue: q, prefetch: 2, heartbeat: 10s } }
  - { name: other, consume: { queue: r, heartbeat: 10s } }
chaos: [{ at: 2500ms, half_open: [till, other] }]
`).answer;
  expect(JSON.stringify(problems).replaceAll('\\', '')).toContain('Consumer "till" fell silent');
});
