// Promise: clients of 4.3 get the same answers that a real node of 4.3.6 gave to amqplib.
import { expect, test } from 'vitest';
import { selectEvents, simulateResult } from '../../../language/one-run.ts';

/** The answers to these methods, which are sent one second apart. `more` is the rest of the scenario. */
function answersTo(methods: readonly string[], more = '', where = ''): readonly unknown[] {
  const rows = methods.map((method, at) => `  - { at: ${at + 1}s, amqp: { ${method} }${where} }\n`);
  const result = simulateResult(
    `rabbitmq: "4.3"\nnodes: [rabbit1]\n${more}chaos:\n${rows.join('')}  - { at: 30s, rabbitmqctl: list_queues -q -p shop name type arguments, on: rabbit1 }\nsettle: 3s\n`,
  );
  const listed = String(selectEvents(result, 'operator')[0]?.['output']).split('\n').slice(1);
  return [
    ...selectEvents(result, 'amqp_reply').map(({ code, text }) => (code === 200 ? text : [code, text])),
    listed,
  ];
}

test('B4-12: the queue for direct replies can be declared and deleted, but does not exist for other methods', () => {
  const name = 'amq.rabbitmq.reply-to';
  const missing = [404, `NOT_FOUND - no queue '${name}' in vhost '/'`];
  expect(
    answersTo([
      `queue.declare: { queue: ${name} }`,
      `queue.declare: { queue: ${name}, passive: true }`,
      `queue.delete: { queue: ${name} }`,
      `basic.get: { queue: ${name} }`,
      `queue.purge: { queue: ${name} }`,
      `queue.bind: { queue: ${name}, exchange: amq.topic, routing_key: a }`,
    ]),
  ).toEqual([
    'ok (0 messages, 1 consumers)',
    'ok (0 messages, 1 consumers)',
    'ok (0 messages)',
    missing,
    missing,
    missing,
    [],
  ]);
});

test('C4-20: a queue that is declared without a type gets an x-queue-type argument', () => {
  const shop = `vhosts: [{ name: shop, default_queue_type: quorum }]
permissions: [{ user: guest, vhost: shop, configure: ".*", write: ".*", read: ".*" }]
`;
  const ok = 'ok (0 messages, 0 consumers)';
  const other = (queue: string, received: string, current: string): [number, string] => [
    406,
    `PRECONDITION_FAILED - inequivalent arg 'x-queue-type' for queue '${queue}' in vhost 'shop': received '${received}' but current is '${current}'`,
  ];
  expect(
    answersTo(
      [
        'queue.declare: { queue: plain, durable: true }',
        'queue.declare: { queue: plain, durable: true, arguments: { x-queue-type: quorum } }',
        'queue.declare: { queue: plain, durable: true, arguments: { x-queue-type: classic } }',
        'queue.declare: { queue: old, durable: true, arguments: { x-queue-type: classic } }',
        'queue.declare: { queue: old, durable: true }',
        'queue.declare: { queue: passing, durable: true, auto_delete: true }',
        'queue.declare: { queue: passing, durable: true, auto_delete: true, arguments: { x-queue-type: classic } }',
        'queue.declare: { queue: urgent, durable: true, arguments: { x-max-priority: 5 } }',
      ],
      shop,
      ', vhost: shop',
    ),
  ).toEqual([
    ok,
    ok,
    other('plain', 'classic', 'quorum'),
    ok,
    other('old', 'quorum', 'classic'),
    ok,
    ok,
    [
      406,
      "PRECONDITION_FAILED - invalid arg 'x-max-priority' for queue 'urgent' in vhost 'shop' of queue type rabbit_quorum_queue",
    ],
    [
      'plain\tquorum\t[{"x-queue-type","quorum"}]',
      'old\tclassic\t[{"x-queue-type","classic"}]',
      'passing\tclassic\t[{"x-queue-type","classic"}]',
    ],
  ]);
});

test('Q4-27: a delivery limit of 2 ends the third reject of a message, but counts no nack', () => {
  const deliveries = (refusal: string): unknown =>
    simulateResult(`rabbitmq: "4.3"
nodes: [rabbit1]
queues: [{ name: q, type: quorum, arguments: { x-delivery-limit: 2 } }]
workloads:
  - { name: p, publish: { routing_key: q, messages: 1 } }
  - { name: c, consume: { queue: q, prefetch: 1, fail: 100%, requeue: true, refuse_with: ${refusal}, processing_time: 1s, stop: 7500ms } }
settle: 3s
`).messages.delivered;
  expect(deliveries('reject')).toBe(3);
  expect(deliveries('nack')).toBeGreaterThan(6);
});
