// Promise: if several things go wrong one after the other, the result names the one that did the harm.
import { describe, expect, test } from 'vitest';
import { runText } from '../../../language/one-run.ts';
import { nameHeadline } from '../../../../sim/output/words/headline-kinds.ts';

const shop = 'via: [rabbit2], rate: 20/s, stop: 40s, confirms: true';

test('a partition is the cause of dead letters that cannot cross it', () => {
  const { result, causeSentences } = runText(`
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
queues:
  - name: orders
    declare_on: rabbit1
    arguments: { x-queue-type: quorum, x-message-ttl: 1000, x-dead-letter-exchange: "", x-dead-letter-routing-key: dead }
  - { name: dead, declare_on: rabbit3 }
workloads:
  - { name: shop, publish: { routing_key: orders, ${shop} } }
chaos:
  - { at: 10s, partition: [[rabbit1, rabbit2], [rabbit3]], for: 20s }
`);
  expect(result.causes).toMatchObject([{ hazard: 'HAZ-27', fault: { line: 14, time: 10 } }]);
  expect(causeSentences).toEqual([
    expect.stringContaining('Messages that rabbit1 dead-lettered never reached queue "dead" on rabbit3'),
  ]);
});

test('forget_cluster_node is not the cause of messages that were refused before', () => {
  const { result } = runText(`
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: orders, declare_on: rabbit1 }]
workloads:
  - { name: shop, publish: { routing_key: orders, ${shop} } }
chaos:
  - { at: 10s, kill: rabbit1 }
  - { at: 20s, rabbitmqctl: forget_cluster_node rabbit@rabbit1, on: rabbit2 }
`);
  const lines = Object.fromEntries(result.causes.map(({ hazard, fault }) => [hazard, fault?.line]));
  expect(lines).toEqual({ 'HAZ-48': 9, 'HAZ-18': 10, 'HAZ-1': 10 });
});

test('a loss in one queue is reported, even if another queue has the messages', () => {
  const { result } = runText(`
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1 }
  - { name: bills, arguments: { x-queue-type: quorum } }
exchanges: [{ name: sales, type: fanout }]
bindings: [{ source: sales, destination: orders }, { source: sales, destination: bills }]
workloads:
  - { name: shop, publish: { exchange: sales, ${shop} } }
chaos:
  - { at: 20s, power_off: rabbit1 }
  - { at: 30s, start: rabbit1 }
`);
  expect(result.scorecard.lost).toBeGreaterThan(0);
  expect(result.messages.confirmed_lost).toBe(0);
  expect(result.messages.lost_from_queue).toBeGreaterThan(0);
  expect(result.notes).toContainEqual(
    expect.objectContaining({
      kind: 'lost_from_queue',
      sentence: expect.stringMatching(
        /^Queue "orders" lacks \d+ messages that another queue received, \d+ of them confirmed\. Queue "orders" confirmed messages before rabbit1 had synced them to disk/,
      ),
    }),
  );
});

describe.each(['3.10', '4.3'])('an exclusive queue in %s', (version) => {
  const screen = (declare: string, more = '') =>
    runText(`
rabbitmq: "${version}"
nodes: [rabbit1, rabbit2]
exchanges: [{ name: prices, type: fanout, durable: true }]
workloads:
  - { name: ticker, publish: { exchange: prices, via: rabbit1, rate: 20/s, start: 3s, stop: 30s, confirms: true } }
  - { name: screen, consume: { queue: screen, via: rabbit2, stop: 20s, processing_time: 60ms, prefetch: 10, declare: { ${declare} }, bind: [{ exchange: prices }] } }
  - { name: archive, consume: { queue: kept, via: rabbit2, prefetch: 10, declare: { durable: true }, bind: [{ exchange: prices }] } }
${more}`).result;

  test.each(['exclusive: true', 'exclusive: true, auto_delete: true'])(
    'an exclusive queue loses no message when its client leaves in order (%s)',
    (declare) => {
      const { headline, messages, by_queue: byQueue, notes } = screen(declare);
      expect(nameHeadline(headline)).toBe('nothing_lost');
      expect(notes).toEqual([]);
      expect(messages.lost_from_queue).toBe(0);
      expect(messages.purged).toBeGreaterThan(40);
      const { delivered_unique: had = 0, purged = 0 } = byQueue['screen']!;
      expect(had + purged).toBeGreaterThanOrEqual(byQueue['screen']!['published']! - 1);
    },
  );

  test('an exclusive queue loses its messages when its client is killed', () => {
    const { messages, notes } = screen('exclusive: true', 'chaos: [{ at: 15s, kill_client: screen }]');
    expect(messages.lost_from_queue).toBeGreaterThan(0);
    expect(notes[0]!.sentence).toMatch(
      /"screen" is exclusive, so it was deleted when its owner's connection closed \(HAZ-24\)/,
    );
  });
});

test('a restart that cancelled the last consumer is the cause of an expired queue', () => {
  const { result } = runText(`
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2]
queues: [{ name: answers, declare_on: rabbit1, arguments: { x-expires: 20000 } }]
workloads:
  - { name: shop, publish: { routing_key: answers, via: rabbit2, rate: 5/s, stop: 30s, confirms: true } }
  - { name: deaf, consume: { queue: answers, via: rabbit2, resubscribe: false } }
chaos:
  - { at: 5s, rabbitmqctl: stop, on: rabbit1 }
  - { at: 8s, start: rabbit1 }
settle: 10s
`);
  expect(result.causes).toContainEqual(
    expect.objectContaining({ hazard: 'HAZ-24', fault: { line: 10, time: 5 } }),
  );
});

test('a partition is the cause of a publish through a proxy that the broker refused', () => {
  const { result, causeSentences } = runText(`
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 4s
queues: [{ name: orders, declare_on: rabbit2 }]
proxies: [{ name: haproxy, balance: first }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: haproxy, rate: 20/s, messages: 50, start: 10s, confirms: true } }
chaos:
  - { at: 2s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 30s }
settle: 15s
`);
  expect(result.causes).toMatchObject([{ hazard: 'HAZ-48', fault: { time: 2 } }]);
  expect(causeSentences[0]).toContain('"orders" exists only on rabbit2. rabbit1 could not reach that node');
});

test('join_cluster is the cause of the messages that the joining node loses', () => {
  const { result } = runText(`
rabbitmq: "4.3"
nodes: { rabbit1: {}, rabbit2: { clustered: false } }
queues: [{ name: own, declare_on: rabbit2 }]
workloads: [{ name: shop, publish: { routing_key: own, via: rabbit2, messages: 5, rate: 10/s, confirms: true } }]
chaos: [{ at: 5s, rabbitmqctl: join_cluster rabbit@rabbit1, on: rabbit2 }]
`);
  expect(result.causes).toMatchObject([{ hazard: 'HAZ-17', rule: 'K-21', messages: 5, fault: { time: 5 } }]);
});

test('a partition is the cause of a publish that was repeated for an unreachable queue', () => {
  const { result } = runText(`
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 4s
exchanges: [{ name: sales, type: fanout }]
queues: [{ name: here, declare_on: rabbit1 }, { name: there, declare_on: rabbit2 }]
bindings: [{ source: sales, destination: here }, { source: sales, destination: there }]
workloads:
  - { name: shop, publish: { exchange: sales, via: rabbit1, rate: 20/s, start: 10s, stop: 15s, confirms: true, republish_unconfirmed: true } }
  - { name: office, consume: { queue: here, via: rabbit1 } }
chaos:
  - { at: 2s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 20s }
settle: 20s
`);
  expect(result.causes[0]).toMatchObject({ hazard: 'HAZ-69', fault: { time: 2 } });
});

test('a partition is the cause of messages that never reached their queue', () => {
  const { result } = runText(`
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 4s
queues: [{ name: orders, declare_on: rabbit3 }]
workloads: [{ name: shop, publish: { routing_key: orders, via: rabbit2, rate: 20/s, stop: 30s } }]
chaos: [{ at: 5s, partition: [[rabbit1, rabbit2], [rabbit3]], for: 15s }]
settle: 10s
`);
  expect(result.causes).toMatchObject([{ hazard: 'HAZ-21', rule: 'C4-1', fault: { time: 5 } }]);
});

const FULL_QUEUE = { hazard: 'HAZ-66', rule: 'BRK-41' };

test.each([
  ['the deletion', false, [FULL_QUEUE, { hazard: 'HAZ-29', rule: 'BRK-52', fault: { time: 13 } }]],
  ['the queue that nacked them', true, [FULL_QUEUE]],
])(
  'messages that a deleted stream loses have %s as their cause, not the loss of a node',
  (_, confirms, causes) => {
    const { result } = runText(`
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: events, declare_on: rabbit2, arguments: { x-queue-type: stream } }
  - { name: full, declare_on: rabbit1, arguments: { x-max-length: 50, x-overflow: reject-publish } }
exchanges: [{ name: all, type: fanout }]
bindings: [{ source: all, destination: events }, { source: all, destination: full }]
links: [{ between: all, latency: 50ms }]
workloads: [{ name: shop, publish: { exchange: all, via: rabbit1, rate: 60/s, start: 3s, stop: 20s, confirms: ${confirms} } }]
chaos: [{ at: 13s, rabbitmqctl: delete_queue events, on: rabbit2 }]
settle: 5s
`);
    expect(result.causes).toMatchObject(causes);
  },
);
