// Runs of different lengths keep their counts and times on one clock.
import { expect, test } from 'vitest';
import { stackLanes } from '../../../sim/output/timeline/stack-lanes.ts';
import type { RunLanes, TrafficLane } from '../../../sim/analysis/result/lanes.ts';

function createRun(until: number, binSeconds: number, rest: Partial<RunLanes>) {
  const omitted = { nodes: 0, queues: 0, workloads: 0 };
  const empty = { faults: [], nodes: [], leaders: [], traffic: [], damage: [], omitted };
  return { durationSeconds: until, lanes: { ...empty, until, bin_seconds: binSeconds, ...rest } };
}

function createConsumer(workload: string, waitSeconds: number): TrafficLane {
  const wait = { from: 0, until: waitSeconds, end: 'recovered' } as const;
  return { workload, measure: 'received', total: 1, counts: [1], wait };
}

test('narrow bins are joined to the widest', () => {
  const lost = { outcome: 'lost', name: 'lost', total: 7, counts: [1, 0, 0, 0, 2, 4] } as const;
  const [short] = stackLanes([createRun(9, 0.1, { damage: [lost] }), createRun(200, 0.5, {})]).runs;
  expect(short).toMatchObject({ until: 200, bin_seconds: 0.5, damage: [{ total: 7, counts: [3, 4] }] });
});

test('all runs draw the consumers that waited longest in any, and count the others', () => {
  const runs = [
    [5, 90, 1],
    [5, 2, 60],
  ].map((waits) =>
    createRun(99, 1, { traffic: waits.map((wait, nth) => createConsumer('abc'[nth]!, wait)) }),
  );
  for (const { traffic, omitted } of stackLanes(runs).runs)
    expect([traffic.map(({ workload }) => workload), omitted.workloads]).toEqual([['b', 'c'], 1]);
});
