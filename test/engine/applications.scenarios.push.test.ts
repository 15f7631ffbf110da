// The parts of an application, each in a small run. Jobs are published at time 0, and the worker starts at 1 s.
import { writeFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { reread } from '../../sim/fixes/edits/reread.ts';
import { loadFile, loadText, simulate } from '../simulation.ts';
import { inFolder } from '../file-folder.ts';

interface Setup {
  readonly jobs?: number;
  readonly chaos?: string;
  readonly queues?: string;
  readonly settle?: string;
  /** More keys of the publisher. */
  readonly publish?: string;
  /** The code of `./handler.ts`. */
  readonly handler?: string;
}

function writeScenario(
  consume: string,
  { jobs = 10, chaos = '', queues = '', publish = '', settle }: Setup,
): string {
  return `
name: application
rabbitmq: "4.2"
nodes: [mq]
queues: [{ name: jobs }, ${queues}]
workloads:
  - { name: shop, publish: { routing_key: jobs, messages: ${jobs}, confirms: true, ${publish} } }
  - { name: worker, consume: { queue: jobs, start: 1s, ${consume} } }
chaos: [${chaos}]
${settle === undefined ? '' : `settle: ${settle}`}
`;
}

function load(consume: string, setup: Setup = {}) {
  writeFileSync(inFolder('handler.ts'), setup.handler ?? '');
  writeFileSync(inFolder('application.yaml'), writeScenario(consume, setup));
  return loadFile(inFolder('application.yaml'))[0]!;
}

function run(consume: string, setup: Setup = {}) {
  const records: { readonly record: string; readonly time: string }[] = [];
  const { result } = simulate(load(consume, setup), {
    onTraceLine: (line) => records.push(JSON.parse(line) as never),
  });
  /** The times of the records of one type, in tenths of a second since the worker's start. */
  const listTimes = (type: string): number[] =>
    records.filter(({ record }) => record === type).map(({ time }) => Math.floor(Number(time) * 10) - 10);
  return { work: result.work, result, listTimes };
}

describe('concurrency', () => {
  test.each([
    ['concurrency: 2', [10, 10, 20, 20]],
    ['concurrency: unlimited', [10, 10, 10, 10]],
    ['concurrency: unlimited, prefetch: 3', [10, 10, 10, 20]],
    ['channels: 2, prefetch: 1', [10, 10, 20, 20]],
    ['batch: { size: 3, timeout: 2s }', [10, 10, 10, 40]],
  ])('with %s, four jobs of 1 s end at %j', (keys, ends) => {
    expect(run(`processing_time: 1s, ${keys}`, { jobs: 4 }).listTimes('acked')).toEqual(ends);
  });

  test('several channels share one connection', () => {
    const { listTimes } = run('channels: 3');
    expect(listTimes('consumer_started')).toHaveLength(3);
    expect(listTimes('connection_opened').filter((time) => time >= 0)).toHaveLength(1);
  });

  test('one poison message fails its whole batch', () => {
    expect(run('batch: { size: 5 }, poison: 10%').work).toMatchObject({ processed_once: 5, gone: 5 });
  });

  test.each([
    [true, 1],
    [false, 0],
  ])('with blocks_heartbeats: %s, a long handler loses its connection %d times', (blocks, losses) => {
    const { listTimes } = run(`heartbeat: 2s, processing_time: 12s, blocks_heartbeats: ${blocks}`, {
      jobs: 1,
      settle: '20s',
    });
    expect(listTimes('connection_lost')).toHaveLength(losses);
  });
});

describe('retries', () => {
  test.each(['in_process', 'delay_queue', 'countdown'])(
    '%s retries back off, and end in the error queue',
    (mode) => {
      const retry = `retry: { attempts: 4, delay: 1s, multiplier: 2, max_delay: 3s, mode: ${mode} }`;
      const { work, listTimes } = run(`poison: 100%, ${retry}, error_queue: failed`, { jobs: 1 });
      expect(listTimes('handler_failed')).toEqual([0, 10, 30, 60]);
      expect(work).toMatchObject({ total: 1, parked: 1 });
    },
  );

  test.each([
    ['in_process', 1],
    ['delay_queue', 0],
  ])('with %s retries, %d job waits behind a failing one', (mode, waiting) => {
    const handler = 'export default ({ number }) => ({ failed: number === 1 });';
    const retry = `retry: { attempts: unlimited, mode: ${mode} }`;
    expect(run(`handler: ./handler.ts, ${retry}`, { jobs: 2, handler }).work.processed_once).toBe(
      1 - waiting,
    );
  });

  test.each([
    ['attempts: 2', { gone: 1, processed_once: 9 }],
    ['attempts: 4', { gone: 0, processed_once: 10 }],
  ])('%s against an outage of 1.5 s gives %j', (attempts, counts) => {
    const chaos = '{ at: 500ms, dependency_down: worker, for: 2s }';
    const { work } = run(`processing_time: 300ms, retry: { ${attempts} }`, { chaos });
    expect(work).toMatchObject(counts);
  });

  test.each([
    ['', 2],
    ['failure_time: 100ms', 10],
  ])('with "%s", a requeue loop fails %d times in an outage of 1 s', (keys, failures) => {
    const chaos = '{ at: 500ms, dependency_down: worker, for: 1500ms }';
    const { listTimes } = run(`processing_time: 500ms, requeue: true, ${keys}`, { jobs: 1, chaos });
    expect(listTimes('handler_failed')).toHaveLength(failures);
  });

  test.each([
    ['time_limit: 1s, retry: { attempts: 2 }', [10, 30]],
    [
      'client: celery, settings: { task_soft_time_limit: 1, autoretry_for: Exception, max_retries: 1, default_retry_delay: 1 }',
      [10, 30],
    ],
    [
      'client: celery, settings: { task_time_limit: 1, autoretry_for: Exception, task_acks_late: true }',
      [10],
    ],
  ])('with %s, a job of 5 s fails at %j', (keys, times) => {
    const { work, listTimes } = run(`processing_time: 5s, ${keys}`, { jobs: 1 });
    expect(listTimes('handler_failed')).toEqual(times);
    expect(work.gone).toBe(1);
  });

  test('each delayed redelivery of MassTransit begins another round of retries', () => {
    const settings = '{ UseMessageRetry: "Interval(1, 1s)", UseDelayedRedelivery: "Intervals(3s, 5s)" }';
    const { work, listTimes } = run(`client: masstransit, settings: ${settings}, poison: 100%`, { jobs: 1 });
    expect(listTimes('handler_failed')).toEqual([0, 10, 40, 50, 100, 110]);
    expect(work).toMatchObject({ total: 1, parked: 1 });
  });

  test.each([
    [false, { parked: 1, gone: 0 }],
    [true, { parked: 0, gone: 1 }],
  ])('with error_queue_needs_dependency: %s, an outage leaves a Symfony job %j', (needs, counts) => {
    const client = 'client: symfony, settings: { retry_strategy.max_retries: 0, failure_transport: failed }';
    const chaos = '{ at: 500ms, dependency_down: worker, for: 5s }';
    const keys = `${client}, supervisor: {}, error_queue_needs_dependency: ${needs}`;
    expect(run(keys, { jobs: 1, chaos }).work).toMatchObject(counts);
  });

  test('a copy of a healthy message does not become poison', () => {
    const { work } = run('poison: 10%, fail_first: 1, retry: { mode: delay_queue }, refuse_with: ack');
    expect(work).toMatchObject({ total: 10, processed_once: 9, gone: 1 });
  });
});

describe('publishers', () => {
  test.each([
    ['', 0],
    ['client: celery', 0],
    ['client: symfony', 30],
  ])(
    'with "%s", a message with a countdown is delivered at %d, and processed when it is due',
    (keys, delivered) => {
      const { listTimes, work } = run('prefetch: 1', { jobs: 1, publish: `countdown: 4s, ${keys}` });
      expect([listTimes('delivered'), listTimes('acked')]).toEqual([[delivered], [30]]);
      expect(work).toMatchObject({ total: 1, processed_once: 1 });
    },
  );

  test('a countdown may be as long as the delay of a retry', () => {
    const { work } = run('client: symfony, fail_first: 1', {
      jobs: 1,
      publish: 'client: symfony, countdown: 1s',
    });
    expect(work).toMatchObject({ total: 1, processed_once: 1 });
  });

  test('a run lasts until a countdown is over', () => {
    expect(run('prefetch: 1', { jobs: 1, publish: 'countdown: 2m' }).work.processed_once).toBe(1);
  });

  test.each([
    ['spring-boot', 'template.retry: { enabled: true, max-attempts: 5, multiplier: 2 }'],
    ['celery', 'task_publish_retry_policy: { max_retries: None }'],
  ])('%s with %s sends what was due while the broker was down', (client, settings) => {
    const countUnsent = (keys: string): number => {
      const publish = `{ client: ${client}, settings: { ${keys} }, routing_key: jobs, rate: 1/s, stop: 30s }`;
      const [scenario] = loadText(
        'retry.yaml',
        `{ name: retry, rabbitmq: "4.2", nodes: [mq], queues: [{ name: jobs }], workloads: [{ name: shop, publish: ${publish} }],
           chaos: [{ at: 2500ms, rabbitmqctl: stop_app, on: mq }, { at: 6s, rabbitmqctl: start_app, on: mq }] }`,
      );
      return simulate(scenario!).result.work.refused;
    };
    expect(countUnsent('')).toBeGreaterThan(2);
    expect(countUnsent(settings)).toBe(0);
  });
});

describe('the process', () => {
  test.each([
    ['ack: manual', 0, 1],
    ['ack: early', 1, 1],
    ['ack: auto', 9, 1],
    ['ack: early, shutdown: finish_running', 0, 0],
    ['ack: auto, shutdown: finish_running', 8, 0],
    ['ack: auto, shutdown: finish_prefetched', 0, 0],
    ['ack: auto, shutdown: finish_prefetched, shutdown_timeout: 2s', 7, 1],
  ])('with %s, a deployment loses %d jobs and interrupts %d', (keys, gone, interrupted) => {
    const { work, listTimes } = run(`processing_time: 1s, ${keys}`, {
      chaos: '{ at: 2500ms, restart_client: worker }',
    });
    expect(work).toMatchObject({ gone, processed_once: 10 - gone });
    expect(listTimes('handler_interrupted')).toHaveLength(interrupted);
  });

  test('a process that outlasts the grace period is killed, and starts again after the downtime', () => {
    const chaos = '{ at: 2s, restart_client: worker, grace: 3s, downtime: 2s }';
    const { listTimes } = run('processing_time: 10s, shutdown: finish_running', { jobs: 1, chaos });
    expect(listTimes('handler_interrupted')).toEqual([40]);
    expect(listTimes('consumer_started')).toEqual([0, 60]);
  });

  test('a handler that crashes its process can neither retry nor republish', () => {
    const keys = 'poison: 100%, refuse_with: crash, retry: { attempts: 3 }, error_queue: failed';
    expect(run(keys, { jobs: 1 }).work).toMatchObject({ waiting: 1, parked: 0 });
  });

  test('a handler finishes after its channel is lost, unless it is cancelled', () => {
    const setup = {
      jobs: 1,
      chaos: '{ at: 2s, rabbitmqctl: stop_app, on: mq }, { at: 5s, rabbitmqctl: start_app, on: mq }',
    };
    expect(run('processing_time: 5s', setup).work.processed_repeatedly).toBe(1);
    expect(run('processing_time: 5s, finish_after_disconnect: false', setup).work.processed_once).toBe(1);
  });

  test('a supervisor restarts a crashing process until its limit', () => {
    const supervisor = 'supervisor: { delay: 2s, max_restarts: 2 }';
    const { listTimes } = run(`poison: 100%, refuse_with: crash, ${supervisor}`, { jobs: 1 });
    expect(listTimes('consumer_died')).toEqual([0, 20, 40]);
    expect(listTimes('client_stopped')).toEqual([40]);
  });

  test.each([
    ['', 0],
    ['supervisor: { delay: 3s }', 10],
  ])('a Symfony worker with "%s" processes %d jobs after it has found the broker down', (keys, processed) => {
    const chaos = '{ at: 400ms, kill: mq }, { at: 2s, start: mq }';
    expect(run(`client: symfony, ${keys}`, { chaos }).work.processed_once).toBe(processed);
  });
});

describe('handler modules', () => {
  test('a handler gets headers, attempts, the clock and seeded randomness, and runs are repeatable', () => {
    const handler = `
      import type { MessageHandler } from 'watership';
      const handle: MessageHandler = ({ attempt, headers }, { nowMs, failure }) => {
        if (Date.now() !== nowMs) throw new Error('the clock is real');
        if (failure === null) return { durationMs: Math.random() * 50 };
        const routingKey = attempt < 3 && headers['tried'] !== 2 ? 'jobs' : 'failed';
        return { publish: [{ routingKey, headers: { tried: attempt }, retry: true }] };
      };
      export default handle;`;
    const setup = { handler, queues: '{ name: failed }' };
    const { work, result, listTimes } = run('poison: 10%, handler: ./handler.ts', setup);
    expect(work).toMatchObject({ total: 10, processed_once: 9, parked: 1 });
    expect(listTimes('handler_failed')).toHaveLength(3);
    expect(run('poison: 10%, handler: ./handler.ts', setup).result.trace_hash).toBe(result.trace_hash);
  });

  test('a handler sees UTC and the simulated clock, wherever it runs', () => {
    vi.stubEnv('TZ', 'Asia/Kathmandu');
    onTestFinished(() => void vi.unstubAllEnvs());
    const handler = `// const fs = require('fs');
      export default () => {
        const times = [new Date(1970, 0, 1, 0, 1), new Date('1970-01-01T00:01'), new Date('Jan 1 1970 00:01')];
        console.log(times.map(Number), new Date().getHours(), String(new Date(0)));
        console.warn(new Intl.DateTimeFormat().format(), new Date(0).toLocaleString().slice(0, 15), (1e3).toLocaleString());
      };`;
    expect(
      run('handler: ./handler.ts', { handler, jobs: 1 }).result.handler_log?.map(({ text }) => text),
    ).toEqual([
      '[60000,60000,60000] 0 Thu Jan 01 1970 00:00:00 GMT+0000 (Coordinated Universal Time)',
      '1/1/1970 1/1/1970, 12:00 1,000',
    ]);
  });

  test('a namespace of types, and an import or a namespace in a comment, are accepted', () => {
    const handler = `namespace Shop { export type Id = string; }
      /* x = require('a')
      namespace Old { export const limit = 3; } */
      export const limit = 3;
      export default () => {};`;
    expect(run('handler: ./handler.ts', { handler }).work).toMatchObject({ processed_once: 10 });
  });

  test('an exception is a failed message', () => {
    const handler = 'export default ({ number }) => { if (number === 3) null.field; };';
    const { work, result } = run('handler: ./handler.ts', { handler });
    expect(work).toMatchObject({ processed_once: 9, gone: 1 });
    expect(result.answer.why).toContain('TypeError');
  });

  test.each([
    ['export default async () => {};', 'must be synchronous'],
    ['export default () => ({ settle: "drop" });', 'returned an invalid settle for message shop-1'],
    ['export const handle = () => {};', 'has no function as its default export'],
    ['throw new Error("no");', 'threw Error: no while it was loaded'],
    ['import fs from "node:fs"; export default () => fs;', 'handler.ts:1:1: a handler can only import types'],
    [
      'export default () => Buffer.from("a");',
      'threw ReferenceError: Buffer is not defined for message shop-1',
    ],
    ['export default () => {};\nconst = 1;', 'handler.ts:2:'],
    [
      'export default function handle() {}\nnamespace handle {\n  export const limit = 3;\n}',
      'handler.ts:2:1: a namespace in a handler can only hold types',
    ],
  ])('%s is refused', (handler, message) => {
    expect(() => run('handler: ./handler.ts', { handler })).toThrow(message);
  });

  test('only a named file has its handlers read, and a changed copy of it keeps them', () => {
    const scenario = load('handler: ./handler.ts', { handler: 'export default () => {};' });
    const { file, text } = scenario.source;
    expect(() => loadText(file, text)).toThrow('a handler is code');
    expect(reread(scenario, []).workloads).toEqual(scenario.workloads);
    expect(() => load('handler: ../handler.ts')).toThrow(/outside the scenario|no such file/);
  });
});

describe('settings of frameworks', () => {
  test.each([
    '{ spring: { rabbitmq: { host: mq, listener: { simple: { prefetch: 7, defaultRequeueRejected: false } } } } }',
    '{ spring.rabbitmq.listener.simple.prefetch: 7, listener.simple.default-requeue-rejected: false }',
  ])('%s is read as Spring Boot reads it', (settings) => {
    expect(load(`client: spring-boot, settings: ${settings}`).workloads[1]).toMatchObject({
      prefetch: 7,
      requeue: false,
    });
  });

  test.each([
    ['nestjs', 'version: 11.2.12', { resubscribe: false }],
    ['nestjs', 'version: 12.6.3', { resubscribe: true }],
    ['symfony', 'version: 6.4.2', { maxReconnects: 0 }],
    ['symfony', 'version: 7.2', { maxReconnects: 1 }],
    [
      'symfony',
      'dsn: "amqp://mq/%2f/jobs?heartbeat=10&confirm_timeout=5"',
      { heartbeatUs: 10e6, confirms: true },
    ],
    ['masstransit', 'Heartbeat: 0', { heartbeatUs: 60e6 }],
    ['celery', '--concurrency: 3', { concurrency: 3 }],
    [
      'spring-cloud-stream',
      'rabbit.consumer.quorum.enabled: true',
      { declare: { arguments: { 'x-queue-type': 'quorum' } } },
    ],
    [
      'spring-cloud-stream',
      'rabbit.consumer: { auto-bind-dlq: true, dlq-dead-letter-exchange: null }',
      { topology: { queues: [{ arguments: { 'x-dead-letter-exchange': '' } }] } },
    ],
  ])('%s reads %s', (client, settings, workload) => {
    expect(load(`client: ${client}, settings: { ${settings} }`).workloads[1]).toMatchObject(workload);
  });

  test.each([
    ['client: nestjs, settings: { version: 10.4.12 }', 'is not modelled'],
    ['client: golevelup, settings: { queueOptions: { messageTtlMs: 5 } }', 'did you mean'],
    ['client: celery, settings: { task_ack_late: true }', 'did you mean "task_acks_late"?'],
    ['client: celery, settings: { worker_concurency: 2 }', 'did you mean "worker_concurrency"?'],
    ['client: celery, settings: { worker_concurrency: -1 }', 'expected at least 1'],
    ['client: masstransit, settings: { UseMessageRetry: "Often(3)" }', 'expected a retry policy'],
    ['client: pika, settings: { prefetch: 1 }', 'settings requires a framework'],
    ['circuit_breaker: true', 'write a handler'],
  ])('%s is refused', (keys, message) => {
    expect(() => load(keys)).toThrow(message);
  });

  test.each([
    ['spring-boot', '{}', { waiting: 1 }],
    ['spring-boot', '{ listener.simple.retry.enabled: true }', { gone: 1 }],
    ['spring-cloud-stream', '{}', { gone: 1 }],
    ['spring-cloud-stream', '{ rabbit.bindings.in.consumer.auto-bind-dlq: true }', { parked: 1 }],
    ['masstransit', '{ UseMessageRetry: "r => r.Interval(2, TimeSpan.FromSeconds(1))" }', { parked: 1 }],
    ['masstransit', '{ DiscardFaultedMessages: true }', { gone: 1 }],
  ])('%s with %s leaves a poison message %j, and says that it was not run', (client, settings, counts) => {
    const { work, result } = run(
      `client: ${client}, settings: ${settings}, processing_time: 100ms, poison: 10%`,
    );
    expect(work).toMatchObject({ processed_once: 9, ...counts });
    expect(result.answer.caveats).toContainEqual(expect.stringContaining('was not run'));
  });
});
