// Works that end with a callback.
import { expect, test } from 'vitest';
import { inTurn } from '../../sim/kernel/callbacks.ts';

test('inTurn runs a hundred thousand synchronous works without a deep stack', () => {
  const seen: number[] = [];
  const items = Array.from({ length: 100_000 }, (_, nth) => nth);
  const work = (item: number, over: () => void): void => {
    seen.push(item);
    over();
  };
  inTurn(items, work, () => seen.push(-1));
  expect(seen).toEqual([...items, -1]);
});

test('inTurn begins each work after the work before it has ended', () => {
  const steps: string[] = [];
  const waiting: (() => void)[] = [];
  const work = (item: string, over: () => void): void => {
    steps.push(item);
    waiting.push(over);
  };
  inTurn(['a', 'b'], work, () => steps.push('done'));
  expect(steps).toEqual(['a']);
  waiting.shift()!();
  expect(steps).toEqual(['a', 'b']);
  waiting.shift()!();
  expect(steps).toEqual(['a', 'b', 'done']);
});
