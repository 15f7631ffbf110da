/** Promise: an application has only recovered if messages take the same routes as before, in and out. */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Channel, connect, type ConsumeMessage, type Options } from 'amqplib';
import { expect, test } from 'vitest';
import { drill, type DrillBroker } from '../../../sim/app/api/index.ts';
import { fileWith } from '../../app/cli/captured.ts';

interface Attempt {
  readonly channel: Channel;
  /** True after a reconnect, if the application is to make its mistake. */
  readonly errs: boolean;
  /** What the application keeps from one connection to the next. */
  readonly kept: { queue?: string };
  readonly consume: (
    queue: string,
    handle?: (message: ConsumeMessage) => unknown,
    options?: Options.Consume,
  ) => Promise<unknown>;
  /** Repeats `action` until the channel closes. */
  readonly repeat: (periodMs: number, action: () => unknown) => void;
}

type SetUp = (attempt: Attempt) => Promise<unknown>;

/** Runs `setUp` on a new connection whenever the connection or channel closes, or a consumer is cancelled. */
const reconnectWith =
  (setUp: SetUp, isFaulty = false) =>
  async ({ url }: DrillBroker): Promise<void> => {
    const kept = {};
    for (let errs = false; ; await sleep(1_000)) {
      const connection = await connect(url).catch(() => null);
      if (connection === null) continue;
      const ended = new Promise((resolve) => {
        connection.on('error', () => {}).once('close', resolve);
      });
      const close = (): void => void connection.close().catch(() => {});
      try {
        const channel = await connection.createChannel();
        channel.on('error', () => {}).on('close', close);
        const attempt = async (action: () => unknown): Promise<unknown> => await action();
        await setUp({
          channel,
          errs,
          kept,
          consume: (queue, handle = (message) => channel.ack(message), options = {}) =>
            channel.consume(
              queue,
              (message) => (message === null ? close() : void attempt(() => handle(message)).catch(close)),
              options,
            ),
          repeat: (periodMs, action) => {
            const timer = setInterval(() => void attempt(action).catch(close), periodMs);
            channel.on('close', () => clearInterval(timer));
          },
        });
      } catch {
        close();
      }
      await ended;
      errs = isFaulty;
    }
  };

const BODY = Buffer.from('{}');
const declareOwn = async (channel: Channel, name = ''): Promise<string> =>
  (await channel.assertQueue(name, { exclusive: true })).queue;

const MISTAKES: readonly (readonly [name: string, reason: string, setUp: SetUp])[] = [
  [
    'binds one of two keys',
    'did not restore the binding to exchange "amq.topic" with key "tide.*"',
    async ({ channel, errs, consume }) => {
      const queue = await declareOwn(channel);
      await channel.bindQueue(queue, 'amq.topic', 'wind.#');
      await channel.bindQueue(queue, 'amq.topic', errs ? 'tides.*' : 'tide.*');
      await consume(queue);
    },
  ],
  [
    'binds one of two queues to a fanout exchange',
    'did not restore the binding to exchange "amq.fanout"',
    async ({ channel, errs, consume }) => {
      for (const isSecond of [false, true]) {
        const queue = await declareOwn(channel);
        if (!(errs && isSecond)) await channel.bindQueue(queue, 'amq.fanout', '');
        await consume(queue);
      }
    },
  ],
  [
    'binds a key that is new on each connection',
    'did not restore all its consumers and bindings',
    async ({ channel, errs, consume }) => {
      const { queue } = await channel.assertQueue('', { autoDelete: true });
      if (!errs) for (const key of [queue, randomUUID()]) await channel.bindQueue(queue, 'amq.direct', key);
      await consume(queue);
    },
  ],
  [
    'binds its auto-delete exchange to another',
    'did not restore the binding to exchange "amq.headers" {"harbour":"north"}',
    async ({ channel, errs, consume }) => {
      await channel.assertExchange('north', 'fanout', { autoDelete: true, internal: true });
      if (!errs) await channel.bindExchange('north', 'amq.headers', '', { harbour: 'north' });
      const queue = await declareOwn(channel, `north-${randomUUID()}`);
      await channel.bindQueue(queue, 'north', '');
      await consume(queue);
    },
  ],
  [
    'has a control queue that a test message would break',
    'did not restore the binding to exchange "amq.fanout"',
    async ({ channel, errs, consume }) => {
      await consume((await channel.assertQueue('berths')).queue);
      const queue = await declareOwn(channel);
      if (!errs) await channel.bindQueue(queue, 'amq.fanout', '');
      await consume(
        queue,
        () => channel.deleteQueue('berths').then(() => channel.bindQueue('berths', 'none', '')),
        { noAck: true },
      );
    },
  ],
  [
    'handles two keys of one queue',
    'rejects messages that it acknowledged before',
    async ({ channel, errs, consume }) => {
      await channel.assertQueue('berths');
      for (const key of ['arrived', 'left', 'unknown']) await channel.bindQueue('berths', 'amq.direct', key);
      const handled = errs ? ['arrived'] : ['arrived', 'left'];
      await consume('berths', (message) =>
        handled.includes(message.fields.routingKey) ? channel.ack(message) : channel.reject(message, false),
      );
    },
  ],
  [
    'keeps acknowledging',
    'does not acknowledge messages',
    async ({ channel, errs, consume }) => {
      await channel.assertQueue('berths');
      let count = 0;
      await consume('berths', (message) => (errs && (count += 1) > 2) || channel.ack(message));
    },
  ],
  [
    'acknowledges manually',
    'did not restore manual acknowledgements',
    async ({ channel, errs, consume }) => {
      await channel.assertQueue('berths');
      await consume('berths', (message) => errs || channel.ack(message), { noAck: errs });
    },
  ],
  [
    'publishes slowly beside its consumer',
    'no longer publishes its output',
    async ({ channel, errs, consume, repeat }) => {
      await consume((await channel.assertQueue('berths')).queue);
      if (!errs) repeat(10_000, () => channel.publish('amq.topic', 'alive', BODY));
    },
  ],
  [
    'publishes with two keys',
    'no longer publishes its output',
    async ({ channel, errs, repeat }) => {
      await channel.checkExchange('amq.topic');
      repeat(500, () => channel.publish('amq.topic', 'wind', BODY));
      repeat(5_000, () => channel.publish('amq.topic', errs ? 'undefined' : 'tide', BODY));
    },
  ],
  [
    'publishes to a queue that it has to declare again',
    'its messages no longer reach queue "readings"',
    async ({ channel, errs, repeat }) => {
      if (!errs) await declareOwn(channel, 'readings');
      repeat(500, () => channel.sendToQueue('readings', BODY));
    },
  ],
  [
    'hears its own events',
    'did not restore the binding to exchange "amq.fanout"',
    async ({ channel, errs, consume, repeat }) => {
      const queue = await declareOwn(channel);
      if (!errs) await channel.bindQueue(queue, 'amq.fanout', '');
      await consume(queue);
      repeat(2_000, () => channel.publish('amq.fanout', queue, BODY));
    },
  ],
  [
    'answers requests',
    'no longer publishes its output',
    async ({ channel, errs, consume }) => {
      await consume((await channel.assertQueue('quotes')).queue, (message) => {
        const { replyTo } = message.properties as { replyTo?: string };
        if (replyTo !== undefined && !errs) channel.sendToQueue(replyTo, BODY);
        channel.ack(message);
      });
    },
  ],
  [
    'asks for replies',
    'its messages name a reply queue that it has lost',
    async ({ channel, errs, kept, consume, repeat }) => {
      const queue = await declareOwn(channel);
      if (!errs) kept.queue = queue;
      await consume(queue);
      repeat(500, () => channel.publish('amq.direct', 'quote', BODY, { replyTo: kept.queue! }));
    },
  ],
];

test.each(MISTAKES)('an application that %s', async (_, reason, setUp) => {
  const faulty = await drill(reconnectWith(setUp, true), { only: ['connection-closed'] });
  expect(faulty.failovers).toMatchObject([
    { outcome: 'not_recovered', reason: expect.stringContaining(reason) as string },
  ]);
  const sound = await drill(reconnectWith(setUp));
  expect(sound.failovers.filter(({ outcome }) => !['recovered', 'skipped'].includes(outcome))).toEqual([]);
  expect(sound.verdict).toBe('recovered');
});

/** Publishes `countInvoices()` messages for each order. `onConnect` is called on each connection. */
const invoiceWith =
  (countInvoices: () => number, onConnect: (attempt: Attempt) => unknown): SetUp =>
  async (attempt) => {
    const { channel, consume } = attempt;
    onConnect(attempt);
    await consume((await channel.assertQueue('berths')).queue, (message) => {
      for (let left = countInvoices(); left > 0; left -= 1) channel.publish('amq.topic', 'invoice', BODY);
      channel.ack(message);
    });
  };

test('a handler that is registered again on each reconnect is found beside the output of a timer', async () => {
  const start = (isFaulty: boolean) => (broker: DrillBroker) => {
    let handlers = 0;
    const setUp = invoiceWith(
      () => handlers,
      ({ channel, errs, repeat }) => {
        if (errs || handlers === 0) handlers += 1;
        repeat(300, () => channel.publish('amq.topic', 'alive', BODY));
      },
    );
    return reconnectWith(setUp, isFaulty)(broker);
  };
  const only = ['connection-closed'] as const;
  expect((await drill(start(true), { only })).failovers).toMatchObject([
    {
      outcome: 'not_recovered',
      reason: expect.stringContaining('2 messages for input that caused 1') as string,
    },
  ]);
  expect((await drill(start(false), { only })).verdict).toBe('recovered');
});

test.each<readonly [string, (ordersSinceReconnect: number) => number, number]>([
  ['duplicates that end', (orders) => (orders < 8 ? 2 : 1), 10_000],
  ['output of varying size', (orders) => (orders % 6 === 0 ? 1 : 3), 10_000],
  ['a faster timer', () => 1, 200],
])('more output after a reconnect passes if it is %s', async (_, countInvoices, periodMs) => {
  const start = (broker: DrillBroker) => {
    let orders: number | null = null;
    const setUp = invoiceWith(
      () => (orders === null ? 1 : countInvoices((orders += 1))),
      ({ channel, errs, repeat }) => {
        if (!errs) return;
        orders = 0;
        repeat(periodMs, () => channel.publish('amq.topic', 'invoice', BODY));
      },
    );
    return reconnectWith(setUp, true)(broker);
  };
  expect((await drill(start, { only: ['node-stopped'] })).verdict).toBe('recovered');
});

test('a deleted queue gets back the bindings of the cluster file, but not those of the application', async () => {
  const file = fileWith(
    'bound.yaml',
    'name: bound\nnodes: [rabbit1, rabbit2]\nqueues: [{ name: berths }]\n' +
      'bindings: [{ exchange: amq.direct, queue: berths, routing_key: given }]\n',
  );
  const setUp: SetUp = async ({ channel, errs, consume }) => {
    if (!errs) await channel.bindQueue('berths', 'amq.direct', 'own');
    await consume('berths');
  };
  const options = { file, only: ['consumer-cancelled'] } as const;
  expect((await drill(reconnectWith(setUp), options)).verdict).toBe('recovered');
  expect((await drill(reconnectWith(setUp, true), options)).failovers[0]!.reason).toContain('with key "own"');
});

test('an application that rejects the test message only passes with one that it accepts', async () => {
  const start = reconnectWith(async ({ channel, consume }) => {
    await channel.assertQueue('berths');
    await consume('berths', (message) =>
      message.content.includes('ship') ? channel.ack(message) : channel.reject(message, false),
    );
  });
  const only = ['connection-closed'] as const;
  expect(await drill(start, { only })).toMatchObject({
    verdict: 'unknown',
    failovers: [{ outcome: 'inconclusive' }],
  });
  expect((await drill(start, { only, message: '{"ship":1}' })).verdict).toBe('recovered');
});

test('a slow worker with several bindings that skips known message IDs recovers', async () => {
  const seen = new Set<unknown>();
  const start = reconnectWith(async ({ channel, consume }) => {
    await channel.assertQueue('berths');
    await channel.prefetch(1);
    for (const key of ['a', 'b', 'c', 'd']) await channel.bindQueue('berths', 'amq.direct', key);
    await consume('berths', async (message) => {
      await sleep(8_000);
      if (!seen.has(message.properties.messageId)) channel.publish('amq.topic', 'moored', BODY);
      seen.add(message.properties.messageId);
      channel.ack(message);
    });
  });
  expect(await drill(start, { only: ['connection-closed', 'node-killed'] })).toMatchObject({
    verdict: 'recovered',
    publishes: true,
  });
});

test('each copy of a message of the application gets a new correlation ID', async () => {
  const copies: unknown[] = [];
  const start = reconnectWith(async ({ channel, consume }) => {
    await channel.assertQueue('berths');
    await consume('berths', (message) => {
      const { type, messageId, correlationId } = message.properties as Options.Publish;
      if (type === 'arrival' && messageId !== 'own') copies.push(correlationId);
      channel.ack(message);
    });
    channel.sendToQueue('berths', BODY, { type: 'arrival', messageId: 'own', correlationId: 'own' });
  });
  await drill(start, { only: ['connection-closed'] });
  expect(copies.length).toBeGreaterThan(1);
  expect(new Set(copies).size).toBe(copies.length);
});

test('a listener that the test message crashes is not judged by its restarts', async () => {
  const start = async ({ url }: DrillBroker): Promise<void> => {
    const channel = await (await connect(url)).createChannel();
    const queue = await declareOwn(channel);
    await channel.bindQueue(queue, 'amq.fanout', '');
    await channel.consume(queue, () => void Promise.reject(new Error('no ship')), { noAck: true });
  };
  await expect(drill(start, { restart: true })).rejects.toThrow('exits on the test message');
});
