// What a cluster with Khepri does while nodes are stopped, silent or partitioned.
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { queueDeclared, queueDeleted } from '../../../../sim/world/records/cluster.ts';
import { loadText, simulate } from '../../../simulation.ts';
import { listWaits } from '../../../analysis/list-waits.ts';
import { summariseWaitCauses } from '../../../analysis/summarise-wait-causes.ts';
import { listTimes } from '../../../language/one-run.ts';

const SHOP = { name: 'shop', publish: { routing_key: 'scans', via: 'a', messages: 5, confirms: true } };

function run(chaos: readonly object[], more: object = {}) {
  const text = stringify({
    name: 'absent',
    rabbitmq: '4.2',
    metadata_store: 'khepri',
    nodes: ['a', 'b', 'c'],
    queues: [{ name: 'scans', declare_on: 'b' }],
    workloads: [SHOP],
    chaos,
    settle: '40s',
    ...more,
  });
  const deletions: string[] = [];
  const declaredOn: string[] = [];
  const { result } = simulate(loadText('absent.yaml', text)[0]!, {
    seed: 1,
    onJournal: (journal) => {
      journal.on(queueDeleted, ({ why }) => deletions.push(journal.text(why)));
      journal.on(queueDeclared, ({ node }) => declaredOn.push(journal.text(node)));
    },
  });
  return { ...result, deletions, declaredOn };
}

const send = (at: string, method: string, fields: object) => ({ at, via: 'a', amqp: { [method]: fields } });

test.each([
  { step: { rabbitmqctl: 'stop_app', on: 'b' }, if_empty: true, deletions: 1 },
  { step: { rabbitmqctl: 'stop', on: 'b' }, if_empty: false, deletions: 0 },
  { step: { kill: 'b' }, if_empty: true, deletions: 0 },
  { step: { kill: 'b' }, if_empty: false, deletions: 1 },
])('a deletion after $step, if empty: $if_empty (C4-27)', ({ step, if_empty, deletions }) => {
  const result = run([{ at: '2s', ...step }, send('15s', 'queue.delete', { queue: 'scans', if_empty })]);
  expect(result.deletions).toHaveLength(deletions);
});

test.each([
  { rabbitmq: '4.1', removals: 0 },
  { rabbitmq: '4.2', removals: 1 },
])('a late removal on $rabbitmq hits $removals redeclared queues (K-39)', ({ rabbitmq, removals }) => {
  const chaos = [
    { at: '4s', partition: ['b'] },
    send('16s', 'exchange.declare', { exchange: 'audit', type: 'fanout' }),
    { at: '20s', heal: [['b', 'c']] },
    { at: '60s', heal: 'all' },
  ];
  const result = run(chaos, {
    rabbitmq,
    net_ticktime: '8s',
    queues: [{ name: 'scans', declare_on: 'b', durable: false, auto_delete: true }],
    workloads: [
      SHOP,
      { name: 'board', consume: { queue: 'scans', via: 'c', declare: { auto_delete: true } } },
    ],
  });
  expect(result.deletions.filter((why) => why === 'late_removal')).toHaveLength(removals);
});

test.each([
  { rabbitmq: '4.1', frozenFor: '30s', deletions: 0 },
  { rabbitmq: '4.2', frozenFor: '8s', deletions: 0 },
  { rabbitmq: '4.2', frozenFor: '18s', deletions: 1 },
  { rabbitmq: '4.2', frozenFor: '30s', deletions: 2 },
])(
  'a freeze of $frozenFor on $rabbitmq costs $deletions queues (K-40)',
  ({ rabbitmq, frozenFor, deletions }) => {
    const queues = ['scans', 'notes'].map((name) => ({ name, declare_on: 'b', durable: false }));
    const chaos = [
      { at: '5s', freeze: 'b', for: frozenFor },
      { at: '6s', reset: ['a', 'c'] },
    ];
    expect(run(chaos, { rabbitmq, queues }).deletions).toHaveLength(deletions);
  },
);

test('messages in a deleted queue that still runs are lost when it is redeclared on its node (K-40)', () => {
  const chaos = [
    { at: '5s', freeze: 'b', for: '20s' },
    { at: '6s', reset: ['a', 'c'] },
    { ...send('35s', 'queue.declare', { queue: 'scans', durable: false }), via: 'b' },
  ];
  const { messages, causes } = run(chaos, { queues: [{ name: 'scans', declare_on: 'b', durable: false }] });
  expect(messages.confirmed_lost).toBe(5);
  expect(causes).toMatchObject([{ hazard: 'HAZ4-29' }]);
});

test.each([
  { frozenFor: '8s', deletion: 'deleted' },
  { frozenFor: '20s', deletion: 'home_away' },
])(
  'a deletion during a freeze of $frozenFor is forced only after 10 s (CLU-32)',
  ({ frozenFor, deletion }) => {
    const { deletions } = run([
      { at: '2s', freeze: 'b', for: frozenFor },
      send('3s', 'queue.delete', { queue: 'scans' }),
      { ...send('30s', 'queue.declare', { queue: 'scans', durable: true }), via: 'b' },
    ]);
    expect(deletions).toEqual([deletion]);
  },
);

test('a drain without a majority closes connections after the timeout (K-41)', () => {
  const chaos = [
    { at: '2s', kill: ['b', 'c'] },
    { at: '5s', 'rabbitmq-upgrade': 'drain', on: 'a' },
  ];
  const workloads = [SHOP, { name: 'board', consume: { queue: 'scans', via: 'a' } }];
  const [closed] = listTimes(run(chaos, { queues: [{ name: 'scans' }], workloads }), 'connection_lost');
  expect(closed).toBeGreaterThan(35);
});

test('a publisher that worked without a majority is stalled by the drain (K-41)', () => {
  const chaos = [
    { at: '2s', kill: ['b', 'c'] },
    { at: '5s', 'rabbitmq-upgrade': 'drain', on: 'a' },
  ];
  const workloads = [
    { ...SHOP, publish: { routing_key: 'scans', via: 'a', rate: '2/s', stop: '60s', confirms: true } },
  ];
  const waitCauses = summariseWaitCauses(
    run(chaos, { queues: [{ name: 'scans' }], workloads, settle: '3s' }),
  );
  expect(waitCauses.filter(({ clients }) => clients.includes('shop'))).toMatchObject([
    { fault: { time: 5 } },
  ]);
});

test('the consumer of a deleted queue that still runs waits without end (K-40)', () => {
  const chaos = [
    { at: '5s', freeze: 'b', for: '20s' },
    { at: '6s', reset: ['a', 'c'] },
  ];
  const workloads = [
    { ...SHOP, publish: { ...SHOP.publish, rate: '2/s', messages: 70 } },
    { name: 'board', consume: { queue: 'scans', via: 'b' } },
  ];
  const result = run(chaos, { queues: [{ name: 'scans', declare_on: 'b', durable: false }], workloads });
  expect(listWaits(result)[0]).toMatchObject({ clients: ['board'], end: 'never' });
});

test('a stream gets no leader on a silent node (CLU-30)', () => {
  const table = { 'x-queue-type': 'stream', 'x-queue-leader-locator': 'balanced' };
  const declare = (at: string, queue: string) =>
    send(at, 'queue.declare', { queue, durable: true, arguments: { ...table } });
  const result = run([
    declare('1s', 'first'),
    { at: '5s', freeze: 'b', for: '25s' },
    declare('6s', 'second'),
  ]);
  expect(result.declaredOn.slice(1)).toEqual(['a', 'c']);
});

test('a binding to a missing exchange is refused without a majority (K-42)', () => {
  const bind = send('5s', 'queue.bind', { queue: 'scans', exchange: 'missing' });
  expect(run([{ at: '2s', kill: ['b', 'c'] }, bind]).answer.caveats.join()).toContain('404 NOT_FOUND');
});

test.each(['quorum', 'stream'])('a balanced %s queue gets no leader under maintenance (BRK-56)', (type) => {
  const table = { 'x-queue-type': type, 'x-queue-leader-locator': 'balanced' };
  const declarations = [5, 6, 7].map((second) =>
    send(`${second}s`, 'queue.declare', { queue: `q${second}`, durable: true, arguments: { ...table } }),
  );
  const result = run([{ at: '1s', 'rabbitmq-upgrade': 'drain', on: 'c' }, ...declarations]);
  expect(new Set(result.declaredOn.slice(1))).toEqual(new Set(['a', 'b']));
});
