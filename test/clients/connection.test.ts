import { describe, expect, test } from 'vitest';
import type { AmqpCall } from '../../sim/rabbitmq/broker/amqp/amqp-call.ts';
import { askOnce } from '../../sim/clients/one-shot.ts';
import { Consumer } from '../../sim/clients/consumer.ts';
import { drain } from '../../sim/clients/drain.ts';
import { clientOptions, consuming } from './client-options.ts';
import { SECOND, ClientWorld } from './fake-broker.ts';

const declare: AmqpCall = {
  method: 'queue.declare',
  queue: 'q',
  passive: true,
  durable: true,
  exclusive: false,
  autoDelete: false,
  arguments: {},
};

function consumerOn(world: ClientWorld, heartbeatSeconds: number): Consumer {
  const client = clientOptions('c', { heartbeatUs: heartbeatSeconds * SECOND });
  return new Consumer(world.context, client, consuming);
}

describe('heartbeats', () => {
  test('the smaller heartbeat proposal counts, and a client of amqplib without heartbeats gets none (CLI-2)', () => {
    for (const [client, server, negotiated] of [
      [10, 60, 10],
      [60, 10, 10],
      [60, 0, 60],
      [0, 60, 0],
    ] as const) {
      const world = new ClientWorld();
      const broker = world.broker('rabbit1');
      broker.heartbeatUs = server * SECOND;
      consumerOn(world, client);
      world.runTo(1);
      expect(broker.session.of('connection.tune-ok')).toMatchObject([{ heartbeatUs: negotiated * SECOND }]);
    }
  });

  test('a client gives up between two and three heartbeat intervals after the last traffic (CLI-3)', () => {
    const world = new ClientWorld();
    world.broker('rabbit1');
    const consumer = consumerOn(world, 10);
    world.runTo(95);
    for (const [from, to] of [
      ['rabbit1', 'client-c'],
      ['client-c', 'rabbit1'],
    ] as const)
      world.network.link(from, to).cut();
    world.runTo(114);
    expect(consumer.state()).toBe('connected');
    world.runTo(130);
    expect(consumer.state()).toBe('disconnected');
    expect(world.of('connection_lost')).toMatchObject([{ text: 'Heartbeat timeout' }]);
  });

  test.each([
    [5, 60],
    [45, 60],
    [65, 120],
  ])(
    'an idle client of amqplib notices a reboot at %i s with its heartbeat at %i s (CLI-26)',
    (rebootS, heartbeatS) => {
      const world = new ClientWorld();
      world.broker('rabbit1');
      consumerOn(world, 60);
      world.runTo(rebootS);
      const host = world.context.internet.host('rabbit1');
      host.powerOff();
      host.powerOn();
      world.runTo(heartbeatS - 1);
      expect(world.of('connection_lost')).toEqual([]);
      world.runTo(heartbeatS + 1);
      expect(world.of('connection_lost')).toMatchObject([{ text: 'read ECONNRESET' }]);
    },
  );

  test('an idle healthy connection stays open for an hour, with few events', () => {
    const world = new ClientWorld();
    world.broker('rabbit1');
    consumerOn(world, 60);
    world.runTo(1);
    const before = world.simulation.eventsExecuted;
    world.runTo(3600);
    expect(world.simulation.eventsExecuted - before).toBeLessThan(60);
    expect(world.count('connection_lost')).toBe(0);
  });
});

describe('opening an AMQP connection', () => {
  test('a client gives up an attempt after four seconds if the broker accepts and sends nothing', () => {
    const world = new ClientWorld();
    const broker = world.broker('rabbit1');
    broker.silent = true;
    consumerOn(world, 60);
    world.runTo(4.9);
    expect(broker.sessions).toHaveLength(1);
    world.runTo(5.1);
    expect(broker.sessions).toHaveLength(2);
  });
});

describe('a single AMQP call from a scenario', () => {
  test("an AMQP call of a scenario writes the broker's answer to the journal", () => {
    const world = new ClientWorld();
    world.broker('rabbit1');
    askOnce(world.context, { name: 'amqp.1', node: 'rabbit1', call: declare });
    world.runTo(1);
    expect(world.of('amqp_reply')).toMatchObject([{ method: 'queue.declare', node: 'rabbit1', code: 200 }]);
  });

  test('a refused AMQP call writes its code and text to the journal', () => {
    const world = new ClientWorld();
    const broker = world.broker('rabbit1');
    const text = "NOT_FOUND - no queue 'q' in vhost '/'";
    broker.answer = (method, session) => {
      if (method.type !== 'queue.declare') return false;
      session.send({ type: 'channel.close', channel: 1, code: 404, text });
      return true;
    };
    askOnce(world.context, { name: 'amqp.1', node: 'rabbit1', call: declare });
    world.runTo(1);
    expect(world.of('amqp_reply')).toMatchObject([{ code: 404, text }]);
    expect(broker.session.closedBy).toBe('fin');
  });

  test('an AMQP call writes a refused connection or a timeout to the journal', () => {
    const world = new ClientWorld();
    askOnce(world.context, { name: 'amqp.1', node: 'rabbit1', call: declare });
    const broker = world.broker('rabbit2');
    broker.answer = (method) => method.type === 'queue.declare';
    askOnce(world.context, { name: 'amqp.2', node: 'rabbit2', call: declare });
    world.runTo(20);
    expect(world.of('amqp_reply')).toMatchObject([
      { node: 'rabbit1', code: 0, text: 'connect ECONNREFUSED rabbit1:5672' },
      { node: 'rabbit2', code: 0, text: 'timeout' },
    ]);
  });

  test('a basic.publish call of a scenario notes the confirm', () => {
    const world = new ClientWorld();
    world.broker('rabbit1');
    askOnce(world.context, {
      name: 'amqp.1',
      node: 'rabbit1',
      call: {
        method: 'basic.publish',
        exchange: '',
        routingKey: 'q',
        mandatory: false,
        persistent: true,
        headers: {},
        priority: null,
        expirationUs: null,
        bodyBytes: 10,
      },
    });
    world.runTo(1);
    expect([world.count('published'), world.count('confirmed')]).toEqual([1, 1]);
    expect(world.of('amqp_reply')).toMatchObject([{ code: 200, text: 'ok' }]);
  });
});

describe('the drain', () => {
  test('the drain empties all queues on each node, and skips queues and nodes that do not answer', () => {
    const world = new ClientWorld();
    const first = world.broker('rabbit1');
    const second = world.broker('rabbit2');
    first.answer = (method, session) => {
      if (method.type === 'queue.declare' && method.queue === 'stuck') return true;
      if (method.type !== 'basic.consume') return false;
      session.send({ type: 'basic.consume-ok', channel: method.channel, consumerTag: 'tag' });
      session.deliver(0, 1);
      session.deliver(0, 2, true);
      return true;
    };
    let isDone = false;
    const queues = ['q', 'stuck', 'other'].map((name) => ({ vhost: '/', name }));
    drain(world.context, ['rabbit1', 'rabbit2', 'rabbit3'], queues, () => (isDone = true));
    world.runTo(60);
    expect(isDone).toBe(true);
    expect(world.of('drained').map(({ queue, node, redelivered }) => [queue, node, redelivered])).toEqual([
      ['q', 'rabbit1', false],
      ['q', 'rabbit1', true],
    ]);
    expect(second.session.of('queue.declare').map(({ queue }) => queue)).toEqual(['q', 'stuck', 'other']);
    expect(first.session.of('basic.ack')).toHaveLength(2);
  });
});

describe('the drain after a lost connection', () => {
  test('the drain continues with the next queues over a new connection if one queue closes the first', () => {
    const world = new ClientWorld();
    const broker = world.broker('rabbit1');
    const declared: string[] = [];
    broker.answer = (method, session) => {
      if (method.type !== 'queue.declare') return false;
      declared.push(method.queue);
      if (method.queue === 'stuck') return true;
      if (broker.sessions.length > 1) return false;
      session.break('reset');
      return true;
    };
    let isOver = false;
    const queues = ['stuck', 'second', 'third'].map((name) => ({ vhost: '/', name }));
    drain(world.context, ['rabbit1'], queues, () => (isOver = true));
    world.runTo(30);
    expect(declared).toEqual(['stuck', 'second', 'second', 'third']);
    expect(isOver).toBe(true);
  });
});
