/** Promise: real AMQP clients can use the simulated cluster, and the verdict tells the fate of their messages. */
import { connect } from 'amqplib';
import { expect, test } from 'vitest';
import { serve } from './live-cluster.ts';

const shop = { clientProperties: { connection_name: 'shop' } };

test('messages of a real client are delivered, and counted under its connection name', async () => {
  const { urls, end } = await serve();
  const connection = await connect(urls[0]!, shop);
  const channel = await connection.createConfirmChannel();
  const { queue } = await channel.assertQueue('orders', { arguments: { 'x-queue-type': 'quorum' } });
  for (let number = 0; number < 20; number += 1) channel.sendToQueue(queue, Buffer.from(`order ${number}`));
  await channel.waitForConfirms();
  const got: string[] = [];
  await new Promise<void>((resolve) => {
    void channel.consume(queue, (message) => {
      if (message === null) return;
      got.push(message.content.toString());
      channel.ack(message);
      if (got.length === 20) resolve();
    });
  });
  expect(got).toEqual(Array.from({ length: 20 }, (_, number) => `order ${number}`));
  await connection.close();
  const { result } = await end();
  expect(result.by_workload['shop']).toMatchObject({ published: 20, confirmed: 20, delivered_unique: 20 });
  expect(result.messages.confirmed_lost).toBe(0);
});

test('a killed node closes the connections of real clients, and refuses new ones', async () => {
  const { cluster, urls, end, again } = await serve();
  const connection = await connect(urls[0]!, shop);
  const closed = new Promise((resolve) => {
    connection.once('error', resolve).once('close', resolve);
  });
  cluster.step({ kill: 'rabbit1' });
  await closed;
  await expect(connect(urls[0]!)).rejects.toThrow('ECONNREFUSED');
  const other = await connect(urls[1]!);
  await other.close();
  const { story: keyEvents, result } = await end();
  expect(keyEvents.map(({ sentence }) => sentence).join('\n')).toContain('rabbit1');
  expect(again().result).toEqual(result);
});
