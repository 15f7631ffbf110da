// The scenario derived from a cluster has its real replicas, backlogs and clients, and says what it could not see.
import { describe, expect, test } from 'vitest';
import { parse } from '../../../../sim/inputs/load.ts';
import { readSnapshot } from '../../../../sim/tools/readers/management/snapshot-folder.ts';
import {
  computeAverageRate,
  type ManagementSnapshot,
} from '../../../../sim/tools/readers/management/snapshot.ts';
import type { DerivedScenario } from '../../../../sim/tools/readers/management/derived-data.ts';
import { formatScenarioData } from '../../../../sim/tools/readers/management/format-scenario-data.ts';
import { deriveScenario } from '../../../../sim/tools/readers/management/derive-scenario.ts';
import { simulate } from '../../../simulation.ts';
import {
  binding,
  exchange,
  node,
  NODES,
  type SnapshotParts,
  queue,
  snapshotFolder,
  buildSnapshot,
  stats,
} from './snapshots.ts';

const shopSnapshot = readSnapshot(snapshotFolder('shop'));
const shop = deriveScenario(shopSnapshot);
const parcels = deriveScenario(readSnapshot(snapshotFolder('parcels')));
const deriveWith = (parts: SnapshotParts): DerivedScenario => deriveScenario(buildSnapshot(parts));

function listTargets({ facts }: DerivedScenario) {
  const publishers = facts.clients.filter(({ publishing }) => publishing?.queues.length);
  return Object.fromEntries(publishers.map(({ name, publishing }) => [name, publishing!.queues]));
}

const findRow = (rows: DerivedScenario['data']['queues'], name: string) =>
  rows.find((row) => row['name'] === name);
const run = ({ data }: DerivedScenario, more = {}) =>
  simulate(parse(formatScenarioData({ ...data, ...more }))[0]!).result;

describe('real clusters', () => {
  test('every publisher is matched with its real queues', () => {
    expect(listTargets(shop)).toEqual({
      'cart-api': ['ha.carts'],
      checkout: ['mails', 'orders.new'],
      'inventory-feed': ['stock'],
      'payment-gateway': ['payments'],
      storefront: ['prices'],
      tracker: ['clicks'],
    });
    expect(listTargets(parcels)).toEqual({
      booking: ['customs', 'parcels.booked'],
      dispatcher: ['billing'],
      'label-maker': ['labels'],
      notifier: ['sms'],
      planner: ['routes'],
      scanner: ['scans.export', 'scans.live'],
    });
  });

  test('clients keep their library, confirms, acknowledgements and heartbeat', () => {
    const rows = [...shop.data.workloads, ...parcels.data.workloads];
    expect(findRow(rows, 'scanner')).toMatchObject({
      count: 2,
      publish: { client: 'pika', confirms: false, heartbeat: '0s', rate: '6.5/s', body: '180B' },
    });
    expect(findRow(rows, 'mailer')).toMatchObject({ consume: { client: 'bunny', ack: 'auto' } });
    // Its real processing time was 80 ms.
    expect(findRow(rows, 'stock-keeper')).toMatchObject({
      consume: { client: 'java', prefetch: 0, processing_time: '81ms' },
    });
    expect(findRow(rows, 'pricing')).toMatchObject({ rpc: { role: 'server', queue: 'prices' } });
    expect(findRow(rows, 'dispatcher')).toMatchObject({ service: { publish: { routing_key: 'billing' } } });
  });

  test('a publisher that connects for each message is found from the totals', () => {
    expect(parcels.facts.unseenPublishing).toEqual([
      { vhost: 'logistics', queues: ['returns'], rate: 2, confirms: false },
    ]);
  });

  test('quorum queues have their current members, the leader first', () => {
    expect(findRow(parcels.data.queues, 'routes')).toMatchObject({ members: ['rabbit3', 'rabbit2'] });
    expect(findRow(parcels.data.queues, 'customs')).toMatchObject({ members: ['rabbit2'] });
  });

  test('killing the leader loses the unsynchronised backlog, as it did on the real cluster', () => {
    const chaos = [
      { at: '2s', kill: 'rabbit1' },
      { at: '30s', start: 'rabbit1' },
    ];
    const { by_queue: queues } = run(shop, { chaos });
    expect(queues['archive.invoices']?.confirmed_lost).toBe(500);
    expect(queues['clicks']?.confirmed_lost).toBeGreaterThanOrEqual(640);
    expect(queues['payments']?.confirmed_lost).toBe(0);
  });

  test('the text and the data describe the same scenario', () => {
    const serialiseTopology = (text: string) =>
      JSON.stringify(parse(text)[0], (key, value: unknown) =>
        key === 'line' || key === 'source' ? undefined : value,
      );
    expect(serialiseTopology(formatScenarioData(parcels.data))).toBe(serialiseTopology(parcels.text));
  });

  test('settings come from the files only where the API does not show them', () => {
    const { data, facts } = deriveScenario(shopSnapshot, [
      { key: 'cluster_partition_handling', value: 'pause_minority' },
      { key: 'net_ticktime', value: '5' },
      { key: 'disk_free_limit.relative', value: '2.0' },
      { key: 'channel_max', value: '64' },
    ]);
    expect(data).toMatchObject({
      cluster_partition_handling: 'pause_minority',
      net_ticktime: '60s',
      config: { channel_max: 64 },
    });
    expect(data['config']).not.toHaveProperty(['disk_free_limit.relative']);
    expect([facts.partitionHandling, shop.facts.partitionHandling]).toEqual(['pause_minority', null]);
  });
});

describe('publishers and their queues', () => {
  const holding = (bodyBytes: number) => ({ messages: 1, message_bytes: bodyBytes });

  test('equal rates are told apart by message size, and then by name', () => {
    const derived = deriveWith({
      queues: [
        queue('a', 10, holding(4_000)),
        queue('b', 10, holding(200)),
        queue('invoices', 7),
        queue('mails', 7),
      ],
      clients: [
        { name: 'small', publishes: 10, bodyBytes: 200 },
        { name: 'large', publishes: 10, bodyBytes: 4_000 },
        { name: 'z-invoicer', publishes: 7 },
        { name: 'mailer', publishes: 7 },
      ],
    });
    expect(listTargets(derived)).toEqual({
      small: ['b'],
      large: ['a'],
      'z-invoicer': ['invoices'],
      mailer: ['mails'],
    });
    expect(derived.facts.clients.some(({ publishing }) => publishing?.queuesAreFact)).toBe(false);
  });

  test('two publishers can share a queue, and one can feed two at different rates', () => {
    const derived = deriveWith({
      queues: [
        queue('shared', 30, holding(300)),
        queue('x', 12, holding(5_000)),
        queue('y', 4, holding(5_000)),
      ],
      clients: [
        { name: 'first', publishes: 21, bodyBytes: 300 },
        { name: 'second', publishes: 9, bodyBytes: 300 },
        { name: 'both', publishes: 16, bodyBytes: 5_000 },
      ],
    });
    expect(listTargets(derived)).toEqual({ first: ['shared'], second: ['shared'], both: ['x', 'y'] });
    expect(findRow(derived.data.workloads, 'both')).toMatchObject({
      publish: { routing_key: ['y', 'x', 'x', 'x'] },
    });
  });

  test('detailed rates turn a guess into a fact', () => {
    const snapshot = buildSnapshot({
      queues: [queue('a', 5), queue('b', 5)],
      exchanges: [exchange('to-a', 'fanout', 5), exchange('to-b', 'fanout', 5)],
      bindings: [binding('to-a', '', 'a'), binding('to-b', '', 'b')],
      clients: [
        { name: 'one', publishes: 5 },
        { name: 'two', publishes: 5 },
      ],
    });
    const from = (index: number) => [{ channel_details: { name: `10.0.0.9:${index} -> 10.0.0.1:5672 (1)` } }];
    const derived = deriveScenario({
      ...snapshot,
      'detailed/exchanges': [
        { name: 'to-a', incoming: from(1) },
        { name: 'to-b', incoming: from(0) },
      ],
    });
    expect(listTargets(derived)).toEqual({ one: ['b'], two: ['a'] });
    expect(derived.facts.clients.every(({ publishing }) => publishing?.queuesAreFact)).toBe(true);
  });

  test('every kind of routing delivers the real rates in a run of the twin', () => {
    const odd = { vhost: 'team: "b" #1' };
    const rates = { pdf: 1, signed: 0, nested: 2, leftovers: 3, shard1: 2, shard2: 2, log: 5, delayed: 6 };
    const derived = deriveWith({
      queues: [
        ...Object.entries(rates).map(([name, rate]) =>
          queue(name, rate, name === 'log' ? { type: 'stream' } : {}),
        ),
        queue('yes', 8, odd),
      ],
      exchanges: [
        exchange('documents', 'headers', 1),
        exchange('outer', 'fanout', 2),
        exchange('inner', 'topic', 0),
        exchange('strict', 'direct', 3, { arguments: { 'alternate-exchange': 'rest' } }),
        exchange('rest', 'fanout', 0),
        exchange('hashed', 'x-consistent-hash', 4),
        exchange('later', 'x-delayed-message', 6),
      ],
      bindings: [
        binding('documents', '', 'pdf', { arguments: { 'x-match': 'all', format: 'pdf' } }),
        binding('documents', '', 'signed', { arguments: { 'x-match': 'all', format: 'pdf', signed: true } }),
        binding('outer', '', 'inner', { destination_type: 'exchange' }),
        binding('inner', 'a.*.#', 'nested'),
        binding('rest', '', 'leftovers'),
        binding('hashed', '1', 'shard1'),
        binding('hashed', '1', 'shard2'),
        binding('later', '', 'delayed'),
      ],
      clients: [
        ...[1, 2, 3, 4, 5, 6].map((rate) => ({ name: `sender-${'abcdef'[rate - 1]}`, publishes: rate })),
        { name: '- [odd]: name', publishes: 8, ...odd },
      ],
    });
    const { by_workload: workloads, messages } = run(derived);
    expect(Object.keys(workloads)).toContain('- [odd]: name');
    expect(listTargets(derived)).toMatchObject({
      'sender-b': ['nested'],
      'sender-c': ['leftovers'],
      'sender-d': ['shard1', 'shard2'],
    });
    // Each of the seven publishers misses its first turn while it connects.
    expect(messages).toMatchObject({ published: 60 * 29 - 7, unroutable: 0 });
    expect(derived.skipped.map(({ kind }) => kind)).toEqual(['unmodelled_exchanges', 'unmodelled_bindings']);
  });

  test('a delayed exchange gets a publisher with an assumed delay', () => {
    const { data, assumed } = deriveWith({
      overview: { rabbitmq_version: '4.2.5' },
      queues: [queue('reminders', 2)],
      exchanges: [exchange('later', 'x-delayed-message', 2, { arguments: { 'x-delayed-type': 'direct' } })],
      bindings: [binding('later', 'due', 'reminders')],
      clients: [{ name: 'planner', publishes: 2 }],
    });
    expect(findRow(data.workloads, 'planner')).toMatchObject({
      publish: { exchange: 'later', routing_key: 'due', headers: [{ 'x-delay': 5_000 }] },
    });
    expect(assumed.map(({ kind }) => kind)).toContain('delay');
  });

  test('a polling client becomes a get workload, and an idle publisher is named but not simulated', () => {
    const polls = stats({ get: 1, get_empty: 3, ack: 1, deliver_get: 1, publish: 0 });
    const derived = deriveWith({
      queues: [queue('jobs', 1, { consumers: 0, ...stats({ publish: 1, get: 1, get_empty: 3, ack: 1 }) })],
      clients: [
        { name: 'cron', channel: polls },
        { name: 'nightly', channel: { message_stats: { publish: 900 } } },
      ],
    });
    expect(findRow(derived.data.workloads, 'cron')).toMatchObject({ get: { queue: 'jobs', every: '250ms' } });
    expect(derived.facts.clients[1]).toMatchObject({
      name: 'nightly',
      publishing: { confirms: false },
      workloads: [],
    });
    expect(derived.skipped).toMatchObject([{ kind: 'idle_publishers' }]);
  });

  test('RPC is recognised when requests and replies have channels of their own', () => {
    const { facts, data } = deriveWith({
      queues: [queue('prices', 5), queue('amq.gen-1', 5, { type: 'classic', exclusive: true })],
      clients: [
        { name: 'front', publishes: 5 },
        { name: 'front', consumes: 'amq.gen-1' },
        { name: 'back', consumes: 'prices' },
        { name: 'back', publishes: 5 },
      ],
    });
    expect(facts.clients.map(({ role }) => role)).toEqual([
      'rpc_server',
      'rpc_server',
      'rpc_client',
      'rpc_client',
    ]);
    expect(data.workloads).toMatchObject([
      { rpc: { role: 'server', queue: 'prices' } },
      { rpc: { rate: '5/s' } },
    ]);
  });

  test.each([
    ['amqplib', 'Node.JS v22.3.0', '0.10.9', 'amqplib'],
    ['RabbitMQ', '.NET', '6.8.1', 'dotnet'],
    ['RabbitMQ', '.NET', '7.0.0', 'dotnet-7.0'],
    ['RabbitMQ', '.NET', '7.2.1+4d3c2b1', 'dotnet-7.0'],
    ['RabbitMQ', '.NET', '7.2.2', 'dotnet'],
    ['RabbitMQ', '.NET', '7.2.10', 'dotnet'],
    ['RabbitMQ', '.NET', '7.10.0', 'dotnet'],
  ])('%s on %s in version %s is simulated as %s', (product, platform, version, client) => {
    const connection = { client_properties: { product, platform, version } };
    const { data } = deriveWith({
      queues: [queue('q', 0)],
      clients: [{ name: 'billing', consumes: 'q', connection }],
    });
    expect(findRow(data.workloads, 'billing')).toMatchObject({ consume: { client } });
  });

  test('pods of one Deployment form one client', () => {
    const pods = ['billing-7d9f8b6c5-x2x4z', 'billing-7d9f8b6c5-bq7kp'];
    const { facts } = deriveWith({
      queues: [queue('q', 0)],
      clients: pods.map((name) => ({ name, consumes: 'q' })),
    });
    expect(facts.clients).toMatchObject([
      { name: 'billing', connections: 2, workloads: ['billing-on-mq1', 'billing-on-mq2'] },
    ]);
  });

  test('the rate of a young channel ignores the time before it existed', () => {
    const samples = [150, 100, 50, 0, 0, 0].map((sample, index) => ({
      sample,
      timestamp: 60_000 - 5_000 * index,
    }));
    expect(computeAverageRate({ rate: 12, avg_rate: 6, samples })).toBe(10);
  });
});

describe('missing data never looks healthy', () => {
  const sound = buildSnapshot({
    queues: [queue('orders', 5)],
    clients: [
      { name: 'shop', publishes: 5 },
      { name: 'worker', consumes: 'orders' },
    ],
  });
  const overview = (fields: object): ManagementSnapshot => ({
    overview: { ...(sound.overview as object), ...fields },
  });
  const gapsWith = (changes: ManagementSnapshot) =>
    deriveScenario({ ...sound, ...changes }).skipped.flatMap(({ kind, essential }) =>
      essential ? [kind] : [],
    );

  test('a complete snapshot has no gaps, also in pages', () => {
    expect(deriveScenario({ ...sound, queues: { page: 1, items: sound.queues! } }).skipped).toEqual([]);
  });

  test.each<[string, ManagementSnapshot]>([
    [
      'hidden_vhosts',
      { ...overview({ object_totals: { queues: 4 } }), vhosts: [{ name: '/' }, { name: 'secret' }] },
    ],
    ['missing_queues', overview({ object_totals: { queues: 900 } })],
    ['statistics_disabled', { ...overview({ disable_stats: true }), channels: { error: 'bad_request' } }],
    ['rates_disabled', overview({ rates_mode: 'none' })],
    ['stopped_nodes', { nodes: [node(NODES[0]!), node(NODES[1]!), { name: NODES[2]!, running: false }] }],
    ['queue_statistics', { queues: [{ name: 'orders', vhost: '/', type: 'quorum' }] }],
    ['missing_nodes', { nodes: [] }],
    ['missing_channels', { channels: [] }],
    ['missing_consumers', { consumers: null }],
    ['missing_bindings', { bindings: [] }],
    ['no_queues', { ...overview({ object_totals: {} }), queues: [] }],
  ])('%s', (kind, changes) => expect(gapsWith(changes)).toEqual([kind]));

  test.each<[string, ManagementSnapshot]>([
    ['the cluster has 1 queue, but this user has no permission to see any', { queues: [] }],
    ['the list of queues is missing', { queues: { error: 'not_authorised' } }],
    ["cannot see the nodes or other users' connections", { whoami: { name: 'app', tags: 'management' } }],
    ["is not a reply of RabbitMQ's management API", { overview: { status: 'ok' } }],
  ])('an error says that %s', (message, changes) => expect(() => gapsWith(changes)).toThrow(message));

  test.each<[string, ManagementSnapshot]>([
    ['set_permissions -p / monitor ', { queues: [] }],
    ["set_user_tags 'my app' policymaker monitoring", { whoami: { name: 'my app', tags: ['policymaker'] } }],
  ])('the hint is a command to copy: %s', (command, changes) =>
    expect(() => gapsWith(changes)).toThrow(
      expect.objectContaining({ hint: expect.stringContaining(command) as string }) as Error,
    ),
  );
});

test.each([
  [
    ['rabbit@mq-0.mq-nodes.prod', 'rabbit@mq-1.mq-nodes.prod'],
    ['mq-0', 'mq-1'],
  ],
  [
    ['rabbit@10.0.0.1', 'rabbit@10.0.0.2'],
    ['10.0.0.1', '10.0.0.2'],
  ],
  [
    ['hare@localhost', 'rabbit@localhost'],
    ['hare', 'rabbit'],
  ],
])('the nodes %j are called %j', (names, short) => {
  const derived = deriveWith({
    nodes: names.map((name) => node(name)),
    queues: [queue('q', 1, { node: names[0]!, members: names })],
  });
  expect(derived.data).toMatchObject({ nodes: short, queues: [{ members: short }] });
});

test('an old version with old field formats is simulated as the nearest one', () => {
  const classic = { name: 'q', vhost: '/', node: NODES[1]!, arguments: [], messages: 30, consumers: 0 };
  const derived = deriveScenario({
    ...buildSnapshot({ queues: [classic], overview: { rabbitmq_version: '3.8.2' } }),
    whoami: { name: 'monitor', tags: 'management,monitoring' },
    'feature-flags': null,
  });
  expect(derived.data.queues).toEqual([
    { name: 'q', type: 'classic', declare_on: 'mq2', backlog: { messages: 30 } },
  ]);
  expect(derived.assumed[0]?.message).toMatchInlineSnapshot(
    `"RabbitMQ 3.8.2 has no model of its own, so it runs on the logic of 3.10."`,
  );
});
