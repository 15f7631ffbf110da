/** Small services with different libraries. Some have a common bug. They know nothing of the drill. */
import { setTimeout as sleep } from 'node:timers/promises';
import { AMQPClient } from '@cloudamqp/amqp-client';
import { type Channel, type ChannelModel, connect } from 'amqplib';
import { Connection } from 'rabbitmq-client';
import type { DrillBroker } from '../../../sim/tools/drill/library.ts';

/**
 * Connects again whatever has ended. `onCancel` is called when the broker cancels the consumer. `workMs` is the time
 * that a message takes, one after the other.
 */
async function consumeWithAmqplib(
  url: string,
  onCancel: (connection: ChannelModel) => void,
  workMs = 0,
): Promise<void> {
  for (;;) {
    const connection = await connect(url).catch(() => null);
    if (connection !== null) {
      const ended = new Promise((resolve) => {
        connection.once('close', resolve);
      });
      connection.on('error', () => {});
      try {
        const channel = await connection.createChannel();
        channel.on('error', () => {});
        channel.on('close', () => void connection.close().catch(() => {}));
        await channel.assertQueue('orders');
        if (workMs > 0) await channel.prefetch(1);
        await channel.consume('orders', async (message) => {
          if (message === null) return onCancel(connection);
          if (workMs > 0) await sleep(workMs);
          try {
            channel.ack(message);
          } catch {
            // The channel has ended meanwhile.
          }
        });
      } catch {
        await connection.close().catch(() => {});
      }
      await ended;
    }
    await sleep(1_000);
  }
}

async function consumeWithAmqpClient(url: string): Promise<void> {
  for (;;) {
    const client = new AMQPClient(url);
    client.logger = undefined;
    try {
      const channel = await (await client.connect()).channel();
      await channel.queueDeclare('orders', { durable: true });
      const consumer = await channel.basicConsume(
        'orders',
        { noAck: false },
        (message) => void message.ack(),
      );
      await consumer.wait();
    } catch {}
    await client.close().catch(() => {});
    await sleep(1_000);
  }
}

const closeOnCancel = (connection: ChannelModel): void => void connection.close().catch(() => {});

/** Needs more time for a message than the drill waits before it sends another one. */
export const worksSlowly = ({ url }: DrillBroker): Promise<void> =>
  consumeWithAmqplib(url, closeOnCancel, 8_000);

export const correct = {
  amqplib: ({ url }: DrillBroker) => consumeWithAmqplib(url, closeOnCancel),

  '@cloudamqp/amqp-client': ({ url }: DrillBroker) => consumeWithAmqpClient(`${url}?heartbeat=10`),

  'rabbitmq-client': ({ url }: DrillBroker) => {
    const connection = new Connection(url);
    connection.on('error', () => {});
    const consumer = connection.createConsumer(
      { queue: 'orders', queueOptions: { durable: true } },
      () => {},
    );
    consumer.on('error', () => {});
  },
} as const;

/** Ignores that the broker has cancelled its consumer. */
export const ignoresCancel = ({ url }: DrillBroker): Promise<void> => consumeWithAmqplib(url, () => {});

/** Takes events from a queue of its own, and jobs with automatic acknowledgement. */
export async function takesEvents({ url }: DrillBroker): Promise<void> {
  for (;;) {
    const connection = await connect(`${url}?heartbeat=60`).catch(() => null);
    if (connection !== null) {
      connection.on('error', () => {});
      const ended = new Promise((resolve) => {
        connection.once('close', resolve);
      });
      const again = (): void => void connection.close().catch(() => {});
      try {
        const channel = await connection.createChannel();
        channel.on('error', () => {});
        channel.on('close', again);
        await channel.assertExchange('events', 'fanout');
        const { queue } = await channel.assertQueue('', { exclusive: true });
        await channel.bindQueue(queue, 'events', '');
        await channel.assertQueue('jobs');
        for (const name of [queue, 'jobs'])
          await channel.consume(name, (message) => (message === null ? again() : undefined), { noAck: true });
      } catch {
        again();
      }
      await ended;
    }
    await sleep(1_000);
  }
}

/** Has no heartbeats, as this library by default. */
export const hasNoHeartbeat = ({ url }: DrillBroker): Promise<void> => consumeWithAmqpClient(url);

/** Publishes on the channel of its first connection for ever. */
export async function keepsItsChannel({ url }: DrillBroker): Promise<void> {
  const connection = await connect(url);
  connection.on('error', () => {});
  const channel = await connection.createChannel();
  await channel.assertQueue('orders');
  for (;;) {
    try {
      channel.sendToQueue('orders', Buffer.from('{}'));
    } catch {}
    await sleep(500);
  }
}

/** Connects once. The first error of its connection ends its process. */
export async function listensToNoError({ url }: DrillBroker): Promise<void> {
  const channel = await (await connect(url)).createChannel();
  await channel.assertQueue('orders');
  await channel.consume('orders', (message) => message && channel.ack(message));
}

interface RelayOptions {
  /** When it replaces its publishing channel after a reconnect. */
  readonly reopens: 'at once' | 'after an error' | 'never';
  readonly delayMs?: number;
  /** It also publishes by itself, on its consuming channel. */
  readonly reportsStatus?: boolean;
  readonly isIdempotent?: boolean;
  readonly variesKey?: boolean;
}

/** Acknowledges each order, and then publishes an invoice. */
export async function relay({ url }: DrillBroker, options: RelayOptions): Promise<void> {
  const { reopens, delayMs = 0, reportsStatus = false, isIdempotent = false, variesKey = false } = options;
  const seen = new Set<string>();
  let invoices = 0;
  let output: Channel | undefined;
  for (;;) {
    const connection = await connect(url);
    connection.on('error', () => {});
    const input = await connection.createChannel();
    if (output === undefined || reopens === 'at once') output = await connection.createChannel();
    for (const queue of ['orders', 'invoices', 'status']) await input.assertQueue(queue);
    await input.consume('orders', async (message) => {
      input.ack(message!);
      const { content } = message!;
      if (isIdempotent && seen.has(String(content))) return;
      seen.add(String(content));
      await sleep(delayMs);
      try {
        invoices += 1;
        if (variesKey) output!.publish('amq.topic', `invoice.${invoices}`, content);
        else output!.sendToQueue('invoices', content);
      } catch {
        if (reopens === 'after an error') output = await connection.createChannel().catch(() => output);
      }
    });
    const timer = setInterval(() => reportsStatus && input.sendToQueue('status', Buffer.from('up')), 700);
    await new Promise((resolve) => {
      connection.once('close', resolve);
    });
    clearInterval(timer);
    await sleep(1_000);
  }
}
