// Promise: while the home node of a classic queue of 4.3 is down, each client gets the same answers as from a real
// broker, at the same times.
import { describe, expect, test } from 'vitest';
import { selectEvents, simulateResult } from '../../../language/one-run.ts';

const cluster = `rabbitmq: "4.3"
nodes: [rabbit1, rabbit2]
queues: [{ name: q, declare_on: rabbit1 }]
`;
const shop = (confirms: boolean): string =>
  `  - { name: shop, publish: { routing_key: q, via: rabbit2, rate: 10/s, start: 1s, stop: 40s, confirms: ${confirms}, mandatory: true } }\n`;

describe('C4-9: publishes to a killed home node', () => {
  const killed = 'chaos:\n  - { at: 10s, kill: rabbit1 }\n  - { at: 25s, start: rabbit1 }\nsettle: 10s\n';

  test('publishes to a queue on a killed node get a nack, and are not returned', () => {
    const { messages, causes } = simulateResult(`${cluster}workloads:\n${shop(true)}${killed}`);
    expect(messages).toMatchObject({ confirmed_lost: 0, returned: 0 });
    expect(messages.nacked).toBeGreaterThan(150);
    expect(messages.confirmed + messages.nacked).toBe(messages.published);
    expect(causes).toMatchObject([{ rule: 'C4-9', outcome: 'lost', confirmed: 0 }]);
  });

  test('publishes without confirms to a queue on a killed node are dropped without an answer', () => {
    const { messages } = simulateResult(`${cluster}workloads:\n${shop(false)}${killed}`);
    expect(messages).toMatchObject({ nacked: 0, returned: 0 });
    expect(messages.unconfirmed_lost).toBeGreaterThan(150);
  });
});

test('C4-11: a consumer is cancelled when the home node of its queue is declared down', () => {
  const result = simulateResult(`${cluster}workloads:
  - { name: till, consume: { queue: q, via: rabbit2, resubscribe: false } }
chaos:
  - { at: 10s, kill: rabbit1 }
  - { at: 20s, start: rabbit1 }
settle: 30s
`);
  const [cancelled] = selectEvents(result, 'consumer_cancelled');
  expect(cancelled!.time - 10).toBeLessThan(0.1);
  expect(result.rules).toContain('C4-11');
  expect(result.rules).not.toContain('MIR-43');
});

describe('C4-8: asking for a queue of a node', () => {
  const ask = '  - { at: 12s, amqp: { queue.declare: { queue: q, passive: true } }, via: rabbit2 }\n';

  test('a passive declaration fails at once if the home node was shut down gracefully', () => {
    const result = simulateResult(
      `${cluster}chaos:\n  - { at: 5s, rabbitmqctl: stop_app, on: rabbit1 }\n${ask}settle: 80s\n`,
    );
    expect(JSON.stringify(result.timeline)).toContain('process is stopped by supervisor');
    expect(selectEvents(result, 'amqp_reply')[0]?.time).toBeLessThan(13);
  });

  test('a passive declaration fails a minute after the home node was killed, unless the node is back earlier', () => {
    const killed = `${cluster}chaos:\n  - { at: 5s, kill: rabbit1 }\n${ask}`;
    expect(JSON.stringify(simulateResult(`${killed}settle: 80s\n`).timeline)).toContain('due to timeout');
    const back = simulateResult(`${killed}  - { at: 40s, start: rabbit1 }\nsettle: 20s\n`);
    expect(JSON.stringify(back.timeline)).not.toContain('404');
  });
});

describe('C4-10: an exclusive queue of a client that goes to another node', () => {
  const run = (chaos: string) =>
    simulateResult(`rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
workloads:
  - { name: c, consume: { queue: mine, via: [rabbit1, rabbit2], declare: { exclusive: true, durable: false } } }
chaos:
${chaos}
settle: 30s
`);

  test('an exclusive queue on a killed node is locked for its reconnected client until the node is back', () => {
    const result = run('  - { at: 10s, kill: rabbit1 }\n  - { at: 20s, start: rabbit1 }');
    const refused = selectEvents(result, 'channel_closed', { code: 405 });
    expect(refused.length).toBeGreaterThan(5);
    expect(refused.at(-1)!.time).toBeLessThan(26);
  });

  test('an exclusive queue on a stopped node can be declared again at once', () => {
    const result = run('  - { at: 10s, rabbitmqctl: stop_app, on: rabbit1 }');
    expect(selectEvents(result, 'channel_closed')).toEqual([]);
  });
});
