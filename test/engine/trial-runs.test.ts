// Promise: a trial that stops early has the same figures and problems as the whole run, and nothing beyond its stage.
import { expect, test } from 'vitest';
import { loadText, simulate } from '../simulation.ts';

const [scenario] = loadText(
  'trial.yaml',
  `name: trial
nodes: [mq1, mq2, mq3]
queues: [{ name: orders, declare_on: mq1 }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: [mq2], rate: 1/s, stop: 30s, confirms: true } }
  - { name: billing, consume: { queue: orders, via: [mq2] } }
chaos: [{ at: 5s, kill: mq1, for: 15s }]
`,
);
const whole = simulate(scenario!);

test('a trial up to its causes has the problems and the chain of the whole run, but nothing that is only shown', () => {
  const { result, problems, story } = simulate({ ...scenario!, stopsAt: 'causes' });
  expect(problems).not.toEqual([]);
  expect(problems).toEqual(whole.problems);
  expect(result.answer.problems).toEqual(whole.result.answer.problems);
  expect(result.answer.chain).toEqual(whole.result.answer.chain);
  expect([result.lanes, story, result.answer.at_end]).toEqual([undefined, [], undefined]);
  expect(whole.result.lanes).toBeDefined();
  expect(whole.story).not.toEqual([]);
});

test('a trial up to its scorecard has all figures of the whole run, and no answer that could pass for a good one', () => {
  const { result, problems } = simulate({ ...scenario!, stopsAt: 'scorecard' });
  const {
    answer: _answer,
    diagnosis: _diagnosis,
    headline: _headline,
    notes: _notes,
    lanes: _lanes,
    ...measured
  } = whole.result;
  expect(result).toEqual(measured);
  expect(problems).toBeUndefined();
});

test('a run that takes the inventory stays the same, and finds what a rehearsal without stages finds', () => {
  const { result, events, rehearsal } = simulate(scenario!, { takesInventory: true });
  expect([result, events]).toEqual([whole.result, whole.events]);
  expect(rehearsal!.inventory.queues).toHaveLength(1);
  expect(rehearsal).toEqual(simulate({ ...scenario!, rehearsal: [] }).rehearsal);
});
