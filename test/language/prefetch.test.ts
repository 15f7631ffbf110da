// The scenario language for limits of unacknowledged messages (BRK-28, BRK-29), tested through whole scenarios.
import { describe, expect, test } from 'vitest';
import { complaintsAbout, selectEvents, simulateResult } from './one-run.ts';

const queues =
  'nodes: [rabbit1, rabbit2]\nqueues: [{ name: a }, { name: b, declare_on: rabbit2 }, { name: c }]\n';
const shop = '  - { name: shop, publish: { routing_key: [a, b, c], messages: 150 } }\n';

describe('BRK-29: a limit for all consumers of a channel', () => {
  test('global_prefetch limits the sum of unacknowledged messages of all queues of a channel', () => {
    const house = (limits: string): string =>
      `${queues}workloads:\n${shop}  - { name: house, consume: { queue: [a, b, c], ack: never, start: 1s, ${limits} } }\nsettle: 5s\n`;
    const delivered = (limits: string) => simulateResult(house(limits)).by_workload['house']?.['delivered'];
    expect(delivered('global_prefetch: 7')).toBe(7);
    expect(delivered('prefetch: 7')).toBe(21);
    expect(delivered('prefetch: 4, global_prefetch: 10')).toBe(10);
    expect(delivered('prefetch: 4, global_prefetch: 100')).toBe(12);
  });

  test('all queues of a channel with global_prefetch are consumed in turn', () => {
    const result = simulateResult(
      `${queues}workloads:\n${shop}  - { name: house, consume: { queue: [a, b, c], global_prefetch: 5, processing_time: 1ms, start: 1s } }\nsettle: 5s\n`,
    );
    expect(result.messages).toMatchObject({ delivered: 150, acked: 150, drained: 0 });
    expect(result.rules).toContain('BRK-29');
  });

  test('a new channel starts with its full global_prefetch', () => {
    const result = simulateResult(
      `${queues}workloads:\n${shop}  - { name: house, consume: { queue: [a, b, c], global_prefetch: 5, ack: never, start: 1s } }\nchaos: [{ at: 2s, kill_client: house }, { at: 4s, kill_client: house }]\nsettle: 5s\n`,
    );
    expect(result.by_workload['house']).toMatchObject({ delivered: 15, delivered_unique: 5 });
  });

  test('a frozen consumer with global_prefetch stops the other consumers of its queue', () => {
    const silence = (limit: string): number | null => {
      const { by_workload: workloads } = simulateResult(`nodes: [rabbit1, rabbit2]
net_ticktime: 8s
queues: [{ name: q }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 20/s, stop: 25s } }
  - { name: near, consume: { queue: q, prefetch: 10 } }
  - { name: far, consume: { queue: q, via: rabbit2, ${limit}: 10 } }
chaos: [{ at: 5s, freeze: rabbit2, for: 25s }]
settle: 5s
`);
      return workloads['near']!['longest_without_delivery']!;
    };
    expect(silence('global_prefetch')).toBeGreaterThan(5);
    expect(silence('prefetch')).toBeLessThan(1);
  });

  test('a quorum queue refuses a consumer with global_prefetch (QQ-1)', () => {
    const result = simulateResult(`nodes: [rabbit1]
queues: [{ name: q, durable: true, arguments: { x-queue-type: quorum } }]
workloads: [{ name: c, consume: { queue: q, global_prefetch: 5, reconnect: never } }]
settle: 2s
`);
    expect(selectEvents(result, 'connection_lost').map(({ code, text }) => [code, text])).toEqual([
      [540, "NOT_IMPLEMENTED - queue 'q' in vhost '/' does not support global qos"],
    ]);
  });
});

test('a consumer with a list of queues needs each queue once, and all of them declared', () => {
  const consume = (fields: string): readonly string[] =>
    complaintsAbout(`${queues}workloads: [{ name: w, consume: { ${fields} } }]\n`);
  expect(consume('queue: [a, b, a]')).toEqual(['4: duplicate queue "a"']);
  expect(consume('queue: [a, d]')).toEqual(['4: unknown queue "d"']);
  expect(consume('queue: [a, d], declare: { durable: true }')).toEqual([]);
  expect(consume('queue: a, global_prefetch: 0')).toHaveLength(1);
});
