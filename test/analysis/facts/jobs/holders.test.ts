// Stuck messages are blamed on the consumers that hold them.
import { expect, test } from 'vitest';
import { simulateResult } from '../../../language/one-run.ts';

function listBlamed(healthy: string, leaking: string, type = 'classic') {
  const { work } = simulateResult(`nodes: [oak]
queues: [{ name: q, type: ${type} }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 2/s, stop: 30s, confirms: true } }
  - { name: healthy, consume: { queue: q, prefetch: 5, ${healthy} } }
  - { name: leaking, consume: { queue: q, prefetch: 5, ack: never, ${leaking} } }
`);
  const stuck = work.groups.filter(({ reason }) => reason === 'stalled');
  return [...new Set(stuck.flatMap(({ by, consumers }) => by ?? consumers))];
}

test.for([
  ['start: 0s', 'start: 10s', 'classic'],
  ['start: 10s', 'start: 0s', 'classic'],
  ['start: 0s', 'start: 0s', 'quorum'],
] as const)('a healthy consumer (%s) beside a leaking one (%s) of a %s queue is not blamed', (keys) => {
  expect(listBlamed(keys[0], keys[1], keys[2])).toEqual(['leaking']);
});

test('messages that nobody takes wait for all consumers', () => {
  expect(listBlamed('ack: never', 'start: 0s')).toEqual(['healthy', 'leaking']);
});
