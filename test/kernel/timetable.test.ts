import { expect, test } from 'vitest';
import { createTimetable, type Timetable } from '../../sim/kernel/timetable.ts';
import { RandomStreams } from '../../sim/kernel/random.ts';

const START_US = 3_000_000;

function create(arrivals: 'random' | undefined, client = 'shop', seed = '1'): Timetable {
  return createTimetable({ startUs: START_US, ratePerSecond: 30, arrivals }, client, new RandomStreams(seed));
}

const listDuesUs = (timetable: Timetable, length: number): number[] =>
  Array.from({ length }, (_, turn) => timetable.findDueUs(turn));

test('the random arrivals of a second have the mean and the variance of a Poisson distribution', () => {
  const timetable = create('random');
  const countUntil = (second: number): number => timetable.countBefore(START_US + second * 1_000_000);
  const counts = Array.from({ length: 4_000 }, (_, second) => countUntil(second + 1) - countUntil(second));
  const average = (values: readonly number[]): number => values.reduce((a, b) => a + b) / values.length;
  // Both bounds are about four standard errors.
  expect(Math.abs(average(counts) - 30)).toBeLessThan(0.35);
  expect(Math.abs(average(counts.map((count) => (count - 30) ** 2)) - 30)).toBeLessThan(2.7);
});

test('random arrivals depend on the seed and the client alone', () => {
  const duesUs = listDuesUs(create('random'), 4);
  expect(duesUs).toMatchInlineSnapshot(`
    [
      3000000,
      3013313,
      3014118,
      3073293,
    ]
  `);
  expect(listDuesUs(create('random', 'shop.2'), 4)).not.toEqual(duesUs);
  expect(listDuesUs(create('random', 'shop', '2'), 4)).not.toEqual(duesUs);
});

test.each([undefined, 'random'] as const)('counts and shifts agree with the due times: %s', (arrivals) => {
  const duesUs = listDuesUs(create(arrivals), 200);
  const timetable = create(arrivals);
  expect(timetable.countBefore(0)).toBe(0);
  for (let turn = 1; turn < 190; turn += 1) {
    const dueUs = duesUs[turn]!;
    expect([timetable.countBefore(dueUs), timetable.countBefore(dueUs + 1)]).toEqual([turn, turn + 1]);
    for (const turns of [-1, 0, 1, 5])
      expect(Math.abs(timetable.shiftUs(dueUs, turns) - duesUs[turn + turns]!)).toBeLessThan(1);
  }
});
