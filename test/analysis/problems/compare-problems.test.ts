import { expect, test } from 'vitest';
import type { ProblemKind } from '../../../sim/analysis/result/problem-order.ts';
import type { ProblemMetrics } from '../../../sim/analysis/result/problems.ts';
import { compareProblems, listRemainingProblems } from '../../../sim/analysis/scorecard/compare-problems.ts';

function create(
  kind: ProblemKind,
  service: string,
  size: number,
  more: Partial<ProblemMetrics> = {},
): ProblemMetrics {
  return { key: `${kind}:${service}`, kind, service, size, substantial: true, ...more };
}

function compare(before: readonly ProblemMetrics[], after: readonly ProblemMetrics[]) {
  const { gains, costs } = compareProblems(before, after);
  return [gains, costs].map((changes) =>
    changes.map((each) => `${each.key} ${each.before.size} ${each.after.size}`),
  );
}

test("one service's long wait hides neither the gain nor the cost of another", () => {
  const before = [
    create('wait', 'a', 120),
    create('wait', 'b', 111),
    create('wait', 'c', 1, { substantial: false }),
  ];
  const after = [create('wait', 'a', 120), create('wait', 'b', 26), create('wait', 'c', 43)];
  expect(compare(before, after)).toEqual([['wait:b 111 26'], ['wait:c 1 43']]);
});

test('a message that changes its outcome is a gain and a cost', () => {
  expect(compare([create('lost', 'a', 50)], [create('nacked', 'b', 50)])).toEqual([
    ['lost:a 50 0'],
    ['nacked:b 0 50'],
  ]);
});

test.each([
  ['a tenth more', create('duplicates', 'a', 100), create('duplicates', 'a', 110)],
  ['two more refusals', create('nacked', 'a', 5), create('nacked', 'a', 7)],
  [
    'a minor problem',
    create('wait', 'a', 1, { substantial: false }),
    create('wait', 'a', 8, { substantial: false }),
  ],
  ['more redeliveries', create('redelivered', '', 5), create('redelivered', '', 500)],
  [
    'two waits without end',
    create('wait', 'a', 30, { end: 'never' }),
    create('wait', 'a', 90, { end: 'never' }),
  ],
  [
    'a shorter wait that was cut short',
    create('wait', 'a', 90),
    create('wait', 'a', 30, { end: 'cut_short' }),
  ],
])('%s is no change', (_, before, after) => {
  expect(compare([before], [after])).toEqual([[], []]);
});

test('one more lost message of a few is a cost', () => {
  expect(compare([create('lost', 'a', 1)], [create('lost', 'a', 2)])).toEqual([[], ['lost:a 1 2']]);
});

test('a wait that ends is a gain over a shorter one that never does', () => {
  expect(compare([create('wait', 'a', 20, { end: 'never' })], [create('wait', 'a', 60)])).toEqual([
    ['wait:a 20 60'],
    [],
  ]);
});

test('an inherited wait is only listed if it does not change with its origin', () => {
  const before = [create('wait', 'a', 80), create('wait', 'b', 80, { follows: 'wait:a' })];
  expect(compare(before, [create('wait', 'a', 11)])).toEqual([['wait:a 80 11'], []]);
  expect(compare(before, [create('wait', 'a', 80)])).toEqual([['wait:b 80 0'], []]);
});

test('what remains includes minor problems, and begins with those that grew', () => {
  const before = [create('lost', 'a', 9), create('parked', 'a', 34), create('wait', 'a', 80)];
  const after = [create('parked', 'a', 34), create('duplicates', 'a', 1, { substantial: false })];
  expect(listRemainingProblems(before, after).map(({ key }) => key)).toEqual(['duplicates:a', 'parked:a']);
});

test('a service is the same with a further instance, and another than one that shares only some of its queues', () => {
  expect(compare([create('wait', 'a', 80)], [create('wait', 'a + a-2', 11)])).toEqual([
    ['wait:a + a-2 80 11'],
    [],
  ]);
  const before = [create('wait', 'a', 12), create('wait', 'a + b', 80)];
  expect(compare(before, [create('wait', 'a', 60), before[1]!])).toEqual([[], ['wait:a 12 60']]);
});
