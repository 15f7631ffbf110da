// Promise: when a node of 4.3 ends, its classic queues keep the messages that they had written. After a power loss
// they keep the messages that had reached the disk.
import { describe, expect, test } from 'vitest';
import { selectEvents, simulateResult } from '../../../language/one-run.ts';

interface Case {
  readonly confirms: boolean;
  readonly chaos: string;
  readonly count?: number;
  readonly consumer?: string;
}

function run({ confirms, chaos, count = 100, consumer = '' }: Case) {
  return simulateResult(`rabbitmq: "4.3"
nodes: [rabbit1]
queues: [{ name: q }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 1000/s, messages: ${count}, start: 1s, confirms: ${confirms} } }
${consumer}chaos:
${chaos}settle: 15s
`);
}

const kill = '  - { at: 20s, kill: rabbit1 }\n  - { at: 22s, start: rabbit1 }\n';
const powerOffAt = (seconds: number): string =>
  `  - { at: ${seconds}s, power_off: rabbit1 }\n  - { at: ${seconds + 2}s, start: rabbit1 }\n`;

describe('C4-5: a killed VM', () => {
  test('a killed VM keeps confirmed messages, and loses unconfirmed ones of any age', () => {
    expect(run({ confirms: true, chaos: kill }).messages).toMatchObject({ confirmed: 100, drained: 100 });
    expect(run({ confirms: false, chaos: kill }).messages).toMatchObject({ unconfirmed_lost: 100 });
  });

  test('a killed VM keeps unconfirmed messages that no longer fitted in memory', () => {
    const { messages } = run({ confirms: false, chaos: kill, count: 5000 });
    expect(messages.drained).toBeGreaterThanOrEqual(4096);
    expect(messages.unconfirmed_lost).toBe(5000 - messages.drained);
    expect(messages.unconfirmed_lost).toBeGreaterThan(0);
  });

  test('a killed VM brings back acknowledged messages (C4-6)', () => {
    const consumer = '  - { name: till, consume: { queue: q, start: 5s, stop: 10s } }\n';
    const { messages } = run({ confirms: true, chaos: kill, consumer });
    expect(messages).toMatchObject({ acked: 100, drained_deliveries: 100, confirmed_lost: 0 });
  });
});

describe('C4-4: a machine without power', () => {
  test('a power loss takes messages that were confirmed in the last half minute', () => {
    const result = run({ confirms: true, chaos: powerOffAt(20) });
    expect(result.messages).toMatchObject({ confirmed: 100, confirmed_lost: 100 });
    expect(result.causes).toMatchObject([{ hazard: 'HAZ4-1', rule: 'C4-4' }]);
  });

  test('a power loss does not take messages that were confirmed earlier', () => {
    expect(run({ confirms: true, chaos: powerOffAt(40) }).messages).toMatchObject({ confirmed_lost: 0 });
  });

  test('a power loss brings back messages that were acknowledged just before', () => {
    const consumer = '  - { name: till, consume: { queue: q, start: 40s, stop: 42s } }\n';
    const { messages } = run({ confirms: true, chaos: powerOffAt(45), consumer });
    expect(messages).toMatchObject({ acked: 100, drained_deliveries: 100 });
  });
});

test('C4-5: a clean stop keeps persistent messages, confirmed or not', () => {
  const chaos =
    '  - { at: 5s, rabbitmqctl: stop_app, on: rabbit1 }\n  - { at: 9s, rabbitmqctl: start_app, on: rabbit1 }\n';
  const result = run({ confirms: false, chaos });
  expect(selectEvents(result, 'operator')).toHaveLength(2);
  expect(result.messages).toMatchObject({ drained: 100, unconfirmed_lost: 0 });
});

describe('C4-7: the redelivered flag', () => {
  const consumers = (
    ends: string,
  ): string => `  - { name: first, consume: { queue: q, prefetch: 10, ack: never, start: 3s, stop: 4s } }
  - { name: second, consume: { queue: q, ${ends} } }
`;

  test('after a clean stop, only messages that were delivered before are marked as redelivered', () => {
    const chaos =
      '  - { at: 6s, rabbitmqctl: stop_app, on: rabbit1 }\n  - { at: 9s, rabbitmqctl: start_app, on: rabbit1 }\n';
    const result = run({ confirms: true, chaos, consumer: consumers('start: 20s') });
    expect(result.messages).toMatchObject({ delivered: 110, redelivered: 10 });
  });

  test('C4-6: after a kill, all messages are marked as redelivered', () => {
    const result = run({ confirms: true, chaos: kill, consumer: consumers('start: 30s') });
    expect(result.messages).toMatchObject({ delivered: 110, redelivered: 100 });
  });
});
