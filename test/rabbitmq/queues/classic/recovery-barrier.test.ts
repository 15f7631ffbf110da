import { expect, test } from 'vitest';
import { simulateResult } from '../../../language/one-run.ts';

test('a message that reaches a recovered queue before its node has booted gets its TTL', () => {
  const { messages } = simulateResult(`rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues: [{ name: orders, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: mq1, rate: 5/s, stop: 60s, confirms: true } }
  - name: worker
    consume: { queue: orders, via: [mq2, mq3, mq1], prefetch: 20, processing_time: 50ms, retry: { attempts: 3, delay: 2s, mode: delay_queue }, error_queue: errors }
  - { name: support, consume: { queue: errors, via: mq1, start: 50s } }
chaos:
  - { at: 20s, dependency_down: worker, for: 15s }
  - { at: 25s, kill: mq2, for: 10s }
`);
  expect(messages.drained).toBe(0);
});
