// The scenario language for clients, tested through whole scenarios.
import { describe, expect, test } from 'vitest';
import { selectEvents, simulateResult, runText, threeNodes, listTimes } from './one-run.ts';

const nothingElse = 'settle: 5s\n';

describe('a consumer', () => {
  test('a consumer with fail_first rejects the first deliveries of each message, and then handles it', () => {
    const { messages } = simulateResult(`${threeNodes}workloads:
  - { name: shop, publish: { routing_key: q, messages: 5 } }
  - { name: worker, consume: { queue: q, prefetch: 1, fail_first: 3, requeue: true } }
${nothingElse}`);
    expect(messages).toMatchObject({ delivered: 20, redelivered: 15, acked: 5, duplicated: 5 });
  });

  test('a consumer without consumer_cancel_notify is not told that its queue was deleted', () => {
    const cancels = (knows: boolean) =>
      selectEvents(
        simulateResult(`${threeNodes}workloads:
  - { name: worker, consume: { queue: q, consumer_cancel_notify: ${knows} } }
chaos: [{ at: 2s, amqp: { queue.delete: { queue: q } } }]
${nothingElse}`),
        'consumer_cancelled',
      ).length;
    expect([cancels(true), cancels(false)]).toEqual([1, 0]);
  });
});

describe('a publisher', () => {
  test('numbered publishers have their own names, rates and messages', () => {
    const result = simulateResult(`${threeNodes}workloads:
  - { name: shop, count: 3, publish: { routing_key: q, rate: 10/s, start: 1s, stop: 6s, confirms: true } }
${nothingElse}`);
    expect(result.by_workload['shop']).toMatchObject({ published: 147, skipped_while_disconnected: 3 });
    expect(result.by_workload['shop.2']).toMatchObject({ published: 49, confirmed: 49, drained: 49 });
  });

  test('a publisher sends at its rate, and skips messages while it has no channel', () => {
    const result = simulateResult(`${threeNodes}workloads:
  - { name: shop, publish: { routing_key: q, via: rabbit2, rate: 10/s, start: 1s, stop: 31s } }
chaos: [{ at: 11s, kill: rabbit2 }, { at: 11s, start: rabbit2 }]
${nothingElse}`);
    const { published, skipped_while_disconnected: skipped } = result.messages;
    expect(published + skipped).toBe(300);
    // The publisher skips its first turn, and all turns during the node's boot of about six seconds.
    expect(skipped).toBeGreaterThan(40);
    expect(skipped).toBeLessThan(90);
  });

  test('a publisher with `messages` sends late instead of skipping, and its unsent messages are reported', () => {
    const publisher = (when: string): string =>
      `${threeNodes}workloads: [{ name: shop, publish: { routing_key: q, via: rabbit2, rate: 10/s, messages: 200 } }]\nchaos: [{ at: 2s, cut_clients: rabbit2, for: ${when} }]\n`;
    const whole = simulateResult(`${publisher('5s')}settle: 30s\n`);
    expect(whole.messages).toMatchObject({ published: 200, skipped_while_disconnected: 0, drained: 200 });
    const cutShort = runText(`${publisher('1s')}settle: 5050ms\n`);
    expect(cutShort.result).toMatchObject({ duration: 8.05, messages: { published: 81 } });
    expect(cutShort.result.answer.caveats).toContain(
      'Publisher "shop" had sent only 81 of its 200 messages when the run ended.',
    );
  });

  test('a publisher keeps its connection after its stop, and publishes until the drain without a stop', () => {
    const result = simulateResult(`${threeNodes}workloads:
  - { name: short, publish: { routing_key: q, rate: 10/s, stop: 5s } }
  - { name: long, publish: { routing_key: q, rate: 10/s } }
settle: 10050ms
expect:
  at: [{ time: end, clients: { short: connected, long: connected } }]
`);
    expect(result.failures).toEqual([]);
    expect(result.duration).toBe(15.05);
    expect(result.by_workload).toMatchObject({ short: { published: 49 }, long: { published: 150 } });
    expect(selectEvents(result, 'connection_lost')).toEqual([]);
  });

  test('a publisher fails over to the next node in its list after each `reconnect`', () => {
    const result = simulateResult(`${threeNodes}workloads:
  - { name: shop, publish: { routing_key: q, via: [rabbit2, rabbit3, rabbit1], rate: 10/s, stop: 30s, reconnect: 2s } }
chaos: [{ at: 5s, kill: [rabbit3] }, { at: 10s, kill: rabbit2 }]
${nothingElse}`);
    const opened = selectEvents(result, 'connection_opened').map(({ node, time }) => [
      node,
      Math.round(time),
    ]);
    // The connection is lost at 10 s. rabbit3 refuses at 12 s, and rabbit1 accepts at 14 s.
    expect(opened).toEqual([
      ['rabbit2', 0],
      ['rabbit1', 14],
    ]);
  });

  test('a publisher with reconnect: never stays disconnected', () => {
    const result = simulateResult(`${threeNodes}workloads:
  - { name: shop, publish: { routing_key: q, via: rabbit2, rate: 10/s, stop: 10s, reconnect: never } }
chaos: [{ at: 5s, kill_client: shop }]
settle: 5s
expect: { at: [{ time: 4s, clients: { shop: connected } }, { time: end, clients: { shop: disconnected } }] }
`);
    expect(result.failures).toEqual([]);
    expect(result.messages.published).toBe(49);
  });

  test('a publisher with `mandatory` gets unroutable messages back; without it they are confirmed and lost (HAZ-1)', () => {
    const publish = (mandatory: boolean) =>
      simulateResult(`${threeNodes}workloads:
  - { name: shop, publish: { routing_key: nowhere, mandatory: ${mandatory}, confirms: true, messages: 7 } }
${nothingElse}`).messages;
    expect(publish(true)).toMatchObject({ returned: 7, confirmed: 7, confirmed_lost: 0 });
    expect(publish(false)).toMatchObject({ returned: 0, confirmed: 7, confirmed_lost: 7 });
  });

  test('a publisher repeats messages after confirm_timeout, and waits for confirms with max_in_flight', () => {
    const result = simulateResult(`${threeNodes}disks: { rabbit1: { fsync: 3s } }
workloads:
  - { name: again, publish: { routing_key: q, messages: 4, confirms: true, confirm_timeout: 1s, republish_unconfirmed: true } }
${nothingElse}`);
    expect(result.messages.published).toBe(4);
    expect(result.messages.publishes).toBeGreaterThan(4);
    const held = simulateResult(`${threeNodes}disks: { rabbit1: { fsync: 500ms } }
workloads: [{ name: slow, publish: { routing_key: q, rate: 100/s, stop: 10s, confirms: true, max_in_flight: 1 } }]
settle: 0s
`);
    expect(held.messages.published).toBeLessThan(30);
  });

  test('transient messages are lost when their node dies, and persistent messages in a durable queue are not', () => {
    const publish = (persistent: boolean) =>
      simulateResult(`${threeNodes}workloads:
  - { name: shop, publish: { routing_key: q, messages: 9, confirms: true, persistent: ${persistent} } }
chaos: [{ at: 5s, kill: rabbit1 }, { at: 6s, start: rabbit1 }]
settle: 20s
`).messages;
    expect(publish(true)).toMatchObject({ confirmed: 9, confirmed_lost: 0, drained: 9 });
    expect(publish(false)).toMatchObject({ confirmed: 9, confirmed_lost: 9, drained: 0 });
  });
});

describe('a consumer', () => {
  const nine = '  - { name: shop, publish: { routing_key: q, messages: 9 } }\n';

  test('a consumer handles one message at a time, and holds as many as its prefetch allows', () => {
    const result = simulateResult(`${threeNodes}workloads:
${nine}  - { name: house, consume: { queue: q, prefetch: 4, processing_time: 1s, start: 1s, stop: 4500ms } }
settle: 1s
expect: { at: [{ time: 3500ms, queues: { q: { messages_ready: 3, messages_unacknowledged: 4 } } }] }
`);
    expect(result.failures).toEqual([]);
    expect(result.messages).toMatchObject({ delivered: 7, acked: 3, drained: 2, drained_deliveries: 6 });
  });

  test.each([
    ['manual', { delivered: 9, acked: 9, drained_deliveries: 0 }],
    ['auto', { delivered: 9, acked: 0, drained_deliveries: 0 }],
    ['never', { delivered: 9, acked: 0, drained_deliveries: 9 }],
  ])('a consumer acknowledges as set with ack: %s', (ack, metrics) => {
    const result = simulateResult(
      `${threeNodes}workloads:\n${nine}  - { name: house, consume: { queue: q, ack: ${ack} } }\n${nothingElse}`,
    );
    expect(result.messages).toMatchObject(metrics);
  });

  test('rejected messages are gone without `requeue`, and are delivered again with it', () => {
    const reject = (requeue: boolean) =>
      simulateResult(`${threeNodes}workloads:
  - { name: shop, publish: { routing_key: q, messages: 200 } }
  - { name: house, consume: { queue: q, prefetch: 10, fail: 25%, requeue: ${requeue} } }
${nothingElse}`).messages;
    const gone = reject(false);
    expect(gone.rejected).toBeGreaterThan(20);
    expect(gone.rejected).toBeLessThan(80);
    expect(gone).toMatchObject({ delivered: 200, confirmed_lost: 0, unconfirmed_lost: 0 });
    expect(gone.acked + gone.rejected).toBe(200);
    const again = reject(true);
    expect(again).toMatchObject({ rejected: 0, acked: 200, drained: 0 });
    expect(again.redelivered).toBe(again.delivered - 200);
    expect(again.redelivered).toBeGreaterThan(20);
  });

  test('a consumer closes its connection at its stop', () => {
    const result = simulateResult(`${threeNodes}workloads:
${nine}  - { name: house, consume: { queue: q, ack: never, stop: 3s } }
settle: 2s
expect: { at: [{ time: 2s, clients: { house: connected } }, { time: 4s, clients: { house: disconnected } }] }
`);
    expect(result.failures).toEqual([]);
    expect(result.messages.drained_deliveries).toBe(9);
  });

  test('an exclusive consumer keeps other consumers out of its queue', () => {
    const result = simulateResult(`${threeNodes}workloads:
${nine}  - { name: only, consume: { queue: q, exclusive: true, stop: 6s } }
  - { name: other, consume: { queue: q, start: 1s } }
settle: 5s
`);
    expect(selectEvents(result, 'channel_closed', { workload: 'other' })[0]).toMatchObject({
      code: 403,
      text: "ACCESS_REFUSED - queue 'q' in vhost '/' in exclusive use",
    });
    expect(result.verdict).toBe('passed');
  });

  test('an exclusive queue refuses other connections, and ends with its own connection', () => {
    const result = simulateResult(`${threeNodes}workloads:
  - { name: mine, consume: { queue: own, declare: { exclusive: true }, stop: 5s } }
  - { name: other, consume: { queue: own, via: rabbit2, start: 1s, stop: 2s } }
settle: 2s
expect: { at: [{ time: 3s, queues: { own: { state: running } } }, { time: 6s, queues: { own: absent } }] }
`);
    expect(result.failures).toEqual([]);
    expect(selectEvents(result, 'channel_closed', { workload: 'other' })[0]).toMatchObject({ code: 405 });
  });

  test('a consumer with `dedupe` drops repeated messages, which count as delivered, but not as duplicated', () => {
    const failover = (dedupe: boolean) =>
      simulateResult(`${threeNodes}policies: [{ name: ha, pattern: "^q$", definition: { ha-mode: all } }]
workloads:
  - { name: shop, publish: { routing_key: q, via: rabbit2, rate: 50/s, stop: 10s } }
  - { name: house, consume: { queue: q, via: rabbit3, prefetch: 50, processing_time: 40ms, dedupe: ${dedupe} } }
chaos: [{ at: 5s, kill: rabbit1 }]
settle: 20s
`).messages;
    const plain = failover(false);
    const idempotent = failover(true);
    expect(plain.duplicated).toBeGreaterThan(0);
    expect(idempotent.duplicated).toBeLessThan(plain.duplicated);
    expect(idempotent.delivered).toBeGreaterThan(idempotent.delivered_unique);
  });

  test('a consumer with x-cancel-on-ha-failover is cancelled on a failover, and subscribes again by default', () => {
    const failover = (resubscribe: boolean) =>
      simulateResult(`${threeNodes}policies: [{ name: ha, pattern: "^q$", definition: { ha-mode: all } }]
workloads:
  - name: house
    consume: { queue: q, via: rabbit2, arguments: { x-cancel-on-ha-failover: true }, resubscribe: ${resubscribe} }
chaos: [{ at: 5s, kill: rabbit1 }]
settle: 10s
expect: { at: [{ time: end, clients: { house: ${resubscribe ? 'connected' : 'cancelled'} } }] }
`);
    for (const resubscribe of [true, false]) {
      const result = failover(resubscribe);
      expect(result.failures).toEqual([]);
      expect(selectEvents(result, 'consumer_cancelled', { workload: 'house', queue: 'q' })).toHaveLength(1);
    }
  });

  test('a consumer without its queue tries again after each `reconnect`', () => {
    const result =
      simulateResult(`${threeNodes}workloads: [{ name: house, consume: { queue: late, reconnect: 2s } }]
chaos: [{ at: 5s, amqp: { queue.declare: { queue: late } } }]
settle: 5s
`);
    const closed = listTimes(result, 'channel_closed', { workload: 'house', code: 404 });
    expect(closed.map((time) => Math.round(time))).toEqual([0, 2, 4]);
  });
});

describe('a poller', () => {
  test('a poller asks at its interval from its start to its stop', () => {
    const result = simulateResult(`${threeNodes}workloads:
  - { name: shop, publish: { routing_key: q, messages: 20 } }
  - { name: one, get: { queue: q, every: 1s, start: 2s, stop: 6500ms } }
  - { name: two, get: { queue: q, every: 1s, ack: auto, start: 10s, stop: 12500ms } }
  - { name: three, get: { queue: q, every: 1s, ack: never, start: 20s, stop: 21500ms } }
settle: 1s
`);
    expect(result.by_workload).toMatchObject({
      one: { delivered: 5, acked: 5 },
      two: { delivered: 3, acked: 0 },
      three: { delivered: 2, acked: 0 },
    });
    expect(result.messages.drained_deliveries).toBe(12);
  });
});

describe('a client that goes wrong', () => {
  const house = (chaos: string): string => `${threeNodes}workloads:
  - { name: shop, publish: { routing_key: q, rate: 10/s, stop: 20s } }
  - { name: house, count: 2, consume: { queue: q, prefetch: 5, processing_time: 50ms, heartbeat: 3s } }
chaos: [{ at: 5s, ${chaos} }]
settle: 10s
`;

  test('one killed client of two reconnects, and the other keeps its connection', () => {
    const result = simulateResult(house('kill_client: house.2'));
    expect(selectEvents(result, 'connection_lost')).toMatchObject([{ time: 5, workload: 'house' }]);
    expect(selectEvents(result, 'connection_opened', { workload: 'house' })).toHaveLength(3);
    expect(result.messages.confirmed_lost + result.messages.unconfirmed_lost).toBe(0);
  });

  test('a frozen client notices its lost connection when it wakes up', () => {
    const result = simulateResult(house('freeze_client: house, for: 12s'));
    expect(listTimes(result, 'connection_lost', { workload: 'house' }).map(Math.round)).toEqual([17, 17]);
    expect(result.messages.redelivered).toBeGreaterThan(0);
    expect(result.messages.unconfirmed_lost).toBe(0);
  });
});

test('a client declares each queue of a list', () => {
  const result = simulateResult(`nodes: [rabbit1]
workloads:
  - { name: c, consume: { queue: [a, b], declare: { durable: true } } }
  - { name: p, publish: { routing_key: [a, b], messages: 10, start: 1s, confirms: true } }
settle: 3s
`);
  expect(result.by_queue).toMatchObject({ a: { delivered: 5 }, b: { delivered: 5 } });
});

test('a consumer that acknowledges old deliveries on a new channel loses the new channel, too', () => {
  const closed = (more: string): number => {
    const result = simulateResult(`rabbitmq: "4.3"
nodes: [rabbit1]
queues: [{ name: q, type: quorum }]
workloads:
  - { name: p, publish: { routing_key: q, rate: 20/s, stop: 10s, confirms: true } }
  - { name: c, consume: { queue: q, prefetch: 20, processing_time: 100ms${more} } }
chaos: [{ at: 5s, kill_client: c }]
`);
    expect(result.messages.confirmed_lost).toBe(0);
    return selectEvents(result, 'channel_closed', { workload: 'c', code: 406 }).length;
  };
  expect(closed('')).toBe(0);
  expect(closed(', acks_on_new_channel: true')).toBeGreaterThan(0);
});
