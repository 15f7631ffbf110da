/**
 * Ordinary services, each with another client library. A service publishes an order every 100 ms with a confirm,
 * processes orders with manual acknowledgements, and reconnects by itself. It knows nothing of the simulation.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { AMQPClient, type AMQPBaseClient } from '@cloudamqp/amqp-client';
import { type ChannelModel, connect } from 'amqplib';
import { Connection } from 'rabbitmq-client';

export interface ServiceLog {
  readonly confirmed: Set<string>;
  /** The orders that were processed and the connections that were opened, each with its time. */
  readonly events: string[];
}

/** Takes orders for some minutes, and processes the rest for one more. */
type Service = (urls: readonly string[], seen: ServiceLog, minutes: number) => Promise<void>;

const EVERY_MS = 100;
const PROCESSING_MS = 5;
const REST_MS = 60_000;

/** Numbers orders. An order that was not confirmed is taken again. */
class Orders {
  private readonly again: string[] = [];
  private last = 0;

  take(): string {
    return this.again.shift() ?? `order-${++this.last}`;
  }

  giveBack(order: string): void {
    this.again.push(order);
  }
}

/** Repeats a session until this time, with one node after the other. */
async function repeat(urls: readonly string[], endMs: number, session: (url: string) => Promise<void>) {
  for (let at = 0; Date.now() < endMs; at += 1) {
    await session(urls[at % urls.length]!).catch(() => {});
    await sleep(1_000 + Math.random() * 1_000);
  }
}

function note({ events }: ServiceLog, what: string): void {
  events.push(`${new Date().toISOString()} ${what}`);
}

const serveWithAmqplib: Service = async (urls, seen, minutes) => {
  const orders = new Orders();
  const endMs = Date.now() + minutes * 60_000;
  const open = async (url: string, name: string): Promise<ChannelModel> => {
    const connection = await connect(`${url}?heartbeat=10`, { clientProperties: { connection_name: name } });
    connection.on('error', () => {});
    note(seen, `${name} is connected`);
    return connection;
  };
  const warehouse = async (url: string): Promise<void> => {
    const connection = await open(url, 'warehouse');
    const channel = await connection.createChannel();
    channel.on('error', () => void connection.close());
    await channel.prefetch(10);
    await channel.consume('orders', (message) => {
      setTimeout(() => {
        note(seen, String(message!.properties.messageId));
        channel.ack(message!);
      }, PROCESSING_MS);
    });
    await new Promise((resolve) => connection.once('close', resolve));
  };
  void repeat(urls.toReversed(), endMs + REST_MS, warehouse);
  await repeat(urls, endMs, async (url) => {
    const connection = await open(url, 'shop');
    const channel = await connection.createConfirmChannel();
    while (Date.now() < endMs) {
      const order = orders.take();
      // A closed channel throws, which ends the session.
      channel.sendToQueue('orders', Buffer.from(order), { messageId: order, persistent: true }, (error) => {
        if (error === null) seen.confirmed.add(order);
        else orders.giveBack(order);
      });
      await sleep(EVERY_MS);
    }
    await connection.close();
  });
  await sleep(REST_MS);
};

const serveWithAmqpClient: Service = async (urls, seen, minutes) => {
  const orders = new Orders();
  const endMs = Date.now() + minutes * 60_000;
  const open = async (url: string, name: string): Promise<AMQPBaseClient> => {
    const client = new AMQPClient(`${url}?name=${name}&heartbeat=10`);
    client.logger = undefined;
    const connection = await client.connect();
    note(seen, `${name} is connected`);
    return connection;
  };
  const warehouse = async (url: string): Promise<void> => {
    const channel = await (await open(url, 'warehouse')).channel();
    await channel.prefetch(10);
    const consumer = await channel.basicConsume('orders', { noAck: false }, async (message) => {
      await sleep(PROCESSING_MS);
      note(seen, message.properties.messageId!);
      await message.ack();
    });
    await consumer.wait();
  };
  void repeat(urls.toReversed(), endMs + REST_MS, warehouse);
  await repeat(urls, endMs, async (url) => {
    const connection = await open(url, 'shop');
    const channel = await connection.channel();
    await channel.confirmSelect();
    while (Date.now() < endMs) {
      const order = orders.take();
      try {
        await channel.basicPublish('', 'orders', order, { messageId: order, deliveryMode: 2 });
      } catch (error) {
        orders.giveBack(order);
        throw error;
      }
      seen.confirmed.add(order);
      await sleep(EVERY_MS);
    }
    await connection.close();
  });
  await sleep(REST_MS);
};

const serveWithRabbitmqClient: Service = async (urls, seen, minutes) => {
  const endMs = Date.now() + minutes * 60_000;
  const open = (name: string, nodes: readonly string[]): Connection => {
    const connection = new Connection({
      username: 'guest',
      password: 'guest',
      connectionName: name,
      heartbeat: 10,
      hosts: nodes.map((url) => new URL(url).host),
    });
    connection.on('error', () => {});
    connection.on('connection', () => note(seen, `${name} is connected`));
    return connection;
  };
  const shop = open('shop', urls);
  const warehouse = open('warehouse', urls.toReversed());
  const publisher = shop.createPublisher({ confirm: true, maxAttempts: 1_000 });
  const consumer = warehouse.createConsumer(
    { queue: 'orders', queueOptions: { passive: true }, qos: { prefetchCount: 10 } },
    async ({ messageId }) => {
      await sleep(PROCESSING_MS);
      note(seen, messageId!);
    },
  );
  consumer.on('error', () => {});
  const orders = new Orders();
  const sent: Promise<unknown>[] = [];
  while (Date.now() < endMs) {
    const order = orders.take();
    const message = { routingKey: 'orders', messageId: order, durable: true };
    sent.push(publisher.send(message, order).then(() => seen.confirmed.add(order)));
    await sleep(EVERY_MS);
  }
  await Promise.allSettled(sent);
  await sleep(REST_MS);
  await Promise.all([publisher.close(), consumer.close()]);
  await Promise.all([shop.close(), warehouse.close()]);
};

export const services = {
  amqplib: serveWithAmqplib,
  '@cloudamqp/amqp-client': serveWithAmqpClient,
  'rabbitmq-client': serveWithRabbitmqClient,
} as const;
