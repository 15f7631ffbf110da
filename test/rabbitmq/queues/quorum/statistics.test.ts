// Promise: a client that asks for the length of a quorum queue gets an answer at once. While the leader is silent,
// the answer is 0.
import { expect, test } from 'vitest';
import { selectEvents, simulateResult } from '../../../language/one-run.ts';

test('QQ-28: a passive declaration reports an empty queue while the leader is frozen', () => {
  const ask = 'amqp: { queue.declare: { queue: q, passive: true } }, via: rabbit2';
  const result = simulateResult(`nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: q, type: quorum, declare_on: rabbit1 }]
workloads:
  - { name: shop, publish: { routing_key: q, via: rabbit1, rate: 10/s, messages: 5, confirms: true } }
chaos:
  - { at: 3s, ${ask} }
  - { at: 4s, freeze: rabbit1, for: 10s }
  - { at: 5s, ${ask} }
`);
  const answers = selectEvents(result, 'amqp_reply');
  expect(answers.map(({ text }) => text)).toEqual([
    'ok (5 messages, 0 consumers)',
    'ok (0 messages, 0 consumers)',
  ]);
  expect(answers[1]!.time).toBeLessThan(5.5);
});
