/** Promise: a steady rate is drawn flat, while bursts and pauses stay. */
import { expect, test } from 'vitest';
import { levelBars, spreadOverColumns } from '../../reports/views/steady-rates.ts';

const RATES = [0.4, 0.7, 1, 1.5, 2, 3.3, 10];

test.each(RATES)('%d messages a second fill columns of one height', (rate) => {
  const cells = Array.from({ length: 100 }, (_, nth) => ({ atUs: (nth * 1e6) / rate, count: 1 }));
  const counts = spreadOverColumns(cells, 1_300_000).map(({ count }) => count);
  expect(Math.min(...counts)).toBeCloseTo(Math.max(...counts));
  expect(counts.reduce((sum, count) => sum + count)).toBeCloseTo(100);
});

test.each(RATES)('%d messages a second fill bars of one height', (rate) => {
  const sums = Array.from({ length: 61 }, (_, nth) => Math.ceil((nth + 1) * rate) - Math.ceil(nth * rate));
  expect(new Set(levelBars(sums)).size).toBe(1);
});

test('a pause and the burst after it stay', () => {
  const sums = [5, 5, 5, 0, 0, 15, 5, 5, 0, 0, 0, 0, 0, 1];
  expect(levelBars(sums)).toEqual(sums);
});
