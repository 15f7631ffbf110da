/** A report opens on its incident, and draws it as it happened. */
import { describe, expect, test } from 'vitest';
import { buildReplay } from '../../reports/replay/build-replay.ts';
import { getClusterAt } from '../../reports/replay/frame.ts';
import { listNodeConditions } from '../../reports/replay/node-conditions.ts';
import { buildChartData } from '../../reports/views/chart-data.ts';
import { findIncident } from '../../reports/views/incident.ts';
import { buildSummaryViews } from '../../reports/views/rows.ts';
import { frameWholeRun } from '../../reports/views/scene.ts';
import { PublishClock } from '../../sim/analysis/facts/jobs/publish-clock.ts';
import { loadText, simulate } from '../simulation.ts';
import { makeLongReport } from './long-run.ts';

const S = 1_000_000;

describe('a long run', () => {
  const data = buildChartData(makeLongReport());

  test('opens on its damage, unless that would hide other damage', () => {
    const { fromUs, toUs } = findIncident([data], data.endUs)!;
    expect([fromUs < 1_001 * S, toUs > 1_006 * S, toUs - fromUs < 60 * S]).toEqual([true, true, true]);
    const cells = [{ ...data.timelines.cells[0]!, kind: 'lost' as const, atUs: 20 * S }];
    expect(findIncident([{ ...data, timelines: { ...data.timelines, cells } }], data.endUs)).toBeNull();
  });

  test('has a rate for each second of its incident', () => {
    const { points, bucketUs } = data.perSecond;
    expect(bucketUs).toBe(4 * S);
    const near = points.filter(({ timeUs }) => timeUs >= 999 * S && timeUs < 1_004 * S);
    expect(near.map(({ published }) => published)).toEqual([1, 1, 0, 0, 0]);
  });

  test('dates late publishes to the second', () => {
    const clock = new PublishClock();
    for (let nth = 0; nth < 20; nth += 1) clock.note(nth, 1, (9_000 + nth / 4) * S, (9_000 + nth / 4) * S);
    const counts: number[] = [];
    clock.split(2, 14, (_, messages) => counts.push(messages));
    expect(counts).toEqual([2, 4, 4, 2]);
  });

  test('has a count for each burst of losses, even on a phone', () => {
    const cells = [1, 2, 3].map((nth) => ({
      ...data.timelines.cells[0]!,
      kind: 'lost' as const,
      atUs: nth * 240 * S,
      count: 70 + nth,
    }));
    const scene = { ...frameWholeRun({ ...data, timelines: { ...data.timelines, cells } }), plotPx: 240 };
    const { chart } = buildSummaryViews(scene).find(({ name }) => name === 'lost')!;
    expect(chart.text).toMatch(/>71<.*>72<.*>73</s);
  });

  test('has its messages above the lanes of many nodes', () => {
    const nodeLanes = Array.from({ length: 15 }, () => data.nodeLanes[0]!);
    const names = buildSummaryViews(frameWholeRun({ ...data, nodeLanes })).map(({ name }) => name);
    expect(names.indexOf('nodes')).toBeGreaterThan(names.indexOf('redelivered'));
  });
});

test.each([
  ['[[e1, e2, e3], [w1, w2, w3]]', []],
  ['[[e1, e2], [e3, w1, w2, w3]]', ['e3']],
])('the cut %s between two sites partitions only the nodes %j', (sides, partitioned) => {
  const nodes = ['e1', 'e2', 'e3', 'w1', 'w2', 'w3'].map((name) => `${name}: { cluster: ${name[0]} }`);
  const [scenario] = loadText(
    'sites.yaml',
    `name: sites
nodes: { ${nodes.join(', ')} }
queues: [{ name: mail, cluster: [e, w] }]
chaos: [{ at: 2s, partition: ${sides}, for: 3s }]`,
  );
  const report = simulate(scenario!, { forReport: true }).report!('');
  expect(listNodeConditions(report).map(({ node }) => node)).toEqual(partitioned);
  const names = getClusterAt(buildReplay(report), 3 * S).nodes.map(({ name }) => name);
  expect(new Set(names).size).toBe(names.length);
});
