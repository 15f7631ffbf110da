// A step that leaves some of a damage has to gain enough.
import { expect, test } from 'vitest';
import { isRelief } from '../../../sim/fixes/search/compare.ts';

test.each([
  ['lost', 100, 80, true],
  ['duplicates', 100, 50, true],
  ['duplicates', 100, 60, false],
  ['wait', 30, 20, false],
  ['wait', 120, 90, true],
] as const)('whether %s from %i to %i is worth a step: %s', (kind, before, after, expected) => {
  expect(isRelief(kind, before, after)).toBe(expected);
});
