/** Promise: the charts show each stall with its full length. */
import { expect, test } from 'vitest';
import { buildChartData } from '../../reports/views/chart-data.ts';
import { describeMoment } from '../../reports/views/moment.ts';
import { buildScene, frameWholeRun } from '../../reports/views/scene.ts';
import { buildWaitsView } from '../../reports/views/wait-row.ts';
import { toPixel } from '../../reports/views/time-row.ts';
import { sampleReport } from './sample.ts';

const waitBar = {
  kind: 'queue_down',
  sentence: 'ha.q has no leader.',
  cause: 'Its node is down.',
  hazard: '',
  rule: '',
  nodes: ['rabbit1'],
  queues: ['ha.q'],
  waits: [],
  messages: 4,
  from: 12,
  until: null,
} as const;

test('a stall without an end lasts to the end of the chart, and opens its cause', () => {
  const sample = { ...sampleReport(), clientLanes: [] };
  expect(buildWaitsView(frameWholeRun(buildChartData(sample))).description).toBe('Stalled or blocked: none.');
  const data = buildChartData({ ...sample, result: { ...sample.result, disruptions: [waitBar] } });
  const scene = frameWholeRun(data);
  const view = buildWaitsView(scene);
  const [, from, to] = /M([\d.]+),[\d.]+H([\d.]+)V[\d.,MHZ]+" fill=/.exec(view.chart.text)!;
  expect(Number(from)).toBeCloseTo(toPixel(scene, 12_000_000), 1);
  expect(Number(to)).toBe(1000);
  expect(view.chart.text).toContain('queue down');
  const waitsAt = (us: number) =>
    describeMoment(data, us).flatMap(({ values }) => values.filter(([name]) => name.includes('queue down')));
  expect(waitsAt(20_000_000)).toEqual([['queue down: "ha.q"', 'since 0:12.000']]);
  expect(view.spots).toMatchObject([{ subject: { cause: 'Its node is down.' } }]);
  expect(waitsAt(5_000_000)).toEqual([]);
  expect(buildWaitsView(buildScene(data, 0, 5_000_000)).description).toBe('Stalled or blocked: none.');
});
