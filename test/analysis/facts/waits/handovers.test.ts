/** The messages that a consumer leaves behind at its `stop`, and which successor should have received them. */
import { describe, expect, test } from 'vitest';
import { loadText, simulate } from '../../../simulation.ts';
import { summariseWaitCauses } from '../../summarise-wait-causes.ts';
import { checkOnlyWritten } from '../../../language/one-run.ts';
import { nameHeadline } from '../../../../sim/output/words/headline-kinds.ts';

function run(workloads: readonly object[], more: object = {}) {
  const queues = [{ name: 'orders' }, { name: 'other' }];
  const limits = { outage: '< 10s' };
  const scenario = {
    name: 'handover',
    rabbitmq: '4.2',
    nodes: ['mq'],
    queues,
    workloads,
    expect: limits,
    ...more,
  };
  return simulate(checkOnlyWritten(loadText('handover.yaml', JSON.stringify(scenario))[0]!)).result;
}

const publish = (keys: object = {}) => ({
  name: 'shop',
  publish: { routing_key: 'orders', rate: '1/s', stop: '12s', confirms: true, ...keys },
});
const consume = (name: string, keys: object = {}) => ({
  name,
  consume: { queue: 'orders', prefetch: 1, ...keys },
});
const serve = (name: string, keys: object, target = 'other') => ({
  name,
  service: { queue: 'orders', prefetch: 1, publish: { routing_key: target, confirms: true }, ...keys },
});
const BLUE = consume('blue', { stop: '5500ms' });
const LEDGER = consume('ledger', { queue: 'other' });

describe.each(['classic', 'quorum', 'stream'])('a %s queue', (type) => {
  const queues = [{ name: 'orders', type }, { name: 'other' }, { name: 'third' }];
  const first = type === 'stream' && { arguments: { 'x-stream-offset': 'first' } };
  const batch = { name: 'shop', publish: { routing_key: 'orders', messages: 20, confirms: true } };

  test.each<[string, readonly object[]]>([
    ['no successor', [publish(), BLUE]],
    ['a successor on another queue', [publish(), BLUE, consume('green', { queue: 'other', start: '5s' })]],
    [
      'a successor that leaves too',
      [publish(), consume('first', { stop: '3s' }), consume('blue', { start: '2500ms', stop: '8s' })],
    ],
    ['a backlog', [batch, consume('blue', { stop: '5s', processing_time: '1s', ...first })]],
    ['a service that has no successor', [publish(), serve('blue', { stop: '5500ms' }), LEDGER]],
  ])('with %s has stuck messages, which break any limit on the outage', (_, workloads) => {
    const limits = {
      outage: '< 1h',
      workloads: { [workloads.includes(LEDGER) ? 'ledger' : 'blue']: { outage: '< 1h' } },
    };
    const result = run(workloads, { queues, expect: limits });
    const { failures, scorecard, answer } = result;
    const waitCauses = summariseWaitCauses(result);
    const observed = expect.stringContaining('no consumer for the messages in queue "orders"');
    expect(failures).toMatchObject([{ observed }, { observed }]);
    expect([answer.label, scorecard.not_recovered]).toEqual(['Stuck', 0]);
    expect(waitCauses).toEqual([]);
  });

  test.each<[string, readonly object[]]>([
    ['consumers', [publish(), BLUE, consume('green', { start: '5s' })]],
    ['services', [publish(), serve('blue', { stop: '5500ms' }), serve('green', { start: '5s' }), LEDGER]],
    [
      'a service that never published',
      [
        { ...batch, publish: { ...batch.publish, start: '4s' } },
        serve('blue', { stop: '2s', ...first }),
        serve('green', { start: '3s', ...first }),
        LEDGER,
      ],
    ],
  ])('has no damage after a clean handover of %s', (_, workloads) => {
    const limits = { [workloads.includes(LEDGER) ? 'ledger' : 'green']: { unprocessed: 0 } };
    const result = run(workloads, { queues, expect: { outage: '< 2s', stuck: 0, workloads: limits } });
    expect(result.failures).toEqual([]);
    expect(nameHeadline(result.headline)).toBe('nothing_lost');
  });
});

describe('a stopped reader of a stream keeps', () => {
  const queues = [{ name: 'orders', type: 'stream' }, { name: 'other' }, { name: 'third' }];

  test('the messages that its successor starts after', () => {
    const result = run([publish(), BLUE, consume('green', { start: '8500ms' })], { queues });
    expect(result).toMatchObject({ verdict: 'passed', scorecard: { stuck: 3 } });
  });

  test.each<[string, readonly object[]]>([
    ['a reader that ran beside it', [BLUE, consume('green')]],
    [
      'a service with another audience',
      [serve('blue', { stop: '5500ms' }), serve('green', { start: '5s' }, 'third')],
    ],
  ])('all later messages despite %s', (_, readers) => {
    expect(run([publish(), ...readers], { queues })).toMatchObject({
      verdict: 'failed',
      scorecard: { stuck: 6 },
    });
  });
});

test('messages that expire without a consumer are an outage, unless that is intended', () => {
  const queues = [{ name: 'orders', arguments: { 'x-message-ttl': 2000 } }];
  expect(run([publish(), BLUE], { queues })).toMatchObject({ verdict: 'failed', scorecard: { stuck: 0 } });
  expect(run([publish(), BLUE], { queues, intended_loss: { orders: 'expired' } }).verdict).toBe('passed');
});

test('a consumer that stops with its publisher has no outage, even with a message in flight', () => {
  const { scorecard, verdict } = run([
    publish({ rate: '10/s' }),
    consume('blue', { stop: '12s', processing_time: '102ms' }),
  ]);
  expect(scorecard.stuck).toBeGreaterThan(0);
  expect(verdict).toBe('passed');
});

test('a consumer that stops and leaves messages keeps the wait that a fault caused, and has no other', () => {
  const chaos = [{ at: '1s', freeze_client: 'blue', for: '12s' }];
  const measure = (keys: object) => {
    const { scorecard, services, answer } = run([publish({ stop: '30s' }), consume('blue', keys)], { chaos });
    const waits = answer.problems
      .filter(({ kind }) => kind !== 'stuck')
      .map(({ kind, size }) => [kind, size]);
    return { outage: scorecard.outage, wait: services!.nodes[1]!.wait, waits };
  };
  const lasting = measure({});
  expect(lasting.outage).toEqual({ seconds: expect.closeTo(12, 0), end: 'recovered' });
  expect(measure({ stop: '20s' })).toEqual(lasting);
});

describe.each(['events', 'amq.topic', 'amq.direct'])('with temporary queues on exchange %s', (exchange) => {
  const subscribe = (name: string, keys: readonly string[], times: object) =>
    consume(name, {
      queue: 'inbox',
      declare: { auto_delete: true },
      bind: keys.map((key) => ({ exchange, routing_key: key })),
      ...times,
    });
  const shop = publish({ exchange, routing_key: ['order.placed', 'order.shipped'], start: '1s' });
  const blue = subscribe('blue', ['order.placed', 'order.shipped'], { stop: '3500ms' });
  const more = { exchanges: [{ name: 'events', type: 'topic' }] };

  // The gap has the messages of 4 s to 8 s. Those of 4 s, 6 s and 8 s are "order.placed".
  test.each([
    [['order.placed', 'order.shipped'], 5],
    [['order.placed'], 3],
    [['order.shipped', 'order.returned'], 2],
    [['order.returned'], 0],
  ])('a successor that binds %j is owed %i messages of the gap', (keys, lost) => {
    expect(run([shop, blue, subscribe('green', keys, { start: '8500ms' })], more).scorecard.lost).toBe(lost);
  });

  test.each([
    [['order.returned'], 'order.placed'],
    [['order.placed', 'order.returned'], 'order.shipped'],
    [['order.placed'], null],
    [['order.placed', 'order.shipped', 'order.returned'], null],
  ])('the answer says if a successor with %j has replaced a key by an unpublished one', (keys, former) => {
    const { answer } = run([shop, blue, subscribe('green', keys, { start: '8500ms' })], more);
    expect(answer.caveats.filter((each) => each.includes('"order.returned"'))).toEqual(
      former === null ? [] : [expect.stringContaining(`no longer binds "${former}"`)],
    );
  });

  test('a successor with one misspelt key is owed the whole gap', () => {
    const green = subscribe('green', ['order.placed', 'order.shiped'], { start: '8500ms' });
    expect(run([shop, blue, green], more).scorecard.lost).toBeGreaterThanOrEqual(5);
  });

  test('a subscriber that leaves for good has no outage', () => {
    expect(run([shop, blue], more)).toMatchObject({
      verdict: 'passed',
      headline: { problem: { kind: 'none' } },
    });
  });
});
