// Promise: a failed STOMP subscription, and an AMQP 1.0 link that loses its target, end as on real nodes.
import { describe, expect, test } from 'vitest';
import { loadText, simulate } from '../../simulation.ts';

function run(rabbitmq: string, text: string) {
  const scenario = loadText('test.yaml', `name: test\nrabbitmq: "${rabbitmq}"\n${text}`)[0]!;
  return simulate(scenario, { seed: 1 }).result;
}

describe.each([
  ['3.13', ''],
  ['4.2', ''],
  ['4.2', 'default_queue_type: quorum'],
])('a STOMP subscriber on %s with { %s } returns to 49 messages (SP-11)', (version, config) => {
  const permit = (configure: string, read: string) =>
    `rabbitmqctl: "set_permissions fan ${configure} .* ${read}"`;
  const permitTopic = (read: string) => `rabbitmqctl: "set_topic_permissions fan amq.topic .* ${read}"`;
  const EXCHANGE = 'destination: /exchange/news/sport';
  const TOPIC = 'destination: /topic/sport';

  test.each([
    [
      'its exchange is missing',
      EXCHANGE,
      'amqp: { exchange.delete: { exchange: news } }',
      'amqp: { exchange.declare: { exchange: news, type: topic, durable: true } }',
      49,
    ],
    ['it may not read its queue', TOPIC, permit('.*', '^$'), permit('.*', '.*'), 49],
    ['it may not declare its queue', TOPIC, permit('^$', '.*'), permit('.*', '.*'), 0],
    ['it may not read the topic', TOPIC, permitTopic('^$'), permitTopic('.*'), 0],
    ['it may not read a named queue', 'destination: /queue/sport', permit('.*', '^$'), permit('.*', '.*'), 0],
  ])('%s', (_, destination, fault, repair, deleted) => {
    const durable = destination.includes('/queue/') ? '' : 'durable: true,';
    const { messages } = run(
      version,
      `nodes: [mq1]
config: { ${config} }
exchanges: [{ name: news, type: topic }]
users: [{ name: fan }]
permissions: [{ user: fan, vhost: /, configure: ".*", write: ".*", read: ".*" }]
workloads:
  - { name: desk, publish: { protocol: stomp, ${destination}, receipts: true, rate: 10/s, start: 3s, stop: 8s } }
  - { name: reader, consume: { protocol: stomp, ${destination}, ${durable} user: fan, ack: client-individual } }
chaos:
  - { at: 2s, restart_client: reader, downtime: 12s }
  - { at: 9s, ${fault} }
  - { at: 18s, ${repair} }`,
    );
    expect(messages).toMatchObject({
      confirmed: 49,
      confirmed_lost: deleted,
      purged: 0,
      delivered_unique: 49 - deleted,
    });
  });
});

describe('an AMQP 1.0 sender', () => {
  const send = (keys: string, rest: string, version = '4.2') =>
    run(version, `workloads: [{ name: app, publish: { protocol: amqp10, ${keys} } }]\n${rest}`);

  test('cannot attach to an internal exchange (A1-1)', () => {
    const { messages } = send(
      'address: /exchanges/inner/k, rate: 2/s, stop: 3s',
      `nodes: [mq1]
exchanges: [{ name: inner, type: fanout, internal: true }]
queues: [{ name: jobs }]
bindings: [{ source: inner, destination: jobs }]`,
    );
    expect(messages).toMatchObject({ published: 0, drained: 0 });
  });

  const recreate = (type: string, keys: string) =>
    send(
      `address: /queues/jobs, rate: 0.2/s, stop: 32s, ${keys}`,
      `nodes: [mq1]
queues: [{ name: jobs, type: ${type} }]
chaos:
  - { at: 11s, amqp: { queue.delete: { queue: jobs } } }
  - { at: 12s, amqp: { queue.declare: { queue: jobs, durable: true, arguments: { x-queue-type: ${type} } } } }`,
    ).messages;

  test.each(['classic', 'quorum', 'stream'])(
    'is detached while idle if its %s queue is deleted (A1-6)',
    (type) => {
      expect(recreate(type, 'reconnect: never').confirmed).toBe(2);
      expect(recreate(type, 'reconnect: 2s').confirmed).toBe(6);
    },
  );

  test('stays attached to a deleted queue that it has never used (A1-6)', () => {
    const { messages } = send(
      'address: /queues/jobs, rate: 0.2/s, stop: 17s',
      'nodes: [mq1]\nqueues: [{ name: jobs }]\nchaos: [{ at: 1s, amqp: { queue.delete: { queue: jobs } } }]',
    );
    expect(messages.returned).toBe(3);
  });

  test('gets a message for a deleted exchange released, and so does not repeat it (A1-6)', () => {
    const { messages } = send(
      'address: /exchanges/events/k, rate: 1/s, stop: 10s, republish_unconfirmed: true',
      `nodes: [mq1]
exchanges: [{ name: events, type: fanout }]
queues: [{ name: jobs }]
bindings: [{ source: events, destination: jobs }]
chaos:
  - { at: 4500ms, amqp: { exchange.delete: { exchange: events } } }
  - { at: 5200ms, amqp: { exchange.declare: { exchange: events, type: fanout, durable: true } } }
  - { at: 5300ms, amqp: { queue.bind: { queue: jobs, exchange: events } } }`,
    );
    expect(messages).toMatchObject({ returned: 1, drained: messages.published - 1 });
  });

  test.each([
    ['1000B', 0],
    ['900B', 1],
  ])('with a body of %s and a limit of 1,000 bytes gets %i accepted', (body, confirmed) => {
    const rest = 'nodes: [mq1]\nconfig: { max_message_size: 1000 }\nqueues: [{ name: jobs }]';
    expect(send(`address: /queues/jobs, messages: 1, body: ${body}`, rest).messages.confirmed).toBe(
      confirmed,
    );
  });

  test.each([
    ['3.13', '/amq/queue/jobs', true],
    ['4.2', '/queues/jobs', false],
  ])('on %s with %s outlasts a drain: %s (A1-10)', (version, address, outlasts) => {
    const { messages } = send(
      `address: ${address}, via: mq1, rate: 2/s, stop: 15s`,
      `nodes: [mq1, mq2]
queues: [{ name: jobs, declare_on: mq2 }]
chaos: [{ at: 3s, rabbitmq-upgrade: drain, on: mq1 }]`,
      version,
    );
    expect(messages.confirmed === 29).toBe(outlasts);
  });
});
