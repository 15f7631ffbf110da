/** A run's memory and disk show in its charts and can be bounded by `expect`, without noise when they do not matter. */
import { expect, test } from 'vitest';
import { renderTimelinesFigure } from '../../reports/sections/timelines.ts';
import { buildChartData } from '../../reports/views/chart-data.ts';
import { buildAllRows, buildSummaryViews } from '../../reports/views/rows.ts';
import { frameWholeRun } from '../../reports/views/scene.ts';
import { parse } from '../../sim/inputs/load.ts';
import { simulate } from '../simulation.ts';

function runScenario(rest: string) {
  const [scenario] = parse(`
name: usage
rabbitmq: "4.2"
nodes: [a, b]
queues: [{ name: orders, declare_on: b }]
workloads: [{ name: shop, publish: { routing_key: orders, rate: 10/s, body: 100kB, stop: 2m, confirms: true } }]
drain: false
${rest}`);
  const { result, report } = simulate(scenario!, { forReport: true });
  const data = buildChartData(report!(''));
  const headings = (rows: ReturnType<typeof buildAllRows>): readonly string[] =>
    rows.flatMap((row) => (row.name === 'usage' && 'heading' in row ? row.heading : []));
  const scene = frameWholeRun(data);
  return { result, data, first: headings(buildSummaryViews(scene)), all: headings(buildAllRows(scene)) };
}

test('far from its limit, a resource stays off the first screen, and an idle one has no chart', () => {
  const { first, all, data } = runScenario('disk: 10GB');
  expect([first, all]).toEqual([[], ['Disk of b']]);
  expect(renderTimelinesFigure(data).text).not.toContain('fast-forwarded');
  expect(runScenario('chaos: [{ at: 1s, kill: b }]').all).toEqual([]);
});

test('the disk that raises an alarm is on the first screen, with its owner, peak and limit', () => {
  const { first, data, result } = runScenario('disk: 150MB');
  const { layers, alarmBytes } = data.usage.find(({ resource }) => resource === 'disk')!;
  expect([first, layers.at(-1)!.label, alarmBytes]).toEqual([['Disk of b'], 'orders', 100e6]);
  const topBytes = Math.max(...layers.at(-1)!.points.map(({ bytes }) => bytes));
  expect(topBytes / result.resources!['b']!.peak_disk_bytes).toBeCloseTo(1, 1);
});

test('an injected alarm adds no chart to the first screen', () => {
  expect(runScenario('chaos: [{ at: 5s, fill_memory: a, for: 10s }]').first).toEqual([]);
});

test('fast-forwarded periods are shaded', () => {
  const { data, result } = runScenario('fast_forward: true');
  expect(data.fastForwarded.map(({ fromUs }) => fromUs / 1e6)).toEqual(
    result.fast_forward!.periods.map(({ from }) => from),
  );
  expect(renderTimelinesFigure(data).text).toMatch(/pattern-computed[^]*fast-forwarded/);
});

test('expect bounds the figures of a node, with units', () => {
  const { result } = runScenario(`expect:
  resources:
    b: { peak_disk_bytes: { min: 100MB, max: 0.2GiB }, alarm_count: 0 }
    rabbit@a: { peak_memory_bytes: "< 64MiB" }`);
  expect(result.failures).toMatchObject([{ line: 11, expected: 'a: peak_memory_bytes < 67108864' }]);
  expect(result.expectations).toMatchObject({ held: 3, failed: 1 });
  expect(() => runScenario('expect: { resources: { b: { disk_bytes: "< 2gigs" } } }')).toThrow(
    /expected a size/,
  );
  expect(() => runScenario('expect: { resources: { c: { disk_bytes: 0 } } }')).toThrow(/"c"/);
});
