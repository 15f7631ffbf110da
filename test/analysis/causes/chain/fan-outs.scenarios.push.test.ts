import { expect, test } from 'vitest';
import { checkFanOut } from '../../../../bench/fan-outs/check-fan-out.ts';

test.each([1, 2, 3, 4, 6, 7, 12, 13, 16])(
  'Why names the failing queue of fan-out %i, and blames no other',
  (seed) => {
    expect(checkFanOut(seed).problems).toEqual([]);
  },
);
