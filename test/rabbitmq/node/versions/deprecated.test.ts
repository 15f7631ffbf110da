// Promise: 4.3 refuses some old features and reads others differently, with the same effects on clients and operators
// as a real node. The setting that permits a feature brings it back.
import { describe, expect, test } from 'vitest';
import { complaintsAbout, selectEvents, simulateResult } from '../../../language/one-run.ts';

const base = 'rabbitmq: "4.3"\nnodes: [rabbit1]\n';
const permit = (feature: string): string => `config: { deprecated_features.permit.${feature}: true }\n`;

describe('C4-21: a transient queue that is not exclusive', () => {
  const declare = `chaos:
  - { at: 1s, amqp: { queue.declare: { queue: q, durable: false } }, via: rabbit1 }
  - { at: 2s, amqp: { queue.declare: { queue: own, durable: false, exclusive: true } }, via: rabbit1 }
settle: 1s
`;

  test('in 4.3, declaring a transient queue that is not exclusive closes the connection', () => {
    const result = simulateResult(base + declare);
    expect(JSON.stringify(result.timeline)).toContain('transient_nonexcl_queues');
    expect(selectEvents(result, 'amqp_reply').map(({ code }) => code)).toEqual([541, 200]);
    expect(result.queues).toEqual({});
  });

  test('the denial comes after the check of the arguments, and before the checks of the queue type', () => {
    const result = simulateResult(`${base}chaos:
  - { at: 1s, amqp: { queue.declare: { queue: q, durable: false, arguments: { x-max-length: -5 } } }, via: rabbit1 }
  - { at: 2s, amqp: { queue.declare: { queue: q, durable: false, arguments: { x-queue-type: quorum } } }, via: rabbit1 }
settle: 1s
`);
    expect(selectEvents(result, 'amqp_reply').map(({ code }) => code)).toEqual([406, 541]);
  });

  test('a transient queue can be declared if the configuration permits it', () => {
    const result = simulateResult(base + permit('transient_nonexcl_queues') + declare);
    expect(Object.keys(result.queues)).toEqual(['q']);
  });

  test('a scenario of 4.3 cannot have transient queues, unless the configuration permits them', () => {
    const queues = 'queues: [{ name: q, durable: false }]\n';
    expect(complaintsAbout(base + queues)).toMatchInlineSnapshot(`
      [
        "4: this version of RabbitMQ does not permit queues that are neither durable nor exclusive",
      ]
    `);
    expect(complaintsAbout(base + permit('transient_nonexcl_queues') + queues)).toEqual([]);
    expect(complaintsAbout(`nodes: [rabbit1]\n${queues}`)).toEqual([]);
  });
});

test('C4-22: set_policy refuses keys for mirrors in 4.3', () => {
  const [refused, taken] = selectEvents(
    simulateResult(`${base}chaos:
  - at: 1s
    rabbitmqctl: set_policy ha ^q '{"ha-mode":"all"}'
    on: rabbit1
  - at: 3s
    rabbitmqctl: set_policy short ^q '{"max-length":10}'
    on: rabbit1
settle: 3s
`),
    'operator',
  );
  expect(refused).toMatchObject({ exit: 69 });
  expect(JSON.stringify(refused)).toContain('are not recognised policy settings');
  expect(taken).toMatchObject({ exit: 0 });
});

test('B4-10: a consumer of a classic queue may hold a message for ever in 4.3', () => {
  const held = `config: { consumer_timeout: 60000 }
queues: [{ name: q }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 10/s, messages: 5 } }
  - { name: till, consume: { queue: q, ack: never } }
settle: 200s
expect: { at: [{ time: 190s, clients: { till: connected } }] }
`;
  expect(simulateResult(base + held).messages.redelivered).toBe(0);
  expect(simulateResult(`nodes: [rabbit1]\n${held}`).messages.redelivered).toBeGreaterThan(0);
});

test.each(['3.13', '4.2'])(
  'BRK-35: in %s, an argument or a policy can set the consumer timeout of a queue',
  (version) => {
    const ends = (argument: string, policy: string): number => {
      const { timeline } = simulateResult(`rabbitmq: "${version}"
nodes: [rabbit1]
queues: [{ name: q, arguments: { ${argument} } }]
policies: [{ name: slow, pattern: q, definition: { max-length: 100${policy} } }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 10/s, messages: 5 } }
  - { name: till, consume: { queue: q, ack: never } }
settle: 100s\n`);
      return timeline.filter(({ event, code }) => event === 'channel_closed' && code === 406).length;
    };
    expect(ends('', '')).toBe(0);
    expect(ends('x-consumer-timeout: 30000', '')).toBe(1);
    expect(ends('', ', consumer-timeout: 30000')).toBe(1);
  },
);

test('MIR-47: a silent mirror blocks publishers later in 3.13 than in 3.10', () => {
  const takenIn = (version: string): number =>
    simulateResult(`rabbitmq: "${version}"
nodes: [rabbit1, rabbit2]
policies: [{ name: ha, pattern: "^q", definition: { ha-mode: all } }]
queues: [{ name: q, declare_on: rabbit1 }]
workloads:
  - { name: shop, publish: { routing_key: q, via: rabbit1, rate: 500/s, start: 990ms, stop: 8s } }
  - { name: till, consume: { queue: q, via: rabbit1, ack: auto } }
chaos: [{ at: 1s, freeze: rabbit2 }]
settle: 1s
drain: false\n`).messages.delivered;
  expect([takenIn('3.10'), takenIn('3.13')]).toEqual([600, 800]);
});

describe('C4-20: default_queue_type', () => {
  const declare = (queue: string, more: string): string =>
    `{ queue.declare: { queue: ${queue}, durable: true, ${more} } }, via: rabbit1 }`;

  test('default_queue_type applies to durable queues, but not to auto-delete queues', () => {
    const result = simulateResult(`rabbitmq: "4.3"
nodes: [rabbit1]
config: { default_queue_type: quorum }
drain: false
chaos:
  - { at: 1s, amqp: ${declare('plain', '')}
  - { at: 2s, amqp: ${declare('plain', '')}
  - { at: 3s, amqp: ${declare('short', 'auto_delete: true')}
  - { at: 4s, amqp: ${declare('urgent', 'arguments: { x-max-priority: 5 }')}
settle: 1s
expect: { at: [{ time: end, queues: { plain: { type: quorum }, short: { type: classic }, urgent: absent } }] }
`);
    expect(result.failures).toEqual([]);
    expect(selectEvents(result, 'amqp_reply').map(({ code }) => code)).toEqual([200, 200, 200, 406]);
  });
});

describe('C4-24: the first storage of classic queues', () => {
  test('4.3 refuses x-queue-version 1, but accepts x-queue-mode', () => {
    const result = simulateResult(`${base}chaos:
  - { at: 1s, amqp: { queue.declare: { queue: a, durable: true, arguments: { x-queue-version: 1 } } }, via: rabbit1 }
  - { at: 2s, amqp: { queue.declare: { queue: b, durable: true, arguments: { x-queue-version: 2 } } }, via: rabbit1 }
  - { at: 3s, amqp: { queue.declare: { queue: c, durable: true, arguments: { x-queue-mode: lazy } } }, via: rabbit1 }
settle: 1s
`);
    expect(selectEvents(result, 'amqp_reply')).toMatchObject([
      { code: 406, text: expect.stringContaining("unsupported queue version '1'") },
      { code: 200 },
      { code: 200 },
    ]);
  });

  test('a node of 4.3 does not start with classic_queue.default_version 1', () => {
    const config = 'config: { classic_queue.default_version: 1 }\n';
    expect(complaintsAbout(base + config)).toEqual([
      expect.stringContaining('will not start with classic_queue.default_version'),
    ]);
    expect(complaintsAbout(base + config.replace('1 }', '2 }'))).toEqual([]);
  });
});
