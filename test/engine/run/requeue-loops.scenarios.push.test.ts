import { describe, expect, test } from 'vitest';
import { bulkRedelivered } from '../../../sim/world/records/bulk.ts';
import { loadText, simulate } from '../../simulation.ts';

/** A length limit that is never reached keeps every round simulated. */
const EXACT = 'x-max-length: 1000000';

function run(rest: string, queueArguments = '', confirms = true) {
  const [scenario] = loadText(
    'loop.yaml',
    `name: loop
rabbitmq: "3.13"
nodes: [mq1, mq2]
queues: [{ name: orders, arguments: { ${queueArguments} } }]
settle: 2s
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 20/s, stop: 7s, confirms: ${confirms} } }
${rest}`,
  );
  let computed = 0;
  const { result, events } = simulate(scenario!, {
    onJournal: (journal) => journal.on(bulkRedelivered, ({ rounds }) => void (computed += rounds)),
  });
  return { result, events, computed };
}

const worker = (more: string, count = 1): string =>
  `  - { name: worker, count: ${count}, consume: { queue: orders, via: [mq1, mq2], requeue: true, ${more} } }\n`;
const poisoned = worker('prefetch: 50, poison: 20%');

describe('a loop that is computed in bulk ends like one that is simulated', () => {
  test.each([
    ['with new poison messages', poisoned],
    ['with a full prefetch window', worker('prefetch: 5, poison: 20%')],
    ['between two consumers', worker('prefetch: 50, poison: 20%', 2)],
    ['when its node is killed', `${poisoned}chaos: [{ at: 5020ms, kill: mq1, for: 1s }]`],
    ['when its node freezes', `${poisoned}chaos: [{ at: 5s, freeze: mq1, for: 2s }]`],
    ['when its consumer restarts', `${poisoned}chaos: [{ at: 5s, restart_client: worker }]`],
    [
      'when a dependency returns',
      `${worker('prefetch: 10')}chaos: [{ at: 1s, dependency_down: worker, for: 4s }]`,
    ],
  ])('%s', (_, rest) => {
    const [bulk, exact] = [run(rest), run(rest, EXACT)];
    expect(exact.computed).toBe(0);
    expect(bulk.computed).toBeGreaterThan(10_000);
    // When a dependency returns, the order of its messages depends on the phase of each loop.
    const { delivered: _delivered, out_of_order: _order, redelivered, ...others } = bulk.result.messages;
    expect(exact.result.messages).toMatchObject(others);
    expect(Math.abs(redelivered / exact.result.messages.redelivered - 1)).toBeLessThan(0.03);
    expect(bulk.result.answer.label).toBe(exact.result.answer.label);
  });
});

test('a crash undoes as much as in an exact run, in which the queue is never idle enough to flush', () => {
  const rest = `${poisoned}chaos: [{ at: 9s, kill: mq1, for: 1s }]`;
  const [bulk, exact] = [run(rest, '', false), run(rest, EXACT, false)];
  expect(bulk.computed).toBeGreaterThan(10_000);
  expect(exact.result.messages.unconfirmed_lost + exact.result.messages.drained).toBeLessThan(28);
  expect(bulk.result.messages.drained).toBe(exact.result.messages.drained);
});

test('the cost hardly grows with the rounds, and the answer says how many were computed', () => {
  const until = (time: string) => run(`${poisoned}chaos: [{ at: ${time}, kill: mq2 }]`);
  const [short, long] = [until('10s'), until('60s')];
  expect(long.result.messages.redelivered).toBeGreaterThan(5 * short.result.messages.redelivered);
  expect(long.events).toBeLessThan(1.5 * short.events);
  expect(JSON.stringify(long.result.answer)).toContain(
    `${long.computed.toLocaleString('en-US')} redeliveries`,
  );
});

test('a handler that takes time is always simulated', () => {
  const { computed, result } = run(
    worker('prefetch: 50, poison: 20%, concurrency: 20, processing_time: 1ms'),
  );
  expect(result.messages.redelivered).toBeGreaterThan(60_000);
  expect(computed).toBe(0);
});
