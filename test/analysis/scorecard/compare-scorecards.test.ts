// Two sets of runs are compared column by column. Timing is noise; a rare loss is not.
import { expect, test } from 'vitest';
import { compareScorecards } from '../../../sim/analysis/scorecard/compare-scorecards.ts';
import { contrastScorecards } from '../../../sim/output/scorecard/scorecard-words.ts';
import { createRuns } from './create-runs.ts';

test('one lost message in one of many runs is worse than none', () => {
  expect(compareScorecards(createRuns({}, {}, {}, {}), createRuns({}, {}, { lost: 1 }, {}))).toEqual({
    verdict: 'worse',
    better: [],
    worse: ['lost'],
  });
});

test('differences that timing explains are no change', () => {
  const before = createRuns({ lost: 1200, outage: { seconds: 80, end: 'recovered' } });
  const after = createRuns({ lost: 1190, duplicates: 2, outage: { seconds: 83, end: 'recovered' } });
  expect(compareScorecards(before, after).verdict).toBe('same');
});

test('a gain in one column and a cost in another are a trade-off', () => {
  expect(compareScorecards(createRuns({ lost: 1200 }), createRuns({ unconfirmed: 800 }))).toEqual({
    verdict: 'trade_off',
    better: ['lost'],
    worse: ['unconfirmed'],
  });
});

test('a queue that is down instead of a partition is worse', () => {
  const { verdict } = compareScorecards(
    createRuns({ ends: ['partitioned'] }),
    createRuns({ ends: ['queue_down'] }),
  );
  expect(verdict).toBe('worse');
});

test('an outage that ends is better than a shorter one that does not', () => {
  const before = createRuns({ outage: { seconds: 20, end: 'never' } });
  const after = createRuns({ outage: { seconds: 90, end: 'recovered' } });
  expect(compareScorecards(before, after)).toMatchObject({ verdict: 'better', better: ['outage'] });
});

test('a run that a limit ended is never better', () => {
  expect(compareScorecards(createRuns({ lost: 5 }), createRuns({ isIncomplete: true })).verdict).toBe('same');
});

test('a gain is named even if an outage without end hides its column', () => {
  const before = createRuns({ not_recovered: 1, outage: { seconds: 80, end: 'never' } });
  expect(contrastScorecards(before, createRuns({}), ['not_recovered'])).toBe('not recovered 1 → 0');
});
