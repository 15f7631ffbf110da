// Promise: the timeline and the replay tell a step and its effects as they were at that moment.
import { expect, test } from 'vitest';
import { loadFile, loadText, simulate } from '../../simulation.ts';

test('the story calls a leader frozen at the promotion of its mirror, although it wakes up later', () => {
  const { story: keyEvents, history } = simulate(loadFile('scenarios/failover/freeze.yaml')[0]!);
  const promotion = keyEvents.find(({ sentence }) => sentence.includes('is promoted'))!;
  expect(history.node('rabbit1').at(promotion.timeUs)).toBe('frozen');
  expect(history.node('rabbit1').runs).toBe(true);
  expect(promotion.sentence).toContain('while the previous leader on rabbit1 is frozen');
});

test('the report tells a step for the node of a client in words, with the node that the run found', () => {
  const [scenario] = loadText(
    'named.yaml',
    `name: named
nodes: [rabbit1, rabbit2]
queues: [{ name: orders, declare_on: rabbit1 }]
workloads: [{ name: shop, publish: { routing_key: orders, via: rabbit2, messages: 5 } }]
chaos: [{ at: 1s, kill: node of shop }]
`,
  );
  const { faults } = simulate(scenario!, { forReport: true }).report!('');
  expect(faults).toMatchObject([{ label: 'kill rabbit2', past: 'rabbit2 was killed' }]);
});
