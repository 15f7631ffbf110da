import { expect, test } from 'vitest';
import { cutBursts } from '../../../sim/analysis/result/bursts.ts';

const cells = [1, 1.5, 4, 4.5, 12].map((seconds) => ({ atUs: seconds * 1_000_000, count: 1 }));

test.each([
  ['a long pause ends a burst', {}, [4, 1]],
  ['a fault in a short pause ends it too', { faultsUs: [3_000_000] }, [2, 2, 1]],
  ['a fault in the middle of a burst does not', { faultsUs: [1_200_000] }, [4, 1]],
  ['too many bursts are joined', { burstsMax: 1 }, [5]],
])('%s', (_, limits, counts) => {
  expect(cutBursts(cells, limits).map(({ count }) => count)).toEqual(counts);
});
