// A variation of the fault must not turn one of the user's steps into one that does nothing.
import { expect, test } from 'vitest';
import { disablesStep } from '../../../sim/analysis/result/skipped-steps.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { simulate } from '../../simulation.ts';

function runWithoutWords(start: string) {
  const text = `name: steps\nnodes: [a, b, c]\nchaos:\n  - { at: 5s, kill: a }\n  - { ${start} }`;
  const { result } = simulate(parse(text)[0]!);
  return { ...result, steps: result.steps!.map((each) => ({ ...each, step: '' })) };
}

test.each([
  ['at: 2s, start: a', true],
  ['at: 20s, start: a', false],
  ['at: 9s, start: b', false],
])('"%s" disables the start after a kill: %s', (varied, isDisabled) => {
  expect(disablesStep(runWithoutWords(varied), runWithoutWords('at: 9s, start: a'))).toBe(isDisabled);
});
