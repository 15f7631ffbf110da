/** Promise: an audit reads a real broker as a monitoring user, and finds the mistakes of its real clients. */
import { connect } from 'amqplib';
import { expect, onTestFinished, test } from 'vitest';
import { audit } from '../../../sim/tools/audit/audit.ts';
import { readSources } from '../../../sim/tools/readers/sources.ts';
import { freePort, skipped, startBroker } from '../../real-broker.ts';

const permission = (user: string, pattern: string) => ({
  user,
  vhost: '/',
  configure: pattern,
  write: pattern,
  read: pattern,
});
const queue = (name: string, vhost: string, args: object) => ({
  name,
  vhost,
  durable: true,
  auto_delete: false,
  arguments: args,
});

const definitions = {
  vhosts: [{ name: '/' }, { name: 'private' }],
  users: [
    { name: 'monitor', password: 'only-reads', tags: 'monitoring' },
    { name: 'app', password: 'app', tags: '' },
  ],
  permissions: [permission('monitor', '^$'), permission('app', '.*')],
  queues: [
    queue('orders', '/', { 'x-queue-type': 'quorum' }),
    queue('clicks', '/', { 'x-dead-letter-exchange': 'nowhere' }),
    queue('salaries', 'private', {}),
  ],
};

test.skipIf(skipped !== '')(`an audit finds the mistakes on a real broker${skipped}`, async () => {
  const [amqpPort, httpPort] = [await freePort(), await freePort()];
  await startBroker({ amqpPort, httpPort, definitions });
  const clients = await Promise.all(
    ['shop', 'tracker', 'mailer'].map((name) =>
      connect(`amqp://app:app@127.0.0.1:${amqpPort}?heartbeat=30`, {
        clientProperties: { connection_name: name },
      }),
    ),
  );
  const shop = await clients[0]!.createChannel();
  const tracker = await clients[1]!.createConfirmChannel();
  await (await clients[2]!.createChannel()).consume('orders', () => {}, { noAck: true });
  const load = setInterval(() => {
    shop.sendToQueue('orders', Buffer.alloc(2_000), { persistent: true });
    for (let nth = 0; nth < 3; nth++) tracker.sendToQueue('clicks', Buffer.alloc(100));
  }, 100);
  onTestFinished(async () => {
    clearInterval(load);
    await Promise.all(clients.map((client) => client.close()));
  });

  const url = `http://127.0.0.1:${httpPort}`;
  const login = { user: 'monitor', password: 'only-reads' };
  const targets = async () => {
    const [cluster] = (await readSources([url], login)).clusters;
    const groups = cluster?.source === 'live' ? cluster.derived.facts.clients : [];
    return Object.fromEntries(groups.map(({ name, publishing }) => [name, publishing?.queues]));
  };
  // The broker reports a rate once it has two samples, which it takes 5 s apart.
  await expect
    .poll(targets, { interval: 1_000, timeout: 60_000 })
    .toMatchObject({ shop: ['orders'], tracker: ['clicks'] });

  const { findings, skipped: gaps, passed } = await audit({ sources: url, ...login });
  const kindsFor = (name: string) =>
    findings.filter((each) => [...each.queues, ...each.clients].includes(name)).map(({ kind }) => kind);
  expect(kindsFor('shop')).toContain('no_confirms');
  expect(kindsFor('mailer')).toContain('auto_ack');
  expect(kindsFor('clicks')).toEqual(
    expect.arrayContaining(['transient_messages', 'queue_without_consumer', 'missing_dead_letter_exchange']),
  );
  expect(gaps.find(({ kind }) => kind === 'hidden_vhosts')?.message).toContain('"private"');
  expect(passed).toBe(false);

  await expect(readSources([url], { ...login, password: 'wrong' })).rejects.toThrow('authentication failed');
  await expect(readSources([url], { user: 'app', password: 'app' })).rejects.toThrow(
    'may not use the management API',
  );
  await expect(readSources([`http://127.0.0.1:${amqpPort}`], login)).rejects.toThrow('speaks AMQP');
});
