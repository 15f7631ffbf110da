// CLI-20 through whole runs. The independent checker recounts each of them.
import { describe, expect, test } from 'vitest';
import { run } from './run-jobs.ts';

/** The confirms come too late, so the 10 messages arrive several times in quick succession. */
function runWorkers(settings: string, chaos: string) {
  return run(`nodes: [mq1]
queues: [{ name: orders }]
workloads:
  - name: shop
    publish: { routing_key: orders, start: 1s, rate: 10/s, messages: 10, confirms: true, confirm_timeout: 1s, republish_unconfirmed: true }
  - { name: worker, count: 4, consume: { queue: orders, processing_time: 500ms, ${settings} } }
chaos: [{ at: 1050ms, freeze: mq1, for: 3s }, ${chaos}]`).work;
}

describe('dedupe: shared', () => {
  test.each([
    ['competing consumers', 'prefetch: 1', ''],
    ['copies that run at once', 'concurrency: 50', ''],
    ['automatic acknowledgements', 'ack: auto, concurrency: 50', ''],
    ['early acknowledgements', 'ack: early, concurrency: 50', ''],
    ['batches', 'batch: { size: 20, timeout: 1s }', ''],
    ['a crash', 'prefetch: 2', '{ at: 4800ms, crash: worker, for: 1s }'],
    ['handlers that outlive their channel', 'concurrency: 50', '{ at: 4300ms, kill: mq1, for: 1s }'],
    ['a framework that finishes its work', 'client: spring-boot', '{ at: 4300ms, kill: mq1, for: 1s }'],
  ])('processes each message once with %s, unlike dedupe: true', (_, settings, chaos) => {
    expect(runWorkers(`dedupe: true, ${settings}`, chaos).processed_repeatedly).toBeGreaterThan(0);
    expect(runWorkers(`dedupe: shared, ${settings}`, chaos)).toMatchObject({
      processed_once: 10,
      processed_repeatedly: 0,
    });
  });

  test.each([
    ['queue', 'classic', 'second'],
    ['reader of a stream', 'stream', 'first'],
  ])('lets each %s process every message', (_, type, otherQueue) => {
    const formatService = (queue: string, ms: number): string =>
      `service: { queue: ${queue}, prefetch: 5, processing_time: ${ms}ms, dedupe: shared, publish: { routing_key: out } }`;
    const { messages } = run(`nodes: [mq1]
queues: [{ name: first, type: ${type} }, { name: second }, { name: out }]
bindings: [{ source: amq.fanout, destination: first }, { source: amq.fanout, destination: second }]
workloads:
  - { name: shop, publish: { exchange: amq.fanout, start: 1s, messages: 10, confirms: true } }
  - { name: fast, ${formatService('first', 1)} }
  - { name: slow, ${formatService(otherQueue, 50)} }
  - { name: sink, consume: { queue: out } }`);
    // The 10 inputs, and an output from each service.
    expect(messages.published).toBe(30);
  });
});

test.each([
  ['consume', ''],
  ['service', 'publish: { routing_key: out }'],
])('%s with dedupe: true lets a competitor repeat what a disconnected handler finishes', (kind, output) => {
  const countRepeated = (dedupe: string): number =>
    run(`nodes: [mq1]
queues: [{ name: orders }, { name: out }]
workloads:
  - { name: shop, publish: { routing_key: orders, start: 1s, messages: 4, confirms: true } }
  - { name: worker, count: 2, ${kind}: { queue: orders, concurrency: 4, processing_time: 2s, dedupe: ${dedupe}, ${output} } }
chaos: [{ at: 2s, reset: worker.1 }]`).work.processed_repeatedly;
  expect(['true', 'shared'].map(countRepeated)).toEqual([2, 0]);
});

describe('a service with dedupe: shared', () => {
  function runService(settings: string, chaos: string, outputArguments = '') {
    const { by_workload: workloads } = run(`nodes: [mq1, mq2]
queues: [{ name: orders, declare_on: mq1 }, { name: out, declare_on: mq1, arguments: { ${outputArguments} } }]
workloads:
  - name: shop
    publish: { routing_key: orders, via: mq1, start: 1s, rate: 10/s, messages: 10, confirms: true, confirm_timeout: 1s, republish_unconfirmed: true }
  - name: billing
    service: { queue: orders, via: mq2, concurrency: 50, processing_time: 2s, dedupe: shared, publish: { routing_key: out, ${settings} } }
  - { name: sink, consume: { queue: out, via: mq1, start: 10s } }
chaos: [${chaos}]
settle: 30s`);
    return workloads['sink']!.delivered;
  }

  test.each(['confirms', 'transaction'])(
    'with %s: true repeats an output that the broker never took',
    (mode) => {
      expect(runService(`${mode}: true`, '{ at: 2500ms, freeze: mq2 }, { at: 5s, kill: mq2, for: 1s }')).toBe(
        10,
      );
    },
  );

  test('repeats a nacked output', () => {
    expect(runService('confirms: true', '', 'x-max-length: 5, x-overflow: reject-publish')).toBe(10);
  });

  test.each(['confirms', 'transaction'])(
    'with %s: true publishes once for copies that run at once',
    (mode) => {
      expect(runService(`${mode}: true`, '{ at: 1050ms, freeze: mq1, for: 3s }')).toBe(10);
    },
  );
});

test('a service in transactions commits the acknowledgements of the redeliveries that it skips', () => {
  const { messages } = run(`nodes: [mq1]
queues: [{ name: orders }, { name: out }]
workloads:
  - { name: shop, publish: { routing_key: orders, messages: 5, confirms: true } }
  - name: billing
    service: { queue: orders, processing_time: 5s, dedupe: by_flag, publish: { routing_key: out, transaction: true } }
chaos: [{ at: 2s, crash: billing, for: 1s }]
settle: 10s`);
  expect(messages).toMatchObject({ acked: 5, drained: 0 });
});
