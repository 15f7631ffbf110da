/** Promise: what clients of RabbitMQ use beside plain queues works, and clients can be named in the scenario. */
import { once } from 'node:events';
import { type ChannelModel, connect, type ConsumeMessage } from 'amqplib';
import { expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { rehearse } from '../../../sim/tools/serve/rehearse.ts';
import { serve } from './live-cluster.ts';

test('a client can read a stream from its beginning and from an offset', async () => {
  const { urls } = await serve();
  const connection = await connect(urls[1]!);
  const channel = await connection.createConfirmChannel();
  await channel.assertQueue('log', { arguments: { 'x-queue-type': 'stream' } });
  for (let number = 0; number < 10; number += 1) channel.sendToQueue('log', Buffer.from(String(number)));
  await channel.waitForConfirms();
  await channel.prefetch(20);
  const read = (offset: number | string): Promise<readonly string[]> =>
    new Promise((resolve) => {
      const bodies: string[] = [];
      const take = (message: ConsumeMessage | null): void => {
        bodies.push(message!.content.toString());
        channel.ack(message!);
        if (bodies.at(-1) === '9') resolve(bodies);
      };
      void channel.consume('log', take, { arguments: { 'x-stream-offset': offset } });
    });
  expect(await read('first')).toHaveLength(10);
  expect(await read(7)).toEqual(['7', '8', '9']);
  await connection.close();
});

test('an alarm blocks a publishing client until the alarm is over', async () => {
  const { cluster, urls } = await serve();
  const connection = await connect(urls[0]!);
  const channel = await connection.createChannel();
  const { queue } = await channel.assertQueue('');
  const unblocked = once(connection, 'unblocked').then(() => events.push('unblocked'));
  cluster.step({ fill_memory: 'rabbit2', for: '4s' });
  const events: string[] = [];
  connection.once('blocked', () => events.push('blocked'));
  // The alarm takes a moment, and the broker blocks a connection when the connection publishes.
  while (events.length === 0) {
    channel.sendToQueue(queue, Buffer.from('x'));
    await new Promise((resolve) => setImmediate(resolve));
  }
  const body = Buffer.alloc(1_000_000);
  while (channel.sendToQueue(queue, body));
  const drained = once(channel, 'drain').then(() => events.push('drained'));
  await Promise.all([unblocked, drained]);
  expect(events).toEqual(['blocked', 'unblocked', 'drained']);
  await connection.close();
});

test('a client can declare a delayed exchange, and delay a message', async () => {
  const { urls, end } = await serve('', 1, 'name: cluster\nrabbitmq: "4.2"\nnodes: [rabbit1]\n');
  const connection = await connect(urls[0]!);
  const channel = await connection.createConfirmChannel();
  await channel.assertExchange('later', 'x-delayed-message', { arguments: { 'x-delayed-type': 'fanout' } });
  await channel.assertQueue('jobs');
  await channel.bindQueue('jobs', 'later', '');
  for (const delayMs of [3_600_000, 300])
    channel.publish('later', '', Buffer.from('x'), { headers: { 'x-delay': delayMs } });
  await channel.waitForConfirms();
  const first = await new Promise<ConsumeMessage | null>((resolve) => void channel.consume('jobs', resolve));
  expect(first!.properties.headers).toEqual({ 'x-delay': -300 });
  channel.ack(first!);
  await channel.close();
  await connection.close();
  const { work } = (await end()).result;
  expect(work).toMatchObject({ processed_once: 1, gone: 0, groups: [{ reason: 'not_due', jobs: 1 }] });
});

test('an exchange of an unknown type closes its channel with 406, and the connection stays open', async () => {
  const { urls } = await serve();
  const connection = await connect(urls[0]!);
  const channel = await connection.createChannel();
  channel.on('error', () => {});
  await expect(channel.assertExchange('odd', 'odd')).rejects.toThrow(
    '406 (PRECONDITION-FAILED) with message "PRECONDITION_FAILED - unknown exchange type \'odd\'"',
  );
  await connection.createChannel();
  await connection.close();
});

test('an empty password is refused', async () => {
  const { urls } = await serve('users: [{ name: clerk }]\n');
  const as = (password: string): string => urls[0]!.replace('guest:guest', `clerk:${password}`);
  await expect(connect(as(''))).rejects.toThrow('ACCESS_REFUSED');
});

const [scenario] = parse(
  `
name: watched
rabbitmq: '3.13'
nodes: [rabbit1, rabbit2]
chaos:
  - { after: { event: connection_opened, workload: shop }, kill: rabbit2 }
expect:
  at:
    - { time: before_drain, nodes: { rabbit2: down }, clients: { shop: connected, office: disconnected } }
  timeline:
    - { event: connection_lost, workload: office, node: rabbit2 }
`,
  { realClients: true },
);

test('faults and expectations in a scenario can name real clients', async () => {
  const open = (url: string, name: string) => connect(url, { clientProperties: { connection_name: name } });
  const { judgement, result } = await rehearse(scenario!, async ({ urls }) => {
    const office = await open(urls[1]!, 'office');
    const lost = new Promise((resolve) => office.on('error', () => {}).once('close', resolve));
    const shop = await open(urls[0]!, 'shop');
    shop.on('error', () => {});
    await lost;
  });
  expect(result.failures).toEqual([]);
  // Four checks are written, and the fifth is that no other damage was done.
  expect(judgement.checked).toHaveLength(5);
});

test('policies apply to queues of real clients, and a fault that waits for a missing client is reported', async () => {
  const { urls, end } = await serve(`
policies:
  - { name: short, pattern: ^orders, definition: { max-length: 5 } }
  - { name: typo, pattern: ^odrers, definition: { max-length: 5 } }
chaos:
  - { after: { event: connection_opened, workload: shop }, kill: rabbit1 }
`);
  const connection = await connect(urls[0]!, { clientProperties: { connection_name: 'office' } });
  await (await connection.createChannel()).assertQueue('orders');
  await connection.close();
  const { failures, notes } = (await end()).result;
  expect(failures).toHaveLength(1);
  expect(notes.map(({ sentence }) => sentence).toSorted()).toEqual([
    'A step never ran (kill rabbit1): it waits for connection_opened shop (only office connected), which did not occur.',
    'Policy "typo" has no effect: its pattern ^odrers matches nothing.',
  ]);
});

test('a fault can name the node of a client, also before the client has connected', async () => {
  const { urls, cluster, end } = await serve(`
chaos:
  - { at: 100ms, kill: node of shop }
  - { after: { event: connection_lost, workload: shop, plus: 100ms }, start: node of shop }
`);
  const shop = { clientProperties: { connection_name: 'shop' } };
  // The node may be gone before the client knows that it is connected.
  await connect(urls[1]!, shop).then(closed, () => {});
  const again = await connect(urls[2]!, shop);
  await until(() => cluster.broker.observe().nodes['rabbit2']!.state === 'running');
  const lost = closed(again);
  cluster.step({ kill: 'node of shop' });
  await lost;
  const { result } = await end();
  expect(result.failures).toEqual([]);
  const steps = result.timeline.filter(({ event }) => event === 'node_killed' || event === 'node_started');
  expect(steps.map(({ event, node }) => `${event} ${String(node)}`)).toEqual([
    'node_killed rabbit2',
    'node_started rabbit2',
    'node_killed rabbit3',
  ]);
});

/** Resolves at the end of a connection, also if the end is an error. */
function closed(connection: ChannelModel): Promise<void> {
  return new Promise((resolve) => {
    connection.on('error', () => {});
    connection.once('close', () => resolve());
  });
}

/** Repeats the check after each turn of the cluster, until it holds. */
async function until(holds: () => boolean): Promise<void> {
  while (!holds()) await new Promise((resolve) => setImmediate(resolve));
}
