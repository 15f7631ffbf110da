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
