// The most serious damage that differs by more than noise decides between two runs.
import { expect, test } from 'vitest';
import type { Scorecard } from '../../../sim/analysis/result/measured-run.ts';
import type { SummedKind } from '../../../sim/analysis/result/problem-order.ts';
import { isWorseRun, isSmaller, spoilsFix } from '../../../sim/fixes/search/compare.ts';
import { measureTotals } from '../../../sim/fixes/search/sizes.ts';
import { loadText, simulate } from '../../simulation.ts';
import { createRuns } from '../../analysis/scorecard/create-runs.ts';

type Metrics = Partial<Scorecard>;

const { result } = simulate(loadText('a.yaml', 'name: a\nnodes: [mq]\n')[0]!);
const measure = (metrics: Metrics) => measureTotals({ ...result, scorecard: createRuns(metrics)[0]! });
const wait = (seconds: number): Metrics => ({ outage: { seconds, end: 'recovered' } });
const endless = (seconds: number): Metrics => ({ outage: { seconds, end: 'never' } });

test.each<[Metrics, Metrics, SummedKind]>([
  [{ stuck: 1150 }, { refused: 11 }, 'stuck'],
  [{ lost: 9 }, { ends: ['partitioned'] }, 'lost'],
  [{ lost: 40 }, { lost: 30 }, 'lost'],
  [{ lost: 50 }, { lost: 10, stuck: 5000 }, 'lost'],
  [{ atStake: 70 }, wait(30), 'lost'],
  [{ stuck: 1 }, wait(80), 'stuck'],
  [{ ends: ['partitioned'] }, wait(60), 'partitioned'],
  [endless(5), wait(600), 'wait'],
  [wait(22), { refused: 10, ...wait(13) }, 'wait'],
  [{ refused: 9, ...wait(20) }, wait(21), 'refused'],
  [{ duplicates: 9 }, {}, 'duplicates'],
])('%j is worse than %j in "%s"', (worse, better, name) => {
  const [a, b] = [measure(worse), measure(better)];
  expect([isWorseRun(b, a), isWorseRun(a, b), isWorseRun(b, a, [name])]).toEqual([true, false, true]);
});

test.each<[Metrics, Metrics]>([
  [endless(90), endless(30)],
  [wait(20), wait(19)],
  [{ stuck: 425 }, { stuck: 419 }],
  [{ duplicates: 1 }, {}],
])('%j and %j differ only by noise', (before, after) => {
  const [a, b] = [measure(before), measure(after)];
  expect([isWorseRun(a, b), isWorseRun(b, a)]).toEqual([false, false]);
});

test('one duplicate less is only a gain if it was the last', () => {
  expect([isSmaller('duplicates', 1, 0), isSmaller('duplicates', 2, 1)]).toEqual([true, false]);
});

test.each<[Metrics, Metrics, Metrics, boolean]>([
  [{ lost: 100 }, { lost: 10 }, { lost: 15 }, false],
  [{ lost: 100 }, { lost: 10 }, { lost: 21 }, true],
  [{ lost: 100 }, {}, { lost: 1 }, true],
  [{ lost: 100 }, { lost: 80 }, { lost: 150 }, true],
  [{ lost: 100 }, { lost: 10 }, { lost: 15, stuck: 1000 }, true],
  [{ lost: 100 }, { lost: 10 }, { stuck: 5 }, false],
  [{ lost: 100 }, { stuck: 10 }, { stuck: 15 }, false],
])('as written %j, fixed %j: further steps with %j spoil the fix: %s', (written, fixed, further, spoils) => {
  expect(spoilsFix(measure(written), measure(fixed), measure(further))).toBe(spoils);
});
