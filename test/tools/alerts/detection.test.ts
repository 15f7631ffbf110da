// Promise: an alert does not count if it was already firing, resolves at once, resolves while the impact lasts, or is
// about another queue.
import { describe, expect, test } from 'vitest';
import { type AlertSeries, type Cadence, STEP_S } from '../../../sim/tools/alerts/firing.ts';
import type { AlertableImpact } from '../../../sim/tools/alerts/alertable-impacts.ts';
import { findDetectingAlerts, findFalseAlarms } from '../../../sim/tools/alerts/detection.ts';
import { formatSeries, parseValues } from '../../../sim/tools/alerts/series.ts';

const COUNT = 160;
const impact: AlertableImpact = {
  problem: { kind: 'queue_down', waitCause: 'queue_down' },
  sentence: '',
  fromS: 600,
  untilS: 1_800,
  queues: ['orders'],
};

/** An alert that is pending and fires from one time to another. */
function alert(pendingS: number, firesS: number, untilS: number, labels = {}): AlertSeries {
  const during = (fromS: number, toS: number) =>
    Array.from({ length: COUNT }, (_, at) => at * STEP_S >= fromS && at * STEP_S < toS);
  return {
    alert: 0,
    labels,
    pending: during(pendingS, firesS),
    firing: during(firesS, untilS),
    count: COUNT,
  };
}

describe('which alerts count for an impact from 600 s to 1800 s', () => {
  const findDelayS = (series: AlertSeries): number | undefined =>
    findDetectingAlerts(impact, [series])[0]?.afterS;

  test.each([
    ['counts from its first firing', alert(615, 675, 1_800), 75],
    ['may end a moment before the impact', alert(615, 675, 1_785), 75],
    ['counts if it stays on', alert(615, 675, 2_400), 75],
    ['does not count if it was on before', alert(0, 0, 2_400), undefined],
    ['does not count if its condition was true before', alert(300, 900, 2_400), undefined],
    ['does not count if it clears itself meanwhile', alert(615, 675, 1_200), undefined],
    ['does not count if it is about another queue', alert(615, 675, 1_800, { queue: 'mails' }), undefined],
    ['counts if it is about this queue', alert(615, 675, 1_800, { queue: 'orders' }), 75],
    ['counts if it comes soon afterwards', alert(2_010, 2_070, 2_400), 1_470],
    ['does not count long afterwards', alert(2_295, 2_355, 2_400), undefined],
  ])('an alert about an impact %s', (_, series, after) => {
    expect(findDelayS(series)).toBe(after);
  });

  test('an alert that is over within 15 s is never sent', () => {
    const moment = { ...impact, untilS: 600 };
    expect(findDetectingAlerts(moment, [alert(615, 660, 675)])).toEqual([]);
    expect(findDetectingAlerts(moment, [alert(615, 660, 690)])).toHaveLength(1);
  });
});

describe('the interval and the offset of a group, for a condition that is true from 615 s', () => {
  const everyMinute = { intervalS: 60, refreshS: 60, offsetS: 0, forS: 0, keepFiringS: 0 };
  const findDelayS = (untilS: number, cadence: Partial<Cadence>): number | undefined =>
    findDetectingAlerts({ ...impact, untilS }, [
      { ...alert(615, 615, untilS), cadence: { ...everyMinute, ...cadence } },
    ])[0]?.afterS;

  test.each([
    ['the first evaluation may be almost an interval late', 1_800, {}, 60],
    ['`for` is rounded up to whole intervals', 1_800, { forS: 70 }, 180],
    ['a short condition may fall between two evaluations', 660, {}, undefined],
    [
      '`keep_firing_for` does not help an alert that never fired',
      700,
      { forS: 60, keepFiringS: 600 },
      undefined,
    ],
    ['a slow recording rule keeps its value for `for`', 930, { intervalS: 15, refreshS: 300, forS: 60 }, 360],
    ['the offset delays the alert, even past the failure', 700, { offsetS: 600 }, 660],
  ])('%s', (_, untilS, cadence, after) => {
    expect(findDelayS(untilS, cadence)).toBe(after);
  });
});

test('an alert without an impact is a false alarm', () => {
  expect([...findFalseAlarms([impact], 600, [alert(100, 200, 300)])]).toEqual([0]);
  expect([...findFalseAlarms([impact], 600, [alert(615, 675, 800)])]).toEqual([]);
  expect([...findFalseAlarms([], 600, [alert(615, 675, 800)])]).toEqual([0]);
});

test('notationOf writes samples in the short notation of promtool, with stale ends', () => {
  expect(formatSeries([5, 5, 5, 7, 9, 11, undefined, undefined, 1], 9)).toBe('5+0x2 7+2x2 stale _x1 1');
  expect(formatSeries([undefined, 3, 2, 1], 5)).toBe('_x1 3-1x2 stale');
  const values = [null, 3, 2, 1, null, null, 0.25, 7, 7];
  expect(parseValues(formatSeries(values, values.length))).toEqual(values);
});
