// Each shape of system meets each kind of damage, and is compared with the same system without it.
import { describe, expect, test } from 'vitest';
import { measureDamage } from '../../../../bench/planted/damage.ts';
import { runSystem } from '../../../../bench/systems/check-due.ts';
import {
  countDuplicates,
  countUnprocessed,
  listSubscribers,
  type ServiceNode,
} from '../../../../sim/analysis/result/services.ts';

const consume = (name: string, queue: string, more = {}) => ({
  name,
  consume: { queue, prefetch: 5, ...more },
});
const serve = (name: string, queue: string, key: unknown, more = {}) => ({
  name,
  service: { queue, prefetch: 5, publish: { exchange: 'bus', routing_key: key, confirms: true }, ...more },
});
const DELAYED = {
  'x-message-ttl': 2000,
  'x-dead-letter-exchange': 'bus',
  'x-dead-letter-routing-key': 'late',
};
const FROM_FIRST = { arguments: { 'x-stream-offset': 'first' } };

/** "till" feeds "clerk", which feeds the rest. Each queue has its binding keys, and perhaps its settings. */
interface SystemShape {
  readonly queues: Readonly<Record<string, readonly [keys: string, settings?: object]>>;
  readonly workloads: readonly object[];
  readonly clerk?: object;
  readonly keys?: readonly string[];
  readonly more?: object;
}

const CHAIN: SystemShape = {
  queues: { a: ['billed'], b: ['booked'] },
  workloads: [serve('books', 'a', 'booked'), consume('post', 'b')],
};
const SHAPES: Readonly<Record<string, SystemShape>> = {
  chain: CHAIN,
  'fan-out': {
    queues: { a: ['billed'], b: ['billed'] },
    workloads: [consume('books', 'a'), consume('post', 'b')],
  },
  'fan-in of all stages': { ...CHAIN, queues: { a: ['billed'], b: ['#'] } },
  diamond: {
    queues: { a: ['billed'], b: ['billed'], c: ['booked'] },
    workloads: [serve('books', 'a', 'booked'), serve('tax', 'b', 'booked'), consume('post', 'c')],
  },
  'a service with two copies of each input': {
    queues: { ...CHAIN.queues, c: ['billed'] },
    workloads: [serve('books', 'a', 'booked', { queue: ['a', 'c'] }), consume('post', 'b')],
  },
  'competing services': { ...CHAIN, workloads: [...CHAIN.workloads, serve('spare', 'a', 'booked')] },
  retries: { ...CHAIN, clerk: { fail_first: 1, retry: { mode: 'delay_queue', delay: '1s', attempts: 3 } } },
  'readers of a stream': {
    queues: { a: ['billed', { type: 'stream' }], b: ['booked'] },
    workloads: [{ ...serve('books', 'a', 'booked', FROM_FIRST), count: 2 }, consume('post', 'b')],
  },
  'a delay before a fan-out': {
    queues: { wait: ['billed', { arguments: DELAYED }], a: ['late'], b: ['late'] },
    workloads: [consume('books', 'a'), consume('post', 'b')],
  },
  shovel: {
    queues: { a: ['billed'], b: ['unused'] },
    workloads: [consume('post', 'b')],
    more: {
      parameters: [
        {
          component: 'shovel',
          name: 'ferry',
          value: { 'src-uri': 'amqp://', 'src-queue': 'a', 'dest-uri': 'amqp://', 'dest-queue': 'b' },
        },
      ],
    },
  },
  'several keys to one queue': {
    queues: { a: ['billed credited'] },
    workloads: [consume('post', 'a')],
    keys: ['billed', 'credited'],
  },
};

interface PlantedDamage {
  readonly clerk?: object;
  readonly till?: object;
  readonly chaos?: readonly object[];
}

const PURGE = [
  { at: '4.2s', crash: 'clerk', for: '5s' },
  { at: '8s', amqp: { 'queue.purge': { queue: 'orders' } } },
];
const DAMAGES: Readonly<Record<string, PlantedDamage & { readonly origin: string }>> = {
  'never sent': { origin: 'till', chaos: [{ at: '4.2s', crash: 'till', for: '3s' }] },
  purged: { origin: 'clerk', chaos: PURGE },
  poison: { origin: 'clerk', clerk: { poison: '30%' } },
  stuck: { origin: 'clerk', clerk: { stop: '6.2s' } },
};

function runShape(
  { queues, workloads, clerk, keys = ['billed'], more }: SystemShape,
  damage: PlantedDamage = {},
) {
  const all = Object.entries<SystemShape['queues'][string]>({ orders: ['sold'], ...queues });
  const result = runSystem({
    name: 'shape',
    rabbitmq: '4.1',
    nodes: ['oak'],
    exchanges: [{ name: 'bus', type: 'topic' }],
    queues: all.map(([name, [, settings]]) => ({ name, ...settings })),
    bindings: all.flatMap(([destination, [bound]]) =>
      bound.split(' ').map((key) => ({ source: 'bus', destination, routing_key: key })),
    ),
    workloads: [
      {
        name: 'till',
        publish: {
          exchange: 'bus',
          routing_key: 'sold',
          start: '1s',
          stop: '12s',
          rate: '2/s',
          confirms: true,
          ...damage.till,
        },
      },
      serve('clerk', 'orders', keys, { ...clerk, ...damage.clerk }),
      ...workloads,
    ],
    chaos: damage.chaos ?? [],
    ...more,
  });
  const nodes = listSubscribers(result.services!);
  return { result, nodes, get: (name: string) => nodes.find((node) => node.name === name)! };
}

const tabulate = (nodes: readonly ServiceNode[], read: (node: ServiceNode) => number) =>
  Object.fromEntries(nodes.map((node) => [node.name, read(node)]));
const sumOverTime = (node: ServiceNode): number => node.processed_counts.reduce((a, b) => a + b, 0);

describe.each(Object.entries(SHAPES))('%s', (_, shape) => {
  test.each(Object.entries(DAMAGES))('passes on what was %s', (_name, damage) => {
    const { nodes, get } = runShape(shape, damage);
    expect(tabulate(nodes, ({ due }) => due)).toEqual(tabulate(runShape(shape).nodes, sumOverTime));
    expect(tabulate(nodes, (node) => node.due - countUnprocessed(node))).toEqual(
      tabulate(nodes, sumOverTime),
    );
    expect(new Set(get('post').inherited.map(({ origin }) => origin))).toEqual(new Set([damage.origin]));
    expect(nodes.filter((node) => node.may_have_missed_more)).toEqual([]);
  });

  test('never looks unharmed behind a service that processed nothing', () => {
    const post = runShape(shape, { clerk: { poison: '100%' } }).get('post');
    expect(post.may_have_missed_more ? 'unknown' : post.due).toBeOneOf([
      'unknown',
      runShape(shape).get('post').processed,
    ]);
  });
});

describe('a missing output is not guessed', () => {
  test.each<[string, SystemShape]>([
    [
      'for one of several keys',
      {
        queues: { a: ['billed'], b: ['credited'] },
        workloads: [consume('books', 'a'), consume('post', 'b')],
        keys: ['billed', 'credited'],
      },
    ],
    [
      'in a loop',
      {
        queues: { a: ['billed'], b: ['booked'] },
        workloads: [serve('books', 'a', ['sold', 'booked']), consume('post', 'b')],
      },
    ],
    [
      'if a competitor publishes nothing',
      { queues: { a: ['billed'] }, workloads: [consume('rival', 'orders'), consume('post', 'a')] },
    ],
  ])('%s', (_, shape) => {
    expect(runShape(shape).get('post').may_have_missed_more).toBeUndefined();
    expect(runShape(shape, DAMAGES['never sent']).get('post')).toMatchObject({
      may_have_missed_more: true,
      inherited: [],
    });
  });
});

describe.each([
  { 'queue.delete': { queue: 'b' } },
  { 'queue.unbind': { queue: 'b', exchange: 'bus', routing_key: 'billed' } },
])('after %j before the first message', (amqp) => {
  const damage = { chaos: [{ at: '0.5s', amqp }] };
  const fanOut = SHAPES['fan-out']!;

  test.each<[string, SystemShape]>([
    ['with a second queue', { ...fanOut, workloads: [consume('post', 'b', { queue: ['a', 'b'] })] }],
    [
      'of an auto-delete exchange',
      { ...fanOut, more: { exchanges: [{ name: 'bus', type: 'topic', auto_delete: true }] } },
    ],
  ])('a subscriber %s does not look complete', (_, shape) => {
    const { nodes } = runShape(shape, damage);
    expect(nodes.filter((node) => node.may_have_missed_more)).toMatchObject([{ name: 'post' }]);
  });

  test('the subscriber of a fan-out has lost every message', () => {
    const { nodes, get } = runShape(fanOut, damage);
    expect(get('post')).toMatchObject({
      due: get('books').processed,
      processed: 0,
      own: [{ outcome: 'lost' }],
    });
    expect(nodes.filter((node) => node.may_have_missed_more)).toEqual([]);
  });

  test('a subscriber behind a delay queue that never got a message does not look complete', () => {
    const { get } = runShape(
      {
        queues: { a: ['billed'], b: ['billed', { arguments: DELAYED }], c: ['late'] },
        workloads: [consume('books', 'a'), consume('post', 'c')],
      },
      damage,
    );
    expect(get('post').may_have_missed_more).toBe(true);
  });

  test('the subscriber of another key is not charged with the loss', () => {
    const { get } = runShape(
      { ...fanOut, queues: { a: ['credited'], b: ['billed'] }, keys: ['credited', 'billed'] },
      damage,
    );
    expect(get('books')).toMatchObject({ due: 11, processed: 11 });
    // A key that was unbound on request, and never used, may be meant for nobody.
    expect(get('post')).toMatchObject(
      'queue.delete' in amqp
        ? { due: 10, own: [{ outcome: 'lost', count: 10 }] }
        : { may_have_missed_more: true },
    );
  });
});

test('competing consumers whose key never had its turn are one subscriber, which may have missed messages', () => {
  const shape: SystemShape = {
    queues: { a: ['billed'], b: ['credited'] },
    workloads: [consume('books', 'a'), consume('post', 'b'), consume('spare', 'b')],
    keys: ['billed', 'credited'],
  };
  const { nodes } = runShape(shape, { clerk: { stop: '1.8s' } });
  expect(nodes.filter(({ due }) => due === 0)).toMatchObject([
    { name: 'post + spare', may_have_missed_more: true },
  ]);
});

test('a subscriber that takes two stages with one ID for repeats does not look complete', () => {
  const clerk = { publish: { exchange: 'bus', routing_key: 'billed', keep_id: true } };
  const { result, get } = runShape({
    queues: { a: ['#'] },
    workloads: [consume('post', 'a', { dedupe: 'shared' })],
    clerk,
  });
  expect(result.answer.statements[0]!.text).toMatch(/"post" may have missed messages/);
  expect(get('post')).toMatchObject({ due: 42, completions: 21, may_have_missed_more: true });
});

test('unsent messages are due to the subscribers of their routing keys in turn', () => {
  const shape: SystemShape = { queues: { a: ['returned'] }, workloads: [consume('post', 'a')] };
  const till = { routing_key: ['sold', 'returned', 'ignored'] };
  const { nodes } = runShape(shape, { ...DAMAGES['never sent'], till });
  expect(tabulate(nodes, ({ due }) => due)).toEqual({ clerk: 7, post: 7 });
  expect(tabulate(nodes, countUnprocessed)).toEqual({ clerk: 2, post: 2 });
  expect(nodes.filter((node) => node.may_have_missed_more)).toEqual([]);
});

test('what the consumer of an error queue takes over is missing further down', () => {
  const shape = {
    queues: { ...CHAIN.queues, failed: ['unused'] as const },
    workloads: [...CHAIN.workloads, consume('janitor', 'failed')],
  };
  const { get } = runShape(shape, { clerk: { poison: '30%', error_queue: 'failed' } });
  const { processed: count, sources } = get('janitor');
  expect(sources).toMatchObject([{ name: 'clerk', is_diverted: true }]);
  expect(get('post').inherited).toEqual([{ outcome: 'diverted', count, origin: 'clerk' }]);
});

test.each([
  ['handler', { clerk: { poison: '30%' } }],
  ['queue', { chaos: [{ at: '4.2s', crash: 'clerk', for: '5s' }] }],
])('the damage of a dead letter that another consumer takes over can begin in the %s', (place, damage) => {
  const deadLetters = {
    'x-message-ttl': 2000,
    'x-dead-letter-exchange': '',
    'x-dead-letter-routing-key': 'failed',
  };
  const shape: SystemShape = {
    queues: { ...CHAIN.queues, orders: ['sold', { arguments: deadLetters }], failed: ['unused'] },
    workloads: [...CHAIN.workloads, consume('janitor', 'failed')],
  };
  expect(runShape(shape, damage).get('clerk').own).toMatchObject([{ outcome: 'diverted', place }]);
});

test('a subscriber that loses one of its two copies of each message does not look complete', () => {
  const chaos = [
    { at: '5.2s', amqp: { 'queue.unbind': { queue: 'c', exchange: 'bus', routing_key: 'billed' } } },
  ];
  const { nodes } = runShape(SHAPES['a service with two copies of each input']!, { chaos });
  expect(nodes.filter((node) => node.may_have_missed_more)).toMatchObject([
    { name: 'books' },
    { name: 'post' },
  ]);
});

test('repeats are inherited from the first service that repeated its work', () => {
  const full = { arguments: { 'x-max-length': 2, 'x-overflow': 'reject-publish' } };
  const shape = {
    queues: { ...CHAIN.queues, c: ['billed', full] as const },
    workloads: [...CHAIN.workloads, consume('tax', 'c', { start: '5s' })],
  };
  const { result, get } = runShape(shape, { clerk: { processing_time: '100ms' } });
  // Otherwise a run without the repeats would seem to do less work.
  expect(measureDamage(result).jobs).toBe(4 * 21);
  const count = countDuplicates(get('clerk'));
  for (const name of ['books', 'post'])
    expect(get(name)).toMatchObject({
      due: 21,
      processed: 21,
      own: [],
      completions: get('clerk').completions,
      inherited: [{ outcome: 'duplicates', count, origin: 'clerk' }],
    });
});

test('fast-forward passes the same damage on', () => {
  const { result, get } = runShape(
    { ...CHAIN, more: { fast_forward: true } },
    { till: { stop: '1h' }, chaos: PURGE },
  );
  expect(result.fast_forward!.periods).not.toEqual([]);
  expect(get('post')).toMatchObject({
    due: 7197,
    inherited: runShape(CHAIN, { chaos: PURGE }).get('post').inherited,
  });
  expect(sumOverTime(get('post'))).toBe(get('post').processed);
});

test('a caller owns its timeouts, and a slow server has still done its work', () => {
  const { nodes } = runSystem({
    name: 'calls',
    nodes: ['oak'],
    queues: [{ name: 'quotes' }],
    workloads: [
      { name: 'site', rpc: { role: 'client', queue: 'quotes', start: '1s', messages: 3, timeout: '1s' } },
      { name: 'pricer', rpc: { role: 'server', queue: 'quotes', processing_time: '2s' } },
    ],
  }).services!;
  expect(nodes).toMatchObject([
    { name: 'site', due: 3, processed: 0, own: [{ outcome: 'timed out', count: 3 }] },
    { name: 'pricer', due: 3, processed: 3, own: [], inherited: [] },
  ]);
});
