import { expect, test } from 'vitest';
import { checkCell, lifetimeCells } from './queue-lifetimes.ts';

test.each([...lifetimeCells])('what subscribers miss is counted: %s', (_, cell) => {
  expect(checkCell(cell)).toEqual([]);
});
