// Confidence intervals over seeds have the values of textbooks, and cover the true value as often as they claim.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  computeQuantile,
  computeQuantileInterval,
  computeShareInterval,
} from '../../../sim/analysis/sweep/intervals.ts';

const upTo = (n: number): readonly number[] => Array.from({ length: n }, (_, index) => index + 1);

describe('the interval of a share', () => {
  test.each([
    { hits: 0, trials: 20, from: 0, to: 0.1611 },
    { hits: 10, trials: 20, from: 0.2993, to: 0.7007 },
    { hits: 20, trials: 20, from: 0.8389, to: 1 },
    { hits: 0, trials: 0, from: 0, to: 1 },
  ])("the interval of a share is Wilson's interval: $hits of $trials", ({ hits, trials, from, to }) => {
    const interval = computeShareInterval(hits, trials);
    expect(interval.from).toBeCloseTo(from, 4);
    expect(interval.to).toBeCloseTo(to, 4);
  });

  test('the interval of a share contains the share and lies within 0 and 1', () => {
    fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 100_000 }),
        fc.double({ min: 0, max: 1, noNaN: true }),
        (trials, part) => {
          const hits = Math.floor(part * trials);
          const { from, to } = computeShareInterval(hits, trials);
          expect(from).toBeGreaterThanOrEqual(0);
          expect(to).toBeLessThanOrEqual(1);
          expect(from).toBeLessThanOrEqual(hits / trials);
          expect(to).toBeGreaterThanOrEqual(hits / trials);
        },
      ),
    );
  });
});

describe('the interval of a median', () => {
  // The ranks in the usual tables.
  test.each([
    { n: 6, from: 1, to: 6 },
    { n: 10, from: 2, to: 9 },
    { n: 20, from: 6, to: 15 },
    { n: 100, from: 40, to: 61 },
  ])('the interval of a median lies between ranks $from and $to of $n', ({ n, from, to }) => {
    expect(computeQuantileInterval(upTo(n), 0.5)).toEqual({ from, to });
  });

  test.each([0, 1, 5])('the interval of a median is unknown for %i values', (n) => {
    expect(computeQuantileInterval(upTo(n), 0.5)).toBeNull();
  });

  test('the interval of a median of ten thousand values is narrow and has no rounding error', () => {
    const { from, to } = computeQuantileInterval(upTo(10_000), 0.5)!;
    expect(from).toBe(4_902);
    expect(to).toBe(5_099);
  });
});

test('the interval of a high quantile needs many values', () => {
  expect(computeQuantileInterval(upTo(50), 0.95)).toBeNull();
  expect(computeQuantileInterval(upTo(100), 0.95)).toEqual({ from: 90, to: 100 });
});

test('the interval of a quantile contains the true quantile in at least 95 of 100 samples', () => {
  // Samples of numbers below 1000 from a fixed generator. The true quantiles of these numbers are known.
  let state = 1;
  const draw = (): number => (state = (state * 48_271) % 2_147_483_647) % 1_000;
  for (const q of [0.5, 0.9]) {
    let held = 0;
    for (let sample = 0; sample < 400; sample += 1) {
      const sorted = Array.from({ length: 60 }, draw).toSorted((a, b) => a - b);
      const { from, to } = computeQuantileInterval(sorted, q)!;
      if (from <= 1_000 * q && to >= 1_000 * q - 1) held += 1;
    }
    expect(held).toBeGreaterThanOrEqual(380);
  }
});

test('a quantile is one of the given values', () => {
  expect(computeQuantile([1, 2, 3, 4], 0.5)).toBe(2);
  expect(computeQuantile([7], 0.95)).toBe(7);
  expect(computeQuantile([], 0.5)).toBe(0);
  expect(computeQuantile(upTo(100), 0.95)).toBe(95);
});
