import { expect, test } from 'vitest';
import { simulateResult } from '../../../language/one-run.ts';

test.each([
  ['4.2', 0],
  ['4.3.5', 0],
  ['4.3', 3],
])(
  'BRK-81: on %s, a reader that declares the age of a stream in another unit gets %i messages',
  (release, count) => {
    const { work } = simulateResult(`
rabbitmq: "${release}"
nodes: [n]
queues: [{ name: log, type: stream, arguments: { x-max-age: 1D } }]
workloads:
  - { name: p, publish: { routing_key: log, messages: 3, start: 2s, stop: 3s, confirms: true } }
  - name: c
    consume:
      queue: log
      prefetch: 10
      declare: { durable: true, arguments: { x-queue-type: stream, x-max-age: 24h } }
`);
    expect(work.processed_once).toBe(count);
  },
);
