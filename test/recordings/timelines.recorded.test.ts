// Seeds duplicate and redeliver as many messages as real clusters did, and at the same times. This is a sample of the
// likely runs. `npm run bench -- races timelines test/recordings/traffic-48271` compares all runs.
import { expect, test } from 'vitest';
import { readRace } from '../../bench/races/folder.ts';
import { compareTimelines } from '../../bench/races/timelines.ts';
import { simulate } from '../simulation.ts';

const compare = (name: string) =>
  compareTimelines(readRace('test/recordings/traffic-48271', `t48271-${name}`)).real;

test.each([
  '03-light-classic-freeze',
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

// Known differences: 106 real duplicates after the thaw are fewer than any seed has, and 4 are one too many.
test.each([
  ['06-heavy-quorum-freeze', [true, false]],
  ['08-heavy-quorum-isolate', [false, true]],
])('one real run of %s is likely, and the consumer on the returned node works again', (name, likely) => {
  expect(compare(name).map(({ isLikely }) => isLikely)).toEqual(likely);
  const { result } = simulate(readRace('test/recordings/traffic-48271', `t48271-${name}`).scenario, {});
  expect(result.messages.drained).toBe(0);
});

test.each([
  ['NET-32', '16-heavy-classic-isolate', { duplicated: 800 }],
  ['NET-34', '04-heavy-mirrored-isolate', { duplicated: 1_600, redelivered: expect.closeTo(1_222, -1) }],
])('%s: a seed of %s repeats as many messages as a real run', (_, name, counts) => {
  const { scenario } = readRace('test/recordings/traffic-90517', `t90517-${name}`);
  expect(simulate(scenario, { seed: 1 }).result.messages).toMatchObject(counts);
});

test.each(['h04-freeze-quorum', 'h13-isolate-mirrored', 'h14-blip-quorum'])(
  'all three real runs of %s are likely',
  (name) => {
    const { real } = compareTimelines(readRace('test/recordings/traffic-heavy', name));
    expect(real.map(({ isLikely }) => isLikely)).toEqual([true, true, true]);
  },
);
