/** A subscriber waits while the stage before it passes nothing on, however that stage spends the time. */
import { writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { frameworkNames } from '../../../../sim/scenario/frameworks/frameworks.ts';
import { loadFile, simulate } from '../../../simulation.ts';
import { inFolder } from '../../../file-folder.ts';
import { summariseWaitCauses } from '../../summarise-wait-causes.ts';

const OUTAGE_S = 40;
const DELAY_S = 7;
const DEPENDENCY_DOWN = [{ at: '9900ms', dependency_down: 'biller', for: `${OUTAGE_S}s` }];
const STEADY = { rate: '2/s', stop: '70s' };
const TRAFFIC = { steady: STEADY, 'one burst': { start: '10s', messages: 6 } };

function run(workloads: readonly object[], traffic: object, more: object = {}): RunResult {
  const scenario = {
    name: 'upstream',
    rabbitmq: '4.2',
    nodes: ['mq'],
    queues: [{ name: 'orders' }, { name: 'payments' }, { name: 'mail' }],
    workloads: [
      { name: 'shop', publish: { routing_key: 'orders', confirms: true, ...traffic } },
      ...workloads,
      { name: 'ledger', service: { queue: 'payments', prefetch: 10, publish: { routing_key: 'mail' } } },
      { name: 'mailer', consume: { queue: 'mail', prefetch: 10 } },
    ],
    ...more,
  };
  const handler = "export default () => ({ publish: [{ routingKey: 'payments' }] });";
  writeFileSync(inFolder('bill.js'), handler);
  writeFileSync(inFolder('upstream.yaml'), JSON.stringify(scenario));
  return simulate(loadFile(inFolder('upstream.yaml'))[0]!).result;
}

const getNode = ({ services }: RunResult, name: string) =>
  services!.nodes.find((node) => node.name === name)!;
const serve = (name: string, keys: object = {}) => ({
  name,
  service: { queue: 'orders', prefetch: 10, publish: { routing_key: 'payments', confirms: true }, ...keys },
});
/** A framework publishes through a handler module. */
const handle = (keys: object) => ({
  name: 'biller',
  consume: { queue: 'orders', handler: './bill.js', ...keys },
});
const retry = (mode: string) => ({ retry: { mode, attempts: 'unlimited', delay: `${DELAY_S}s` } });
const REQUEUE = { requeue: true, failure_time: '200ms' };

const MODES = {
  in_process: retry('in_process'),
  delay_queue: retry('delay_queue'),
  countdown: retry('countdown'),
  requeue: REQUEUE,
  'in process, then requeue': { ...REQUEUE, retry: { attempts: 2, delay: `${DELAY_S}s` } },
  batches: { ...retry('delay_queue'), batch: { size: 2, timeout: '600ms' } },
  'early acknowledgement': { ...retry('delay_queue'), ack: 'early' },
};
const FRAMEWORKS: readonly (readonly [client: string, how: string, keys: object])[] = [
  ['spring-boot', 'requeues', { failure_time: '200ms' }],
  [
    'spring-boot',
    'retries',
    {
      settings: {
        'listener.simple.retry': { enabled: true, 'max-attempts': 99, 'initial-interval': `${DELAY_S}s` },
      },
    },
  ],
  [
    'spring-cloud-stream',
    'retries',
    { settings: { consumer: { 'max-attempts': 99, 'back-off-max-interval': DELAY_S * 1_000 } } },
  ],
  [
    'spring-cloud-stream',
    'requeues',
    {
      settings: {
        'consumer.max-attempts': 1,
        'rabbit.consumer': { 'requeue-rejected': true, 'republish-to-dlq': false },
      },
      failure_time: '200ms',
    },
  ],
  [
    'celery',
    'retries',
    { settings: { autoretry_for: ['Exception'], max_retries: 99, default_retry_delay: DELAY_S } },
  ],
  ['masstransit', 'retries', { settings: { UseMessageRetry: `Interval(99, ${DELAY_S}s)` } }],
  ['masstransit', 'redelivers', { settings: { UseDelayedRedelivery: `Interval(99, ${DELAY_S}s)` } }],
  ['nestjs', 'requeues', { settings: { noAck: false }, ...REQUEUE }],
  ['golevelup', 'requeues', { failure_time: '200ms' }],
  [
    'symfony',
    'retries',
    { settings: { retry_strategy: { max_retries: 99, delay: DELAY_S * 1_000, multiplier: 1, jitter: 0 } } },
  ],
];

test('every framework is tried', () => {
  expect(new Set(FRAMEWORKS.map(([client]) => client))).toEqual(new Set(frameworkNames));
});

describe.each(Object.entries(TRAFFIC))("a dependency's outage under %s traffic", (_, traffic) => {
  test.each([
    ...Object.entries(MODES).flatMap(([mode, keys]) => [
      [`a service: ${mode}`, serve('biller', keys)] as const,
      [`a handler module: ${mode}`, handle({ prefetch: 10, ...keys })] as const,
    ]),
    ...FRAMEWORKS.map(
      ([client, how, keys]) => [`${client} that ${how}`, handle({ client, ...keys })] as const,
    ),
  ])('is a wait for those behind %s', (_name, biller) => {
    const result = run([biller], traffic, { chaos: DEPENDENCY_DOWN });
    for (const name of ['ledger', 'mailer']) {
      const { wait, processed } = getNode(result, name);
      expect(processed).toBe(result.by_workload['shop']!['published']);
      expect(wait).toMatchObject({ end: 'recovered' });
      // The first message fails within a second, and the next one is due as soon after the outage.
      expect(wait!.until - wait!.from).toBeGreaterThan(OUTAGE_S - 1);
      expect(wait!.until - wait!.from).toBeLessThanOrEqual(OUTAGE_S + DELAY_S);
    }
    expect(result.answer.why).toContain('A dependency of "biller" was down');
  });
});

test('a service that drops what fails keeps the next one waiting too', () => {
  const { wait } = getNode(run([serve('biller')], STEADY, { chaos: DEPENDENCY_DOWN }), 'ledger');
  expect(wait!.until - wait!.from).toBeCloseTo(OUTAGE_S, -0.5);
});

test.each(Object.entries(MODES))('the wait has no known end if the dependency stays down: %s', (_, keys) => {
  const chaos = [{ at: '10s', dependency_down: 'biller' }];
  const { wait } = getNode(
    run([serve('biller', keys)], { rate: '2/s', stop: '15s' }, { chaos, settle: '10s' }),
    'ledger',
  );
  expect(wait!.end).toBeOneOf(['cut_short', 'never']);
});

test('nobody waits for planned retries, or while a competitor does the work', () => {
  const planned = run([serve('biller', { ...retry('delay_queue'), fail_first: 1 })], STEADY);
  const shared = run([serve('biller', REQUEUE), serve('spare')], STEADY, { chaos: DEPENDENCY_DOWN });
  expect([planned, shared].map((result) => getNode(result, 'ledger').wait)).toEqual([null, null]);
});

describe('a handover', () => {
  const measureWaits = (result: RunResult) =>
    result.services!.nodes.slice(1).map(({ wait }) => (wait ? Math.round(wait.until - wait.from) : 0));
  const blue = serve('blue', { stop: '10100ms' });

  test.each([
    ['competing consumers', {}],
    ['exclusive consumers', { exclusive: true }],
  ])('of %s with a gap is a wait for them and all behind them', (_, keys) => {
    const result = run([blue, serve('green', { start: '30500ms', ...keys })], STEADY);
    expect(measureWaits(result)).toEqual([20, 20, 20]);
    expect(summariseWaitCauses(result)[0]).toMatchObject({
      clients: ['green'],
      cause: expect.stringContaining('"blue"'),
    });
  });

  test.each([
    ['catches up', 'first', 20],
    ['is not meant to get the messages of the gap', 'next', 0],
  ])('of a stream to a reader that %s', (_, offset, seconds) => {
    const queues = [{ name: 'orders', type: 'stream' }, { name: 'payments' }, { name: 'mail' }];
    const green = serve('green', { start: '30500ms', arguments: { 'x-stream-offset': offset } });
    const { wait } = getNode(run([blue, green], STEADY, { queues }), 'green');
    expect(wait ? Math.round(wait.until - wait.from) : 0).toBe(seconds);
  });

  test.each([
    ['overlaps', [serve('green', { start: '5s' })], STEADY],
    ['has a third consumer in its gap', [serve('green', { start: '30s' }), serve('spare')], STEADY],
    ['has no traffic in its gap', [serve('green', { start: '30s' })], { rate: '2/s', stop: '9s' }],
  ])('that %s is no wait', (_, others, traffic) => {
    expect(measureWaits(run([blue, ...others], traffic))).toEqual([0, 0, 0]);
  });
});
