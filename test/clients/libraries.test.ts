// The automatic behaviour of client libraries: RabbitMQ's Java client and Spring AMQP, compared with amqplib.
import { describe, expect, test } from 'vitest';
import { type HandlingClient, MESSAGE_HANDLING } from '../../sim/catalog/clients/message-handling.ts';
import type { ClientOptions } from '../../sim/clients/client-process.ts';
import { Consumer } from '../../sim/clients/consumer.ts';
import { getLibrary, LIBRARIES, type LibraryName } from '../../sim/clients/library.ts';
import { Publisher } from '../../sim/clients/publisher.ts';
import { Priority } from '../../sim/kernel/virtual-clock.ts';
import { clientOptions, consuming as resubscribing, publishing as confirming } from './client-options.ts';
import { SECOND, ClientWorld } from './fake-broker.ts';

function buildOptions(
  name: LibraryName & HandlingClient,
  changes: Partial<ClientOptions> = {},
): ClientOptions {
  const own = { library: LIBRARIES[name], handling: MESSAGE_HANDLING[name] };
  return clientOptions('app', { reconnectUs: 5 * SECOND, ...own, ...changes });
}

const consuming = { ...resubscribing, resubscribe: false };
const publishing = { ...confirming, confirms: false };

const seconds = (world: ClientWorld, record: string): number[] =>
  world.of(record).map(({ time }) => Math.round(Number(time)));

/** Lets the broker answer `basic.consume` with 404 while `isRefusing` holds. */
function refuseConsumers(broker: ReturnType<ClientWorld['broker']>, isRefusing: () => boolean): void {
  broker.answer = (method, session) => {
    if (method.type !== 'basic.consume' || !isRefusing()) return false;
    session.send({ type: 'channel.close', channel: method.channel, code: 404, text: 'NOT_FOUND' });
    return true;
  };
}

describe('the limit for connecting', () => {
  test.each([
    { client: {}, fault: 'frozen', connectedAtS: [9] },
    { client: { connectionTimeoutUs: 10 * SECOND }, fault: 'frozen', connectedAtS: [15] },
    { client: { library: 'amqplib' }, fault: 'frozen', connectedAtS: [] },
    { client: { library: 'amqplib' }, fault: 'dead', connectedAtS: [136] },
    { client: { library: 'go', connectionTimeoutUs: SECOND }, fault: 'frozen', connectedAtS: [6] },
  ] as const)(
    '$client reaches the address after a $fault node at $connectedAtS',
    ({ client, fault, connectedAtS }) => {
      const world = new ClientWorld();
      world.broker('rabbit1').silent = true;
      world.broker('rabbit2');
      if (fault === 'dead') world.internet.host('rabbit1').powerOff();
      const options = buildOptions('default', { via: ['rabbit1', 'rabbit2'], library: getLibrary(client) });
      const consumer = new Consumer(world.context, options, consuming);
      world.runTo(200);
      expect(seconds(world, 'connection_opened')).toEqual(connectedAtS);
      expect(consumer.state()).toBe(connectedAtS.length > 0 ? 'connected' : 'disconnected');
    },
  );
});

describe('the .NET client', () => {
  test.each([
    { library: 'dotnet', failure: 'channel error', startedAtS: [0, 16] },
    { library: 'dotnet', failure: 'timeout', startedAtS: [0, 31] },
    { library: 'dotnet-7.0', failure: 'channel error', startedAtS: [0, 16] },
    { library: 'dotnet-7.0', failure: 'timeout', startedAtS: [0] },
    { library: 'java', failure: 'channel error', startedAtS: [0] },
  ] as const)(
    'CLI-27: after a $failure in a recovery, $library consumes from $startedAtS',
    ({ library, failure, startedAtS }) => {
      const world = new ClientWorld();
      const broker = world.broker('rabbit1');
      const consumer = new Consumer(world.context, buildOptions(library), consuming);
      world.runTo(1);
      const isFailing = (): boolean => world.simulation.nowUs < 15 * SECOND;
      if (failure === 'timeout') broker.answer = ({ type }) => type === 'basic.consume' && isFailing();
      else refuseConsumers(broker, isFailing);
      broker.session.break('fin');
      world.runTo(60);
      expect(seconds(world, 'consumer_started')).toEqual(startedAtS);
      expect(consumer.state()).toBe('connected');
    },
  );

  /** A broker that answers `basic.consume` after `afterSeconds`, and then delivers a message. */
  function lateBroker(
    library: LibraryName & HandlingClient,
    afterSeconds: number,
  ): { world: ClientWorld; consumer: Consumer } {
    const world = new ClientWorld();
    const broker = world.broker('rabbit1');
    broker.answer = (method, session) => {
      if (method.type !== 'basic.consume') return false;
      world.simulation.after(afterSeconds * SECOND, Priority.timer, () => {
        session.send({ type: 'basic.consume-ok', channel: method.channel, consumerTag: 'tag' });
        session.deliver(0, 1);
      });
      return true;
    };
    const consumer = new Consumer(world.context, buildOptions(library), consuming);
    world.runTo(60);
    return { world, consumer };
  }

  test('CLI-5: the .NET client gives up its first subscription without an answer after 20 s, and drops its messages', () => {
    const { world, consumer } = lateBroker('dotnet', 25);
    expect(seconds(world, 'request_abandoned')).toEqual([20]);
    expect(world.count('consumer_started')).toBe(0);
    expect(world.count('delivered')).toBe(0);
    expect(consumer.state()).toBe('connected');
  });

  test.each([
    ['dotnet', 15, 0],
    ['java', 25, 1],
  ] as const)(
    'the client %s still accepts an answer to its subscription after %i s',
    (library, afterSeconds, late) => {
      const { world } = lateBroker(library, afterSeconds);
      expect(world.count('request_abandoned')).toBe(0);
      expect(world.count('delivered')).toBe(1);
      expect(world.count('subscribed_late')).toBe(late);
    },
  );
});

describe('the Java client', () => {
  test('CLI-1: the Java client gives up if its first attempt fails at every address', () => {
    const world = new ClientWorld();
    const consumer = new Consumer(
      world.context,
      buildOptions('java', { via: ['rabbit1', 'rabbit2'] }),
      consuming,
    );
    world.runTo(1);
    world.broker('rabbit2');
    world.runTo(60);
    expect(consumer.state()).toBe('disconnected');
    expect(world.of('client_stopped')).toMatchObject([{ workload: 'app', client: 'app' }]);
  });

  test('CLI-4: the Java client waits five seconds before it recovers, and then tries all addresses repeatedly', () => {
    const world = new ClientWorld();
    const [first, second] = [world.broker('rabbit1'), world.broker('rabbit2')];
    const via = ['rabbit1', 'rabbit2'];
    const consumer = new Consumer(world.context, buildOptions('java', { via }), consuming);
    world.runTo(2);
    for (const broker of [first, second]) broker.shut();
    for (const session of [...first.sessions, ...second.sessions]) session.break('reset');
    world.runTo(10);
    expect(consumer.state()).toBe('disconnected');
    second.open();
    world.runTo(13);
    expect(seconds(world, 'connection_opened')).toEqual([0, 12]);
  });

  test('CLI-6: the Java client reopens a channel that the server has closed only with the next connection', () => {
    const world = new ClientWorld();
    const broker = world.broker('rabbit1');
    const consumer = new Consumer(world.context, buildOptions('java'), consuming);
    world.runTo(1);
    broker.session.send({ type: 'channel.close', channel: 1, code: 404, text: 'NOT_FOUND' });
    world.runTo(20);
    expect(broker.session.of('channel.open')).toHaveLength(1);
    expect(consumer.state()).toBe('connected');
    broker.session.break('fin');
    world.runTo(30);
    expect(world.count('connection_opened')).toBe(2);
    expect(seconds(world, 'consumer_started')).toEqual([0, 25]);
  });

  test('CLI-6: the Java client restores no consumer that the broker never accepted', () => {
    const world = new ClientWorld();
    const broker = world.broker('rabbit1');
    refuseConsumers(broker, () => world.simulation.nowUs < SECOND);
    const consumer = new Consumer(world.context, buildOptions('java'), consuming);
    world.runTo(2);
    broker.session.break('fin');
    world.runTo(30);
    expect(consumer.state()).toBe('connected');
    expect(world.count('consumer_started')).toBe(0);
  });

  test('CLI-3: the Java client gives up a silent server after nine reads of a quarter of the heartbeat', () => {
    const world = new ClientWorld();
    world.broker('rabbit1');
    const consumer = new Consumer(
      world.context,
      buildOptions('java', { heartbeatUs: 20 * SECOND }),
      consuming,
    );
    world.runTo(100);
    world.internet.host('rabbit1').powerOff();
    world.runTo(144.9);
    expect(consumer.state()).toBe('connected');
    world.runTo(145.1);
    expect(world.of('connection_lost')).toMatchObject([
      {
        text: expect.stringContaining('Heartbeat missing with heartbeat = 20 seconds, for rabbit') as string,
      },
    ]);
  });

  test('the Java client waits a minute for TCP, and five seconds for a step of the handshake', () => {
    const world = new ClientWorld();
    const broker = world.broker('rabbit1');
    broker.silent = true;
    const consumer = new Consumer(world.context, buildOptions('java'), consuming);
    world.runTo(4.9);
    expect(world.count('client_stopped')).toBe(0);
    world.runTo(5.1);
    expect(world.count('client_stopped')).toBe(1);
    expect(consumer.state()).toBe('disconnected');
    const dark = new ClientWorld();
    dark.internet.host('rabbit1').powerOff();
    const other = new Consumer(dark.context, buildOptions('java'), consuming);
    dark.runTo(59.9);
    expect(dark.count('client_stopped')).toBe(0);
    dark.runTo(60.1);
    expect(dark.count('client_stopped')).toBe(1);
    expect(other.state()).toBe('disconnected');
  });
});

describe('Spring AMQP', () => {
  test('CLI-11: Spring AMQP asks for a missing queue four times, five seconds apart, and then stops the container', () => {
    const world = new ClientWorld();
    const broker = world.broker('rabbit1');
    broker.answer = (method, session) => {
      if (method.type !== 'queue.declare') return false;
      expect(method.passive).toBe(true);
      session.send({ type: 'channel.close', channel: method.channel, code: 404, text: 'NOT_FOUND' });
      return true;
    };
    const consumer = new Consumer(world.context, buildOptions('spring'), consuming);
    world.runTo(14);
    expect(consumer.state()).toBe('connected');
    world.runTo(60);
    expect(seconds(world, 'channel_closed')).toEqual([0, 5, 10, 15]);
    expect(seconds(world, 'client_stopped')).toEqual([15]);
    expect(consumer.state()).toBe('disconnected');
  });

  test('CLI-11: Spring AMQP consumes a queue that exists at the third try', () => {
    const world = new ClientWorld();
    const broker = world.broker('rabbit1');
    let asked = 0;
    broker.answer = (method, session) => {
      if (method.type !== 'queue.declare' || (asked += 1) > 2) return false;
      session.send({ type: 'channel.close', channel: method.channel, code: 404, text: 'NOT_FOUND' });
      return true;
    };
    const consumer = new Consumer(world.context, buildOptions('spring'), consuming);
    world.runTo(60);
    expect(seconds(world, 'consumer_started')).toEqual([10]);
    expect(consumer.state()).toBe('connected');
  });

  test('CLI-12: the template of Spring AMQP connects at its first publish, and skips publishes while it cannot connect', () => {
    const world = new ClientWorld();
    const second = world.broker('rabbit2');
    const via = ['rabbit1', 'rabbit2'];
    const publisher = new Publisher(
      world.context,
      buildOptions('spring', { via, startUs: 5 * SECOND }),
      publishing,
    );
    world.runTo(6.95);
    expect(seconds(world, 'connection_opened')).toEqual([5]);
    expect(second.published).toHaveLength(20);
    second.shut();
    second.session.break('reset');
    world.runTo(8.95);
    expect(world.count('publish_skipped')).toBe(20);
    second.open();
    world.runTo(9.95);
    expect(world.count('publish_skipped')).toBe(20);
    expect(second.published).toHaveLength(30);
    expect(publisher.state()).toBe('connected');
  });

  test('CLI-13: a stopped container of Spring AMQP finishes the messages that it has, for up to five seconds', () => {
    for (const [takesS, finished] of [
      [1, 3],
      [2, 2],
    ] as const) {
      const world = new ClientWorld();
      const broker = world.broker('rabbit1');
      const consumer = new Consumer(world.context, buildOptions('spring', { stopUs: 2 * SECOND }), {
        ...consuming,
        handle: () => ({ durationUs: takesS * SECOND }),
      });
      world.runTo(1.9);
      for (const sequence of [1, 2, 3]) broker.session.deliver(7, sequence);
      world.runTo(10);
      expect(broker.session.of('basic.cancel')).toMatchObject([{ consumerTag: 'tag' }]);
      expect(world.count('acked')).toBe(finished);
      expect(consumer.state()).toBe('disconnected');
    }
  });
});

describe('pika, Bunny and the Go client', () => {
  test.each([
    ['pika', 90, 90],
    ['pika', 0, 0],
    ['bunny', 90, 60],
    ['bunny', 0, 0],
    ['go', 90, 60],
    ['go', 0, 60],
  ] as const)('CLI-2: %s requests a heartbeat of %i s and gets %i s', (library, requested, agreed) => {
    const world = new ClientWorld();
    const broker = world.broker('rabbit1');
    const options = buildOptions(library, { heartbeatUs: requested * SECOND });
    const consumer = new Consumer(world.context, options, consuming);
    world.runTo(1);
    expect(consumer.state()).toBe('connected');
    expect(broker.session.of('connection.tune-ok')).toMatchObject([{ heartbeatUs: agreed * SECOND }]);
  });

  test.each([
    ['pika', 150],
    ['bunny', 154],
    ['go', 140],
  ] as const)(
    "CLI-23, CLI-24, CLI-25: with the broker's heartbeat, %s detects its silence at %i s",
    (library, lostAt) => {
      const world = new ClientWorld();
      world.broker('rabbit1').heartbeatUs = 20 * SECOND;
      const consumer = new Consumer(
        world.context,
        buildOptions(library, { acceptsServerHeartbeat: true }),
        consuming,
      );
      world.runTo(110);
      world.internet.host('rabbit1').powerOff();
      world.runTo(200);
      expect(consumer.state()).toBe('disconnected');
      expect(seconds(world, 'connection_lost')).toEqual([lostAt]);
    },
  );

  test('CLI-24: Bunny recovers to its next address after 5 s, and takes 10 s to start over', () => {
    const world = new ClientWorld();
    const via = ['rabbit1', 'rabbit2', 'rabbit3'];
    const brokers = via.map((name) => world.broker(name));
    const consumer = new Consumer(world.context, buildOptions('bunny', { via }), consuming);
    for (const time of [20, 40, 60, 80]) {
      world.runTo(time);
      for (const session of brokers.flatMap(({ sessions }) => sessions)) session.break('reset');
    }
    world.runTo(100);
    expect(consumer.state()).toBe('connected');
    expect(seconds(world, 'connection_opened')).toEqual([0, 25, 45, 70, 85]);
    const nodes = world.of('connection_opened').map(({ node }) => node);
    expect(new Set(nodes.slice(0, 3))).toEqual(new Set(via));
    expect(nodes.slice(3)).toEqual(nodes.slice(0, 2));
  });
});
