import { describe, expect, test } from 'vitest';
import type { ClientOptions } from '../../sim/clients/client-process.ts';
import { Consumer, type ConsumerOptions } from '../../sim/clients/consumer.ts';
import { Getter } from '../../sim/clients/getter.ts';
import { LIBRARIES } from '../../sim/clients/library.ts';
import { BasicMessage } from '../../sim/rabbitmq/broker/amqp/basic-message.ts';
import { clientOptions, consuming } from './client-options.ts';
import { SECOND, ClientWorld } from './fake-broker.ts';

const options = clientOptions('warehouse', { startUs: SECOND });

function setUp(changes: Partial<ConsumerOptions> = {}, clientChanges: Partial<ClientOptions> = {}) {
  const world = new ClientWorld();
  const broker = world.broker('rabbit1');
  const consumer = new Consumer(
    world.context,
    { ...options, ...clientChanges },
    { ...consuming, ...changes },
  );
  world.runTo(1.5);
  return { world, broker, consumer };
}

describe('how a consumer subscribes', () => {
  test('a consumer declares its queue if asked, sets its prefetch and subscribes', () => {
    const declare = { durable: false, exclusive: true, autoDelete: true, arguments: {} };
    const { world, broker } = setUp({ declare, prefetch: 7, ack: 'auto' });
    expect(broker.session.of('queue.declare')).toMatchObject([
      { queue: 'q', exclusive: true, passive: false },
    ]);
    expect(broker.session.of('basic.qos')).toMatchObject([{ prefetchCount: 7 }]);
    expect(broker.session.of('basic.consume')).toMatchObject([{ queue: 'q', noAck: true }]);
    expect(world.of('consumer_started')).toMatchObject([
      { workload: 'warehouse', queue: 'q', node: 'rabbit1' },
    ]);
  });

  test('a consumer tries again on a new channel after each channel error, at the interval `reconnect`', () => {
    const world = new ClientWorld();
    const broker = world.broker('rabbit1');
    const text = "NOT_FOUND - no queue 'q' in vhost '/'";
    broker.answer = (method, session) => {
      if (method.type !== 'basic.consume') return false;
      session.send({ type: 'channel.close', channel: method.channel, code: 404, text });
      return true;
    };
    const consumer = new Consumer(world.context, options, consuming);
    world.runTo(4.5);
    expect(world.of('channel_closed').map(({ code, time }) => [code, Math.floor(Number(time))])).toEqual([
      [404, 1],
      [404, 2],
      [404, 3],
      [404, 4],
    ]);
    expect(broker.sessions).toHaveLength(1);
    expect(consumer.state()).toBe('connected');
  });

  test('a consumer that the server cancels is cancelled until it subscribes again', () => {
    const { world, broker, consumer } = setUp();
    broker.session.send({ type: 'basic.cancel', channel: 1, consumerTag: 'tag' });
    world.runTo(2);
    expect(consumer.state()).toBe('cancelled');
    expect(world.count('consumer_cancelled')).toBe(1);
    world.runTo(3);
    expect(consumer.state()).toBe('connected');
    expect(world.count('consumer_started')).toBe(2);
  });

  test('a consumer with `resubscribe: false` stays cancelled', () => {
    const { world, broker, consumer } = setUp({ resubscribe: false });
    broker.session.send({ type: 'basic.cancel', channel: 1, consumerTag: 'tag' });
    world.runTo(10);
    expect(consumer.state()).toBe('cancelled');
    expect(world.count('consumer_started')).toBe(1);
  });

  test.each([
    ['amqplib', 'Unknown consumer: tag'],
    ['java', null],
  ] as const)(
    'for a client of %s, a second cancel of the same consumer ends the connection with this error: %s',
    (library, text) => {
      const { world, broker } = setUp({ resubscribe: false }, { library: LIBRARIES[library] });
      const cancel = { type: 'basic.cancel', channel: 1, consumerTag: 'tag' } as const;
      broker.session.send(cancel);
      broker.session.send(cancel);
      world.runTo(2);
      expect(world.of('connection_lost').map((lost) => lost['text'])).toEqual(text === null ? [] : [text]);
    },
  );

  test('a consumer closes its connection at its stop, and this does not count as a lost connection', () => {
    const { world, broker, consumer } = setUp({}, { stopUs: 2 * SECOND });
    world.runTo(3);
    expect(broker.session.of('connection.close')).toHaveLength(1);
    expect(broker.session.closedBy).toBe('fin');
    expect(world.count('connection_lost')).toBe(0);
    expect(consumer.state()).toBe('disconnected');
  });
});

describe('how a consumer handles messages', () => {
  test('a consumer without a processing time acknowledges each delivery at once', () => {
    const { world, broker } = setUp();
    for (let sequence = 1; sequence <= 3; sequence += 1) broker.session.deliver(0, sequence);
    world.runTo(2);
    expect(
      broker.session.of('basic.ack').map(({ deliveryTag, multiple }) => [deliveryTag, multiple]),
    ).toEqual([
      [1, false],
      [2, false],
      [3, false],
    ]);
  });

  test('a consumer processes one message at a time', () => {
    const { world, broker } = setUp({ handle: () => ({ durationUs: 100_000 }) });
    for (let sequence = 1; sequence <= 3; sequence += 1) broker.session.deliver(0, sequence);
    world.runTo(3);
    const times = world.of('acked').map(({ time }) => Math.round(Number(time) * 10));
    expect(times).toEqual([16, 17, 18]);
  });

  test('a consumer with `ack: never` or `ack: auto` sends no acknowledgements', () => {
    for (const ack of ['never', 'auto'] as const) {
      const { world, broker } = setUp({ ack });
      broker.session.deliver(0, 1);
      world.runTo(2);
      expect(world.count('delivered')).toBe(1);
      expect(broker.session.of('basic.ack')).toEqual([]);
    }
  });

  test('a consumer rejects the messages that it fails to process', () => {
    const { world, broker } = setUp({ fail: 1, requeue: true });
    broker.session.deliver(0, 1);
    world.runTo(2);
    expect(broker.session.of('basic.reject')).toMatchObject([{ deliveryTag: 1, requeue: true }]);
    expect(world.of('reject_sent')).toMatchObject([{ requeue: true }]);
    expect(world.count('acked')).toBe(0);
  });

  test('a consumer can leave failed messages without an answer', () => {
    const { world, broker } = setUp({ fail: 1, leavesUnanswered: true });
    broker.session.deliver(0, 1);
    world.runTo(2);
    expect(world.count('delivered')).toBe(1);
    expect([broker.session.of('basic.reject'), broker.session.of('basic.ack')]).toEqual([[], []]);
  });

  test('a message that kills only its first consumer is acknowledged after its redelivery', () => {
    const { world, broker } = setUp({ failFirst: 1, diesOfFailures: true });
    broker.session.deliver(0, 1);
    world.runTo(4);
    broker.session.deliver(0, 1, true);
    world.runTo(5);
    expect(world.count('consumer_died')).toBe(1);
    expect([broker.session.of('basic.reject'), broker.session.of('basic.ack')]).toMatchObject([[], [{}]]);
  });

  test('a message that always kills its consumer ends the connection after each delivery', () => {
    const { world, broker } = setUp({ fail: 0.5, diesOfFailures: true });
    broker.session.deliver(0, 1);
    broker.session.deliver(0, 2);
    world.runTo(2);
    expect(broker.session.of('basic.ack')).toHaveLength(1);
    expect(world.of('consumer_died')).toMatchObject([{ workload: 'warehouse', queue: 'q' }]);
    expect(world.count('connection_lost')).toBe(1);
    world.runTo(4);
    broker.session.deliver(0, 2, true);
    world.runTo(5);
    expect(world.count('consumer_died')).toBe(2);
  });

  test('a consumer with dedupe drops messages that it has handled before, but not those that failed (CLI-20)', () => {
    const { world, broker } = setUp({ dedupe: true, handle: () => ({ durationUs: 1000 }) });
    broker.session.deliver(0, 1);
    broker.session.deliver(0, 2);
    broker.session.deliver(0, 1, true);
    world.runTo(2);
    expect(world.of('deduplicated')).toHaveLength(1);
    expect(broker.session.of('basic.ack')).toHaveLength(3);

    const failing = setUp({ dedupe: true, fail: 1 });
    failing.broker.session.deliver(0, 1);
    failing.broker.session.deliver(0, 1, true);
    failing.world.runTo(2);
    expect(failing.world.of('deduplicated')).toHaveLength(0);
  });

  test('a consumer never acknowledges a message of a lost connection (CLI-6)', () => {
    const { world, broker } = setUp({ handle: () => ({ durationUs: 2 * SECOND }) });
    broker.session.deliver(0, 1);
    world.runTo(2);
    broker.session.break('reset');
    world.runTo(8);
    expect(world.count('acked')).toBe(0);
    expect(broker.session.of('basic.ack')).toEqual([]);
  });
});

describe('a poller', () => {
  test('a poller sends one basic.get at a time, at its interval', () => {
    const world = new ClientWorld();
    const broker = world.broker('rabbit1');
    let asked = 0;
    broker.answer = (method, session) => {
      if (method.type !== 'basic.get') return false;
      asked += 1;
      const message = new BasicMessage(0, asked, '', 'q', { persistent: true }, 100, asked);
      if (asked === 1) session.send({ type: 'basic.get-empty', channel: 1 });
      if (asked === 2)
        session.send({
          type: 'basic.get-ok',
          channel: 1,
          deliveryTag: 1,
          redelivered: false,
          messageCount: 0,
          message,
        });
      return true;
    };
    const getter = new Getter(world.context, options, { queue: 'q', everyUs: SECOND, ack: 'manual' });
    world.runTo(6.5);
    expect(asked).toBe(3);
    expect(world.count('delivered')).toBe(1);
    expect(broker.session.of('basic.ack')).toHaveLength(1);
    expect(getter.state()).toBe('connected');
  });
});
