import { expect, test } from 'vitest';
import { type CellState, formatSurvived } from '../../../sim/commands/survival/index.ts';

test.each<[readonly CellState[], string]>([
  [['passed', 'passed'], 'survives 2 faults'],
  [['passed', 'accepted'], 'survives 1 fault, 1 accepted'],
  [['passed', 'not_applied'], 'survives only 1 of 2 faults, 1 inconclusive'],
  [['failed', 'passed', 'accepted', 'accepted'], 'does not survive 1 of 4 faults, 2 accepted'],
  [['failed', 'not_applied', 'passed'], 'does not survive 1 of 3 faults, 1 inconclusive'],
])('the summary of %j counts only failed cells as not survived', (states, summary) => {
  expect(formatSurvived(states)).toBe(summary);
});
