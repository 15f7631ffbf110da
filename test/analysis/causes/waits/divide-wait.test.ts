/** Promise: each moment of a wait is attributed to the obstacle that had to end before the work could resume. */
import { expect, test } from 'vitest';
import type { WaitReason } from '../../../../sim/analysis/causes/evidence/wait-reason.ts';
import { divideWait } from '../../../../sim/analysis/causes/waits/obstacles/divide-wait.ts';
import type { WaitObstacle } from '../../../../sim/analysis/causes/waits/obstacles/obstacle.ts';
import { SECOND_US } from '../../../../sim/time.ts';

const toSpan = (from: number, until: number) => ({ fromUs: from * SECOND_US, untilUs: until * SECOND_US });

function create(name: string, from: number, until: number, ...behind: WaitObstacle[]): WaitObstacle {
  return {
    spans: [toSpan(from, until)],
    explain: () => ({ kind: name }) as WaitReason,
    listBehind: () => behind,
  };
}

/** The pieces of a wait from 0 to 100 s, as their deepest obstacle and their end. */
function divide(tiers: readonly (readonly WaitObstacle[])[], hasResumed = false): readonly string[] {
  const listed = tiers.map((tier) => () => tier);
  return divideWait(listed, toSpan(0, 100), hasResumed).map(({ path, untilUs }) => {
    const deepest = path.at(-1);
    return `${deepest?.obstacle.explain!(deepest.period).kind ?? 'unknown'} ${untilUs / SECOND_US}`;
  });
}

test('consecutive obstacles get consecutive pieces', () => {
  expect(divide([[create('boot', 60, 100), create('outage', 0, 60)]])).toEqual(['outage 60', 'boot 100']);
});

test('an obstacle that comes and goes during another gets no piece', () => {
  expect(divide([[create('blip', 0, 30), create('later', 40, 70), create('outage', 0, 100)]])).toEqual([
    'outage 100',
  ]);
});

test('what no obstacle covers stays unknown', () => {
  expect(divide([[create('outage', 20, 60)]])).toEqual(['unknown 20', 'outage 60', 'unknown 100']);
});

test('the obstacles behind one divide its piece, and leave it the rest', () => {
  const channel = create('channel', 0, 100, create('disk', 0, 40), create('elsewhere', 110, 120));
  expect(divide([[channel]])).toEqual(['disk 40', 'channel 100']);
});

test('a record that explains nothing only counts with an obstacle behind it', () => {
  const call = { spans: [toSpan(0, 100)], listBehind: () => [create('peer', 0, 50)] };
  expect(divide([[call]])).toEqual(['peer 50', 'unknown 100']);
});

test('a nearer tier comes first, even if a farther obstacle lasts longer', () => {
  expect(divide([[create('own', 0, 40)], [create('upstream', 0, 100)]])).toEqual(['own 40', 'upstream 100']);
});

test('a farther obstacle gives way to a nearer one that outlasts it', () => {
  expect(divide([[create('own', 50, 100)], [create('upstream', 0, 60)]])).toEqual(['upstream 50', 'own 100']);
});

test('an obstacle that goes on after the work has resumed did not decide the length of the wait', () => {
  const tiers = [[create('lasting', 0, 500), create('ended', 0, 100)]];
  expect(divide(tiers, true)).toEqual(['ended 100']);
});
