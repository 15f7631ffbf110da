// The placeholder `{n}` in the names of a workload with a `count`, tested through whole scenarios.
import { expect, test } from 'vitest';
import { complaintsAbout, simulateResult, threeNodes } from './one-run.ts';

const twoNodes = 'nodes: [rabbit1, rabbit2]\n';

test('numbered clients have queues, nodes and routing keys with their own numbers', () => {
  const result = simulateResult(`${twoNodes}exchanges: [{ name: answers, type: direct }]
queues: [{ name: work-1 }, { name: work-2 }]
workloads:
  - name: service
    count: 2
    consume: { queue: "reply-{n}", via: "rabbit{n}", declare: {}, bind: [{ exchange: answers, routing_key: "to.{n}" }] }
  - { name: answering, publish: { exchange: answers, routing_key: to.2, rate: 10/s, messages: 7, start: 1s } }
  - { name: feed, count: 2, publish: { routing_key: "work-{n}", rate: 10/s, messages: 3 } }
  - { name: poll, count: 2, get: { queue: "work-{n}", every: 100ms } }
settle: 5s
expect:
  at:
    - time: 4s
      queues: { reply-1: { master: rabbit1 }, reply-2: { master: rabbit2 }, "reply-{n}": absent }
`);
  expect(result.failures).toEqual([]);
  expect(result.by_workload).toMatchObject({
    'service.1': { delivered: 0 },
    'service.2': { delivered: 7 },
    'poll.1': { delivered: 3 },
    'poll.2': { delivered: 3 },
  });
});

test('the drain reads the queues that numbered clients declared', () => {
  const result = simulateResult(`${twoNodes}workloads:
  - { name: slow, count: 2, consume: { queue: "own-{n}", stop: 500ms, declare: { durable: true } } }
  - { name: feed, count: 2, publish: { routing_key: "own-{n}", rate: 10/s, messages: 5, start: 1s } }
settle: 5s
`);
  expect(result.messages).toMatchObject({ published: 10, drained: 10 });
});

test('numbered clients without their queues cause one error, which names the first queue', () => {
  const get = (count: number): string =>
    `${threeNodes}workloads: [{ name: poll, count: ${count}, get: { queue: "q-{n}", every: 1s } }]\n`;
  expect(complaintsAbout(get(50_000))).toEqual(['5: unknown queue "q-1"']);
});

test('an expectation can name the queue of a numbered client, but no queue beyond the count', () => {
  const expecting = (queue: string): string => `${twoNodes}workloads:
  - { name: service, count: 12, consume: { queue: "reply-{n}0", declare: {} } }
expect: { at: [{ time: 4s, queues: { "${queue}": { state: running } } }] }
`;
  expect(complaintsAbout(expecting('reply-120'))).toEqual([]);
  for (const queue of ['reply-130', 'reply-00', 'reply-12', 'reply-{n}0'])
    expect(complaintsAbout(expecting(queue))).toEqual([`5: unknown queue "${queue}"`]);
});

test('`{n}` stays as it is without a count, or if a queue has exactly this name', () => {
  const result = simulateResult(`${twoNodes}queues: [{ name: "q-{n}" }]
workloads:
  - { name: both, count: 2, publish: { routing_key: "q-{n}", rate: 10/s, messages: 3 } }
  - { name: one, consume: { queue: "own-{n}", declare: {} } }
settle: 5s
expect: { at: [{ time: 4s, queues: { "own-{n}": { state: running } } }] }
`);
  expect(result.failures).toEqual([]);
  expect(result.by_queue['q-{n}']).toMatchObject({ drained: 6 });
});
