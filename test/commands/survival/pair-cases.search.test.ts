/** Setups of `bench pairs` that a check can easily judge wrongly. */
import { expect, test } from 'vitest';
import { drawPairCases } from '../../../bench/pairs/cases.ts';
import { scorePairCase } from '../../../bench/pairs/score.ts';

const cases = drawPairCases(41863, 0);

test('early acknowledgements fail although the crash falls between two polls', () => {
  expect(scorePairCase(cases[59]!).caughtBy).toContain('early_ack');
});

test('the time between the confirms of copies for an error queue is no missing failover', () => {
  expect(scorePairCase(cases[63]!).alarms).toEqual([]);
});

test('the copy of a parked poison message on the other side of an accepted split-brain is accepted too', () => {
  expect(scorePairCase(drawPairCases(52709, 0)[50]!).alarms).toEqual([]);
});
