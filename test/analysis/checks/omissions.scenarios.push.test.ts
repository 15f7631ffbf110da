// A limit fails on the damage that its name suggests, also if that happens after the delivery or would happen later.
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { defineScenario } from '../../../sim/inputs/define-scenario.ts';
import type { ScenarioDefinition } from '../../../sim/scenario/scenario-definition.ts';
import { simulate } from '../../simulation.ts';

const NODES = 'name: omissions\nrabbitmq: "4.2"\nnodes: [mq1, mq2, mq3]\n';
const SHOP = 'routing_key: jobs, via: [mq1, mq2, mq3], rate: 5/s, stop: 8s, confirms: true';
const QUORUM = '[{ name: jobs, type: quorum, declare_on: mq1 }]';
const PRIORITIES = '[{ name: jobs, arguments: { x-max-priority: 5 } }]';

function write(queues: string, publish: string, consume: string | null, more = ''): string {
  const packer =
    consume === null ? '' : `  - { name: packer, consume: { queue: jobs, via: mq2, ${consume} } }\n`;
  return `${NODES}queues: ${queues}\nworkloads:\n  - { name: shop, publish: { ${SHOP}, ${publish} } }\n${packer}${more}\n`;
}

const run = (text: string, limits = '{}') =>
  simulate(defineScenario(parse(`${text}expect: ${limits}`) as ScenarioDefinition)).result;

const sound = write(QUORUM, '', 'prefetch: 10, processing_time: 20ms');
const requeues = write(QUORUM, '', 'prefetch: 10, processing_time: 300ms, fail: 20%, requeue: true');
const prefetches = write(PRIORITIES, 'priority: [0, 0, 5]', 'processing_time: 400ms');
const queuedTwice = write(
  QUORUM,
  'republish_unconfirmed: true, confirm_timeout: 1s',
  null,
  'chaos: [{ at: 2s, freeze: mq1, for: 4s }]',
);
const overflows = write(
  '[{ name: jobs, arguments: { x-max-length: 2, x-overflow: reject-publish } }]',
  '',
  'prefetch: 1, processing_time: 1s',
);
const expires = write(
  '[{ name: jobs, arguments: { x-message-ttl: 500 } }]',
  '',
  'prefetch: 1, processing_time: 1s',
);
const unanswered = `${NODES}queues: ${QUORUM}
workloads:
  - { name: web, rpc: { queue: jobs, rate: 5/s, stop: 8s, timeout: 1s } }
  - { name: server, rpc: { role: server, queue: jobs, stop: 3s } }
`;

test.each([
  [requeues, 'messages: { out_of_order: 0 }'],
  [requeues, 'queues: { jobs: { out_of_order: "<= 1" } }'],
  [requeues, 'workloads: { packer: { out_of_order: 0 } }'],
  [prefetches, 'messages: { ahead_of_urgent: 0 }'],
  [prefetches, 'workloads: { shop: { ahead_of_urgent: 0 } }'],
  [queuedTwice, 'guarantee: exactly_once'],
  [unanswered, 'workloads: { web: { call_latency_p99: "< 500ms" } }'],
  [overflows, 'availability: { confirm_latency_p50: "< 1s" }'],
  [overflows, 'workloads: { shop: { confirm_latency_p99: "< 1s" } }'],
  [expires, 'availability: { end_to_end_latency_max: "< 5s" }'],
  [expires, 'queues: { jobs: { end_to_end_latency_p99: "< 5s" } }'],
  [expires, 'workloads: { packer: { end_to_end_latency_p50: "< 5s" } }'],
])('case %# fails its limit', (text, limit) => {
  expect(run(text, `{ other_damage: any, ${limit} }`).failures).toHaveLength(1);
});

test.each([
  [sound, '{ guarantee: exactly_once, messages: { out_of_order: 0, ahead_of_urgent: 0 } }'],
  [sound, '{ availability: { confirm_latency_p99: "< 1s", end_to_end_latency_max: "< 1s" } }'],
  [requeues, '{ messages: { delivered_out_of_order: 0 } }'],
  [prefetches, '{ messages: { delivered_ahead_of_urgent: 0 } }'],
  [queuedTwice, '{ guarantee: at_least_once }'],
  [expires, '{ dropped: "< 100", availability: { end_to_end_latency_max: "> 1s" } }'],
])('case %# passes', (text, limits) => {
  expect(run(text, limits).failures).toEqual([]);
});

describe('out_of_order', () => {
  /**
   * Returns the reported number of messages processed out of order, and the number by the acknowledgements in the
   * trace. A consumer that retries by requeueing only acknowledges a success.
   */
  function countInTrace(text: string): readonly [reported: number, traced: number] {
    const acked = new Set<number>();
    const onTraceLine = (line: string): void => {
      const { record, message } = JSON.parse(line) as { record?: string; message?: string };
      if (record === 'acked') acked.add(Number(message!.split('-').at(-1)));
    };
    const { result } = simulate(defineScenario(parse(text) as ScenarioDefinition), { onTraceLine });
    const late = [...acked].filter((sequence, nth, all) => sequence < Math.max(...all.slice(0, nth)));
    expect(acked.size).toBe(result.messages.published);
    return [result.messages.out_of_order, late.length];
  }

  test.each([
    ['requeues', requeues],
    ['concurrent handlers', write(QUORUM, '', 'concurrency: 4, processing_time: { median: 200ms, p99: 2s }')],
    ['priorities', write(PRIORITIES, 'priority: [0, 0, 5]', 'prefetch: 1, processing_time: 400ms')],
  ])('agrees with the trace under %s', (_, text) => {
    const [reported, traced] = countInTrace(text);
    expect(traced).toBeGreaterThan(0);
    expect(reported).toBe(traced);
  });

  test.each([
    ['a sound consumer', sound],
    [
      'redeliveries in order',
      write(QUORUM, '', 'prefetch: 10, processing_time: 400ms', 'chaos: [{ at: 4s, kill: mq2, for: 2s }]'),
    ],
    ['automatic acknowledgements', write(QUORUM, '', 'ack: auto, processing_time: 400ms')],
    [
      'fast-forward',
      `${write(QUORUM, '', 'prefetch: 10, processing_time: 250ms').replace('8s', '10m')}fast_forward: true\n`,
    ],
  ])('is 0 for %s', (_, text) => {
    expect(run(text).messages.out_of_order).toBe(0);
  });

  test('a copy that is published for a retry counts in the place of its original', () => {
    const { messages } = run(
      write(QUORUM, '', 'prefetch: 1, fail: 20%, retry: { mode: delay_queue, delay: 2s, attempts: 9 }'),
    );
    expect(messages.out_of_order).toBeGreaterThan(0);
  });
});

test('with a prefetch of 1, no message is processed ahead of an urgent one', () => {
  const text = write(PRIORITIES, 'priority: [0, 0, 5]', 'prefetch: 1, processing_time: 400ms');
  expect(run(text).messages.ahead_of_urgent).toBe(0);
});
