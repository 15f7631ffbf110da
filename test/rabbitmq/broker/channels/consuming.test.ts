/**
 * Promise: consumers get deliveries from their queue within their limits, and stay subscribed when the queue's leader
 * changes (BRK-27 to BRK-36, MIR-43, MIR-45).
 */
import { describe, expect, test } from 'vitest';
import { BasicMessage } from '../../../../sim/rabbitmq/broker/amqp/basic-message.ts';
import { BasicAck, BasicNack } from '../../../../sim/rabbitmq/broker/amqp/message-methods.ts';
import { rabbitQueue } from '../../../../sim/rabbitmq/broker/queue-record.ts';
import { TIMED_OUT_60_S, type TestClient, BrokerWorld } from '../world.ts';
import type { FakeClient, Poke } from '../fake-queue-type.ts';

function message(sequence: number): BasicMessage {
  return new BasicMessage(1, sequence, '', 'q', { persistent: true }, 10, sequence);
}

/** Runs a function in the latest channel that used a queue, as if the queue had sent a message. */
function poke(world: BrokerWorld, run: (client: FakeClient) => void): void {
  const client = world.queues.clients.at(-1)!;
  const said: Poke = { type: 'poke', run };
  client.port.process.execution.receive(said);
  world.run(10_000);
}

/** Delivers `count` messages to the consumer `t`, with message ids 11, 12 ... */
function deliver(world: BrokerWorld, count: number, noAck = false): void {
  poke(world, (client) => {
    const ids = Array.from({ length: count }, (_each, index) => index + 1);
    client.port.deliver(
      noAck,
      ids.map((id) => world.queues.delivery('q', 't', 10 + id, message(id))),
    );
  });
}

function settlements(world: BrokerWorld): unknown[] {
  return world.queues.seen.flatMap((seen) =>
    seen.what === 'complete' || seen.what === 'requeue' || seen.what === 'release' || seen.what === 'discard'
      ? [[seen.what, seen.ids]]
      : [],
  );
}

function consuming(
  world: BrokerWorld,
  options: { noAck?: boolean; cancelOnFailover?: boolean; notified?: boolean } = {},
): TestClient {
  const client = world.connect({ notified: options.notified ?? true });
  client.declare('q');
  expect(client.consume('q', 't', options)).toMatchObject([{ type: 'basic.consume-ok', consumerTag: 't' }]);
  client.heard.length = 0;
  return client;
}

describe('deliveries', () => {
  test('deliveries are numbered from one, and acknowledged one by one or up to a tag (BRK-31)', () => {
    const world = new BrokerWorld();
    const client = consuming(world);
    deliver(world, 5);
    expect(client.heard.map((method) => 'deliveryTag' in method && method.deliveryTag)).toEqual([
      1, 2, 3, 4, 5,
    ]);
    client.ask(new BasicAck(1, 2, false));
    client.ask(new BasicAck(1, 3, true));
    client.ask(new BasicNack(1, 4, false, true));
    client.ask({ type: 'basic.reject', channel: 1, deliveryTag: 5, requeue: false });
    expect(settlements(world)).toEqual([
      ['complete', [12]],
      ['complete', [11, 13]],
      ['release', [14]],
      ['discard', [15]],
    ]);
  });

  test('delivery tag 0 with multiple settles all deliveries, even if there are none (BRK-31, BRK-32)', () => {
    const world = new BrokerWorld();
    const client = consuming(world);
    deliver(world, 3);
    client.ask(new BasicNack(1, 0, true, true));
    expect(client.ask(new BasicAck(1, 0, true))).toEqual([]);
    expect(settlements(world)).toEqual([['release', [11, 12, 13]]]);
  });

  test.each([
    ['a second ack', [new BasicAck(1, 1, false), new BasicAck(1, 1, false)], 1],
    ['an ack for an unknown tag', [new BasicAck(1, 9, false)], 9],
    ['a multiple ack up to an unknown tag', [new BasicAck(1, 9, true)], 9],
  ])('%s closes the channel (BRK-31)', (_what, acks, tag) => {
    const world = new BrokerWorld();
    const client = consuming(world);
    deliver(world, 2);
    client.heard.length = 0;
    for (const ack of acks) client.say(ack);
    world.run(10_000);
    expect(client.heard).toMatchObject([
      { type: 'channel.close', code: 406, text: `PRECONDITION_FAILED - unknown delivery tag ${tag}` },
    ]);
    expect(world.queues.seen.some(({ what }) => what === 'close')).toBe(true);
  });

  test('an unacknowledged delivery closes the channel after 30 to 31 minutes (BRK-35)', () => {
    const world = new BrokerWorld();
    const client = consuming(world);
    deliver(world, 1);
    const deliveredUs = world.simulation.nowUs;
    client.heard.length = 0;
    world.run(1_790_000_000);
    expect(client.heard).toEqual([]);
    world.run(70_100_000);
    expect(world.simulation.nowUs - deliveredUs).toBeLessThan(31 * 60_000_000 + 200_000);
    expect(client.heard).toMatchObject([
      {
        type: 'channel.close',
        code: 406,
        text: expect.stringContaining(
          'delivery acknowledgement on channel 1 timed out. Timeout value used: 1800000 ms',
        ),
      },
    ]);
  });

  test('prefetch limits only consumers that start later and acknowledge by hand (BRK-28)', () => {
    const world = new BrokerWorld();
    const client = world.connect();
    client.declare('q');
    client.consume('q', 'before');
    client.ask({ type: 'basic.qos', channel: 1, prefetchCount: 7 });
    client.consume('q', 'after');
    client.consume('q', 'auto', { noAck: true });
    const limits = world.queues.seen.flatMap((seen) =>
      seen.what === 'consume' ? [[seen.spec.consumerTag, seen.spec.prefetch]] : [],
    );
    expect(limits).toEqual([
      ['before', 0],
      ['after', 7],
      ['auto', 0],
    ]);
  });

  test('basic.get takes the head of the queue, or says that the queue is empty (BRK-34)', () => {
    const world = new BrokerWorld();
    const client = consuming(world);
    const get = { type: 'basic.get', channel: 1, queue: 'q', noAck: false } as const;
    expect(client.ask(get)).toMatchObject([{ type: 'basic.get-empty' }]);
    world.queues.ready.push(message(1), message(2));
    expect(client.ask(get)).toMatchObject([{ type: 'basic.get-ok', deliveryTag: 1, messageCount: 1 }]);
    client.ask(new BasicAck(1, 1, false));
    expect(settlements(world)).toEqual([['complete', [7]]]);
  });

  test('a second consumer with the same tag closes the connection', () => {
    const world = new BrokerWorld();
    const client = consuming(world);
    expect(client.consume('q', 't')).toMatchObject([{ type: 'connection.close', code: 530 }]);
  });
});

describe('a dead queue leader', () => {
  test('a channel consumes from the new leader under the same tag, unnoticed by the client (MIR-43)', () => {
    const world = new BrokerWorld();
    const client = consuming(world);
    world.queues.dead.add('q');
    poke(world, (queue) => queue.port.consumersLost('q', 'noconnection'));
    client.publish('', 'q');
    world.run(500_000);
    expect(world.queues.seen.filter(({ what }) => what === 'deliver')).toEqual([]);
    world.queues.dead.delete('q');
    world.run(100_000);
    expect(client.heard).toEqual([]);
    expect(world.queues.seen.filter(({ what }) => what === 'deliver')).toHaveLength(1);
    const consumed = world.queues.seen.flatMap((seen) =>
      seen.what === 'consume' ? [seen.spec.consumerTag] : [],
    );
    expect(new Set(consumed)).toEqual(new Set(['t']));
  });

  test('a dead leader cancels consumers that asked for it, and consumers of a queue that is gone (MIR-43, MIR-44)', () => {
    for (const cancelOnFailover of [true, false]) {
      const world = new BrokerWorld();
      const client = consuming(world, { cancelOnFailover });
      if (!cancelOnFailover) world.database.put(rabbitQueue, 'q', undefined);
      poke(world, (queue) => queue.port.consumersLost('q', 'noconnection'));
      expect(client.heard).toMatchObject([{ type: 'basic.cancel', consumerTag: 't' }]);
    }
  });

  test('a client that cannot understand basic.cancel is not notified (MIR-44)', () => {
    const world = new BrokerWorld();
    const client = consuming(world, { cancelOnFailover: true, notified: false });
    poke(world, (queue) => queue.port.consumersLost('q', 'noconnection'));
    expect(client.heard).toEqual([]);
  });

  test('basic.get waits a minute for a dead leader, then fails with 404 (MIR-45)', () => {
    const world = new BrokerWorld();
    const client = world.connect();
    client.declare('q');
    world.queues.dead.add('q');
    client.heard.length = 0;
    client.ask({ type: 'basic.get', channel: 1, queue: 'q', noAck: true }, 59_000_000);
    expect(client.heard).toEqual([]);
    world.run(2_000_000);
    expect(client.heard).toMatchObject([{ type: 'channel.close', code: 404, text: TIMED_OUT_60_S }]);
  });

  test('an operation that waits for a dead leader is answered by the new leader (MIR-45)', () => {
    const world = new BrokerWorld();
    const client = world.connect();
    client.declare('q');
    world.queues.dead.add('q');
    client.heard.length = 0;
    client.declare('q', { passive: true });
    world.run(1_000_000);
    world.queues.dead.delete('q');
    world.run(40_000);
    expect(client.heard).toMatchObject([{ type: 'queue.declare-ok' }]);
  });

  test.each([
    ['crashed', "NOT_FOUND - queue 'q' in vhost '/' has crashed and failed to restart"],
    ['stopped', "NOT_FOUND - queue 'q' in vhost '/' process is stopped by supervisor"],
  ] as const)('basic.consume does not wait for the leader if the queue is %s (MIR-45)', (state, text) => {
    const world = new BrokerWorld();
    const client = world.connect();
    client.declare('q');
    world.queues.dead.add('q');
    world.database.put(rabbitQueue, 'q', { ...world.database.read(rabbitQueue, 'q')!, state });
    expect(client.consume('q', 't')).toMatchObject([{ code: 404, text }]);
  });
});
