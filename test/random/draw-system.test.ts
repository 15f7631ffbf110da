import { expect, test } from 'vitest';
import { RunRecording } from '../../bench/checker/recording.ts';
import { drawSystem } from '../../bench/systems/draw-system.ts';
import { loadText } from '../simulation.ts';

test('drawn systems have every fault, and a partition under each strategy and under Khepri', () => {
  const systems = Array.from({ length: 100 }, (_, seed) => drawSystem(seed));
  const partitioned = systems.filter(({ fault }) => fault === 'partition');
  expect(new Set(systems.map(({ fault }) => fault)).size).toBe(8);
  expect(new Set(partitioned.map(({ scenario }) => scenario['cluster_partition_handling']))).toEqual(
    new Set(['ignore', 'pause_minority', 'autoheal', undefined]),
  );
});

test('without its fault, a drawn system delivers every message to each subscriber of its pipeline', () => {
  const { scenario, planted } = drawSystem(1);
  const faultless = loadText('system.yaml', JSON.stringify({ ...scenario, chaos: [] }))[0]!;
  const counts = new RunRecording(faultless, 1).run.result.by_workload;
  expect(planted.filter(({ weakness }) => weakness !== null)).toHaveLength(3);
  for (const { publisher, subscribers } of planted) {
    const { published } = counts[publisher]!;
    expect(published).toBeGreaterThan(100);
    for (const { name } of subscribers) expect(counts[name]!.delivered).toBe(published);
  }
});
