// Seeds duplicate and redeliver as many messages as real clusters did, and at the same times. This is a sample of the
// likely runs. `npm run bench -- races timelines test/recordings/traffic-48271` compares all runs.
import { expect, test } from 'vitest';
import { readRace } from '../../bench/races/folder.ts';
import { compareTimelines } from '../../bench/races/timelines.ts';

const compare = (name: string) =>
  compareTimelines(readRace('test/recordings/traffic-48271', `t48271-${name}`)).real;

test.each([
  '03-light-classic-freeze',
  '06-heavy-quorum-freeze',
  '07-light-classic-isolate',
  '09-light-quorum-power-off',
  '11-light-mirrored-restart',
])('both real runs of %s are likely', (name) => {
  expect(compare(name)).toMatchObject([{ isLikely: true }, { isLikely: true }]);
});

test('a run with twice the duplicates of its repeat is neither likely nor near it', () => {
  expect(compare('01-light-mirrored-short-isolate')).toMatchObject([
    { isLikely: true, isNearRepeat: false },
    { isLikely: false, isNearRepeat: false },
  ]);
});
