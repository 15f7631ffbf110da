/** The outage includes the time in which consumers got nothing new although messages were due. */
import { describe, expect, test } from 'vitest';
import { parse } from '../../../../sim/inputs/load.ts';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { drawPairCases } from '../../../../bench/pairs/cases.ts';
import { simulate } from '../../../simulation.ts';
import { listWaits } from '../../list-waits.ts';
import { summariseWaitCauses } from '../../summarise-wait-causes.ts';

function run(text: string): RunResult {
  return simulate(parse(`name: waits\nrabbitmq: "3.13"\n${text}`)[0]!).result;
}

/** In whole seconds, and in the order of time. */
function listPeriods(result: RunResult, queue = 'jobs'): readonly (readonly number[])[] {
  return listWaits(result)
    .filter((wait) => wait.queue === queue)
    .toSorted((a, b) => a.from - b.from)
    .map(({ from, until }) => [Math.round(from), Math.round(until)]);
}

/** The queue has no binding from 10 s to 30 s, so nothing ever waits in it. */
const unbound = (publish: string, ...others: readonly string[]) => `
nodes: [mq1]
exchanges: [{ name: events, type: fanout }]
queues: [{ name: jobs }, { name: results }]
bindings: [{ source: events, destination: jobs }]
workloads:
  - { name: source, publish: { exchange: events, confirms: true, ${publish} } }
${others.map((workload) => `  - ${workload}`).join('\n')}
chaos:
  - { at: 9900ms, amqp: { queue.unbind: { queue: jobs, exchange: events } } }
  - { at: 30100ms, amqp: { queue.bind: { queue: jobs, exchange: events } } }
`;
const worker = (keys = ''): string => `{ name: worker, consume: { queue: jobs, ${keys} } }`;

describe('messages that never arrive', () => {
  test.each([
    ['until the next one comes', 'rate: 4/s, stop: 40s', '', [[10, 30]]],
    ['until the last of them was due', 'rate: 4/s, stop: 22s', '', [[10, 22]]],
    ['with sparse traffic', 'rate: 0.2/s, stop: 60s', '', [[10, 30]]],
    ['only once they have started', 'start: 8s, rate: 4/s, stop: 40s', 'start: 15s', [[15, 30]]],
    ['only until they stop', 'rate: 4/s, stop: 40s', 'stop: 25s', [[10, 25]]],
    [
      'only once they are no longer busy',
      'rate: 4/s, stop: 40s',
      'prefetch: 100, processing_time: 500ms',
      [[20, 30]],
    ],
  ])('keep consumers waiting %s', (_, publish, consume, expected) => {
    const result = run(unbound(publish, worker(consume)));
    expect(listPeriods(result)).toEqual(expected);
    expect(result.scorecard.outage.seconds).toBeCloseTo(expected[0]![1]! - expected[0]![0]!, 0);
  });

  test.each([
    ['collects a batch', [worker('prefetch: 100, batch: { size: 7, timeout: 15s }')]],
    ['has a poller beside it', [worker(), '{ name: probe, get: { queue: jobs, every: 60s } }']],
    [
      'has a busy one beside it',
      [worker(), '{ name: slow, consume: { queue: jobs, prefetch: 1, processing_time: 25s } }'],
    ],
  ])('keep a consumer waiting that %s', (_, consumers) => {
    expect(listPeriods(run(unbound('rate: 4/s, stop: 40s', ...consumers)))).toEqual([[10, 30]]);
  });

  test('keep every stage of a chain waiting, but are one stall', () => {
    const service = '{ name: worker, service: { queue: jobs, publish: { routing_key: results } } }';
    const result = run(
      unbound('rate: 4/s, stop: 40s', service, '{ name: sink, consume: { queue: results } }'),
    );
    expect(listPeriods(result, 'results')).toEqual([[10, 30]]);
    expect(summariseWaitCauses(result).map(({ clients }) => clients)).toEqual([['worker']]);
  });
});

test('duplicates from a promoted mirror do not end the wait, and availability keeps its meaning', () => {
  const result = run(`
nodes: [mq1, mq2, mq3]
net_ticktime: 10s
cluster_partition_handling: autoheal
queues: [{ name: jobs, declare_on: mq1 }]
policies: [{ name: ha, pattern: jobs, definition: { ha-mode: all } }]
workloads:
  - { name: source, publish: { routing_key: jobs, via: [mq1, mq2], rate: 4/s, stop: 55s, confirms: true } }
  - ${worker('via: mq2, prefetch: 10, concurrency: 10, processing_time: 600ms')}
chaos: [{ at: 5s, partition: [mq1], for: 35s }]
`);
  expect(result.messages.duplicated).toBeGreaterThan(0);
  expect(result.availability.longest_without_delivery).toBeLessThan(30);
  expect(result.scorecard.outage.seconds).toBeGreaterThan(35);
  expect(result.scorecard.outage.seconds).toBeLessThan(45);
});

const delayed = (ttl: string, publish: string, chaos: string) => `
nodes: [mq1, mq2]
queues:
  - { name: later, declare_on: mq2, arguments: { ${ttl} x-dead-letter-exchange: "", x-dead-letter-routing-key: jobs } }
  - { name: jobs, declare_on: mq1 }
workloads:
  - { name: source, publish: { routing_key: later, via: mq1, rate: 4/s, stop: 10s, ${publish} } }
  - ${worker('via: mq1')}
chaos: [${chaos}]
`;

test.each([
  ['a queue', 'x-message-ttl: 20000,', ''],
  ['a message', '', 'expiration: 20s'],
])('the TTL of %s delays when it is due', (_, ttl, publish) => {
  expect(listPeriods(run(delayed(ttl, publish, '')))).toEqual([]);
  expect(listPeriods(run(delayed(ttl, publish, '{ at: 15s, freeze: mq2, for: 20s }')))).toEqual([[20, 35]]);
});

const steady = (publish: string, consume: string, rest = '') => `
nodes: [mq1]
queues: [{ name: jobs }]
workloads:
  - { name: source, publish: { routing_key: jobs, confirms: true, ${publish} } }
  - ${worker(consume)}
${rest}
`;

test.each([
  ['is slow', 'prefetch: 1, processing_time: 5s'],
  ['works through its buffer', 'ack: auto, processing_time: 3s'],
  ['retries', 'prefetch: 1, processing_time: 3s, fail_first: 2'],
  ['has all its handlers at work', 'prefetch: 3, concurrency: 3, processing_time: 8s'],
  [
    'backs off in its handler',
    'prefetch: 1, fail_first: 1, retry: { attempts: 3, mode: in_process, delay: 4s }',
  ],
  ['starts late', 'start: 30s'],
])('a consumer that %s does not wait', (_, consume) => {
  expect(listWaits(run(steady('rate: 1/s, stop: 10s', consume)))).toEqual([]);
});

test('a shovel that is still starting and a consumer that polls cause no wait', () => {
  const cases = drawPairCases(7, 0).filter(
    ({ features }) => features.shovel && features.framework === 'symfony',
  );
  expect(cases.length).toBeGreaterThan(1);
  expect(cases.flatMap(({ sound }) => listWaits(simulate(parse(sound)[0]!).result))).toEqual([]);
});

test('a message is not due before its planned commit', () => {
  const text = steady('rate: 1/s, stop: 30s', '').replace('confirms: true', 'transaction: 12');
  expect(listWaits(run(text))).toEqual([]);
});

test('no message is due during its delayed retry, however many are delayed at once', () => {
  const [scenario] = parse(`name: retries
rabbitmq: "4.3"
nodes: [mq1]
queues: [{ name: jobs, type: quorum, arguments: { x-delayed-retry-type: all, x-delayed-retry-min: 40000 } }]
workloads:
  - { name: source, publish: { routing_key: jobs, rate: 2000/s, stop: 11s, confirms: true } }
  - ${worker('prefetch: 100, processing_time: 100us, fail_first: 1, requeue: true')}`);
  const { work, waits } = simulate(scenario!).result;
  expect(work.processed_once).toBeGreaterThan(21_000);
  expect(listWaits({ waits })).toEqual([]);
});

test('a consumer with free handlers waits while its others work', () => {
  const consume = 'prefetch: 50, concurrency: 50, processing_time: 5s';
  const chaos = 'chaos: [{ at: 1s, freeze: mq1, for: 4500ms }]';
  expect(listPeriods(run(steady('rate: 4/s, stop: 10s', consume, chaos)))).toEqual([[1, 6]]);
});

test('each repeat of a fault has a wait of its own', () => {
  const chaos = 'chaos: [{ at: 5s, freeze: mq1, for: 4s }, { at: 15s, freeze: mq1, for: 4s }]';
  expect(listPeriods(run(steady('rate: 4/s, stop: 25s', '', chaos)))).toEqual([
    [5, 9],
    [15, 19],
  ]);
});

test.each([
  ['messages: 100', '20s', 0],
  ['stop: 20s', '0s', 0],
  ['', '20s', 1],
])('a backlog only keeps growing while its publisher goes on (%s)', (end, settle, groups) => {
  const result = run(steady(`rate: 5/s, ${end}`, 'ack: auto, processing_time: 1s', `settle: ${settle}`));
  expect(result.work.waiting).toBeGreaterThan(50);
  expect(
    result.work.groups.filter(({ reason, confirmed }) => reason === 'growing' && confirmed),
  ).toHaveLength(groups);
});

describe('an outbox', () => {
  const publish = 'rate: 5/s, stop: 20s, buffer: outbox, max_in_flight: 1';
  const hasLine = ({ answer }: RunResult): boolean =>
    answer.service_effects?.some(({ kind }) => kind === 'outbox') === true;

  test('that fills faster than it empties gets a line', () => {
    const result = run(steady(publish, '', 'links: [{ between: all, clients: { latency: 200ms } }]'));
    expect(result.outbox_waits).toEqual([
      { client: 'source', seconds: expect.closeTo(22, -1), growing: true },
    ]);
    expect(hasLine(result)).toBe(true);
  });

  test.each(['12s', '40s'])('that bridges an outage of %s only gets its figure', (length) => {
    const result = run(steady(publish, '', `chaos: [{ at: 5s, freeze: mq1, for: ${length} }]`));
    expect(result.outbox_waits).toEqual([
      { client: 'source', seconds: expect.closeTo(Number.parseInt(length), 0), growing: false },
    ]);
    expect(hasLine(result)).toBe(false);
  });
});
