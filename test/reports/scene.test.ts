import { describe, expect, test } from 'vitest';
import { chartDataOf } from '../../reports/views/chart-data.ts';
import { closeUps, sceneOf, wholeRun } from '../../reports/views/scene.ts';
import { pixelOf, ticksOf } from '../../reports/views/time-row.ts';
import { sampleReport } from './sample.ts';

const HALF_A_SECOND_US = 500_000;

const sampleData = () => chartDataOf(sampleReport());

describe('close-ups', () => {
  test('close-ups show the moments in which lines of the story are close together', () => {
    const lines = closeUps(sampleData(), HALF_A_SECOND_US).map((scene) => scene.pins.map((pin) => pin.line));
    expect(lines).toEqual([
      [7, 8, 9],
      [10, 11, 12, 13, 14],
    ]);
  });

  test('a report has no close-ups if its story has no crowded moments, or is crowded everywhere', () => {
    const sample = sampleData();
    expect(closeUps({ ...sample, story: sample.story.slice(0, 2) }, HALF_A_SECOND_US)).toEqual([]);
    expect(closeUps(sample, sample.endUs)).toEqual([]);
  });

  test('a close-up has only the spans within its time', () => {
    const [scene] = closeUps(sampleData(), HALF_A_SECOND_US).slice(-1);
    const { fromUs, endUs } = scene!;
    const spans = [
      ...scene!.nodeLanes.flatMap((lane) => lane.spans),
      ...scene!.queueLanes.flatMap((lane) => [...lane.leaders, ...lane.mirrors]),
    ];
    expect(spans.length).toBeGreaterThan(5);
    for (const span of spans) {
      expect(span.fromUs).toBeGreaterThanOrEqual(fromUs);
      expect(span.toUs).toBeLessThanOrEqual(endUs);
    }
    expect(scene!.faults).toEqual([]);
    expect(scene!.settleFromUs).toBeNull();
  });

  test('a close-up leaves out queues without changes', () => {
    const sample = sampleData();
    const idle = {
      queue: 'idle',
      type: 'classic' as const,
      leaders: [{ fromUs: 0, toUs: sample.endUs, node: 'rabbit1' }],
      mirrors: [],
      states: [{ fromUs: 0, toUs: sample.endUs, state: 'running' as const }],
    };
    const [scene] = closeUps({ ...sample, queueLanes: [...sample.queueLanes, idle] }, 2_000_000).slice(-1);
    expect(scene!.queueLanes.map((lane) => lane.queue)).toEqual(['ha.q']);
  });
});

describe('the whole run', () => {
  test('a drain of ten minutes takes little of the time axis, unless the story goes on in it', () => {
    const sample = sampleData();
    const drainFromUs = sample.endUs;
    const long = { ...sample, drainFromUs, endUs: drainFromUs + 600_000_000 };
    const scene = wholeRun(long);
    expect(scene.endUs).toBeLessThanOrEqual(drainFromUs * 1.2);
    expect(scene.pins).toHaveLength(sample.story.length);
    const late = { timeUs: sample.endUs + 300_000_000, sentence: 'it is over' };
    expect(wholeRun({ ...long, story: [...long.story, late] }).pins).toHaveLength(sample.story.length + 1);
  });
});

describe('a part of the run that a reader has chosen', () => {
  test('the curves of a chosen part of the run go from edge to edge', () => {
    const data = chartDataOf(sampleReport());
    const fromUs = 10_300_000;
    const endUs = 12_700_000;
    const scene = sceneOf(data, fromUs, endUs);
    for (const { points } of scene.depth) {
      expect([points[0]?.timeUs, points.at(-1)?.timeUs]).toEqual([fromUs, endUs]);
      const before = data.depth[0]!.points.findLast(({ timeUs }) => timeUs <= fromUs)!;
      const after = data.depth[0]!.points.find(({ timeUs }) => timeUs > fromUs)!;
      const [low, high] = [before.ready!, after.ready!].toSorted((a, b) => a - b);
      expect(points[0]!.ready).toBeGreaterThanOrEqual(low!);
      expect(points[0]!.ready).toBeLessThanOrEqual(high!);
    }
    expect(scene.perSecond.points[0]).toEqual({
      ...data.perSecond.points.findLast(({ timeUs }) => timeUs <= fromUs),
      timeUs: fromUs,
    });
  });
});

describe('the time axis', () => {
  test('the time axis goes from the begin of the run to its end', () => {
    const scene = wholeRun(sampleData());
    expect([pixelOf(scene, 0), pixelOf(scene, scene.endUs)]).toEqual([0, 1000]);
    expect(ticksOf(scene)).toEqual([0, 5, 10, 15, 20, 25, 30, 35, 40, 45]);
  });

  test.each([
    [1_000, 12],
    [50_000, 12],
    [3_000_000, 12],
    [86_400_000_000, 12],
    [3_000_000_000_000, 12],
  ])('the time axis of %i µs has a readable number of ticks', (endUs, linesMax) => {
    const ticks = ticksOf({ ...wholeRun(sampleData()), endUs });
    expect(ticks.length).toBeGreaterThan(1);
    expect(ticks.length).toBeLessThanOrEqual(linesMax + 1);
  });
});
