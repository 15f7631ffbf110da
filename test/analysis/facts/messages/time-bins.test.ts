import { expect, test } from 'vitest';
import { BINS_MAX, TimeBins } from '../../../../sim/analysis/facts/messages/time-bins.ts';
import { loadText, simulate } from '../../../simulation.ts';

const S = 1_000_000;

test('a long series stays bounded, keeps its total, and has exact counts on each side of an edge', () => {
  const edgeUs = 1_234_500_000;
  const bins = new TimeBins<null>([edgeUs]);
  for (let us = 0; us < 3_600 * S; us += S / 4) bins.add(us, '', 1, () => null);
  const cells = bins.inOrder().flat();
  const sum = (some: typeof cells): number => some.reduce((all, { count }) => all + count, 0);
  expect(cells.length).toBeLessThanOrEqual(BINS_MAX);
  expect(sum(cells)).toBe(4 * 3_600);
  expect(sum(cells.filter(({ atUs }) => atUs < edgeUs))).toBe(4 * 1_234.5);
});

test('messages that are discarded one by one are dated one by one', () => {
  const [scenario] = loadText(
    'full.yaml',
    `name: full
rabbitmq: "4.3"
nodes: [a]
queues: [{ name: q, arguments: { x-max-length: 2, x-overflow: reject-publish } }]
workloads: [{ name: shop, publish: { routing_key: q, rate: 1/s, messages: 6, confirms: true } }]
`,
  );
  const { series } = simulate(scenario!, { seed: 1 }).result;
  expect(series.unconfirmed.map(({ at, count }) => [Math.floor(at), count])).toEqual([
    [2, 1],
    [3, 1],
    [4, 1],
    [5, 1],
  ]);
});
