/** Promise: a report shows the lives of messages from the whole of a group, however large the group is. */
import { expect, test } from 'vitest';
import { sampleEvenly } from '../../../../sim/analysis/facts/messages/sample-evenly.ts';

test('a choice of messages begins with the first ones and ends with the last one, for every size of the group', () => {
  expect(sampleEvenly(10, 6)).toEqual([0, 1, 2, 5, 7, 9]);
  const wrong = Array.from({ length: 1_000 }, (_, nth) => nth + 1).filter((count) => {
    const chosen = sampleEvenly(count, 200);
    return new Set(chosen).size !== Math.min(200, count) || chosen.at(-1) !== count - 1;
  });
  expect(wrong).toEqual([]);
});
