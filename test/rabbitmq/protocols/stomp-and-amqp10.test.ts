// Promise: STOMP and AMQP 1.0 clients behave as their rules say, and what they lack is refused.
import { describe, expect, test } from 'vitest';
import { loadText, simulate } from '../../simulation.ts';

const CLUSTER = 'name: test\nnodes: [rabbit1, rabbit2, rabbit3]\nnet_ticktime: 10s';

function run(rabbitmq: string, text: string) {
  return simulate(loadText('test.yaml', `${CLUSTER}\nrabbitmq: "${rabbitmq}"\n${text}`)[0]!, { seed: 1 })
    .result;
}

describe('STOMP', () => {
  const subscribe = (keys: string) =>
    run(
      '4.2',
      `workloads:
  - { name: shop, publish: { exchange: amq.topic, routing_key: prices, confirms: true, rate: 10/s, start: 1s, stop: 10s } }
  - { name: display, consume: { protocol: stomp, destination: /topic/prices, ack: client-individual, reconnect: 3s, ${keys} } }
chaos: [{ at: 4050ms, kill_client: display }]`,
    ).messages;

  test('only a durable subscription keeps what is published while its client is away (SP-1)', () => {
    const [transient, durable] = [subscribe('durable: false'), subscribe('durable: true')];
    expect(durable.delivered_unique).toBe(durable.published);
    expect(transient.published - transient.delivered_unique).toBe(30);
  });

  test('/queue declares its queue, and a burst without receipts survives DISCONNECT (SP-1)', () => {
    const publish = 'protocol: stomp, destination: /queue/jobs, messages: 500, stop: 10ms';
    const { messages } = run('3.10', `workloads: [{ name: shop, publish: { ${publish} } }]`);
    expect(messages).toMatchObject({ published: 500, drained: 500 });
  });
});

describe.each([
  ['3.13', '/amq/queue/orders', '/exchange/amq.direct/nowhere'],
  ['4.2', '/queues/orders', '/exchanges/amq.direct/nowhere'],
])('AMQP 1.0 on %s', (version, address, nowhere) => {
  const exchange = (type: string, sender: string, receiver: string) =>
    run(
      version,
      `queues: [{ name: orders, type: ${type} }]
workloads:
  - { name: shop, publish: { protocol: amqp10, address: ${address}, ${sender} } }
  - { name: warehouse, consume: { protocol: amqp10, address: ${address}, via: [rabbit2], ${receiver} } }`,
    ).messages;

  test.each(['classic', 'quorum'])(
    'credit is renewed in both directions of a %s queue (A1-3, A1-4)',
    (type) => {
      expect(exchange(type, 'messages: 600', 'credit: 3')).toMatchObject({
        confirmed: 600,
        delivered: 600,
        acked: 600,
      });
    },
  );

  test.each([
    ['rejected', 10],
    ['released', 20],
    ['modified', 20],
  ])('after the outcome %s, there are %i deliveries (A1-5, A1-17)', (outcome, delivered) => {
    expect(exchange('quorum', 'messages: 10', `fail_first: 1, outcome: ${outcome}`).delivered).toBe(
      delivered,
    );
  });

  test('a message without a route is released (A1-2, A1-14)', () => {
    const { messages } = run(
      version,
      `workloads: [{ name: shop, publish: { protocol: amqp10, address: ${nowhere}, messages: 5 } }]`,
    );
    expect(messages.returned).toBe(5);
  });

  test('a receiver behind a partition gets every message of a quorum queue after the heal', () => {
    const { messages } = run(
      version,
      `queues: [{ name: orders, type: quorum, declare_on: rabbit1 }]
workloads:
  - { name: shop, publish: { protocol: amqp10, address: ${address}, via: [rabbit2], rate: 10/s, stop: 45s } }
  - { name: warehouse, consume: { protocol: amqp10, address: ${address}, credit: 10, heartbeat: 5s, via: [rabbit1] } }
chaos: [{ at: 8050ms, partition: [[rabbit1], [rabbit2, rabbit3]], for: 25s }]`,
    );
    expect(messages).toMatchObject({ delivered_unique: messages.published, drained: 0 });
  });
});

test('a silent receiver is sent what is left of 256 credits, whatever it has granted (A1-4)', () => {
  const { messages } = run(
    '4.2',
    `queues: [{ name: orders, type: classic, declare_on: rabbit1 }]
workloads:
  - { name: early, publish: { routing_key: orders, confirms: true, via: [rabbit1], messages: 100 } }
  - { name: shop, publish: { routing_key: orders, confirms: true, via: [rabbit1], messages: 600, start: 3s } }
  - { name: warehouse, consume: { protocol: amqp10, address: /queues/orders, settled: true, heartbeat: 5s, via: [rabbit2, rabbit1] } }
chaos: [{ at: 2s, power_off: rabbit2 }]`,
  );
  expect(messages).toMatchObject({ confirmed_lost: 156, delivered: 544 });
});

test.each([
  ['3.13', '/amq/queue/orders', false],
  ['4.2', '/queues/orders', true],
])(
  'on %s, a receiver of %s recovers with its classic queue: %s (A1-6, A1-16)',
  (version, address, recovers) => {
    const { messages } = run(
      version,
      `queues: [{ name: orders, type: classic, declare_on: rabbit1 }]
proxies: [{ name: lb, servers: [rabbit3] }]
workloads:
  - { name: shop, publish: { routing_key: orders, confirms: true, via: [lb], rate: 2/s, stop: 40s } }
  - { name: warehouse, consume: { protocol: amqp10, address: ${address}, credit: 10, heartbeat: 5s, via: [lb] } }
chaos: [{ at: 5100ms, kill: rabbit1, for: 5s }]`,
    );
    expect(messages.drained === 0).toBe(recovers);
  },
);

test.each([
  ['publish', 'protocol: stomp, topic: a', '4.2', /use "destination"/],
  ['publish', 'protocol: stomp, destination: orders', '4.2', /not a STOMP destination/],
  ['publish', 'protocol: stomp, destination: /queue/a, confirms: true', '4.2', /use "receipts"/],
  [
    'publish',
    'protocol: stomp, destination: /queue/a, republish_unconfirmed: true',
    '4.2',
    /requires receipts: true/,
  ],
  ['publish', 'protocol: amqp10, address: /queues/orders', '3.13', /write \/amq\/queue\/orders/],
  ['publish', 'protocol: amqp10, address: /amq/queue/orders', '4.3', /write \/queues\/orders/],
  ['publish', 'protocol: amqp10, address: /amq/queue/orders', '3.10', /only modelled for/],
  ['publish', 'protocol: amqp10, address: /queues/order', '4.2', /did you mean "?orders/],
  ['publish', 'receipts: true', '4.2', /add protocol: stomp, or use confirms/],
  ['consume', 'protocol: stomp, destination: /queue/a, ack: manual', '4.2', /client-individual/],
  ['consume', 'queue: orders, ack: client', '4.2', /only STOMP/],
  ['consume', 'protocol: amqp10, address: /queues/orders, prefetch: 5', '4.2', /use "credit"/],
  ['consume', 'protocol: amqp10, address: /exchanges/amq.topic/a', '4.2', /address of a queue/],
  ['consume', 'protocol: amqp10, address: /queues/events', '4.2', /streams are not modelled/],
])('%s with %s on %s is refused', (role, keys, version, message) => {
  const queues = 'queues: [{ name: orders }, { name: events, type: stream }]';
  const client = role === 'publish' ? `${keys}, messages: 1` : keys;
  expect(() => run(version, `${queues}\nworkloads: [{ name: app, ${role}: { ${client} } }]`)).toThrow(
    message,
  );
});
