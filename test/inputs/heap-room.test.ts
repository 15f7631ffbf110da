import { expect, test } from 'vitest';
import { findHeapShortage } from '../../sim/inputs/heap-room.ts';

test.each([
  [2_000, 130, true],
  [45_000, 370, false],
  [650_000, 4_300, true],
  [2_000_000, 4_300, false],
])('%i values fit into a heap of %i MB: %s', (values, heapMegabytes, fits) => {
  expect(findHeapShortage('1,'.repeat(values), heapMegabytes * 1_000_000) === null).toBe(fits);
});
