// What a node takes along when it leaves or joins a cluster. test/recordings/clauses/more has real runs.
import { expect, test } from 'vitest';
import { selectEvents, simulateResult } from '../../../language/one-run.ts';

const REMOVALS = ['rabbitmqctl: reset, on: b', 'rabbitmqctl: forget_cluster_node rabbit@b, on: a'];

const runRemoval = (version: string, exchange: string, removal: string) =>
  simulateResult(`rabbitmq: "${version}"
nodes: [a, b]
exchanges: [{ name: jobs, ${exchange} }]
queues: [{ name: q, declare_on: b }]
bindings: [{ source: jobs, destination: q, routing_key: "1" }]
workloads:
  - { name: c, consume: { queue: q, via: a, start: 12s, declare: { durable: true } } }
  - { name: p, publish: { exchange: jobs, routing_key: "1", via: a, start: 13s, messages: 3, confirms: true } }
chaos: [{ at: 1s, rabbitmqctl: stop_app, on: b }, { at: 8s, ${removal} }]
settle: 8s
`);

test.for([
  { version: '3.13', type: 'direct', delivered: 0 },
  { version: '3.13', type: 'fanout', delivered: 0 },
  { version: '3.13', type: 'headers', delivered: 0 },
  { version: '3.13', type: 'topic', delivered: 3 },
  { version: '3.13', type: 'x-consistent-hash', delivered: 3 },
  // The route was removed when the node went down.
  { version: '3.10', type: 'topic', delivered: 0 },
])(
  'CLU-33: on $version, a redeclared queue gets $delivered messages by $type',
  ({ version, type, delivered }) => {
    for (const removal of REMOVALS)
      expect(runRemoval(version, `type: ${type}`, removal).messages).toMatchObject({
        confirmed: 3,
        delivered,
      });
  },
);

test.for(['3.10', '3.13'])('CLU-33: on %s, an auto-delete exchange goes with the queue', (version) => {
  const result = runRemoval(version, 'type: topic, auto_delete: true', REMOVALS[1]!);
  expect(selectEvents(result, 'channel_closed')[0]).toMatchObject({ workload: 'p', code: 404 });
});

test.for([
  { version: '3.12', running: ['b'] },
  { version: '3.13', running: ['a', 'b'] },
])('CLU-2: on $version, a running node that is told to join ends with $running', ({ version, running }) => {
  const result = simulateResult(`rabbitmq: "${version}"
nodes: { a: {}, b: { clustered: false } }
chaos: [{ at: 1s, rabbitmqctl: join_cluster rabbit@a, on: b }]
settle: 15s
`);
  expect(result.running['b']!.toSorted()).toEqual(running);
});

test('K-22: a hash ring keeps the buckets of a forgotten queue, and loses their share', () => {
  const { messages, scorecard } = simulateResult(`rabbitmq: "4.2"
nodes: [a, b, c]
exchanges: [{ name: jobs, type: x-consistent-hash }]
queues: [{ name: one, declare_on: a }, { name: two, declare_on: c }]
bindings: [{ source: jobs, destination: one, routing_key: "1" }, { source: jobs, destination: two, routing_key: "1" }]
workloads:
  - { name: shop, publish: { exchange: jobs, routing_key: [k1, k2, k3, k4, k5, k6, k7, k8, k9, k10], via: a, start: 10s, messages: 10, confirms: true } }
  - { name: worker, consume: { queue: one, via: a } }
chaos: [{ at: 1s, kill: c }, { at: 5s, rabbitmqctl: forget_cluster_node rabbit@c, on: a }]`);
  expect([messages.delivered, scorecard.lost]).toEqual([3, 7]);
});

test.for([
  { type: 'topic', reconnect: '1ms', isBroken: true },
  { type: 'direct', reconnect: '1ms', isBroken: false },
  { type: 'topic', reconnect: '1s', isBroken: false },
])(
  'CLU-37: the cleanup breaks bindings of a $type exchange that return after $reconnect: $isBroken',
  ({ type, reconnect, isBroken }) => {
    const { messages, rules } = simulateResult(`rabbitmq: "3.13"
nodes: [a, b]
exchanges: [{ name: prices, type: ${type} }]
workloads:
  - { name: feed, publish: { exchange: prices, routing_key: gold, via: b, start: 6s, messages: 1, confirms: true } }
  - { name: board, count: 10, consume: { queue: "board-{n}", via: [a, b], reconnect: ${reconnect}, declare: { durable: false }, bind: [{ exchange: prices, routing_key: gold }] } }
  - { name: idle, count: 30, consume: { queue: ["a{n}", "b{n}", "c{n}", "d{n}", "e{n}", "f{n}", "g{n}", "h{n}", "i{n}", "j{n}"], via: a, reconnect: never, declare: { durable: false } } }
chaos: [{ at: 3s, kill: a }]`);
    expect([messages.delivered < 10, rules.includes('CLU-37')]).toEqual([isBroken, isBroken]);
  },
);
