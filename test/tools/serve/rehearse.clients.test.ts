/**
 * Promise: a test can rehearse a fault with its own application. The messages that the application missed are the
 * messages that the verdict calls lost.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { connect, type ConfirmChannel } from 'amqplib';
import { expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { type RehearsalCluster, rehearse } from '../../../sim/tools/serve/rehearse.ts';

/** A scenario in which a mirrored queue is lost with its leader, because its mirrors are not synchronised. */
const [scenario] = parse(
  `
name: shop
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1, durable: false }
expect:
  workloads:
    publisher: { confirmed_lost: ">0" }
`,
  { realClients: true },
);

async function open(url: string, name: string): Promise<ConfirmChannel> {
  const connection = await connect(url, { clientProperties: { connection_name: name } });
  connection.on('error', () => {});
  return connection.createConfirmChannel();
}

test('a rehearsed application misses exactly the confirmed messages that the result counts as lost', async () => {
  const confirmed = new Set<string>();
  const got = new Set<string>();
  const run = await rehearse(scenario!, async (cluster) => {
    const publisher = await open(cluster.urls[1]!, 'publisher');
    const consumer = await open(cluster.urls[2]!, 'consumer');
    await consumer.prefetch(5);
    await consumer.consume('orders', (message) => {
      if (message === null) return;
      got.add(message.properties.messageId as string);
      setTimeout(() => consumer.ack(message), 2);
    });
    for (let number = 0; number < 300; number += 1) {
      const messageId = `order-${number}`;
      publisher.sendToQueue('orders', Buffer.from('x'), { messageId }, (error) => {
        if (error === null) confirmed.add(messageId);
      });
    }
    await publisher.waitForConfirms();
    cluster.kill('rabbit1');
    await cluster.at(`${Math.ceil(cluster.nowSeconds + 1)}s`);
  });
  const missed = [...confirmed].filter((id) => !got.has(id));
  expect(confirmed.size).toBe(300);
  expect(missed.length).toBeGreaterThan(0);
  expect(run.result.messages.confirmed_lost).toBe(missed.length);
  expect(run.result.verdict).toBe('passed');
});

interface Orders {
  readonly confirmed: Set<string>;
  readonly got: Set<string>;
}

/**
 * Publishes orders for two minutes, with the next node after each lost connection. Then takes all orders out of the
 * queue.
 */
async function sellAndDeliver(cluster: RehearsalCluster, { confirmed, got }: Orders, persistent: boolean) {
  const url = (node: number): string => `${cluster.urls[node % cluster.urls.length]}?heartbeat=5`;
  for (let node = 0, order = 0; cluster.nowSeconds < 120; node += 1) {
    try {
      const channel = await open(url(node), 'shop');
      channel.on('error', () => {});
      while (cluster.nowSeconds < 120) {
        const messageId = `order-${(order += 1)}`;
        channel.sendToQueue('orders', Buffer.from('x'), { messageId, persistent }, (error) => {
          if (error === null) confirmed.add(messageId);
        });
        await sleep(50);
      }
    } catch {
      await sleep(1_000);
    }
  }
  await cluster.at('3m');
  const warehouse = await open(url(1), 'warehouse');
  await warehouse.consume('orders', (message) => got.add(message!.properties.messageId as string), {
    noAck: true,
  });
  await cluster.at('4m');
}

const mirrored = `cluster_partition_handling: autoheal
policies: [{ name: mirrors, pattern: ^orders$, definition: { ha-mode: all, ha-sync-mode: automatic } }]
`;

test.each([
  {
    fault: 'a killed node',
    version: '4.3',
    persistent: false,
    more: 'chaos: [{ at: 10s, kill: rabbit1 }, { at: 30s, start: rabbit1 }]',
  },
  {
    fault: 'a power loss',
    version: '4.3',
    persistent: true,
    more: 'chaos: [{ at: 10s, power_off: rabbit1 }, { at: 30s, start: rabbit1 }]',
  },
  {
    fault: 'a partition with autoheal',
    version: '3.13',
    persistent: true,
    more: `${mirrored}chaos: [{ at: 10s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 90s }]`,
  },
])('after $fault, the application misses as many messages as the result counts as lost', async (given) => {
  const { version, persistent, more } = given;
  const [shop] = parse(`
name: shop
rabbitmq: "${version}"
nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: orders, type: classic, durable: true, declare_on: rabbit1 }]
${more}
`);
  const orders: Orders = { confirmed: new Set(), got: new Set() };
  const { result } = await rehearse(shop!, (cluster) => sellAndDeliver(cluster, orders, persistent), {
    time: 'virtual',
  });
  const missed = [...orders.confirmed].filter((order) => !orders.got.has(order));
  expect(missed.length).toBeGreaterThan(0);
  expect(result.messages.confirmed_lost).toBe(missed.length);
});

test('an error in the application is the error of rehearse', async () => {
  await expect(
    rehearse(scenario!, () => {
      throw new Error('the shop is closed');
    }),
  ).rejects.toThrow('the shop is closed');
});
