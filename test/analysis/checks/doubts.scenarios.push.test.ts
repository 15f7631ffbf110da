/** A check passes only on what the run has shown. Where a longer run can decide, it is the judge. */
import { describe, expect, test } from 'vitest';
import { runSystem } from '../../../bench/systems/check-due.ts';
import type { RunResult } from '../../../sim/analysis/result/result.ts';
import { listHeadlines } from '../problem-causes.ts';

const serve = (name: string, queue: string, key: unknown, keys: object = {}, output: object = {}) => ({
  name,
  service: { queue, prefetch: 1, publish: { routing_key: key, confirms: true, ...output }, ...keys },
});
const consume = (name: string, queue: string, keys: object = {}) => ({
  name,
  consume: { queue, prefetch: 1, ...keys },
});
const publish = (keys: object = {}) => ({
  name: 'shop',
  publish: { routing_key: 'orders', rate: '20/s', messages: 60, confirms: true, ...keys },
});
const run = (scenario: object): RunResult =>
  runSystem({ name: 'doubts', rabbitmq: '4.2', nodes: ['mq'], ...scenario });
const getNode = ({ services }: RunResult, name: string) =>
  services!.nodes.find((node) => node.name === name)!;
const listObserved = ({ failures }: RunResult) => failures.map(({ observed }) => observed);
/** The failures of the scenario's own expectations, without those of the default limits. */
const listWritten = ({ failures }: RunResult) => failures.filter((failure) => !failure.by_default);
const COMPLETE = { workloads: { ledger: { unprocessed: 0 } } };

interface BacklogSetup {
  readonly orders?: object;
  readonly payments?: object;
  readonly shop?: object;
  readonly biller?: object;
  readonly ledger?: object;
  readonly more?: object;
}

/** "biller" needs a minute for its work. */
function runBacklog(
  { orders, payments, shop, biller, ledger, more }: BacklogSetup,
  settle: string,
  expected: object,
) {
  return run({
    queues: [
      { name: 'orders', ...orders },
      { name: 'payments', ...payments },
    ],
    workloads: [
      publish({ stop: '4s', ...shop }),
      serve('biller', 'orders', 'payments', { processing_time: '1s', ...biller }),
      consume('ledger', 'payments', ledger),
    ],
    settle,
    expect: expected,
    ...more,
  });
}

describe.each(['3s', '20s'])('a backlog that is left after %s', (settle) => {
  test('is unknown to its consumer and to the next, until a longer run has processed it', () => {
    const expected = { workloads: { biller: { unprocessed: 0 }, ledger: { unprocessed: 0 } } };
    const unknown = { observed: 'unknown', cause: expect.stringContaining('"settle"') };
    expect(runBacklog({}, settle, expected).failures).toMatchObject([unknown, unknown]);
    expect(runBacklog({}, '2m', expected).failures).toEqual([]);
  });

  const ttl = (seconds: number) => ({ arguments: { 'x-message-ttl': seconds * 1_000 } });
  const slow = { processing_time: '3s' };
  const stream = (table: object) => ({
    type: 'stream',
    arguments: { 'x-stream-max-segment-size-bytes': 500, ...table },
  });
  const policy = { name: 'ttl', pattern: '^orders$', definition: { 'message-ttl': 40_000 } };

  test.each<[string, BacklogSetup, isDropped: boolean]>([
    ['no limit', {}, false],
    ['a short TTL', { orders: ttl(40) }, true],
    ['a short TTL in a quorum queue', { orders: { type: 'quorum', ...ttl(40) } }, true],
    ['a short TTL in a policy', { more: { policies: [policy] } }, true],
    ['a short expiration', { shop: { expiration: '40s' } }, true],
    ['a long TTL', { orders: ttl(100) }, false],
    ['a TTL that spares prefetched messages', { orders: ttl(40), biller: { prefetch: 100 } }, false],
    ['an intended expiry', { orders: ttl(40), more: { intended_loss: { orders: 'expired' } } }, false],
    ['a length limit that it has stayed below', { orders: { arguments: { 'x-max-length': 70 } } }, false],
    ['a TTL further down', { payments: ttl(60), ledger: slow }, true],
    ['a length limit further down', { payments: { arguments: { 'x-max-length': 25 } }, ledger: slow }, true],
    [
      'a size limit further down',
      { payments: { arguments: { 'x-max-length-bytes': 2_500 } }, ledger: slow },
      true,
    ],
    ['a high limit further down', { payments: { arguments: { 'x-max-length': 55 } }, ledger: slow }, false],
    ['a limit on a consumer that keeps up', { payments: { arguments: { 'x-max-length': 5 } } }, false],
    [
      'retention further down',
      { payments: stream({ 'x-max-length-bytes': 9_000 }), ledger: { processing_time: '4s' } },
      true,
    ],
    [
      'generous retention',
      { orders: stream({ 'x-max-age': '1h' }), biller: { arguments: { 'x-stream-offset': 'first' } } },
      false,
    ],
  ])('if accepted, passes a guarantee only if a longer run does: %s', (_, setup, isDropped) => {
    const expected = { strict: true, guarantee: 'at_least_once', accept: 'unsettled' };
    expect(listObserved(runBacklog(setup, settle, expected))).toEqual(
      isDropped ? ['unknown', 'unknown'] : [],
    );
    expect(runBacklog(setup, '5m', expected).verdict).toBe(isDropped ? 'failed' : 'passed');
  });

  test('does not pass a check that forbids parking if its queue would dead-letter it', () => {
    const table = {
      ...ttl(40).arguments,
      'x-dead-letter-exchange': '',
      'x-dead-letter-routing-key': 'expired',
    };
    const more = {
      queues: [{ name: 'orders', arguments: table }, { name: 'payments' }, { name: 'expired' }],
    };
    const expected = { strict: true, dropped: 'any' };
    expect(listObserved(runBacklog({ more }, settle, expected))).toEqual(['unknown']);
    expect(runBacklog({ more }, '5m', expected).verdict).toBe('failed');
  });

  test.each(['any', '< 100'])('passes a check that allows "dropped: %s"', (dropped) => {
    expect(runBacklog({ orders: ttl(40) }, settle, { strict: true, dropped }).failures).toEqual([]);
  });
});

test('the messages that endless traffic keeps in flight are no backlog', () => {
  const setup = { shop: { messages: undefined, stop: undefined }, biller: { processing_time: '45ms' } };
  const result = runBacklog(setup, '20s', COMPLETE);
  expect(result.work.waiting).toBeGreaterThan(0);
  expect(result.failures).toEqual([]);
});

test('neither are those that it has sent through a delay queue, unless their consumer is behind', () => {
  const table = { 'x-message-ttl': 15_000, 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': 'due' };
  const runDelayed = (ledger: object) =>
    run({
      queues: [{ name: 'orders', arguments: table }, { name: 'due' }],
      workloads: [publish({ rate: '5/s', messages: undefined }), consume('ledger', 'due', ledger)],
      settle: '1m',
      expect: COMPLETE,
    });
  expect(runDelayed({}).failures).toEqual([]);
  expect(runDelayed({ processing_time: '400ms' }).verdict).toBe('failed');
});

test.each(['8s', '9s', '10s', '11s'])(
  'a consumer that is slightly too slow passes no guarantee after %s',
  (settle) => {
    const setup = {
      shop: { rate: '5/s', messages: undefined, stop: '30s' },
      biller: { processing_time: '2s' },
      payments: { arguments: { 'x-message-ttl': 20_000 } },
      ledger: { processing_time: '2300ms' },
    };
    const expected = { guarantee: 'at_least_once', accept: 'unsettled' };
    expect(runBacklog(setup, settle, expected).failures).toMatchObject([
      { expected: 'guarantee: at_least_once', observed: 'unknown' },
      { expected: 'dropped = 0 (by default)', observed: 'unknown' },
    ]);
    expect(runBacklog(setup, '10m', expected).work.gone).toBeGreaterThan(0);
  },
);

function runEvents(bound: Readonly<Record<string, string>>, workloads: readonly object[], expected: object) {
  return run({
    exchanges: [{ name: 'events', type: 'topic' }],
    queues: Object.keys(bound).map((name) => ({ name })),
    bindings: Object.entries(bound).flatMap(([destination, keys]) =>
      keys.split(' ').map((key) => ({ source: 'events', destination, routing_key: key })),
    ),
    workloads: [publish({ exchange: 'events', routing_key: 'order.placed' }), ...workloads],
    expect: expected,
  });
}

describe('IDs that "keep_id" makes collide', () => {
  const runShared = (keys: string, expected: object) =>
    runEvents(
      { orders: 'order.placed', audit: keys, archive: 'audited' },
      [
        serve('biller', 'orders', 'order.paid', {}, { exchange: 'events', keep_id: true }),
        serve('auditor', 'audit', 'archive', { dedupe: 'shared' }),
        consume('ledger', 'archive'),
      ],
      expected,
    );

  test.each([
    { strict: true },
    { guarantee: 'at_least_once' },
    { dropped: 0 },
    { work: { gone: 0 } },
    { work: { by_consumer: { auditor: { gone: 0 } } } },
    { receives: { auditor: 'order.paid' } },
    COMPLETE,
  ])('leave %j unknown', (expected) => {
    expect(listWritten(runShared('order.*', expected))).toMatchObject([
      { observed: 'unknown', cause: expect.stringContaining('keep_id') },
    ]);
    expect(runShared('order.paid', expected).failures).toEqual([]);
  });

  test('keep the headline from saying that all were processed', () => {
    const { answer } = runShared('order.*', COMPLETE);
    expect(answer).toMatchObject({ label: 'Inconclusive', gravity: 'unsure' });
    expect(answer.sentence).toMatch(/^Consumer "auditor" discarded 60 messages/);
  });

  test('do not concern the service before them', () => {
    const expected = {
      lost: 0,
      receives: { biller: 'order.placed' },
      workloads: { biller: { unprocessed: 0 } },
    };
    expect(runShared('order.*', expected).failures).toMatchObject([
      { expected: 'dropped = 0 (by default)', observed: 'unknown' },
    ]);
  });
});

const subscribe = (keys: object) => ({
  declare: { durable: true, auto_delete: true },
  bind: [{ exchange: 'events', routing_key: 'order.placed' }],
  ...keys,
});
/** One message a second, from 0.5 s to 11.5 s. */
const SLOW = { rate: '1/s', start: '500ms', messages: 12 };

describe('two versions of a service that pass one ID to a consumer without "dedupe"', () => {
  const runVersions = (start: string, expected: object, keepsId = true, chaos: readonly object[] = []) =>
    run({
      chaos,
      exchanges: [{ name: 'events', type: 'topic' }],
      queues: [{ name: 'payments' }, { name: 'books' }],
      workloads: [
        publish({ ...SLOW, exchange: 'events', routing_key: 'order.placed' }),
        serve('blue', 'blue', 'payments', subscribe({ stop: '8s' }), { keep_id: keepsId }),
        serve('green', 'green', 'payments', subscribe({ start }), { keep_id: keepsId }),
        serve('clerk', 'payments', 'books'),
        consume('ledger', 'books'),
      ],
      expect: expected,
    });

  test.each([
    { strict: true },
    { guarantee: 'exactly_once' },
    { duplicates: 0 },
    { work: { by_consumer: { clerk: { processed_repeatedly: 0 } } } },
    { workloads: { clerk: { duplicates: 0 } } },
    { workloads: { ledger: { duplicates: 0 } } },
  ])('leave %j unknown if they overlap', (expected) => {
    expect(runVersions('4s', expected).failures).toMatchObject([
      { observed: 'unknown', cause: expect.stringContaining('keep_id') },
    ]);
    expect(runVersions('8s', expected).failures).toEqual([]);
  });

  test('pass the checks that duplicates would not fail, under a headline that is no all-clear', () => {
    const workloads = { ledger: { unprocessed: 0 }, green: { duplicates: 0 } };
    const result = runVersions('4s', { guarantee: 'at_least_once', duplicates: '<= 4', workloads });
    expect(result.failures).toEqual([]);
    expect(getNode(result, 'clerk').doubts).toEqual([{ kind: 'repeated_ids', origin: 'clerk', count: 4 }]);
    expect(result.answer).toMatchObject({ label: 'Inconclusive', gravity: 'unsure' });
    expect(result.answer.sentence).toMatch(/^Consumer "clerk" processed 4 messages/);
  });

  test('keep their doubt in the headline of a fault', () => {
    const { answer } = runVersions('4s', {}, true, [{ at: '9.2s', kill: 'mq', for: '1s' }]);
    expect(listHeadlines(answer)).not.toEqual([]);
    expect(answer.statements[0]!.text).toContain('Consumer "clerk" processed 4 messages with an ID');
  });

  test('raise no doubt with new IDs', () => {
    expect(runVersions('4s', { guarantee: 'exactly_once' }, false).failures).toEqual([]);
  });
});

describe('a stream reader that stops', () => {
  const runReaders = (target: string, keys: object = { start: '6s' }, keepsId = true) =>
    run({
      queues: [{ name: 'orders', type: 'stream' }, { name: 'payments' }, { name: 'alerts' }],
      workloads: [
        publish(SLOW),
        serve('blue', 'orders', 'payments', { stop: '6s' }, { keep_id: keepsId }),
        serve(
          'green',
          'orders',
          target,
          { arguments: { 'x-stream-offset': 'first' }, ...keys },
          { keep_id: keepsId },
        ),
        consume('ledger', 'payments'),
        consume('pager', 'alerts'),
      ],
      expect: { workloads: { ledger: { duplicates: 0 } } },
    });

  test('is replaced by a later one with the same audience, whose replay may be duplicates', () => {
    const result = runReaders('payments');
    expect(listObserved(result)).toEqual(['unknown']);
    expect(getNode(result, 'ledger')).toMatchObject({
      inherited: [],
      doubts: [{ count: 6 }],
      may_have_repeated_more: true,
    });
  });

  test.each([
    ['first', [{ kind: 'replayed', origin: 'ledger', count: 6 }]],
    ['next', []],
  ])('with new IDs, leaves duplicates unknown only if its successor replays: %s', (offset, doubts) => {
    const result = runReaders('payments', { start: '6s', arguments: { 'x-stream-offset': offset } }, false);
    expect(getNode(result, 'ledger').doubts ?? []).toEqual(doubts);
    expect(listObserved(result)).toEqual(doubts.map(() => 'unknown'));
  });

  test.each([
    ['with another audience', 'alerts', undefined],
    ['that ran beside it from the start', 'payments', {}],
  ])('is not replaced by one %s', (_, target, keys) => {
    expect(getNode(runReaders(target, keys), 'ledger').inherited).toMatchObject([
      { origin: 'blue', count: 6 },
    ]);
  });
});

describe.each([
  ['beside another subscriber', [consume('auditor', 'audit', subscribe({}))]],
  ['alone', []],
])('a successor that declares an auto-delete queue again, %s,', (_, others) => {
  const runHandover = (queue: string, keys: object, more: readonly object[] = []) =>
    run({
      exchanges: [{ name: 'events', type: 'topic' }],
      workloads: [
        publish({ ...SLOW, exchange: 'events', routing_key: 'order.placed' }),
        consume('blue', 'orders', subscribe({ stop: '3s' })),
        consume('green', queue, subscribe(keys)),
        ...others,
        ...more,
      ],
      expect: { guarantee: 'at_least_once', workloads: { green: { unprocessed: 0, outage: '< 2s' } } },
    });

  test('misses the messages of the gap', () => {
    const result = runHandover('orders', { start: '8s' });
    expect(result.failures).toHaveLength(3);
    expect(getNode(result, 'blue + green')).toMatchObject({ due: 12, own: [{ outcome: 'lost', count: 5 }] });
  });

  test('misses none after its own stop', () => {
    const result = runHandover('orders', { start: '6s', stop: '9s' });
    expect(getNode(result, 'blue + green')).toMatchObject({ due: 9, processed: 6 });
  });

  /** One payment at 9 s, after the handover. */
  const till = {
    ...publish({ exchange: 'events', routing_key: 'order.paid', start: '9s', messages: 1 }),
    name: 'till',
  };
  const countLost = (key: string): number =>
    runHandover('orders', { start: '6s', bind: [{ exchange: 'events', routing_key: key }] }, [till]).scorecard
      .lost;

  test.each(['order.paid', '*.paid'])('is not owed the gap if it moves to the published key %s', (key) => {
    expect(countLost(key)).toBe(0);
  });

  test.each(['*.placed', '#'])('is owed the three messages of the gap if its key %s matches them', (key) => {
    expect(countLost(key)).toBe(3);
  });

  test.each([
    'order.plcaed',
    'order.piad',
    'orders.*',
    'Order.Placed',
    'order_placed',
    'order',
    'order.*.placed',
  ])('is owed the gap if its key %s matches nothing that is published, and seems to be a mistake', (key) => {
    expect(countLost(key)).toBeGreaterThanOrEqual(3);
  });

  test.each(['order.paid', 'invoice.#'])('is not owed the gap if nobody publishes its new key %s', (key) => {
    const bind = [{ exchange: 'events', routing_key: key }];
    expect(runHandover('orders', { start: '6s', bind }).scorecard.lost).toBe(0);
  });

  test('misses none if it overlaps, or has a queue of its own', () => {
    expect(runHandover('orders', { start: '2s' }).failures).toEqual([]);
    // Without another subscriber, the messages of the gap reach no queue.
    expect(runHandover('other', { start: '8s' }).failures).toMatchObject(
      others.length === 0 ? [{ expected: 'unroutable = 0 (by default)', observed: 5 }] : [],
    );
  });
});

describe('a fan-in with an idle binding', () => {
  const runFanIn = (keys: unknown, binding: string, tap = 'order.placed', exchange = 'events') =>
    runEvents(
      { orders: 'order.placed', mail: `order.placed ${binding}`, audit: tap, archive: 'unused' },
      [
        serve('shipper', 'orders', keys, {}, { exchange }),
        serve('mailer', 'mail', 'archive'),
        consume('auditor', 'audit'),
        consume('ledger', 'archive'),
      ],
      COMPLETE,
    );

  test.each<[string, Parameters<typeof runFanIn>]>([
    ['a misspelt key', ['order.shiped', 'order.shipped']],
    ['a misspelt binding', ['order.shipped', 'order.shiped']],
    ['a wildcard', ['order.shiped.eu', '*.shipped.#']],
    ['another separator', ['order_shipped', 'order.shipped', '#']],
    ['a publisher that reaches no queue', ['parcel.sent', 'order.shipped']],
    ['a misspelt key that another queue takes', ['order.shiped', 'order.shipped', '#']],
    ['one misspelt key of two', [['audited', 'order.shiped'], 'order.shipped', 'audited']],
    ['a misspelt queue', ['maill', 'order.placed', 'order.placed', '']],
  ])('is unknown, also further down, after %s', (_, setup) => {
    const result = runFanIn(...setup);
    expect(listWritten(result)).toMatchObject([{ observed: 'unknown' }]);
    expect(getNode(result, 'mailer').doubts).toMatchObject([{ kind: 'unmatched_key', publisher: 'shipper' }]);
  });

  test.each<[string, Parameters<typeof runFanIn>]>([
    ['an event that did not occur', ['order.shipped', 'order.refunded', '#']],
    ['another version', ['order.v1', 'order.v2', '#']],
    ['another region', ['zone.a', 'zone.b', '#']],
  ])('is complete if that is for %s', (_, setup) => {
    expect(runFanIn(...setup).failures).toEqual([]);
  });
});

describe('a fallback service for dead letters', () => {
  const runFallback = (target: string) =>
    run({
      queues: [
        {
          name: 'orders',
          arguments: { 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': 'failed' },
        },
        ...['failed', 'payments', 'books', 'alerts'].map((name) => ({ name })),
      ],
      workloads: [
        publish(),
        serve('biller', 'orders', 'payments'),
        serve('fallback', 'failed', target, { processing_time: '1s' }),
        serve('clerk', 'payments', 'books'),
        consume('ledger', 'books'),
        consume('pager', 'alerts'),
      ],
      chaos: [{ at: '1020ms', dependency_down: 'biller', for: '500ms' }],
      expect: COMPLETE,
    });

  test('completes the chain if it publishes where the service does', () => {
    const result = runFallback('payments');
    expect(result.failures).toEqual([]);
    expect(getNode(result, 'ledger')).toMatchObject({ due: 60, processed: 60 });
    expect(getNode(result, 'biller')).toMatchObject({
      processed: 50,
      completions: 50,
      own: [{ outcome: 'diverted', count: 10 }],
    });
  });

  test.each([
    ['elsewhere', 'alerts', 10],
    ['back to the service', 'orders', 'unknown'],
    ['further down the chain', 'books', 'unknown'],
  ])('does not if it publishes %s', (_, target, observed) => {
    expect(listObserved(runFallback(target))).toEqual([observed]);
  });
});
