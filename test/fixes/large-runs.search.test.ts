// Promise: the search for fixes after a large run reduces the scenario, and says what it left out.
import { expect, test } from 'vitest';
import { parse } from '../../sim/inputs/load.ts';
import { addRemedies } from '../../sim/commands/with-remedies.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { simulate } from '../simulation.ts';

/** Searches as if the run had this many events and messages, and each trial `trialEvents`. */
function searched(text: string, size: { events: number; published?: number; trialEvents?: number }) {
  const scenario = parse(`name: large\n${text}`)[0]!;
  const run = simulate(scenario);
  const { events, published = run.result.messages.published, trialEvents } = size;
  const large = {
    ...run,
    events,
    result: { ...run.result, messages: { ...run.result.messages, published } },
  };
  const trials: Scenario[] = [];
  const { result } = addRemedies(scenario, large, {
    goal: 'damage',
    runScenario: (changed, options) => {
      trials.push(changed);
      const trial = simulate(changed, options);
      return { ...trial, events: trialEvents ?? trial.events };
    },
  });
  return { trials, advice: result.answer.do_this, variations: result.answer.variations };
}

const restart = (publish: string): string => `nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: orders, declare_on: rabbit1 }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 5/s, confirms: true, ${publish} } }
  - { name: till, consume: { queue: orders, via: rabbit2 } }
chaos: [{ at: 30s, kill: rabbit1 }, { at: 50s, start: rabbit1 }]
`;

test('the trials of a run with many messages are fast-forwarded', () => {
  const { trials, advice } = searched(restart('stop: 70s'), { events: 2_000_000, published: 100_000 });
  // The runs against other failures have light traffic of their own.
  const ofOwnFault = trials.filter(
    ({ chaos, workloads: [shop] }) =>
      chaos[0]!.action.verb === 'kill' && shop!.kind === 'publish' && shop!.ratePerSecond === 5,
  );
  expect(ofOwnFault.filter(({ fastForward }) => fastForward).length).toBeGreaterThan(5);
  // The whole fix is confirmed as written.
  expect(ofOwnFault.filter(({ fastForward }) => !fastForward)).toHaveLength(1);
  expect(advice?.gain).toMatch(/with fast-forward/);
});

test('a long run that cannot be cut to its fault is searched at a lower rate in fast-forward', () => {
  const text = `nodes: [rabbit1]
queues: [{ name: orders }]
exchanges: [{ name: sales, type: direct }]
bindings: [{ source: sales, destination: orders, routing_key: order.placed }]
workloads:
  - { name: shop, publish: { exchange: sales, routing_key: orders.placed, rate: 10/s, stop: 11m } }
  - { name: till, consume: { queue: orders } }
`;
  const { trials } = searched(text, { events: 2_000_000 });
  expect(trials[0]).toMatchObject({ fastForward: true, workloads: [{ ratePerSecond: 4 }, {}] });
});

test('duplicates that need busy handlers are searched at a lower rate with slower handlers', () => {
  const text = `nodes: [rabbit1]
queues: [{ name: orders }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 200/s, stop: 10s, confirms: true } }
  - { name: till, consume: { queue: orders, concurrency: 20, prefetch: 20, processing_time: 50ms } }
chaos: [{ at: 3.2s, reset: till }, { at: 7.2s, reset: till }]
`;
  const { gain, step_table: table } = searched(text, { events: 300_000 }).advice!;
  const { as_written: before, rows } = table!;
  expect(gain).toMatch(/at 25 messages\/s, with slower handlers/);
  expect(before.scorecard.duplicates).toBeGreaterThanOrEqual(9);
  expect(rows.at(-1)!.run!.scorecard.duplicates).toBe(0);
});

test('damage that only the full rate has gets a step of its own', () => {
  const text = `nodes: [rabbit1]
queues: [{ name: orders }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 200/s, stop: 12s, confirms: true, persistent: false } }
  - { name: till, consume: { queue: orders, start: 7s, concurrency: 20, prefetch: 20, processing_time: 50ms } }
chaos: [{ at: 1s, kill: rabbit1, for: 1s }, { at: 11.2s, reset: till }]
`;
  const { step_table: table } = searched(text, { events: 300_000 }).advice!;
  expect(table!.as_written.scorecard.duplicates).toBeGreaterThan(0);
  expect(table!.rows.at(-1)!.changes).toEqual(['workloads.till.consume.dedupe=shared']);
  expect(table!.rows.at(-1)!.run!.scorecard).toMatchObject({ lost: 0, duplicates: 0 });
});

test('an expectation that only the reduced run fails gets no step at full size', () => {
  const text = `nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: orders, declare_on: rabbit1 }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 20/s, confirms: true, stop: 20m, republish_unconfirmed: true } }
  - { name: till, consume: { queue: orders, via: rabbit2, resubscribe: false } }
chaos: [{ at: 30s, kill: rabbit1 }, { at: 35s, start: rabbit1 }]
expect:
  messages: { drained: "> 5000" }
`;
  const { trials, advice } = searched(text, { events: 300_000 });
  const atFullSize = trials.filter(({ workloads: [shop] }) => shop!.stopUs === 1_200_000_000);
  expect(advice?.set).toContain('workloads.till.consume.resubscribe=true');
  expect(atFullSize).toHaveLength(1);
});

test('a run that is larger than the budget gets no trial, but the first practice that it calls for', () => {
  const { trials, advice } = searched(restart('stop: 70s'), { events: 9_000_000, trialEvents: 9_000_000 });
  expect(trials).toHaveLength(0);
  expect(advice?.sentence).toMatch(/^Not tested, because the search ran out of its budget: .*quorum queue/);
});

test('a search ends when its budget is used up', () => {
  const { trials, advice } = searched(restart('stop: 70s'), { events: 900_000, trialEvents: 9_000_000 });
  expect(trials.length).toBeLessThanOrEqual(6);
  expect(advice?.settled).toBe(false);
});

test('the fix of many alike queues is searched on a few, and confirmed by one run of all', () => {
  const text = `nodes: [rabbit1, rabbit2, rabbit3]
workloads:
  - name: agent
    count: 60
    consume: { queue: "reply-{n}", via: [rabbit1, rabbit2, rabbit3], reconnect: 50ms, declare: { durable: false } }
  - name: caller
    count: 60
    publish: { routing_key: "reply-{n}", via: [rabbit2, rabbit3], rate: 0.5/s, start: 1s, stop: 12s, confirms: true }
chaos: [{ at: 3s, kill: rabbit1 }, { at: 8s, start: rabbit1 }]
`;
  const { trials, advice } = searched(text, { events: 300_000 });
  expect(trials.filter(({ workloads }) => workloads[0]!.count === 60)).toHaveLength(1);
  expect(advice?.gain).toMatch(/^At full size: nacked 60 → 0/);
  expect(advice?.gain).toMatch(/on \d of 60 queues/);
});

test('a backlog in a green run is only searched if the run is small', () => {
  const text = `nodes: [rabbit1]
queues: [{ name: orders }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 1/s, stop: 3m, confirms: true } }
  - { name: slow, consume: { queue: orders, prefetch: 100, processing_time: 1.5s } }
settle: 3m
`;
  expect(searched(text, { events: 10_000 }).trials.length).toBeGreaterThan(0);
  expect(searched(text, { events: 1_000_000 }).trials.length).toBe(0);
});
