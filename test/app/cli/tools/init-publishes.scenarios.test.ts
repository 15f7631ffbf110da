// Promise: for any exported cluster, the clients that `watership init` writes have the permissions for their work,
// and every queue gets messages.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { readDefinitions } from '../../../../sim/tools/readers/cluster/definitions.ts';
import { writeFirstScenario } from '../../../../sim/tools/readers/cluster/write-scenario.ts';
import { formatDisplayName } from '../../../../sim/world/records/resource-name.ts';
import { loadText, simulate } from '../../../simulation.ts';

const realExport = path.join(import.meta.dirname, '../../../scenario/definitions/rabbitmq-3.10.8.json');

const queue = { vhost: 'shop', name: 'orders', durable: true, auto_delete: false, arguments: {} };
const everything = { configure: '.*', write: '.*', read: '.*' };
const vhosts = [{ name: 'shop' }];
const users = [{ name: 'till', tags: '' }];
const fanout = {
  vhost: 'shop',
  name: 'events',
  type: 'topic',
  durable: true,
  auto_delete: false,
  arguments: {},
};
const binding = {
  vhost: 'shop',
  source: 'events',
  destination: 'orders',
  destination_type: 'queue',
  routing_key: 'order.#',
  arguments: {},
};

const exports: readonly (readonly [string, unknown])[] = [
  ['a real export', JSON.parse(readFileSync(realExport, 'utf8'))],
  [
    'a user and a virtual host of its own',
    { vhosts, users, permissions: [{ user: 'till', vhost: 'shop', ...everything }], queues: [queue] },
  ],
  ['no users at all', { vhosts, queues: [queue] }],
  [
    'one user who writes, another who reads',
    {
      vhosts,
      users: [...users, { name: 'kitchen', tags: '' }],
      permissions: [
        { user: 'till', vhost: 'shop', configure: '', write: '^events$', read: '' },
        { user: 'kitchen', vhost: 'shop', configure: '', write: '', read: '^orders$' },
      ],
      queues: [queue],
      exchanges: [fanout],
      bindings: [binding],
    },
  ],
  [
    'a user who may publish with other keys only',
    {
      vhosts,
      users,
      permissions: [{ user: 'till', vhost: 'shop', ...everything }],
      topic_permissions: [{ user: 'till', vhost: 'shop', exchange: 'events', write: '^bill', read: '.*' }],
      queues: [queue],
      exchanges: [fanout],
      bindings: [binding],
    },
  ],
  [
    'a guest who may do nothing, and a queue that clients declare themselves',
    {
      users: [{ name: 'guest', tags: '' }],
      permissions: [{ user: 'guest', vhost: '/', configure: '', write: '', read: '' }],
      queues: [{ ...queue, vhost: '/', durable: false }],
    },
  ],
  [
    'fewer connections and queues allowed than there are',
    {
      vhosts: [{ name: 'shop', limits: { 'max-connections': 1, 'max-queues': 1 } }],
      users: [{ name: 'till', tags: '', limits: { 'max-connections': 1 } }],
      permissions: [{ user: 'till', vhost: 'shop', ...everything }],
      queues: [queue, { ...queue, name: 'bills' }],
    },
  ],
];

test.each(exports)(
  '`init` writes clients that reach every queue of this export: %s',
  (_what, definitions) => {
    const { text } = writeFirstScenario({
      definitions: readDefinitions('d.json', JSON.stringify(definitions)),
      settings: [{ key: 'net_ticktime', value: '4' }],
      nodes: ['a', 'b'],
      name: 'made',
      sources: ['d.json'],
    });
    const [scenario] = loadText('made.yaml', text);
    const { queues } = scenario!.topology;
    const { by_queue: byQueue } = simulate(scenario!).result;
    // Queues of dead letters have no publisher, because dead letters arrive by themselves.
    const own = queues
      .map(({ vhost, name }) => formatDisplayName(vhost, name))
      .filter((name) => name !== 'orders.dead');
    expect(own.length).toBeGreaterThan(0);
    expect(own.filter((name) => !((byQueue[name]?.['published'] ?? 0) > 0))).toEqual([]);
  },
);

test('`init` writes no consumer for the source queue of a shovel', () => {
  const value = {
    'src-protocol': 'amqp091',
    'src-uri': 'amqp:///shop',
    'src-queue': 'orders',
    'dest-protocol': 'amqp091',
    'dest-uri': 'amqp:///shop',
    'dest-queue': 'invoices',
  };
  const definitions = readDefinitions(
    'x.json',
    JSON.stringify({
      vhosts,
      queues: [queue, { ...queue, name: 'invoices' }],
      parameters: [{ vhost: 'shop', component: 'shovel', name: 'move', value }],
    }),
  );
  const { text } = writeFirstScenario({
    definitions,
    settings: [],
    nodes: ['a', 'b'],
    name: 'x',
    sources: [],
  });
  const consumers = loadText('x.yaml', text)[0]!.workloads.filter(({ kind }) => kind === 'consume');
  expect(consumers.map(({ name }) => name)).toEqual(['shop/invoices-consumer']);
});
