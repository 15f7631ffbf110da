// Promise: a message counts as arrived only if somebody handled it. Consumers that give messages back, die or stop have
// not handled what they still had.
import { expect, test } from 'vitest';
import { simulateResult } from '../../../language/one-run.ts';

const shop = '{ name: shop, publish: { routing_key: jobs, messages: 100, start: 1s, confirms: true } }';

test('BRK-41: messages that a stopped consumer returns to a full queue count as dropped', () => {
  const { messages, answer, failures } = simulateResult(`nodes: [rabbit1]
queues: [{ name: jobs, arguments: { x-max-length: 50 } }]
workloads:
  - { name: shop, publish: { routing_key: jobs, messages: 100, rate: 20/s, start: 1s, confirms: true } }
  - { name: worker, consume: { queue: jobs, processing_time: 30s, stop: 12s } }
settle: 2s
expect: { queues: { jobs: { dropped_after_return: 50 } } }
`);
  expect(messages).toMatchObject({ delivered: 100, acked: 0, dropped_after_return: 50 });
  expect(failures).toEqual([]);
  expect(answer.label).toBe('Dropped');
  expect(answer.chain?.links.at(-1)).toMatchObject({
    kind: 'copy_ended',
    settings: [{ path: 'queues.jobs.arguments.x-max-length' }, { key: 'x-overflow' }],
  });
});

test('BRK-39: messages that a consumer requeues until they expire count as dropped', () => {
  const { messages, answer } = simulateResult(`nodes: [rabbit1]
queues: [{ name: jobs, arguments: { x-message-ttl: 2000 } }]
workloads:
  - { name: shop, publish: { routing_key: jobs, rate: 5/s, stop: 3s, confirms: true } }
  - { name: worker, consume: { queue: jobs, processing_time: 100ms, fail: 100%, requeue: true } }
settle: 5s
`);
  expect(messages.dropped_after_return).toBe(messages.published);
  expect(answer.label).toBe('Dropped');
  expect(answer.why).toContain('expired (TTL)');
});

test('messages that one consumer returned and another consumer handled do not count as dropped', () => {
  const { messages } = simulateResult(`nodes: [rabbit1]
exchanges: [{ name: orders, type: fanout }]
queues: [{ name: jobs, arguments: { x-message-ttl: 1000 } }, { name: bills }]
bindings: [{ source: orders, destination: jobs }, { source: orders, destination: bills }]
workloads:
  - { name: shop, publish: { exchange: orders, rate: 5/s, stop: 2s, confirms: true } }
  - { name: worker, consume: { queue: jobs, processing_time: 100ms, fail: 100%, requeue: true } }
  - { name: biller, consume: { queue: bills } }
settle: 5s
`);
  expect(messages).toMatchObject({ expired: messages.published, dropped_after_return: 0 });
});

test.each([
  ['is killed', '', 'chaos: [{ at: 5s, kill_client: worker }]'],
  ['stops', ', stop: 5s', ''],
])(
  'MIR-42: a consumer with automatic acknowledgement that %s loses its unhandled messages',
  (_how, stop, chaos) => {
    const { messages, causes } = simulateResult(`nodes: [rabbit1]
queues: [{ name: jobs }]
workloads:
  - ${shop}
  - { name: worker, consume: { queue: jobs, ack: auto, processing_time: 100ms${stop} } }
${chaos}
settle: 9s
`);
    // Four seconds are enough for 39 messages, and their last one is under way.
    expect(messages.confirmed_lost).toBeGreaterThanOrEqual(59);
    expect(messages.confirmed_lost).toBeLessThanOrEqual(62);
    expect(causes).toMatchObject([{ hazard: 'HAZ-20', outcome: 'lost' }]);
  },
);

test('a consumer with automatic acknowledgement loses each failed message, and by a crash also all messages in its memory', () => {
  const runs = ['nothing', 'crash'].map((how) =>
    simulateResult(`nodes: [rabbit1]
queues: [{ name: jobs }]
workloads:
  - ${shop}
  - { name: worker, consume: { queue: jobs, ack: auto, processing_time: 10ms, fail: 2%, refuse_with: ${how} } }
settle: 9s
`),
  );
  const lost = runs.map(({ messages }) => messages.confirmed_lost);
  expect(lost[0]).toBeLessThan(10);
  // The fiftieth message ends the process, with the fifty behind it in its memory.
  expect(lost[1]).toBe(51);
  expect(runs[1]!.causes).toMatchObject([{ hazard: 'HAZ-20', outcome: 'lost' }]);
  expect(runs[1]!.notes).toEqual([]);
});

test('a consumer with automatic acknowledgement loses nothing if it stops after its last message', () => {
  const { messages } = simulateResult(`nodes: [rabbit1]
queues: [{ name: jobs }]
workloads:
  - ${shop}
  - { name: worker, consume: { queue: jobs, ack: auto, processing_time: 10ms, stop: 5s } }
settle: 2s
`);
  expect(messages).toMatchObject({ delivered_unique: 100, confirmed_lost: 0 });
});

test.each(['classic', 'quorum'])(
  'BRK-35: a consumer that holds messages of a %s queue for longer than consumer_timeout gets them again',
  (type) => {
    const { answer } = simulateResult(`nodes: [rabbit1]
config: { consumer_timeout: 60000 }
queues: [{ name: mails, type: ${type} }]
workloads:
  - { name: shop, publish: { routing_key: mails, messages: 30, confirms: true } }
  - { name: mailer, consume: { queue: mails, processing_time: 5s, start: 1s, stop: 5m } }
`);
    expect(answer.label).toBe('Duplicates');
    expect(answer.why).toMatchInlineSnapshot(
      `"A consumer of queue "mails" did not acknowledge its deliveries within consumer_timeout, so rabbit1 closed the channel and the messages were redelivered."`,
    );
  },
);
