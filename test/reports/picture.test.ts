/** The picture of a run, the rows that it adds to the timeline, and the diagram of a message in a partition. */
import { expect, test } from 'vitest';
import { formatTime } from '../../reports/page/format.ts';
import { drawPictureFile } from '../../reports/picture/picture-of-report.ts';
import { describeOtherSeeds } from '../../sim/output/sweep/other-seeds.ts';
import { createRuns } from '../analysis/scorecard/create-runs.ts';
import { drawSweepPicture } from '../../reports/sweep/sweep-picture.ts';
import { drawSketch } from '../../reports/sketch/sketch.ts';
import { buildChartData } from '../../reports/views/chart-data.ts';
import { findUsualPeak } from '../../reports/views/scale.ts';
import { parse } from '../../sim/inputs/load.ts';
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { measureScorecard } from '../../sim/analysis/scorecard/scorecard.ts';
import { openTrace } from '../../bench/checker/page.ts';
import { sampleSweep } from './sweep-sample.ts';
import { selectRanges } from '../../reports/outcomes/ranges.ts';
import { simulate } from '../simulation.ts';

function report(rest: string): RunReport {
  const text = `name: small\nrabbitmq: "3.13"\nnodes: [a, b, c]\nnet_ticktime: 4s\nseed: 7\n${rest}`;
  return simulate(parse(text)[0]!, { forReport: true }).report!('');
}

const PARTITION = `workloads:
  - { name: shop, publish: { routing_key: q, via: a, rate: 5/s, stop: 25s, confirms: true } }
  - { name: worker, consume: { queue: q, via: b } }
chaos: [{ at: 5s, partition: [a], for: 15s }]
`;
const split = report(`queues: [{ name: q, declare_on: a }]
policies: [{ name: ha, pattern: q, definition: { ha-mode: all } }]
cluster_partition_handling: autoheal
${PARTITION}`);

function listTexts(svg: string): readonly string[] {
  return [...svg.matchAll(/<text[^>]*>([^<]*)</g)].map(([, text]) => text!);
}

test('the picture of a run is 16:9, and has the split-brain, the lettered steps, the version and the seed', () => {
  const svg = drawPictureFile(split);
  const [, width, height] = /viewBox="0 0 (\d+) (\d+)"/.exec(svg)!;
  expect(Number(width) / Number(height)).toBeCloseTo(16 / 9, 5);
  const texts = listTexts(svg);
  expect(texts).toEqual(expect.arrayContaining(['q: leader', '2 leaders']));
  expect(texts).toContainEqual(expect.stringMatching(/: confirmed [\d,]+$/));
  // The first step has a pin on the axis, and another before its sentence.
  expect(texts.filter((text) => text === 'A').length).toBeGreaterThanOrEqual(2);
  expect(texts.at(-1)).toBe(
    `Simulated with Watership ${split.version}: small, 3 nodes, RabbitMQ 3.13, seed 7`,
  );
});

test('the picture of a run has the fixed run below the one as written', () => {
  const fixed = report(`queues: [{ name: q, declare_on: a, type: quorum }]\n${PARTITION}`);
  const texts = listTexts(drawPictureFile(split, fixed));
  const order = ['As written', 'Faults', 'With the fix', 'Faults'];
  expect(texts.filter((text) => order.includes(text))).toEqual(order);
  expect(texts.slice(texts.indexOf('With the fix'), texts.indexOf('With the fix') + 3)).toEqual([
    'With the fix',
    'Lost',
    '0',
  ]);
});

test('the picture of a matrix has a row for each drawn configuration, with its seed', () => {
  const sweep = sampleSweep();
  const sketch = drawSketch(split);
  const texts = listTexts(
    drawSweepPicture(
      sweep,
      [0, 1].map((cell) => ({ cell, seed: 40 + cell, sketch: { ...sketch, seed: 40 + cell } })),
    ),
  );
  expect(texts.flatMap((text) => /seed 4\d$/.exec(text) ?? [])).toEqual(['seed 40', 'seed 41']);
  expect(texts.at(-1)).toContain('2 of 4 configurations');
});

test('a row names the columns in which another seed was worse than the drawn one', () => {
  const [drawn, lesser, other] = createRuns({ lost: 9, refused: 5 }, { lost: 2 }, { refused: 70 });
  expect(describeOtherSeeds(drawn, [drawn!, lesser!])).toBe('');
  expect(describeOtherSeeds(drawn, [drawn!, lesser!, other!])).toBe('Worse in other seeds: 70 refused');
});

test('a partitioned leader of a quorum queue is never drawn as a split-brain', () => {
  const data = buildChartData(report(`queues: [{ name: q, declare_on: a, type: quorum }]\n${PARTITION}`));
  const { periods } = data.lanes!.leaders[0]!;
  expect(periods.filter((period) => period.is_healthy).length).toBeGreaterThan(1);
  expect(periods.map(({ state }) => state)).not.toContain('2 leaders');
});

test('the diagram of a message has a lifeline for each replica, and arrows that end at the partition', () => {
  const { trace, rows, describe: describeRow } = openTrace(split, 'shop-27')!;
  expect(trace.lifelines).toEqual(expect.arrayContaining(['a', 'b', 'c']));
  const arrows = rows.flatMap((row) => describeRow(row).arrows);
  expect(arrows.filter(({ kind, from, to }) => kind === 'lost' && from !== to).map(({ to }) => to)).toEqual(
    expect.arrayContaining(['b', 'c']),
  );
});

test('the diagram does not take the final drain for a delivery that never arrived', () => {
  const run = report(`queues: [{ name: q, declare_on: a }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 1/s, stop: 5s, confirms: true } }
  - { name: worker, consume: { queue: q, stop: 2s } }
`);
  const { steps } = openTrace(run, 'shop-4')!.trace;
  expect(steps.map(({ record }) => record)).toEqual(expect.arrayContaining(['copy_taken', 'drained']));
  expect(steps.filter(({ isCut }) => isCut)).toEqual([]);
});

test('the filter of duplicates selects as many messages as the key figure counts', () => {
  const run = report(`queues: [{ name: q, declare_on: a, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: q, via: c, rate: 20/s, stop: 10s, confirms: true } }
  - { name: worker, consume: { queue: q, via: [b, c], prefetch: 50, processing_time: 100ms } }
chaos: [{ at: 5300ms, kill: b }]
settle: 30s
`);
  const { duplicates } = measureScorecard(run.result);
  const listed = selectRanges(run, { kind: 'duplicated' })!;
  expect(duplicates).toBeGreaterThan(0);
  expect(listed.reduce((sum, { messages }) => sum + messages, 0)).toBe(duplicates);
  expect(run.result.messages.duplicated).toBeGreaterThan(duplicates);
});

test('a burst does not set the scale of the rates', () => {
  const usual = Array.from({ length: 100 }, () => 10);
  expect(findUsualPeak([...usual, 0, 0, 800])).toBe(10);
  expect(findUsualPeak([...usual, 25])).toBe(25);
});

test('exact times have the clock of the axes', () => {
  expect([88_916_000, 59_999_600, 3_725_500_000].map((us) => formatTime(us))).toEqual([
    '1:28.916',
    '1:00.000',
    '1:02:05.500',
  ]);
});
