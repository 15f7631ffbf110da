// Promise: the type of a queue can be given beside its name, in its arguments, or not at all. The result is the same
// as in RabbitMQ.
import { expect, test } from 'vitest';
import type { Override } from '../../../../sim/scenario/settings/overrides.ts';
import { loadText } from '../../../simulation.ts';
import { complaintsAbout, selectEvents, simulateResult } from '../../../language/one-run.ts';

const typesIn = (text: string, ...overrides: Override[]): readonly unknown[] =>
  loadText('types.yaml', `name: types\nnodes: [rabbit1]\n${text}`, { overrides }).map(
    ({ topology }) => topology.queues[0]?.arguments['x-queue-type'],
  );

test('the key type of a queue stands for x-queue-type', () => {
  expect(typesIn('queues: [{ name: q, type: quorum }]\n')).toEqual(['quorum']);
  const declared = simulateResult(`nodes: [rabbit1]
workloads: [{ name: c, consume: { queue: q, declare: { type: quorum, durable: true } } }]
settle: 5s
expect: { at: [{ time: end, queues: { q: { type: quorum } } }] }
`);
  expect(declared.failures).toEqual([]);
});

test('two different types for a queue are refused, but an override wins', () => {
  const twice = 'queues: [{ name: q, type: quorum, arguments: { x-queue-type: classic } }]\n';
  expect(complaintsAbout(`nodes: [rabbit1]\n${twice}`)).toEqual([
    '3: this conflicts with x-queue-type: "classic"',
  ]);
  expect(
    typesIn('queues: [{ name: q, type: classic }]\n', ['queues.q.arguments.x-queue-type', 'quorum']),
  ).toEqual(['quorum']);
  expect(
    typesIn('queues: [{ name: q, arguments: { x-queue-type: classic } }]\n', ['queues.q.type', 'quorum']),
  ).toEqual(['quorum']);
  expect(
    typesIn('queues: [{ name: q, type: quorum }]\nmatrix: { queues.q.type: [classic, quorum] }\n'),
  ).toEqual(['classic', 'quorum']);
});

const head = 'rabbitmq: "4.3"\nnodes: [rabbit1]\n';

test('C4-20: a queue without a type gets the default of its virtual host, or else of the node', () => {
  const result = simulateResult(`${head}config: { default_queue_type: quorum }
vhosts: [{ name: old, default_queue_type: classic }]
permissions: [{ user: guest, vhost: old, configure: ".*", write: ".*", read: ".*" }]
queues: [{ name: listed }, { name: listed, vhost: old }]
chaos:
  - { at: 1s, amqp: { queue.declare: { queue: durable, durable: true } } }
  - { at: 2s, amqp: { queue.declare: { queue: passing, durable: true, auto_delete: true } } }
  - { at: 3s, amqp: { queue.declare: { queue: durable, durable: true } }, vhost: old }
settle: 3s
expect:
  at:
    - time: before_drain
      queues: { listed: { type: quorum }, old/listed: { type: classic }, durable: { type: quorum }, passing: { type: classic }, old/durable: { type: classic } }
`);
  expect(result.failures).toEqual([]);
});

test('3.10 has a default queue type for a virtual host, but none for a node', () => {
  const result = simulateResult(`nodes: [rabbit1]
vhosts: [{ name: shop, default_queue_type: quorum }]
queues: [{ name: listed, vhost: shop }]
chaos:
  - { at: 1s, amqp: { queue.declare: { queue: durable, durable: true } }, vhost: shop }
  - { at: 2s, amqp: { queue.declare: { queue: passing, durable: true, auto_delete: true } }, vhost: shop }
  - { at: 3s, amqp: { queue.declare: { queue: durable, durable: true } } }
settle: 3s
expect:
  at:
    - time: before_drain
      queues: { shop/listed: { type: quorum }, shop/durable: { type: quorum }, shop/passing: { type: classic }, durable: { type: classic } }
`);
  expect(result.failures).toEqual([]);
  expect(complaintsAbout('nodes: [rabbit1]\nconfig: { default_queue_type: quorum }\n')[0]).toContain(
    'is not modelled',
  );
});

test('C4-26: the cluster refuses queues and exchanges over its limits', () => {
  const result = simulateResult(`${head}config: { cluster_queue_limit: 1, cluster_exchange_limit: 7 }
queues: [{ name: q }]
chaos:
  - { at: 1s, amqp: { queue.declare: { queue: more, durable: true } } }
  - { at: 2s, amqp: { exchange.declare: { exchange: x, type: fanout } } }
  - { at: 3s, amqp: { exchange.declare: { exchange: y, type: fanout } } }
settle: 3s
`);
  expect(selectEvents(result, 'amqp_reply').map(({ text }) => text)).toEqual([
    "PRECONDITION_FAILED - cannot declare queue 'more': queue limit in cluster (1) is reached",
    expect.stringContaining('exchange limit of 7 is reached') as unknown,
    expect.stringContaining('exchange limit of 7 is reached') as unknown,
  ]);
});
