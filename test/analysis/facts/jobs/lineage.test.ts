// A job keeps its identity, whichever copy carries it.
import { describe, expect, test } from 'vitest';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { run } from './run-jobs.ts';

const routeTo = (queue: string): string => `x-dead-letter-exchange: "", x-dead-letter-routing-key: ${queue}`;
const findLastLink = ({ answer }: RunResult) => answer.chain?.links.at(-1);
const RETRY = 'retry: { attempts: 3, mode: delay_queue, queue: wait }';

describe('a failed message', () => {
  const runPrinter = (wait: string, printer: string, keys = '[labels, bills]', more = '') =>
    run(`nodes: [oak]
queues:
  - { name: labels, arguments: { ${routeTo('wait')} } }
  - { name: wait, arguments: { ${wait} } }
  - { name: bills }
workloads:
  - { name: till, publish: { routing_key: ${keys}, messages: 10, confirms: true } }
  - { name: printer, consume: { queue: labels, fail_first: 1, ${printer} } }
  - { name: clerk, consume: { queue: bills } }
${more}`);
  const toBills = `x-message-ttl: 1000, ${routeTo('bills')}`;

  test.each([RETRY, 'requeue: false', 'error_queue: bills'])(
    'is not completed by an unrelated consumer (%s)',
    (printer) => {
      const result = runPrinter(toBills, printer);
      expect(result.work.groups).toMatchObject([{ reason: 'misrouted', jobs: 5, consumers: ['printer'] }]);
      expect(findLastLink(result)?.kind).toBe('found_misrouted');
    },
  );

  test('is completed by a consumer that gets only such messages', () => {
    expect(runPrinter(toBills, RETRY, 'labels').work).toMatchObject({ total: 10, processed_once: 10 });
  });

  test.each(['requeue: false', 'error_queue: failed'])(
    'is completed by the consumer of a shared dead-letter queue (%s)',
    (handling) => {
      const { work } = run(`nodes: [oak]
exchanges: [{ name: dlx, type: fanout }]
queues:
  - { name: labels, arguments: { x-dead-letter-exchange: dlx } }
  - { name: bills, arguments: { x-dead-letter-exchange: dlx } }
  - { name: failed }
bindings: [{ source: dlx, destination: failed }]
workloads:
  - { name: till, publish: { routing_key: [labels, bills], messages: 10, confirms: true } }
  - { name: printer, consume: { queue: labels, fail_first: 1, ${handling} } }
  - { name: clerk, consume: { queue: bills, fail_first: 1, ${handling} } }
  - { name: janitor, consume: { queue: failed } }`);
      expect(work).toMatchObject({ total: 10, processed_once: 10, gone: 0 });
    },
  );

  test('may be handed to other consumers on purpose', () => {
    const { work } = runPrinter(toBills, RETRY, undefined, 'intended_loss: { wait: misrouted }');
    expect(work).toMatchObject({ gone: 0, intended: 5 });
  });

  test.each([RETRY, 'requeue: false'])('stays in a retry queue without a TTL (%s)', (printer) => {
    expect(runPrinter(routeTo('labels'), printer).answer.why).toContain('"wait" has no TTL');
  });

  test('has the cause that destroyed its retry copy', () => {
    const { work, answer } = run(`nodes: [oak, ash]
queues:
  - { name: labels, declare_on: oak }
  - { name: wait, declare_on: ash, arguments: { x-message-ttl: 5000, ${routeTo('labels')} } }
workloads:
  - { name: till, publish: { routing_key: labels, messages: 5, confirms: true } }
  - { name: printer, consume: { queue: labels, fail_first: 1, ${RETRY} } }
chaos: [{ at: 2s, rolling_restart: [oak], downtime: 10s }]`);
    expect(work.gone).toBe(5);
    expect(answer.hazard).toBe('HAZ-27');
  });
});

describe('the lost output of a service', () => {
  const runClerk = (settings: string, confirms = true) =>
    run(`nodes: [oak, ash, elm]
queues:
  - { name: orders, type: quorum }
  - { name: wait, type: quorum, arguments: { x-message-ttl: 1000, ${routeTo('orders')} } }
  - { name: bills, type: quorum }
workloads:
  - { name: till, publish: { routing_key: orders, start: 1s, messages: 1, confirms: true } }
  - name: clerk
    service: { queue: orders, via: [ash, elm], heartbeat: 5s, processing_time: 2s, ${settings}, publish: { routing_key: bills, confirms: ${confirms} } }
  - { name: books, consume: { queue: bills } }
chaos: [{ at: ${settings.includes('retry') ? 5 : 2}s, power_off: ash, for: 30s }]`);

  test.each([true, false])('is replaced by that of a later retry (confirms: %s)', (confirms) => {
    const { work, messages } = runClerk(`fail_first: 1, confirm_copies: ${confirms}, ${RETRY}`, confirms);
    expect(messages.unconfirmed_lost).toBe(1);
    expect(work.by_consumer['books']).toMatchObject({ total: 1, processed_once: 1 });
  });

  test('stays lost if the service discards the redelivery', () => {
    const result = runClerk('dedupe: true');
    expect(result.work.gone).toBe(1);
    expect(findLastLink(result)?.kind).toBe('found_deduplicated_without_output');
  });
});

test.each([RETRY, 'retry: { mode: countdown }'])('a reader of a stream keeps its job through %s', (retry) => {
  const { work } = run(`nodes: [oak]
queues: [{ name: labels, type: stream }, { name: wait, arguments: { x-message-ttl: 1000, ${routeTo('labels')} } }]
workloads:
  - { name: till, publish: { routing_key: labels, start: 1s, messages: 10, confirms: true } }
  - { name: printer, consume: { queue: labels, prefetch: 10, fail_first: 1, poison: 20%, error_queue: failed, ${retry} } }`);
  expect(work).toMatchObject({ total: 10, processed_once: 8, parked: 2, parked_healthy: 0 });
});

test('a reader that tracks its offset resumes at the first message that it has not settled', () => {
  const { work } = run(`nodes: [oak]
queues: [{ name: labels, type: stream }]
workloads:
  - { name: till, publish: { routing_key: labels, start: 1s, messages: 10, confirms: true } }
  - { name: printer, consume: { queue: labels, prefetch: 10, processing_time: 1s, track_offset: true } }
chaos: [{ at: 3.5s, kill_client: printer }]`);
  expect(work).toMatchObject({ total: 10, processed_once: 10 });
});

test('a service has not done a job whose input is acknowledged, and whose output it cannot send', () => {
  const { work } = run(`nodes: [oak, ash]
queues: [{ name: orders }, { name: bills }]
workloads:
  - { name: till, publish: { routing_key: orders, start: 1s, messages: 1, confirms: true } }
  - { name: clerk, service: { queue: orders, via: ash, ack: auto, processing_time: 2s, publish: { routing_key: bills } } }
chaos: [{ at: 2s, kill: ash, for: 10s }]`);
  expect(work).toMatchObject({ total: 1, gone: 1 });
});

test('a retry copy does not take the identity of an output that was nacked', () => {
  const { work } = run(`nodes: [oak]
queues: [{ name: orders }, { name: bills, arguments: { x-max-length: 1, x-overflow: reject-publish } }]
workloads:
  - { name: till, publish: { routing_key: orders, messages: 3, confirms: true } }
  - name: clerk
    service: { queue: orders, processing_time: 100ms, retry: { attempts: 9, mode: countdown }, publish: { routing_key: bills, confirms: true } }
  - { name: books, consume: { queue: bills, start: 2s } }
chaos: [{ at: 1s, dependency_down: clerk, for: 2s }]`);
  expect(work.gone).toBe(0);
  expect(work.by_consumer['books']).toMatchObject({ total: 3, processed_once: 3 });
});

test('a queue loses as many messages with a consumer as without', () => {
  const countLost = (consumer: string): number =>
    run(
      `nodes: [oak, ash]
exchanges: [{ name: all, type: fanout }]
queues: [{ name: near, declare_on: oak }, { name: far, declare_on: ash }]
bindings: [{ source: all, destination: near }, { source: all, destination: far }]
workloads:
  - { name: till, publish: { exchange: all, rate: 1/s, messages: 20, confirms: true } }
  - { name: clerk, consume: { queue: near } }
${consumer}
chaos: [{ at: 5.5s, kill: ash }]`,
      '3.10',
    ).scorecard.lost;
  expect(countLost('')).toBeGreaterThan(10);
  expect(countLost('')).toBe(countLost('  - { name: books, consume: { queue: far } }'));
});

test('unroutable messages are a share of those of their publisher', () => {
  const { answer } = run(`nodes: [oak]
queues: [{ name: orders }, { name: bills }]
workloads:
  - { name: till, publish: { routing_key: orders, messages: 7 } }
  - { name: clerk, publish: { exchange: amq.direct, routing_key: bills, messages: 3 } }
  - { name: books, consume: { queue: bills } }`);
  expect(answer.lead).toMatchObject({ summary: { reason: 'unroutable' }, count: 3, of: 3 });
});

test('what an upstream queue loses is also missed by the consumers of its federated queue', () => {
  const { work } = run(`nodes: { oak: { cluster: east }, ash: { cluster: west } }
queues: [{ name: jobs, cluster: [east, west] }]
policies: [{ name: shared, pattern: jobs, apply-to: queues, definition: { federation-upstream: east }, cluster: west }]
parameters: [{ component: federation-upstream, name: east, cluster: west, value: { uri: "amqp://oak" } }]
workloads:
  - { name: shop, publish: { routing_key: jobs, via: oak, rate: 2/s, stop: 15s } }
  - { name: near, consume: { queue: jobs, via: oak, stop: 3s } }
  - { name: far, consume: { queue: jobs, via: ash } }
chaos: [{ at: 10s, power_off: oak, for: 5s }]`);
  expect(work.gone).toBeGreaterThan(0);
  expect(work.by_consumer['far']!.gone).toBe(work.gone);
});
