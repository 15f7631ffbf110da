// A variation of the fault must not turn one of the user's steps into one that does nothing.
import { expect, test } from 'vitest';
import { disablesStep } from '../../../sim/analysis/result/skipped-steps.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { simulate } from '../../simulation.ts';

function runWithoutWords(second: string) {
  const text = `name: steps\nnodes: [a, b, c]\nchaos:\n  - { at: 5s, kill: a, for: 10s }\n  - { ${second} }`;
  const { result } = simulate(parse(text)[0]!);
  return { ...result, steps: result.steps!.map((each) => ({ ...each, step: '' })) };
}

test.each([
  ['at: 9s, kill: a', true],
  ['at: 40s, kill: a', false],
  ['at: 9s, freeze: a', false],
])('"%s" disables the second kill: %s', (varied, isDisabled) => {
  expect(disablesStep(runWithoutWords(varied), runWithoutWords('at: 30s, kill: a'))).toBe(isDisabled);
});
