// Promise: on drawn setups, a check agrees with oracles that only count messages.
import { expect, test } from 'vitest';
import { drawEndingsCase } from '../../bench/endings/draw.ts';
import { scoreEnding } from '../../bench/endings/score.ts';
import { drawInstantsCase } from '../../bench/instants/draw.ts';
import { scoreInstants } from '../../bench/instants/score.ts';

const listIndexes = (length: number): readonly number[] => Array.from({ length }, (_, index) => index);

test.each(listIndexes(10))('the check of setup %i fails if an instant breaks it', async (index) => {
  const { isExposed, passed, isConfirmed = false } = await scoreInstants(drawInstantsCase(1, index));
  expect(passed).toBe(!isExposed && !isConfirmed);
});

test.each(listIndexes(20))('setup %i passes if its traffic could go on', (index) => {
  const { isInService, passed } = scoreEnding(drawEndingsCase(1, index));
  expect(passed).toBe(isInService);
});
