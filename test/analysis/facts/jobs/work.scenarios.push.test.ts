// Every job ends in the state that the application would report. The independent checker recounts each run.
import { describe, expect, test } from 'vitest';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { listHeadlines } from '../../problem-causes.ts';
import { run } from './run-jobs.ts';
import { nameHeadline } from '../../../../sim/output/words/headline-kinds.ts';

const shop =
  '{ name: shop, publish: { routing_key: orders, start: 100ms, rate: 10/s, messages: 100, confirms: true } }';
const toDead = 'x-dead-letter-exchange: "", x-dead-letter-routing-key: dead';

/** One node, a publisher of 100 messages, and a consumer with these settings. */
function runWorker(settings: string, queueArguments = '', more = ''): RunResult {
  return run(`nodes: [mq1]
queues: [{ name: orders, arguments: { ${queueArguments} } }, { name: dead }]
workloads: [${shop}, { name: worker, consume: { queue: orders, ${settings} } }]
${more}`);
}

describe('the state of a job', () => {
  test.each([
    [
      'a success after failed attempts',
      'fail_first: 4, requeue: true',
      '',
      { processed_once: 100 },
      'nothing_lost',
    ],
    [
      'a rejection without a dead-letter exchange',
      'poison: 5%',
      '',
      { processed_once: 95, gone: 5 },
      'dropped',
    ],
    [
      'a poison message that is dead-lettered',
      'poison: 5%',
      toDead,
      { parked: 5, parked_healthy: 0 },
      'parked',
    ],
    [
      'a healthy message that is dead-lettered',
      'fail_first: 1',
      toDead,
      { parked: 100, parked_healthy: 100 },
      'parked',
    ],
    [
      'a poison message that is requeued',
      'poison: 5%, requeue: true, processing_time: 10ms',
      '',
      { waiting: 5, unfinished: 5 },
      'not_consumed',
    ],
    [
      'a failure after an automatic acknowledgement',
      'ack: auto, poison: 5%, refuse_with: nothing',
      '',
      { gone: 5, acknowledged_early: 100 },
      'dropped',
    ],
    [
      'a consumer that never acknowledges',
      'ack: never',
      '',
      { waiting: 100, unfinished: 100 },
      'not_consumed',
    ],
    [
      'a nack',
      'start: 15s',
      'x-max-length: 30, x-overflow: reject-publish',
      { processed_once: 30, refused: 70 },
      'refused',
    ],
    ['a length limit', 'start: 15s', 'x-max-length: 30', { processed_once: 30, gone: 70 }, 'dropped'],
  ])('%s', (_, settings, queueArguments, counts, kind) => {
    const { work, headline } = runWorker(settings, queueArguments);
    expect(work).toMatchObject({ total: 100, ...counts });
    expect(work.by_consumer['worker']).toMatchObject({ total: 100 });
    expect(nameHeadline(headline)).toBe(kind);
  });

  test('a backlog is green only while it drains', () => {
    const draining = runWorker('prefetch: 1, processing_time: 250ms', '', 'settle: 20s');
    expect(draining.work.waiting).toBeGreaterThan(0);
    expect(draining).toMatchObject({ work: { unfinished: 0 }, headline: { gravity: 'good' } });
    expect(runWorker('prefetch: 1, processing_time: 2s').headline.problem.kind).toBe('late');
    expect(runWorker('stop: 5s').work.groups).toMatchObject([{ state: 'waiting', reason: 'unattended' }]);
    const growing = run(`nodes: [mq1]
queues: [{ name: orders }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 10/s } }
  - { name: worker, consume: { queue: orders, prefetch: 1, processing_time: 200ms } }
settle: 60s`);
    expect(growing.work.groups).toMatchObject([{ state: 'waiting', reason: 'growing' }]);
  });

  test.each([
    ['rate: 10/s', 'prefetch: 1, processing_time: 170ms', '20s', 'growing'],
    ['messages: 50', 'ack: never', '5s', 'stalled'],
  ])('a short run with %s and %s is no all-clear', (publish, consume, settle, reason) => {
    const { work, headline } = run(`nodes: [mq1]
queues: [{ name: orders }]
workloads:
  - { name: shop, publish: { routing_key: orders, ${publish} } }
  - { name: worker, consume: { queue: orders, ${consume} } }
settle: ${settle}`);
    expect(work.groups).toMatchObject([{ state: 'waiting', reason }]);
    expect(nameHeadline(headline)).toBe('not_consumed');
  });

  test('an intended loss is counted apart', () => {
    const { work, headline } = runWorker(
      'start: 15s',
      'x-message-ttl: 1000',
      'intended_loss: { orders: expired }',
    );
    expect(work).toMatchObject({ total: 0, gone: 0, intended: 100, groups: [] });
    expect(headline.gravity).toBe('good');
    const other = runWorker('start: 15s', 'x-max-length: 1', 'intended_loss: { orders: expired }');
    expect(other.work).toMatchObject({ gone: 99, intended: 0 });
  });

  test('a loss is dated both to its publish and to its end', () => {
    const { series } = runWorker('start: 19s', 'x-message-ttl: 5000').work;
    expect(series.gone_published[0]!.at).toBeCloseTo(0.1, 1);
    expect(series.gone[0]!.at).toBeCloseTo(5.1, 1);
  });
});

describe('a job is followed', () => {
  test('through a service that sends it round a delay queue', () => {
    const { work, headline } = run(`nodes: [mq1]
queues:
  - { name: bills }
  - { name: wait, arguments: { x-message-ttl: 2000, x-dead-letter-exchange: "", x-dead-letter-routing-key: bills } }
workloads:
  - { name: till, publish: { routing_key: bills, messages: 5, confirms: true } }
  - { name: clerk, service: { queue: bills, publish: { routing_key: wait, confirms: true } } }`);
    expect(work).toMatchObject({ total: 5, unfinished: 5, groups: [{ reason: 'circling', queue: 'bills' }] });
    expect(nameHeadline(headline)).toBe('not_consumed');
  });

  test.each([
    ['is published again', 'classic', 'start: 12s', { total: 100, processed_once: 100 }],
    ['waits with its input', 'classic', 'start: 1s, stop: 1.1s', { total: 21, unfinished: 11 }],
    ['is gone with its input', 'quorum', 'start: 12s', { total: 100, gone: 9 }],
  ])('to the nacked output of a service, which %s', (_, type, consume, counts) => {
    const { work } = run(`nodes: [mq1]
queues:
  - { name: orders, type: ${type} }
  - { name: bills, arguments: { x-max-length: 10, x-overflow: reject-publish } }
workloads:
  - ${shop}
  - name: clerk
    service: { queue: orders, prefetch: 1, processing_time: 50ms, publish: { routing_key: bills, confirms: true } }
  - { name: books, consume: { queue: bills, ${consume} } }`);
    expect(work.by_consumer['books']).toMatchObject(counts);
  });

  test('into a delay queue, which is no all-clear while it holds on to everything', () => {
    const delay = (ttlMs: number) =>
      run(`nodes: [mq1]
queues:
  - { name: orders, arguments: { x-message-ttl: ${ttlMs}, x-dead-letter-exchange: "", x-dead-letter-routing-key: due } }
  - { name: due }
workloads: [${shop}, { name: worker, consume: { queue: due } }]
settle: 20s`).work;
    expect(delay(2_000)).toMatchObject({ processed_once: 100 });
    expect(delay(200_000)).toMatchObject({ unfinished: 100, groups: [{ reason: 'delayed' }] });
  });

  test('through a shovel, to the consumer behind it', () => {
    const { work, messages } = run(`nodes: { branch: { cluster: branch }, hq: { cluster: hq } }
queues: [{ name: orders, cluster: branch, arguments: { x-max-length: 20 } }, { name: orders, cluster: hq }]
parameters:
  - component: shovel
    name: out
    value: { src-uri: "amqp://", src-queue: orders, dest-uri: "amqp://hq", dest-queue: orders, reconnect-delay: 0 }
workloads: [${shop}, { name: books, consume: { queue: orders, via: hq } }]
chaos: [{ at: 5.05s, kill: hq }, { at: 6s, start: hq }]`);
    expect(messages.confirmed_lost).toBe(0);
    expect(work.by_consumer['books']).toMatchObject({ total: 100, gone: 30, unfinished: 20 });
  });

  test('to each subscriber, also to one whose queue a failure has deleted', () => {
    const { work } = run(`nodes: [mq1, mq2]
exchanges: [{ name: news, type: fanout }]
queues: [{ name: archive, declare_on: mq1 }]
bindings: [{ source: news, destination: archive }]
workloads:
  - { name: desk, publish: { exchange: news, start: 100ms, rate: 10/s, messages: 100, confirms: true } }
  - { name: keeper, consume: { queue: archive } }
  - { name: screen, consume: { queue: live, declare: { exclusive: true }, bind: [{ exchange: news }], reconnect: 3s } }
chaos: [{ at: 2.05s, kill_client: screen }]`);
    expect(work.by_consumer).toMatchObject({
      keeper: { processed_once: 100 },
      screen: { total: 100, gone: 30 },
    });
  });

  test('to each reader of a stream', () => {
    const { work } = run(`nodes: [mq1]
queues: [{ name: orders, type: stream }]
workloads:
  - ${shop}
  - { name: all, count: 2, consume: { queue: orders, prefetch: 10, arguments: { x-stream-offset: first } } }
  - { name: late, consume: { queue: orders, prefetch: 10, start: 5.05s } }`);
    expect(work.by_consumer).toMatchObject({
      all: { processed_once: 200 },
      late: { total: 50, processed_once: 50 },
    });
  });

  test('to a reader of a stream that is away when the first messages arrive', () => {
    const { work } = run(`nodes: [mq1]
queues: [{ name: orders, type: stream }]
workloads: [${shop}, { name: reader, consume: { queue: orders, prefetch: 10, reconnect: 3s } }]
chaos: [{ at: 50ms, kill_client: reader }]`);
    expect(work).toMatchObject({ total: 100, gone: 30, groups: [{ reason: 'skipped' }] });
  });

  test('back to its caller, who must have the reply in time', () => {
    const { work, by_workload: byWorkload } = run(`nodes: [mq1]
queues: [{ name: quotes }]
workloads:
  - { name: desk, rpc: { queue: quotes, rate: 2/s, messages: 20, timeout: 1s } }
  - { name: pricer, rpc: { role: server, queue: quotes } }
chaos: [{ at: 3s, freeze_client: pricer, for: 5s }]`);
    const timedOut = byWorkload['desk']!['calls_timed_out']!;
    expect(timedOut).toBeGreaterThan(0);
    expect(work).toMatchObject({ total: 20, refused: timedOut, processed_once: 20 - timedOut });
  });

  test('under fast-forward as in an exact run', () => {
    const text = `nodes: [mq1]
queues: [{ name: orders, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 10/s, stop: 5m, confirms: true } }
  - { name: worker, consume: { queue: orders, prefetch: 10, stop: 2m } }
chaos: [{ at: 310s, wipe_disk: mq1 }]`;
    const computed = run(`${text}\nfast_forward: true`);
    expect(computed.fast_forward!.periods).not.toEqual([]);
    const { groups: _groups, series: _series, ...counts } = run(text).work;
    expect(computed.work).toMatchObject(counts);
  });
});

describe('expectations', () => {
  test.each([
    ['work: { gone: 0 }', 'poison: 5%', '', 'failed'],
    ['work: { by_consumer: { worker: { gone: 5 } } }', 'poison: 5%', '', 'passed'],
    ['work: { by_consumer: { shop: { gone: 0 } } }', 'prefetch: 1', '', 'failed'],
    ['work: { processed_once: total }', 'prefetch: 1', '', 'passed'],
    ['guarantee: at_least_once', 'poison: 5%', '', 'failed'],
    ['guarantee: at_least_once', 'poison: 5%', toDead, 'passed'],
    ['guarantee: at_least_once', 'fail_first: 1', toDead, 'failed'],
    ['guarantee: at_least_once', 'ack: never', '', 'failed'],
    ['guarantee: exactly_once', 'fail_first: 2, requeue: true', '', 'passed'],
  ])('%s with %s %s', (expectation, settings, queueArguments, verdict) => {
    expect(runWorker(settings, queueArguments, `expect: { ${expectation} }`).verdict).toBe(verdict);
  });

  test('exactly_once needs an idempotent consumer if acknowledgements are lost', () => {
    const judge = (guarantee: string, dedupe: boolean): string =>
      run(`nodes: [mq1]
queues: [{ name: orders, type: quorum }]
workloads:
  - ${shop}
  - { name: worker, consume: { queue: orders, prefetch: 10, processing_time: 150ms, heartbeat: 2s, dedupe: ${dedupe} } }
chaos: [{ at: 12s, power_off: mq1 }, { at: 14s, start: mq1 }]
expect: { guarantee: ${guarantee} }`).verdict;
    expect(judge('at_least_once', false)).toBe('passed');
    expect(judge('exactly_once', false)).toBe('failed');
    expect(judge('exactly_once', true)).toBe('passed');
  });
});

test('an answer that depends on failures healing by chance says so', () => {
  const mentionsPoison = (settings: string): boolean =>
    runWorker(settings).answer.caveats.some((caveat) => caveat.includes('"poison"'));
  expect(mentionsPoison('fail: 20%, requeue: true')).toBe(true);
  expect(mentionsPoison('fail: 20%')).toBe(false);
});

test('a dead letter is not lost if its target also got the message directly', () => {
  const { work } = run(`nodes: [mq1]
exchanges: [{ name: all, type: fanout }]
queues: [{ name: brief, arguments: { x-message-ttl: 0, ${toDead} } }, { name: dead }]
bindings: [{ source: all, destination: brief }, { source: all, destination: dead }]
workloads: [{ name: shop, publish: { exchange: all, rate: 10/s, messages: 5, confirms: true } }]`);
  expect(work).toMatchObject({ gone: 0, parked: 10 });
});

test('a dead letter is not lost if a cycle drops only one of its copies', () => {
  const { work } = run(`nodes: [mq1]
exchanges: [{ name: all, type: fanout }]
queues: [{ name: brief, arguments: { x-message-ttl: 0, x-dead-letter-exchange: all } }, { name: dead }]
bindings: [{ source: all, destination: brief }, { source: all, destination: dead }]
workloads: [{ name: shop, publish: { exchange: all, rate: 10/s, messages: 5, confirms: true } }]`);
  expect(work).toMatchObject({ gone: 0, parked: 10 });
});

test('an effect counts its messages even if their other jobs wait for another reason', () => {
  const { answer } = run(`nodes: [mq1]
exchanges: [{ name: all, type: fanout }]
queues: [{ name: a }, { name: b }]
bindings: [{ source: all, destination: a }, { source: all, destination: b }]
workloads:
  - { name: shop, publish: { exchange: all, start: 2s, rate: 10/s, messages: 5, confirms: true } }
  - { name: early, consume: { queue: a, stop: 1s } }
  - { name: hung, consume: { queue: b, ack: never } }
settle: 30s
expect: { guarantee: at_least_once }`);
  expect(
    listHeadlines(answer)
      .map(({ sentence }) => /^5 of .* (left|stuck) in/.exec(sentence)?.[1] ?? '')
      .toSorted(),
  ).toEqual(['left', 'stuck']);
});

test('a guarantee does not hold while an alarm blocks what was published', () => {
  const { failures } = run(`nodes: [mq1]
queues: [{ name: orders }]
workloads:
  - { name: shop, publish: { routing_key: orders, start: 2s, rate: 10/s, messages: 5 } }
  - { name: worker, consume: { queue: orders } }
chaos: [{ at: 1s, rabbitmqctl: set_vm_memory_high_watermark 0 }]
expect: { guarantee: at_least_once }`);
  expect(failures).toMatchObject([{ observed: 'blocked = 5' }]);
});

test('a message that missed a deleted queue and was lost in another one counts once', () => {
  const { answer, messages } = run(`nodes: [mq1, mq2, mq3]
exchanges: [{ name: all, type: fanout }]
queues: [{ name: brief, durable: false, arguments: { x-max-length: 0, x-overflow: reject-publish } }, { name: kept }]
bindings: [{ source: all, destination: brief }, { source: all, destination: kept }]
workloads:
  - { name: shop, publish: { exchange: all, via: mq3, rate: 2/s } }
  - { name: poll, get: { queue: brief, every: 300ms } }
chaos: [{ at: 9.35s, reset: [mq1, mq2] }]`);
  expect(answer.lead).toMatchObject({ column: 'lost', count: messages.published });
});
