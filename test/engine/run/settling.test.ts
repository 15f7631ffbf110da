import { describe, expect, test } from 'vitest';
import { loadText, simulate } from '../../simulation.ts';
import { listHeadlines } from '../../analysis/problem-causes.ts';

function run(text: string, release = '3.13') {
  const [scenario] = loadText('orders.yaml', `name: orders\nrabbitmq: "${release}"\n${text}`);
  return simulate(scenario!).result;
}

const runOnOneNode = (publish: string, consume: string, more = '') =>
  run(`nodes: [oak]
queues: [{ name: orders }]
workloads:
  - { name: till, publish: { routing_key: orders, confirms: true, ${publish} } }
  - { name: packer, consume: { queue: orders, ${consume} } }
${more}`);

describe('a run without settle', () => {
  test('waits for a number of messages, and for a late consumer', () => {
    expect(runOnOneNode('rate: 5/s, messages: 300', 'prefetch: 1').work.processed_once).toBe(300);
    expect(runOnOneNode('messages: 10', 'start: 40s').work.processed_once).toBe(10);
  });

  test('keeps its result if it was quiet after 20 s', () => {
    const quiet = (more: string) => runOnOneNode('rate: 5/s, stop: 5s', 'prefetch: 1', more).trace_hash;
    expect(quiet('')).toBe(quiet('settle: 20s'));
  });

  test('waits for a backlog, and still reports that it drained late', () => {
    const { work, answer } = runOnOneNode('messages: 100', 'prefetch: 1, processing_time: 1s');
    expect(work.processed_once).toBe(100);
    expect(answer.lead).toMatchObject({ summary: { kind: 'late' } });
  });

  test('says what was still changing at its cap', () => {
    const { duration, unsettled } = runOnOneNode('messages: 500', 'prefetch: 1, processing_time: 4s');
    expect(duration).toBe(900);
    expect(unsettled).toMatchObject({
      ended_by: 'cap',
      pending: [{ kind: 'backlog', subject: 'orders' }],
    });
  });

  test('does not blame the closing of a publisher for its last message', () => {
    const { answer, messages } = run(`nodes: [oak, ash, elm]
queues: [{ name: orders, type: quorum }]
workloads:
  - { name: till, publish: { routing_key: orders, rate: 10/s, confirms: true } }
  - { name: packer, consume: { queue: orders } }`);
    expect(listHeadlines(answer)).toEqual([]);
    expect(messages.unconfirmed_lost).toBe(0);
  });
});

test('an explicit settle ends a run on time, and names what was pending', () => {
  const { duration, unsettled, answer } = run(`nodes: [oak, ash]
chaos: [{ at: 1s, power_off: ash }]
settle: 10s`);
  expect(duration).toBe(11);
  expect(unsettled).toEqual({ ended_by: 'settle', pending: [{ kind: 'silence', subject: 'oak' }] });
  expect(answer.caveats[0]).toContain('silent connection');
});

describe('retries', () => {
  const runRetries = (consume: string, { more = '', orders = '', publish = 'messages: 1' } = {}) =>
    run(
      `nodes: [oak]
queues:
  - { name: orders, type: quorum, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: dead, ${orders} } }
  - { name: wait, arguments: { x-message-ttl: 40000, x-dead-letter-exchange: "", x-dead-letter-routing-key: orders } }
  - { name: dead }
workloads:
  - { name: till, publish: { routing_key: orders, confirms: true, ${publish} } }
  - { name: packer, consume: { queue: orders, ${consume} } }
${more}`,
      '4.3',
    );
  const retry = (attempts: number | string, how = 'queue: wait'): string =>
    `retry: { attempts: ${attempts}, mode: delay_queue, ${how} }`;

  test.each([
    [`poison: 100%, ${retry(5)}`, ''],
    [`poison: 100%, ${retry(4, 'delay: 6m')}`, ''],
    [`fail_first: 4, ${retry('unlimited')}`, ''],
    [`fail_first: 1, processing_time: 8s, ${retry(2)}`, ''],
    ['poison: 100%, requeue: true, processing_time: 10s', ''],
    [
      'poison: 100%, requeue: true',
      'x-delivery-limit: 3, x-delayed-retry-type: all, x-delayed-retry-min: 40000',
    ],
  ])('finish if they are bounded: %s %s', (consume, orders) => {
    const { work, unsettled } = runRetries(consume, { orders });
    expect(work).toMatchObject({ total: 1, waiting: 0, gone: 0, parked_healthy: 0 });
    expect(work.groups.filter(({ queue }) => queue !== 'dead')).toEqual([]);
    expect(unsettled).toBeUndefined();
  });

  test.each(['', 'settle: 30s'])('are stuck if they never end (%s)', (more) => {
    const { work } = runRetries(`poison: 100%, ${retry('unlimited')}`, { more });
    expect(work.groups.map(({ reason, cut_off: isCutOff }) => [reason, isCutOff])).toEqual([
      ['circling', undefined],
    ]);
  });

  test.each([
    [retry(5), 'settle: 5s', 'settle'],
    [retry(5, 'delay: 1h'), '', 'cap'],
  ])('are unfinished, and no all-clear, if the run ends first: %s %s', (policy, more, end) => {
    const { answer, work, unsettled } = runRetries(`fail_first: 1, ${policy}`, { more });
    expect(work).toMatchObject({ unfinished: 1, groups: [{ cut_off: true }] });
    expect([answer.label, unsettled?.ended_by]).toEqual(['Unfinished', end]);
  });

  test('are under way, and not stuck, while a publisher never stops', () => {
    const { work } = runRetries(`poison: 50%, ${retry(3, 'delay: 2s')}`, { publish: 'rate: 2/s' });
    expect(work.waiting).toBeGreaterThan(0);
    expect(work.unfinished).toBe(0);
  });
});

test('a distant expiry of stuck messages is no reason to run longer', () => {
  const { work, unsettled } = runOnOneNode('messages: 5, expiration: 24h', 'prefetch: 1, ack: never');
  expect(work.unfinished).toBe(5);
  expect(unsettled).toBeUndefined();
});
