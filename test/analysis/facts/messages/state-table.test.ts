/** Promise: a table of pages keeps all words that are written to it. Equal pages need memory only once. */
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { StateTable, PagePool, walkTogether } from '../../../../sim/analysis/facts/messages/state-table.ts';

describe('StateTable', () => {
  test('a table returns all written words, in whatever order its pages are put away', () => {
    const step = fc.record({ number: fc.nat(20_000), word: fc.integer(), away: fc.boolean() });
    fc.assert(
      fc.property(fc.array(step, { maxLength: 200 }), (steps) => {
        const pool = new PagePool();
        const book = new StateTable(pool);
        const model = new Map<number, number>();
        for (const { number, word, away } of steps) {
          book.set(number, word);
          model.set(number, word);
          if (away) pool.putAllAway();
        }
        for (const [number, word] of model) expect(book.get(number)).toBe(word);
        const walked = new Map<number, number>();
        walkTogether([book], (from, to, words) => {
          for (let n = from; n < to; n += 1) walked.set(n, words[0]!);
        });
        expect(walked).toEqual(new Map([...model].filter(([, word]) => word !== 0)));
      }),
      { numRuns: 60 },
    );
  });

  test('a table keeps a million equal words in one page, and a million alternating words in one page', () => {
    const pool = new PagePool();
    const equal = new StateTable(pool);
    const alternating = new StateTable(pool);
    for (let n = 0; n < 1_048_576; n += 1) {
      equal.set(n, 7);
      if (n % 2 === 0) alternating.set(n, 9);
    }
    pool.putAllAway();
    // Three pages are left: the empty page, the page with equal words, and the page with alternating words.
    expect(pool.distinctPages).toBe(3);
    expect(pool.heldWords).toBeLessThan(2 * 1_024);
  });

  test('thousands of tables that are written in turn each keep their page open', () => {
    const pool = new PagePool();
    for (let n = 0; n < 3_000; n += 1) new StateTable(pool).set(0, 1);
    expect(pool.openPageCount).toBe(3_000);
  });

  test('the pool keeps at most 1,024 pages open, and forgets pages without a table', () => {
    const pool = new PagePool();
    const book = new StateTable(pool);
    for (let n = 0; n < 3_000; n += 1) book.set(n * 1_024, n + 1);
    expect(pool.openPageCount).toBeLessThanOrEqual(1_024);
    for (let n = 0; n < 3_000; n += 1) book.set(n * 1_024, 0);
    pool.putAllAway();
    expect(pool.distinctPages).toBe(1);
  });

  test('a walk over two tables reports each stretch of equal words once', () => {
    const pool = new PagePool();
    const [a, b] = [new StateTable(pool), new StateTable(pool)];
    for (let n = 1; n <= 2_000; n += 1) a.set(n, 1);
    for (let n = 500; n < 600; n += 1) b.set(n, 2);
    const ranges: number[][] = [];
    walkTogether([a, b], (from, to, words) => ranges.push([from, to, ...words]));
    expect(ranges).toEqual([
      [1, 500, 1, 0],
      [500, 600, 1, 2],
      [600, 1_024, 1, 0],
      [1_024, 2_001, 1, 0],
    ]);
  });
});
