// Promise: versions 4.0 and 4.1 handle partitions like 3.10 and have the classic queues of 4.3.
import { describe, expect, test } from 'vitest';
import { explain } from '../../../commands/explain/explained.ts';
import { selectEvents, simulateResult, listTimes } from '../../../language/one-run.ts';

const head = (version: string): string =>
  `rabbitmq: "${version}"\nnodes: [rabbit1, rabbit2, rabbit3]\nnet_ticktime: 5s\n`;

test('explain says that the rules and hazards of classic queues hold since 4.0', () => {
  expect(explain('C4-9')).toMatch(/Applies since +RabbitMQ 4\.0/);
  expect(explain('HAZ4-8')).toMatch(/Occurs since +RabbitMQ 4\.0/);
  // The metadata store of 4.0 is not the one of 4.2.
  expect(explain('HAZ4-3')).toMatch(/Occurs since +RabbitMQ 4\.2/);
});

describe('a classic queue whose node is killed', () => {
  const killed = `policies: [{ name: ha, pattern: .*, definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: q, declare_on: rabbit1 }]
workloads:
  - { name: shop, publish: { routing_key: q, via: rabbit2, rate: 10/s, stop: 30s, confirms: true } }
chaos:
  - { at: 10s, kill: rabbit1 }
  - { at: 20s, start: rabbit1 }
`;

  test('in 4.0, no mirror takes over from a killed node, and publishes to its queue are refused', () => {
    const result = simulateResult(head('4.0') + killed);
    expect(selectEvents(result, 'queue_promoted')).toEqual([]);
    expect(result.messages.nacked).toBeGreaterThan(90);
    expect(result.causes).toMatchObject([{ hazard: 'HAZ-48', rule: 'C4-9', confirmed: 0 }]);
    expect(result.rules).toContain('V40-1');
  });

  test('in 3.10, a mirror takes over from a killed node, and no publish is refused', () => {
    expect(simulateResult(head('3.10') + killed).messages).toMatchObject({ nacked: 0, unconfirmed_lost: 0 });
  });
});

test.each([
  ['4.0', ['rabbit1']],
  ['4.3', []],
])('RabbitMQ %s: these nodes pause after a cut under pause_minority: %j', (version, paused) => {
  const result = simulateResult(`${head(version)}cluster_partition_handling: pause_minority
chaos: [{ at: 5s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 25s }]
`);
  expect(selectEvents(result, 'node_paused').map(({ node }) => node)).toEqual(paused);
});

test('V40-4: in 4.0, a node that is cut off waits seven seconds for each of the other two before it pauses', () => {
  const pausedAt = (version: string): number => {
    const result = simulateResult(`${head(version)}cluster_partition_handling: pause_minority
chaos: [{ at: 5s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 25s }]
`);
    return listTimes(result, 'node_paused')[0]!;
  };
  expect(pausedAt('3.10')).toBeLessThan(12);
  // A real cluster of 4.0.5 took 24.3 s.
  expect(pausedAt('4.0')).toBeGreaterThan(23.5);
  expect(pausedAt('4.0')).toBeLessThan(26);
});

describe('a message that its consumer gives back repeatedly', () => {
  const poison = (
    version: string,
    refusal: string,
  ): string => `${head(version)}queues: [{ name: q, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: q, via: rabbit1, rate: 1/s, messages: 1, confirms: true } }
  - { name: till, consume: { queue: q, via: rabbit1, fail_first: 30, refuse_with: ${refusal}, requeue: true } }
settle: 10s
`;

  test.each(['reject', 'nack'])(
    'in 4.0, a message that always fails is dropped after 21 deliveries, with basic.%s too (V40-2)',
    (refusal) => {
      expect(simulateResult(poison('4.0', refusal)).messages.delivered).toBe(21);
    },
  );

  test('in 3.10 and 4.3, a message that is refused with basic.nack comes back for ever', () => {
    for (const version of ['3.10', '4.3'])
      expect(simulateResult(poison(version, 'nack')).messages.delivered).toBe(31);
  });
});
