// Messages that no queue was meant to take are distinguished from lost ones.
import { describe, expect, test } from 'vitest';
import { simulateResult } from '../../../language/one-run.ts';
import { nameHeadline } from '../../../../sim/output/words/headline-kinds.ts';

const events = `nodes: [rabbit1]
exchanges: [{ name: celeryev, type: topic }]
queues: [{ name: orders }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 10/s, stop: 2s, confirms: true } }
  - { name: worker, publish: { exchange: celeryev, routing_key: worker.heartbeat, rate: 10/s, stop: 2s, confirms: true } }
  - { name: handler, consume: { queue: orders } }
settle: 1s
`;

describe('events without a subscriber', () => {
  test('events without a subscriber are not lost, and are reported with their exchange and client', () => {
    const { headline, messages, unroutable, answer, causes } = simulateResult(events);
    expect(nameHeadline(headline)).toBe('nothing_lost');
    expect(messages).toMatchObject({ unroutable: 19, confirmed_lost: 0 });
    expect(unroutable).toEqual([{ exchange: 'celeryev', workload: 'worker', messages: 19, confirmed: 19 }]);
    expect(answer.sentence).toMatchInlineSnapshot(
      `"All 19 routed messages were processed once. 19 messages from publisher "worker" were unroutable because no queue had a matching binding to exchange "celeryev"."`,
    );
    expect(causes).toEqual([]);
  });

  test('a real loss is reported before events without a subscriber', () => {
    const { headline, answer } = simulateResult(
      events
        .replace('{ name: orders }', '{ name: orders, durable: false }')
        .replace('  - { name: handler, consume: { queue: orders } }\n', '')
        .replace('settle', 'chaos: [{ at: 3s, kill: rabbit1 }, { at: 4s, start: rabbit1 }]\nsettle'),
    );
    expect(nameHeadline(headline)).toBe('confirmed_lost');
    expect(answer.sentence).toMatch(/^19 of 38 confirmed messages were lost/);
    expect(answer.why).not.toContain('celeryev');
  });

  test.each(['confirmed_lost: 0', 'unroutable: 19'])(
    'a run with events without a subscriber satisfies the expectation "%s"',
    (expected) => {
      expect(simulateResult(`${events}expect: { messages: { ${expected} } }\n`).failures).toEqual([]);
    },
  );

  test('events without a subscriber do not satisfy a lower limit on lost messages', () => {
    const { failures } = simulateResult(`${events}expect: { messages: { confirmed_lost: ">= 10" } }\n`);
    expect(failures).toMatchObject([{ observed: 0 }]);
  });

  test('events without a subscriber are the outcome if the run has no other impact', () => {
    const { headline, answer } = simulateResult(events.replace(/  - \{ name: shop.*\n/, ''));
    expect(nameHeadline(headline)).toBe('unroutable');
    expect(answer.why).toMatchInlineSnapshot(
      `"The broker found no queue for messages of publisher "worker". Client "worker" publishes to exchange "celeryev", which has no bindings."`,
    );
  });
});

test('a subscriber that leaves in order misses no events', () => {
  const { headline, messages } = simulateResult(`nodes: [rabbit1]
exchanges: [{ name: events, type: topic }]
workloads:
  - { name: worker, publish: { exchange: events, routing_key: a.b, rate: 10/s, stop: 3s, confirms: true } }
  - { name: monitor, consume: { queue: monitor, stop: 1s, declare: { exclusive: true, auto_delete: true }, bind: [{ exchange: events, routing_key: "#" }] } }
settle: 1s
`);
  expect(nameHeadline(headline)).toBe('nothing_lost');
  // One more was routed while the subscriber was leaving.
  expect(messages).toMatchObject({ unroutable: 19, confirmed_lost: 0, unconfirmed_lost: 0 });
});

test('messages for a deleted queue or with a misspelt routing key are lost', () => {
  const shop = (key: string, chaos: string): string => `nodes: [rabbit1]
queues: [{ name: orders }]
workloads: [{ name: shop, publish: { routing_key: ${key}, rate: 10/s, stop: 3s, confirms: true } }]
${chaos}settle: 1s
`;
  const deleted = simulateResult(
    shop('orders', 'chaos: [{ at: 1s, amqp: { queue.delete: { queue: orders } } }]\n'),
  );
  expect(nameHeadline(deleted.headline)).toBe('confirmed_lost');
  expect(simulateResult(shop('order', '')).messages).toMatchObject({ confirmed_lost: 29, unroutable: 0 });
});

test('a message that was published twice and waits in its queue twice is reported', () => {
  const { headline, messages, answer } = simulateResult(`nodes: [rabbit1, rabbit2]
queues: [{ name: orders, declare_on: rabbit2 }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 5/s, stop: 10s, via: rabbit1, confirms: true, confirm_timeout: 2s, republish_unconfirmed: true } }
chaos: [{ at: 3s, delay: { between: [rabbit1, rabbit2], latency: 3s }, for: 4s }]
settle: 2s
`);
  expect(nameHeadline(headline)).toBe('duplicated');
  expect(messages.waiting_twice).toBeGreaterThan(10);
  expect(answer.sentence).toMatch(/are queued more than once/);
});
