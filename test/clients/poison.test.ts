import { expect, test } from 'vitest';
import { isPoison } from '../../sim/clients/poison.ts';

const sequences = Array.from({ length: 1000 }, (_, index) => index + 1);

test.each([0, 0.001, 0.02, 0.07, 0.3, 0.75, 1])('a share of %d is met exactly', (share) => {
  expect(sequences.filter((sequence) => isPoison(sequence, share))).toHaveLength(Math.round(1000 * share));
});

test('two routing keys in rotation get equal shares', () => {
  expect(sequences.filter((sequence) => sequence % 2 === 1 && isPoison(sequence, 0.02))).toHaveLength(10);
});
