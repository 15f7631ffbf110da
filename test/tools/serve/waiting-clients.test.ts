// A client that seems to hang is told what it is waiting for.

import { connect } from 'amqplib';
import { expect, test } from 'vitest';
import { rehearse, type RehearsalCluster } from '../../../sim/tools/serve/rehearse.ts';
import { loadText } from '../../simulation.ts';

const TEXT = 'name: waiting\nnodes: [rabbit1, rabbit2]\nqueues: [{ name: orders, declare_on: rabbit2 }]\n';

/** Runs an application into its time limit. Returns the lines of the error that describe waiting clients. */
async function listWaits(
  application: (cluster: RehearsalCluster) => Promise<unknown>,
): Promise<readonly string[]> {
  const [scenario] = loadText('waiting.yaml', TEXT, { realClients: true });
  const run = rehearse(scenario!, async (cluster) => void (await application(cluster)), {
    time: 'virtual',
    timeLimit: '20s',
  });
  const message = await run.then(
    () => 'the application ended',
    (error: Error) => error.message,
  );
  expect(message).toContain('still running');
  return message.split('\n').slice(1);
}

async function openChannel({ url }: RehearsalCluster) {
  const connection = await connect(url, { clientProperties: { connection_name: 'shop' } });
  connection.on('error', () => {});
  return connection.createConfirmChannel();
}

test('a request names its queue, and the process that does not answer', async () => {
  const waits = await listWaits(async (cluster) => {
    const channel = await openChannel(cluster);
    cluster.freeze('rabbit2');
    await channel.get('orders');
  });
  expect(waits).toEqual([expect.stringMatching(/"shop" .* 19 s .* basic\.get .*"orders".* on rabbit2/)]);
});

test('a publish waits for its confirm from a frozen node', async () => {
  const waits = await listWaits(async (cluster) => {
    const channel = await openChannel(cluster);
    cluster.freeze('rabbit1');
    channel.sendToQueue('orders', Buffer.from('order'));
    await channel.waitForConfirms();
  });
  expect(waits).toEqual([expect.stringMatching(/rabbit1 to confirm .* frozen/)]);
});

test('an idle client is not waiting', async () => {
  const waits = await listWaits(async (cluster) => {
    const channel = await openChannel(cluster);
    channel.sendToQueue('orders', Buffer.from('order'));
    await cluster.at('1h');
  });
  expect(waits).toEqual([]);
});
