// Promise: exported definitions of every version can be loaded. The test files are as small as possible and have the
// format of their version.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { Scenario } from '../../sim/scenario/model.ts';
import { loadFile, simulate } from '../simulation.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'watership-versions-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function loaded(definitions: unknown, more = ''): Scenario {
  writeFileSync(path.join(folder, 'd.json'), JSON.stringify(definitions));
  const file = path.join(folder, 's.yaml');
  writeFileSync(file, `name: x\nnodes: [rabbit1, rabbit2]\ndefinitions: d.json\nsettle: 1s\n${more}`);
  const [scenario] = loadFile(file);
  return scenario!;
}

const queue = { vhost: 'shop', name: 'orders', durable: true, auto_delete: false, arguments: {} };
const delayed = {
  vhost: 'shop',
  name: 'later',
  type: 'x-delayed-message',
  durable: true,
  auto_delete: false,
  internal: false,
  arguments: { 'x-delayed-type': 'direct' },
};
const binding = {
  source: 'later',
  vhost: 'shop',
  destination: 'orders',
  destination_type: 'queue',
  routing_key: '',
  arguments: {},
};
const everything = { configure: '.*', write: '.*', read: '.*' };

test('definitions of 3.8 load, without an exchange of an unmodelled type and its bindings', () => {
  const scenario = loaded({
    rabbit_version: '3.8.34',
    rabbitmq_version: '3.8.34',
    product_name: 'RabbitMQ',
    product_version: '3.8.34',
    users: [
      {
        name: 'till',
        password_hash: 'aGFzaA==',
        hashing_algorithm: 'rabbit_password_hashing_sha256',
        tags: 'management',
      },
    ],
    vhosts: [{ name: 'shop' }],
    permissions: [{ user: 'till', vhost: 'shop', ...everything }],
    topic_permissions: [],
    parameters: [],
    global_parameters: [{ name: 'cluster_name', value: 'rabbit@prod' }],
    policies: [],
    queues: [queue, { ...queue, name: 'amq.gen-3vV9' }],
    exchanges: [{ ...delayed, type: 'x-random', arguments: {} }],
    bindings: [binding],
  });
  expect(scenario.topology.queues.map(({ name }) => name)).toEqual(['orders', 'amq.gen-3vV9']);
  expect(scenario.topology.bindings).toEqual([]);
  expect(scenario.leftOut).toEqual([
    { what: 'exchange shop/later', why: expect.stringContaining('x-random is not modelled') },
  ]);
  expect(simulate(scenario).result.verdict).toBe('passed');
});

test.each([
  ['4.2', 1],
  ['4.3', 0],
])('a delayed exchange of %s is loaded with its binding if the release has the plugin', (release, rows) => {
  const { topology, leftOut = [] } = loaded(
    {
      vhosts: [{ name: 'shop' }],
      queues: [queue],
      exchanges: [delayed],
      bindings: [binding],
    },
    `rabbitmq: "${release}"`,
  );
  expect([topology.exchanges.length, topology.bindings.length]).toEqual([rows, rows]);
  expect(leftOut.some(({ what }) => what === 'exchange shop/later')).toBe(rows === 0);
});

test('nodes take the name of the cluster from the definitions, unless the scenario has its own', () => {
  const named = { global_parameters: [{ name: 'cluster_name', value: 'london' }] };
  const nameAt = (more: string): (string | null | undefined)[] =>
    loaded(named, more).nodes.map(({ config }) => config.clusterName);
  expect(nameAt('')).toEqual(['london', 'london']);
  expect(nameAt('config: { heartbeat: 10 }\n')).toEqual(['london', 'london']);
  expect(nameAt('config: { cluster_name: paris }\n')).toEqual(['paris', 'paris']);
  const status = simulate(
    loaded(named, 'chaos: [{ at: 500ms, rabbitmqctl: cluster_status, on: rabbit1 }]\n'),
  );
  expect(JSON.stringify(status.result)).toContain('Cluster name: london');
});

test('definitions of 3.12 load with limits, metadata and upstream sets', () => {
  const scenario = loaded({
    rabbit_version: '3.12.14',
    users: [{ name: 'till', tags: ['management'], limits: {} }],
    vhosts: [
      {
        name: 'shop',
        limits: [],
        metadata: { description: '', tags: [], default_queue_type: 'quorum' },
      },
    ],
    permissions: [{ user: 'till', vhost: 'shop', ...everything }],
    parameters: [
      { vhost: 'shop', component: 'vhost-limits', name: 'limits', value: { 'max-queues': 5 } },
      {
        vhost: 'shop',
        component: 'operator_policy',
        name: 'cap',
        value: { 'apply-to': 'quorum_queues', definition: [['max-length', 9]], pattern: '.*', priority: 0 },
      },
      {
        vhost: 'shop',
        component: 'federation-upstream-set',
        name: 'all-of-them',
        value: [[['upstream', 'hq']]],
      },
    ],
    policies: [
      {
        vhost: 'shop',
        name: 'long',
        pattern: '.*',
        'apply-to': 'quorum_queues',
        definition: { 'delivery-limit': 5 },
        priority: 0,
      },
    ],
    queues: [{ ...queue, type: 'quorum', arguments: { 'x-queue-type': 'quorum' } }],
  });
  expect(scenario.leftOut).toBeUndefined();
  expect(scenario.topology).toMatchObject({
    vhosts: [{ name: 'shop', limits: { 'max-queues': 5 } }],
    policies: [{ applyTo: 'quorum_queues' }],
    operatorPolicies: [{ name: 'cap', definition: { 'max-length': 9 } }],
    parameters: [{ component: 'federation-upstream-set', value: [{ upstream: 'hq' }] }],
  });
});

test('definitions of 4.1 load, without settings that 3.10 does not know', () => {
  const scenario = loaded({
    rabbit_version: '4.1.0',
    rabbitmq_definition_format: 'cluster',
    original_cluster_name: 'rabbit@prod',
    explanation: "Definitions of cluster 'rabbit@prod'",
    global_parameters: [
      { name: 'cluster_tags', value: [] },
      { name: 'mqtt_default_vhosts', value: {} },
    ],
    vhosts: [{ name: 'shop', description: '', tags: [], default_queue_type: 'classic', metadata: {} }],
    policies: [
      {
        vhost: 'shop',
        name: 'slow',
        pattern: '.*',
        'apply-to': 'queues',
        definition: { 'consumer-timeout': 5, 'max-length': 7 },
        priority: 0,
      },
      {
        vhost: 'shop',
        name: 'log',
        pattern: '.*',
        'apply-to': 'streams',
        definition: { 'max-age': '1D' },
        priority: 0,
      },
    ],
    queues: [queue],
  });
  expect(scenario.topology.policies).toMatchObject([
    { name: 'slow', definition: { 'max-length': 7 } },
    { name: 'log', definition: { 'max-age': '1D' } },
  ]);
  expect(scenario.leftOut?.map(({ what }) => what)).toEqual([
    'global parameter mqtt_default_vhosts',
    'consumer-timeout of policy shop/slow',
  ]);
});

test('definitions of a single virtual host of 4.3 load, without unknown fields', () => {
  const { vhost: _, ...plain } = queue;
  const scenario = loaded({
    rabbit_version: '4.3.4',
    rabbitmq_definition_format: 'single_virtual_host',
    original_vhost_name: 'shop',
    explanation: "Definitions of virtual host 'shop'",
    metadata: {},
    description: '',
    default_queue_type: 'classic',
    limits: [],
    queues: [{ ...plain, colour: 'green' }],
  });
  expect(scenario.topology.queues).toMatchObject([{ vhost: '/', name: 'orders' }]);
  expect(scenario.leftOut).toEqual([
    { what: '"colour" of queues', why: 'the simulator knows no such field' },
  ]);
});

test('queues without a type take the default type from the metadata of their virtual host in 4.3', () => {
  const metadata = { description: '', tags: [], default_queue_type: 'quorum' };
  const { topology } = loaded(
    { rabbit_version: '4.3.6', vhosts: [{ name: 'shop', limits: {}, metadata }], queues: [queue] },
    'rabbitmq: "4.3"\n',
  );
  expect(topology.vhosts).toMatchObject([{ name: 'shop', defaultQueueType: 'quorum' }]);
  expect(topology.queues).toMatchObject([{ name: 'orders', arguments: { 'x-queue-type': 'quorum' } }]);
});

test('definitions without lists of virtual hosts and users declare those that their rows name', () => {
  const scenario = loaded({
    permissions: [{ user: 'till', vhost: 'shop', ...everything }],
    queues: [queue],
    parameters: [{ vhost: 'lab', component: 'vhost-limits', name: 'limits', value: { 'max-queues': 5 } }],
  });
  expect(scenario.topology.vhosts).toMatchObject([
    { name: 'lab', limits: { 'max-queues': 5 } },
    { name: 'shop' },
  ]);
  expect(scenario.topology.users).toMatchObject([{ name: 'till' }]);
});

test('definitions are refused if a row names a virtual host or user that is missing in their lists', () => {
  const definitions = {
    vhosts: [{ name: 'shop' }],
    users: [{ name: 'till', tags: [] }],
    permissions: [{ user: 'tll', vhost: 'lab', ...everything }],
    queues: [
      { ...queue, vhost: 'shp' },
      { ...queue, name: 'b', vhost: 'shp' },
    ],
  };
  const refusal = (name: string): string => `unknown ${name}: RabbitMQ would reject this import`;
  expect(() => loaded(definitions, 'vhosts: [{ name: lab }]\n')).toThrow(
    expect.objectContaining({
      problems: [
        expect.objectContaining({ message: refusal('user "tll"'), hint: 'did you mean "till"?' }),
        expect.objectContaining({
          message: refusal('virtual host "shp"'),
          hint: 'did you mean "shop"?',
        }),
      ],
    }),
  );
});

test('a shovel from definitions works in its own virtual host', () => {
  const shovel = {
    'src-uri': 'amqp:///shop',
    'src-queue': 'orders',
    'dest-uri': 'amqp:///shop',
    'dest-queue': 'b',
  };
  const scenario = loaded(
    {
      vhosts: [{ name: 'shop' }],
      users: [{ name: 'till', tags: [] }],
      permissions: [{ user: 'till', vhost: 'shop', ...everything }],
      queues: [queue, { ...queue, name: 'b' }],
      parameters: [{ component: 'shovel', name: 'move', vhost: 'shop', value: shovel }],
    },
    `workloads:
  - { name: p, publish: { vhost: shop, user: till, routing_key: orders, rate: 10/s, messages: 5, stop: 2s } }
  - { name: c, consume: { vhost: shop, user: till, queue: b } }
expect: { other_damage: any, at: [{ time: end, queues: { shop/orders: { messages_ready: 0 } } }] }
`,
  );
  const { result } = simulate(scenario);
  expect(result).toMatchObject({ verdict: 'passed', messages: { published: 5, delivered: 5 } });
});
