// Promise: problems that users reported of RabbitMQ 4.x also happen here, for the reason that was found, and only in
// the affected versions.
import { describe, expect, test } from 'vitest';
import { selectEvents, simulateResult } from '../../../language/one-run.ts';

describe('pull request 14589: a quorum queue’s client never sends again what a cut took', () => {
  // The link works again when the loss is noticed, and the leader stays the same.
  const run = (version: string) =>
    simulateResult(`rabbitmq: "${version}"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
queues: [{ name: q, declare_on: rabbit1, arguments: { x-queue-type: quorum } }]
workloads:
  - { name: shop, publish: { routing_key: q, via: rabbit3, rate: 5/s, messages: 30, start: 9s, confirms: true } }
chaos:
  - { at: 10s, cut: [rabbit1, rabbit3], for: 12s }
settle: 60s
`);

  test('in 3.10, a short cut leaves most publishes to a quorum queue unconfirmed for ever', () => {
    const { messages, causes } = run('3.10');
    expect(messages.confirmed).toBeLessThan(10);
    expect(causes).toMatchObject([{ hazard: 'HAZ-50', rule: 'QQ-13' }]);
  });

  test('in 4.3, all publishes to a quorum queue are confirmed after a short cut', () => {
    expect(run('4.3').messages).toMatchObject({ published: 30, confirmed: 30, unconfirmed_lost: 0 });
  });
});

describe('issue 12597: an exclusive queue whose node is cut off', () => {
  const run = (version: string) =>
    simulateResult(`rabbitmq: "${version}"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
workloads:
  - { name: caller, publish: { routing_key: mine, via: rabbit1, rate: 10/s, messages: 50, start: 50s, confirms: true, mandatory: true } }
  - { name: service, consume: { queue: mine, via: rabbit3, declare: { exclusive: true, durable: false } } }
chaos:
  - { at: 5s, partition: [[rabbit3], [rabbit1, rabbit2]], for: 40s }
settle: 20s
`);

  test('in 3.10, an exclusive queue that is partitioned is deleted on the other side, and its consumer is not notified', () => {
    const result = run('3.10');
    expect(result.messages).toMatchObject({ returned: 50, delivered: 0 });
    expect(selectEvents(result, 'consumer_cancelled')).toEqual([]);
  });

  test('in 4.3, an exclusive queue that was cut off goes on after the cut (K-31)', () => {
    const result = run('4.3');
    expect(result.messages).toMatchObject({ returned: 0, delivered: 50 });
    expect(result.rules).toContain('K-30');
  });
});

test('issue 12934: a metadata leader that was cut off follows within two seconds of its return (K-11)', () => {
  const declare = 'amqp: { exchange.declare: { exchange: x, type: fanout } }, via: rabbit1';
  const result = simulateResult(`rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
metadata_leader: rabbit1
chaos:
  - { at: 5s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 90s }
  - { at: 20s, ${declare} }
  - { at: 97s, ${declare} }
settle: 5s
`);
  expect(selectEvents(result, 'amqp_reply')).toMatchObject([
    { code: 541, time: expect.closeTo(50, 0) },
    { code: 200, time: expect.closeTo(97, 1) },
  ]);
});

describe('V40-6: with Khepri, a node with a transient queue is partitioned', () => {
  const run = (version: string, declare = '{ exclusive: true }', lasts = '40s') =>
    simulateResult(`rabbitmq: "${version}"
metadata_store: khepri
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
workloads:
  - { name: caller, publish: { exchange: amq.fanout, via: rabbit1, messages: 10, start: 70s, stop: 71s, confirms: true } }
  - { name: service, consume: { queue: mine, via: rabbit3, declare: ${declare}, bind: [{ exchange: amq.fanout }] } }
chaos:
  - { at: 5s, partition: [[rabbit3], [rabbit1, rabbit2]], for: ${lasts} }
`);

  test.each([
    ['3.13', '{ exclusive: true }'],
    ['4.1', '{ durable: false }'],
  ])('%s deletes a queue with %s, and does not notify its consumer', (version, declare) => {
    const result = run(version, declare);
    expect(result.causes).toMatchObject([{ hazard: 'HAZ4-26', rule: 'V40-6' }]);
    expect(result.messages.confirmed_lost).toBe(10);
    expect(selectEvents(result, 'consumer_cancelled')).toEqual([]);
  });

  test('the queue stays in 4.2, if it is durable, and if no node is declared down', () => {
    for (const result of [run('4.2'), run('4.1', '{ durable: true }'), run('4.1', undefined, '3s')])
      expect(result.messages.delivered_unique).toBe(10);
  });
});

describe('QQ-31: scripts publish a burst and close their connections at once', () => {
  const run = (version: string, type = 'quorum', confirms = false) =>
    simulateResult(`rabbitmq: "${version}"
nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: q, type: ${type}, declare_on: rabbit1 }]
workloads:
  - { name: script, count: 6, publish: { routing_key: q, via: rabbit2, messages: 100, start: 1s, stop: 1003ms, confirms: ${confirms} } }
`);

  test.each(['3.10', '3.12'])('a quorum queue of %s drops the last messages', (version) => {
    const { messages, causes } = run(version);
    expect(messages.unconfirmed_lost).toBeGreaterThan(0);
    expect(causes).toMatchObject([{ hazard: 'HAZ-80', rule: 'QQ-31' }]);
  });

  test('all messages arrive since 3.13, in a classic queue, and with confirms', () => {
    for (const { messages } of [run('3.13'), run('4.3'), run('3.12', 'classic'), run('3.12', 'quorum', true)])
      expect(messages).toMatchObject({ published: 600, unconfirmed_lost: 0 });
  });
});
