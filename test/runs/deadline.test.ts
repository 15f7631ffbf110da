// Promise: a deadline ends synchronous work, and otherwise leaves its result and its errors alone.
import { expect, test } from 'vitest';
import { Deadline } from '../../sim/runner/deadline.ts';

const reason = new Error('out of time');

test('endless work is abandoned', () => {
  const deadline = new Deadline(1, reason, () => 0);
  expect(() =>
    deadline.enforce(() => {
      for (;;);
    }),
  ).toThrow(reason);
  expect(deadline.signal.reason).toBe(reason);
});

test.each([3_600_000, Infinity])('work within %d ms returns or throws as usual', (afterMs) => {
  const deadline = new Deadline(afterMs, reason, () => 0);
  expect(deadline.enforce(() => 7)).toBe(7);
  expect(() => deadline.enforce(() => JSON.parse('{') as unknown)).toThrow(SyntaxError);
  expect(deadline.signal.aborted).toBe(false);
});
