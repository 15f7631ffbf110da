// Times from the publish of a message to the end of its processing, for the run, queues and clients.
import { describe, expect, test } from 'vitest';
import { SendTimes } from '../../../../sim/analysis/facts/messages/send-times.ts';
import { simulateResult } from '../../../language/one-run.ts';

describe('end-to-end latency', () => {
  test('the latency of messages includes their wait for a late consumer', () => {
    const result = simulateResult(`nodes: [rabbit1]
queues: [{ name: q }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 100/s, stop: 10s } }
  - { name: worker, consume: { queue: q, start: 20s, stop: 25s, processing_time: 1ms } }
settle: 1s
expect:
  availability: { end_to_end_latency_max: "> 19" }
  queues: { q: { end_to_end_latency_p50: { min: 14, max: 17 } } }
  workloads: { shop: { end_to_end_latency_p99: "> 19" }, worker: { end_to_end_latency_max: "< 21" } }
`);
    expect(result.failures).toEqual([]);
    expect(result.messages.acked).toBe(result.messages.published);
  });

  test('each queue of a fanout and each client has its own latency', () => {
    const { by_queue: byQueue, by_workload: byWorkload } = simulateResult(`nodes: [rabbit1]
queues: [{ name: quick }, { name: slow }, { name: unread }]
exchanges: [{ name: all, type: fanout }]
bindings: [{ source: all, destination: quick }, { source: all, destination: slow }, { source: all, destination: unread }]
workloads:
  - { name: shop, publish: { exchange: all, rate: 5/s, start: 1s, stop: 5s } }
  - { name: quick, consume: { queue: quick, ack: auto } }
  - { name: slow, consume: { queue: slow, processing_time: 100ms } }
settle: 1s
`);
    expect(byQueue['quick']!['end_to_end_latency_max']).toBeLessThan(0.01);
    expect(byQueue['slow']!['end_to_end_latency_p50']).toBeGreaterThan(0.1);
    expect(byQueue['unread']).not.toHaveProperty('end_to_end_latency_p50');
    expect(byWorkload['slow']!['end_to_end_latency_max']).toBe(byQueue['slow']!['end_to_end_latency_max']);
    expect(byWorkload['shop']!['end_to_end_latency_max']).toBe(byQueue['slow']!['end_to_end_latency_max']);
  });
});

test('latency with automatic acknowledgement also ends with the end of the work', () => {
  const { by_queue: byQueue } = simulateResult(`nodes: [rabbit1]
queues: [{ name: q }]
workloads:
  - { name: shop, publish: { routing_key: q, messages: 10, confirms: true } }
  - { name: worker, consume: { queue: q, ack: auto, processing_time: 100ms } }
settle: 2s
`);
  expect(byQueue['q']!['end_to_end_latency_max']).toBeCloseTo(1, 1);
});

describe('times of publishes', () => {
  test('send times of waiting messages are kept, and those of handled messages are forgotten', () => {
    const times = new SendTimes((sequence) => sequence === 300);
    for (let sequence = 1; sequence <= 1000; sequence += 1) times.note(sequence, sequence * 10);
    expect([300, 1000].map((sequence) => times.of(sequence))).toEqual([3000, 10_000]);
    expect([1, 200, 500].map((sequence) => times.of(sequence))).toEqual([-1, -1, -1]);
  });
});
