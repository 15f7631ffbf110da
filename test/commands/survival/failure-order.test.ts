import { expect, test } from 'vitest';
import type { CountColumn } from '../../../sim/analysis/scorecard/scorecard.ts';
import { compareFailures } from '../../../sim/commands/survival/failure-order.ts';
import { readScorecard } from '../../../sim/commands/test/stored-scorecard.ts';

const fail = (column: CountColumn, count: number, isCertain = true) => ({
  column,
  hazards: [],
  scorecard: { ...readScorecard({}), [column]: count },
  isCertain,
});

test('failures rank by kind, then by certainty, then by size', () => {
  const ranked = [
    fail('lost', 300),
    fail('lost', 1),
    fail('lost', 900, false),
    fail('dropped', 5_000),
    fail('parked', 80),
    fail('unconfirmed', 2),
    { ...fail('lost', 9_000), hazards: ['duplicate_federation_link'] as const },
  ];
  expect(ranked.toReversed().toSorted(compareFailures)).toEqual(ranked);
});
