// A step that leaves some of a damage has to gain enough.
import { expect, test } from 'vitest';
import { isRelief } from '../../../sim/fixes/search/compare.ts';

test.each([
  ['lost', 100, 80, true],
  ['duplicates', 100, 50, true],
  ['duplicates', 100, 60, false],
  ['outage', 30, 20, false],
  ['outage', 120, 90, true],
] as const)('whether %s from %i to %i is worth a step: %s', (measure, before, after, expected) => {
  expect(isRelief(measure, before, after)).toBe(expected);
});
