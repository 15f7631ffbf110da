/** Promise: the kernel's small containers behave like an array or a set. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Coverage } from '../../sim/kernel/coverage.ts';
import { RingQueue } from '../../sim/kernel/ring-queue.ts';
import { NumberBatch } from '../../sim/kernel/number-batch.ts';

test('a RingQueue behaves like an array with push and shift', () => {
  const step = fc.oneof(
    { weight: 6, arbitrary: fc.constantFrom('push', 'shift', 'peek') },
    { weight: 2, arbitrary: fc.constantFrom('burst', 'drain') },
    { weight: 1, arbitrary: fc.constant('clear') },
  );
  fc.assert(
    fc.property(fc.array(step, { maxLength: 200 }), (steps) => {
      const fifo = new RingQueue<number>();
      const model: number[] = [];
      let next = 0;
      const push = (count: number): void => {
        for (let i = 0; i < count; i += 1) {
          fifo.push(next);
          model.push(next);
          next += 1;
        }
      };
      for (const taken of steps) {
        if (taken === 'push') push(1);
        else if (taken === 'burst') push(50);
        else if (taken === 'shift') expect(fifo.shift()).toBe(model.shift());
        else if (taken === 'drain') for (let i = 0; i < 45; i += 1) expect(fifo.shift()).toBe(model.shift());
        else if (taken === 'clear') {
          fifo.clear();
          model.length = 0;
        }
        expect(fifo.peek()).toBe(model[0]);
        expect(fifo.length).toBe(model.length);
        expect([...fifo]).toEqual(model);
      }
    }),
  );
});

test('a RingQueue keeps its order through a burst of 10,000 items', () => {
  const fifo = new RingQueue<number>();
  for (let round = 0; round < 2; round += 1) {
    for (let i = 0; i < 10_000; i += 1) fifo.push(i);
    for (let i = 0; i < 10_000; i += 1) expect(fifo.shift()).toBe(i);
    expect(fifo.shift()).toBeUndefined();
  }
});

test('Coverage lists each marked id once, in order', () => {
  fc.assert(
    fc.property(fc.array(fc.nat(2000)), (ids) => {
      const coverage = new Coverage();
      for (const id of ids) coverage.mark(id);
      expect(coverage.exercised()).toEqual([...new Set(ids)].toSorted((x, y) => x - y));
    }),
  );
});

test('NumberBatch.take returns the numbers added since the last take, and does not change them later', () => {
  fc.assert(
    fc.property(fc.array(fc.array(fc.integer(), { maxLength: 4 })), (rounds) => {
      const gathered = new NumberBatch();
      const taken = rounds.map((numbers) => {
        for (const number of numbers) gathered.add(number);
        expect(gathered.length).toBe(numbers.length);
        return gathered.take();
      });
      expect(gathered.length).toBe(0);
      expect(taken).toEqual(rounds);
    }),
  );
});
