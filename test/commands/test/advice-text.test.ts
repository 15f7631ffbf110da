// The advice for a failed test is about the column that failed, and hides no column that it makes worse.
import { expect, test } from 'vitest';
import { formatAdvice, classifyAdvice } from '../../../sim/commands/test/advice-text.ts';
import { createRuns } from '../../analysis/scorecard/create-runs.ts';
import { formatReportedAdvice } from '../../../sim/commands/test/wording.ts';
import { createSteps } from '../../output/document/create-steps.ts';

const advice = {
  sentence: 'Use a quorum queue.',
  gain: 'All figures.',
  price: '',
  coverage: '6 changes were tested.',
  tried: 6,
  lines: [],
  command: '',
  step_table: createSteps(
    ['Use a quorum queue.'],
    createRuns({ lost: 103, refused: 50, parked: 4 }, { duplicates: 3, parked: 4 }),
  ),
};

test.each([
  [['lost'], 'Use a quorum queue. Seed 1: messages lost 103 → 0; duplicates 0 → 3.'],
  [
    ['lost', 'parked'],
    'Use a quorum queue. Seed 1: messages lost 103 → 0; messages parked still 4; duplicates 0 → 3.',
  ],
  [['parked'], 'No fix was found for "parked".'],
  [
    [],
    'Use a quorum queue. Seed 1: messages lost 103 → 0; messages parked still 4; messages refused 50 → 0; duplicates 0 → 3.',
  ],
] as const)('with the failed columns %j', (failed, text) => {
  expect(formatAdvice(advice, failed)).toBe(text);
});

test('what remains follows the figures', () => {
  const remains = {
    kind: 'remains',
    text: 'Four stay parked.',
    measure: 'parked',
    value: 4,
    runs: [],
  } as const;
  expect(formatAdvice({ ...advice, claims: [remains] }, ['lost'])).toMatch(/→ 3\. Four stay parked\.$/);
});

test.each([
  ['fix', 'lost', ''],
  ['mitigation', 'lost', ' The change is only a mitigation.'],
  ['choice', 'lost', ''],
  ['mitigation', 'parked', ''],
] as const)('a %s of losses, where "%s" failed, has the remark "%s"', (kind, column, remark) => {
  const answer = {
    headline: { label: 'Lost', sentence: '', gravity: 'bad' as const },
    why: '',
    do_this: 'A change.',
    ...classifyAdvice({ ...advice, kind }, [column]),
  };
  expect(formatReportedAdvice(answer)).toBe(`A change.${remark}`);
});
