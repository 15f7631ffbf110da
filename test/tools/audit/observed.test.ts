// What a snapshot shows without a simulation.
import { expect, test } from 'vitest';
import { describeRunning } from '../../../sim/tools/rules/cluster/from-snapshot.ts';
import { applyRules } from '../../../sim/tools/rules/registry.ts';
import { readSnapshot } from '../../../sim/tools/readers/management/snapshot-folder.ts';
import type { ManagementSnapshot } from '../../../sim/tools/readers/management/snapshot.ts';
import { deriveScenario } from '../../../sim/tools/readers/management/derive-scenario.ts';
import type { DataMap } from '../../../sim/scenario/text/document.ts';
import {
  type SnapshotClient,
  exchange,
  node,
  NODES,
  type SnapshotParts,
  queue,
  snapshotFolder,
  buildSnapshot,
  stats,
} from '../readers/management/snapshots.ts';

const listFindings = (snapshot: ManagementSnapshot) =>
  applyRules(describeRunning('test', 'snapshot', deriveScenario(snapshot), null)).risks.filter(
    ({ isHappening, hazard }) => isHappening && hazard === null,
  );

const worker: SnapshotClient = { name: 'worker', consumes: 'orders' };
const shop: SnapshotClient = { name: 'shop', publishes: 5 };
const sound = (parts: Partial<SnapshotParts> = {}): ManagementSnapshot =>
  buildSnapshot({ queues: [queue('orders', 5)], clients: [shop, worker], ...parts });
const varyQueue = (fields: DataMap, parts: Partial<SnapshotParts> = {}) =>
  sound({ queues: [queue('orders', 5, fields)], ...parts });
const varyNode = (fields: DataMap) =>
  sound({ nodes: NODES.map((name, index) => node(name, index === 2 ? fields : {})) });
const varyWorker = (fields: Partial<SnapshotClient>) => sound({ clients: [shop, { ...worker, ...fields }] });
const churn = (...counters: readonly string[]) =>
  sound({
    overview: { churn_rates: Object.fromEntries(counters.map((name) => [`${name}_details`, { rate: 3 }])) },
  });
const deadLetters = { arguments: { 'x-dead-letter-exchange': 'dlx' } };

test.each<[string, ManagementSnapshot]>([
  ['a sound cluster', sound()],
  ['an application that is starting', churn('connection_created', 'channel_created', 'queue_created')],
  [
    'a delay queue',
    varyQueue({
      consumers: 0,
      messages: 900,
      arguments: { 'x-message-ttl': 9e4, 'x-dead-letter-exchange': '' },
    }),
  ],
  [
    'a stream that keeps its messages',
    varyQueue({ type: 'stream', messages: 1e6, ...stats({ publish: 5 }) }),
  ],
  [
    'a consumer that is busy with its first message',
    varyWorker({ channel: { messages_unacknowledged: 1, message_stats: { deliver_get: 1 } } }),
  ],
  [
    'an experimental feature flag that is off',
    { ...sound(), 'feature-flags': [{ name: 'x', state: 'disabled', stability: 'experimental' }] },
  ],
])('%s has no finding', (_title, snapshot) => expect(listFindings(snapshot)).toEqual([]));

test.each<[string, ManagementSnapshot]>([
  ['node_down replicas_offline', varyNode({ running: false })],
  ['network_partition', varyNode({ partitions: [NODES[0]!] })],
  ['memory_alarm', varyNode({ mem_alarm: true, mem_used: 5e9 })],
  ['disk_alarm', varyNode({ disk_free_alarm: true, disk_free: 1e9 })],
  ['memory_near_limit', varyNode({ mem_used: 3.5e9 })],
  ['disk_near_limit', varyNode({ disk_free: 4.4e9 })],
  ['file_descriptors_near_limit', varyNode({ fd_used: 950, fd_total: 1_024 })],
  ['node_in_maintenance', varyNode({ being_drained: true })],
  ['vhost_down', { ...sound(), vhosts: [{ name: '/', cluster_state: { 'rabbit@mq2': 'stopped' } }] }],
  ['even_node_count', sound({ nodes: [...NODES, 'rabbit@mq4'].map((name) => node(name)) })],
  [
    'mixed_versions',
    sound({ nodes: NODES.map((name, index) => node(name, { rabbitmq_version: `4.3.${index}` })) }),
  ],
  [
    'disabled_feature_flags',
    { ...sound(), 'feature-flags': [{ name: 'rabbitmq_4.3.0', state: 'disabled' }] },
  ],
  ['deprecated_features', { ...sound(), 'deprecated-features/used': [{ name: 'global_qos' }] }],
  ['queue_down', varyQueue({ online: [NODES[0]!] })],
  ['queue_full', varyQueue({ messages: 40, effective_policy_definition: { 'max-length': 40 } })],
  ['missing_dead_letter_exchange', varyQueue(deadLetters)],
  ['unbound_dead_letter_exchange', varyQueue(deadLetters, { exchanges: [exchange('dlx', 'fanout', 0)] })],
  ['high_redelivery_rate', varyQueue(stats({ publish: 5, ack: 5, deliver_get: 9, redeliver: 4 }))],
  [
    'unused_policy',
    sound({ policies: [{ name: 'p', vhost: '/', pattern: '^oders', definition: { 'max-length': 9 } }] }),
  ],
  [
    'consumer_never_acknowledges',
    varyWorker({ channel: { messages_unacknowledged: 10, message_stats: { deliver_get: 10 } } }),
  ],
  ['polling', sound({ clients: [shop, worker, { name: 'cron', channel: stats({ get_empty: 4 }) }] })],
  ['many_channels', varyWorker({ connection: { channels: 300 } })],
  ['channel_churn', churn('channel_created', 'channel_closed')],
  ['queue_churn', churn('queue_created', 'queue_deleted')],
  ['unroutable_dropped', sound({ overview: stats({ drop_unroutable: 2 }) })],
])('%s', (kinds, snapshot) => {
  expect(
    listFindings(snapshot)
      .map(({ kind }) => kind)
      .join(' '),
  ).toBe(kinds);
});

test('the planted mistakes of two real clusters are named', () => {
  const listTitles = (name: 'shop' | 'parcels') =>
    listFindings(readSnapshot(snapshotFolder(name))).flatMap(({ severity, title }) =>
      severity === 'info' ? [] : [title],
    );
  expect(listTitles('shop')).toEqual([
    'Node rabbit1 leads 8 of 8 non-exclusive queues',
    'Queue "clicks" has no consumer and keeps receiving messages',
    'Consumer "stock-keeper" cannot keep up with queue "stock"',
    'Client "storefront" waits for replies in exclusive queues',
  ]);
  expect(listTitles('parcels')).toEqual([
    'Queue "scans.export" has no consumer and keeps receiving messages',
    'Connections are opened and closed at 2/s',
    'Messages for queue "returns" appear to be published without confirms',
  ]);
});

test('one finding names all queues of a kind', () => {
  const names = ['a', 'b', 'c', 'd', 'e'];
  const queues = names.map((name, index) => queue(name, 1, { ...deadLetters, node: NODES[index % 3]! }));
  expect(listFindings(buildSnapshot({ queues }))).toMatchObject([
    { title: '5 queues send dead letters to an exchange that does not exist', queues: names, vhost: '/' },
  ]);
});
