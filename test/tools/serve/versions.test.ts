// A client and the HTTP API see the version of the node to which they are connected, also after an upgrade.
import { connect } from 'amqplib';
import { expect, onTestFinished, test } from 'vitest';
import { LiveWatch } from '../../../sim/tools/serve/live/live-watch.ts';
import { openManagement } from '../../../sim/tools/serve/management/management-ports.ts';
import type { LiveCluster } from '../../../sim/tools/serve/live-cluster.ts';
import { serve } from './live-cluster.ts';

const MIXED = `
name: cluster
rabbitmq: "4.1"
nodes: [rabbit1, { name: rabbit2, rabbitmq: "4.2" }]
`;

const SPEED = 20;

async function versionForClient(url: string): Promise<unknown> {
  const connection = await connect(url);
  const { version } = connection.connection.serverProperties;
  await connection.close();
  return version;
}

/** Waits until clients can connect to the node in this version. */
async function upgraded(cluster: LiveCluster, node: string, version: string): Promise<void> {
  await new Promise<void>((resolve) => {
    const stop = cluster.onTurn(() => {
      if (cluster.broker.node(node).release !== version || cluster.broker.node(node).portState !== 'open')
        return;
      stop();
      resolve();
    });
  });
}

test('each node of a mixed cluster reports its own version, and its new version after an upgrade', async () => {
  const { cluster, urls } = await serve('', SPEED, MIXED);
  const api = (await openManagement(cluster, '127.0.0.1', 0))!;
  onTestFinished(() => {
    api.close();
  });
  const headers = { Authorization: `Basic ${btoa('guest:guest')}` };
  const seen = async (node: 0 | 1): Promise<readonly unknown[]> => {
    const answer = async (path: string): Promise<{ readonly rabbitmq_version: string }> =>
      (await fetch(`http://127.0.0.1:${api.ports[node]!.port}/api/${path}`, { headers })).json() as never;
    const overview = await answer('overview');
    const definitions = await answer('definitions');
    return [await versionForClient(urls[node]!), overview.rabbitmq_version, definitions.rabbitmq_version];
  };
  expect(await seen(0)).toEqual(['4.1.8', '4.1.8', '4.1.8']);
  expect(await seen(1)).toEqual(['4.2.9', '4.2.9', '4.2.9']);
  const page = new LiveWatch(cluster);
  expect(page.now().version).toBe('4.1.8 and 4.2.9');

  const isUpgraded = upgraded(cluster, 'rabbit1', '4.2.9');
  cluster.step({ upgrade: 'rabbit1', to: '4.2' });
  await isUpgraded;
  expect(await seen(0)).toEqual(['4.2.9', '4.2.9', '4.2.9']);
  expect(page.now()).toMatchObject({ version: '4.2.9', nodes: [{ version: '4.2.9' }, { version: '4.2.9' }] });
});

test('a fault of type upgrade changes the version of a running cluster', async () => {
  const { cluster, urls } = await serve('', SPEED, 'name: one\nrabbitmq: "3.13"\nnodes: [rabbit1]\n');
  const isUpgraded = upgraded(cluster, 'rabbit1', '4.2.9');
  cluster.step({ rabbitmqctl: 'enable_feature_flag all', on: 'rabbit1' });
  cluster.step({ upgrade: 'rabbit1', to: '4.2' });
  await isUpgraded;
  expect(await versionForClient(urls[0]!)).toBe('4.2.9');
});

test.each([
  ['3.12', [404, 404, 404, 200], undefined],
  ['3.13', [200, 200, 404, 200], ['classic_queue_mirroring']],
  ['4.1', [200, 200, 404, 404], ['transient_nonexcl_queues']],
  ['4.2', [200, 200, 200, 404], ['transient_nonexcl_queues']],
])('the HTTP API of RabbitMQ %s has the routes of that release', async (version, statuses, deprecated) => {
  const mirrors =
    version < '4' ? 'policies: [{ name: ha, pattern: none, definition: { ha-mode: all } }]' : '';
  const queues = 'queues: [{ name: drafts, durable: false }, { name: letters }]';
  const { cluster } = await serve(
    '',
    SPEED,
    `name: one\nrabbitmq: "${version}"\nnodes: [rabbit1]\n${queues}\n${mirrors}`,
  );
  const api = (await openManagement(cluster, '127.0.0.1', 0))!;
  onTestFinished(() => {
    api.close();
  });
  const headers = { Authorization: `Basic ${btoa('guest:guest')}` };
  const ask = (path: string) => fetch(`http://127.0.0.1:${api.ports[0]!.port}/api/${path}`, { headers });
  const listNames = async (path: string) =>
    ((await (await ask(path)).json()) as { name: string }[]).map(({ name }) => name);
  const paths = [
    'queues/detailed',
    'deprecated-features/used',
    'health/checks/reached-target-cluster-size',
    'health/checks/node-is-mirror-sync-critical',
  ];
  expect(await Promise.all(paths.map(async (path) => (await ask(path)).status))).toEqual(statuses);
  expect(await listNames('queues?sort_reverse=true')).toEqual(['letters', 'drafts']);
  expect(deprecated && (await listNames('deprecated-features/used'))).toEqual(deprecated);
});
