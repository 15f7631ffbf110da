import { expect, test } from 'vitest';
import { checkDue } from '../../../../bench/systems/check-due.ts';
import { drawSystem } from '../../../../bench/systems/draw-system.ts';

test('what is due to a subscriber is what it processes without faults', () => {
  // In the last, unconfirmed outputs reach only one of two queues, and their service never returns.
  const checked = [1, 2, 70_138].map((seed) => checkDue(drawSystem(seed)));
  expect(checked.flatMap(({ problems }) => problems)).toEqual([]);
  expect(Math.max(...checked.map(({ short }) => short))).toBeGreaterThan(0);
});
