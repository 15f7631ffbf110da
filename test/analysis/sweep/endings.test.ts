// The timeline of a configuration draws a seed with the worst ending that is not rare, and counts all endings.
import { expect, test } from 'vitest';
import type { Scorecard } from '../../../sim/analysis/result/measured-run.ts';
import {
  describeSeedEndings,
  DrawableRuns,
  formatWorstOutcome,
  summariseDrawnRun,
} from '../../../sim/output/sweep/endings.ts';
import { describeOtherSeeds } from '../../../sim/output/sweep/other-seeds.ts';
import type { RankedRun } from '../../../sim/analysis/sweep/ranked-run.ts';
import type { DrawnRun } from '../../../sim/analysis/sweep/sweep.ts';
import { createRuns } from '../scorecard/create-runs.ts';

const PARTITIONED = { ends: ['partitioned'] } as const;

/** The seeds count from 1, and those after `given` are clean. */
function describeSeeds(seeds: number, ...given: readonly Partial<Scorecard>[]): string {
  const all = createRuns(...Array.from({ length: seeds }, (_, nth) => given[nth] ?? {}));
  const drawable = new DrawableRuns();
  for (const [nth, scorecard] of all.entries()) {
    const ranked = {
      scorecard,
      problem: { kind: 'none' },
      waitSeconds: 0,
      latencySeconds: 0,
      failedExpectations: 0,
      isGreen: true,
    };
    drawable.add(ranked as RankedRun, { seed: nth + 1, scorecard } as DrawnRun);
  }
  return describeSeedEndings(drawable.choose()!, all);
}

test('of the seeds with the worst ending, the worst is drawn', () => {
  expect(describeSeeds(5, PARTITIONED, { lost: 3 }, { lost: 8 })).toBe(
    'seed 3, the worst of 5: messages lost in 2, partitioned in 1, nothing lost or stuck in 2',
  );
});

test('one seed in ten is not rare', () => {
  expect(describeSeeds(10, {}, { lost: 3 })).toMatch(/^seed 2, the worst of 10:/);
});

test('a rare ending is not drawn, but counted, and its size is stated', () => {
  const [rare, drawn] = createRuns({ lost: 1_200 }, PARTITIONED);
  expect(describeOtherSeeds(drawn, [rare!, drawn!], { omitted: 'ends' })).toBe(
    'Worse in other seeds: 1,200 lost',
  );
  expect(describeSeeds(20, { lost: 1_200 }, PARTITIONED, PARTITIONED)).toBe(
    'seed 2, the worst of 20 apart from rare endings: messages lost in 1, partitioned in 2, nothing lost or stuck in 17',
  );
});

test('a rare state of the cluster does not stand for a common loss', () => {
  expect(describeSeeds(20, { lost: 9, ...PARTITIONED }, { lost: 4 }, { lost: 5 })).toMatch(
    /^seed 3, .*: messages lost in 3, partitioned in 1,/,
  );
});

test('messages that a split-brain spared by luck are at risk', () => {
  expect(describeSeeds(2, { atStake: 48, ...PARTITIONED })).toContain(
    'messages at risk in 1, partitioned in 1,',
  );
  expect(describeSeeds(2, { atStake: 48 }, { lost: 3 })).toContain('messages at risk in 1 (up to 48)');
});

test.each<[Partial<Scorecard>, string]>([
  [{}, 'nothing lost'],
  [{ unconfirmed: 7 }, 'nothing lost, 7 unconfirmed'],
  [PARTITIONED, 'ends partitioned'],
  [{ atStake: 48 }, '48 lost if the other side of a split-brain wins'],
  [{ isIncomplete: true }, 'stopped by a limit'],
])('the result of %j is "%s"', (given, text) => {
  expect(summariseDrawnRun({ scorecard: createRuns(given)[0]! })).toBe(text);
});

test.each<[Partial<Scorecard>, string]>([
  [{}, 'no impact'],
  [{ lost: 1_200, ...PARTITIONED }, '1,200 lost'],
  [{ atStake: 48, lost: 2 }, '48 at risk'],
  [{ dropped: 4 }, '4 dropped'],
  [{ stuck: 9, ...PARTITIONED }, 'partitioned'],
  [{ ends: ['node_down'] }, 'node down'],
  [{ stuck: 9 }, '9 stuck'],
  [{ not_recovered: 1 }, 'stalled'],
  [{ unconfirmed: 7 }, '7 unconfirmed'],
  [{ isIncomplete: true }, 'unfinished'],
  [{ parked: 2 }, '2 parked'],
  [{ outage: { seconds: 27, end: 'recovered' } }, 'outage 27 s'],
])('beside a clean run, the worst outcome of %j is "%s"', (given, text) => {
  expect(formatWorstOutcome(createRuns({}, given))).toBe(text);
});
