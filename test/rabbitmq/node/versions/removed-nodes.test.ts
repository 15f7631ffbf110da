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
