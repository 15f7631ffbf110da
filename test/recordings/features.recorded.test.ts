// Real runs of `npm run bench -- features`. Only their counts are stored: the scenarios are drawn again, and a hash
// proves that they are the recorded ones.
import { expect, test } from 'vitest';
import { findDifferingQueues, hidesLoss } from '../../bench/features/compare.ts';
import { type FeatureCounts, readFeatureRun } from '../../bench/features/counts.ts';
import { drawFeatureScenarios } from '../../bench/features/draw.ts';
import { loadText } from '../simulation.ts';

const FOLDER = 'test/recordings/features';
const drawn = drawFeatureScenarios(60413, 12);

const KNOWN_DIFFERENCES: Readonly<Record<string, readonly string[]>> = {
  // Real queues are declared some seconds before time 0, so this one expired before its failover.
  '60413-02-mirrored': ['a2'],
  // They expired during the second batch, of which one message was not confirmed.
  '60413-03-quorum': ['a6', 'c5'],
  // Autoheal restarted two members, and four at-most-once dead letters never arrived. The cause was not traced.
  '60413-06-quorum': ['f1'],
  // A burst after an alarm, at the length limit, got five confirms instead of one. The cause was not traced.
  '60413-10-mirrored': ['d1'],
  // The restarts of autoheal raced with new mirrors, and stopped queues that the winner led.
  '60413-11-mirrored': ['a4', 'b4', 'c2', 'c3', 'c4', 'c5', 'd3', 'e6', 'f2', 'f4'],
};

function load({ name, text }: (typeof drawn)[number]) {
  const scenario = loadText(`${name}.yaml`, text)[0]!;
  return { scenario, run: readFeatureRun(FOLDER, scenario)! };
}

test.each(drawn)('each queue of $name has its real counts in some seed', (file) => {
  const { scenario, run } = load(file);
  const known = KNOWN_DIFFERENCES[file.name] ?? [];
  const queues = Object.fromEntries(Object.entries(run.queues).filter(([queue]) => !known.includes(queue)));
  expect(findDifferingQueues(scenario, { ...run, queues })).toEqual([]);
});

test('a queue that misses more messages than in any seed is reported', () => {
  const { scenario, run } = load(drawn[0]!);
  const allLost: FeatureCounts = [50, 50, 0, 0, 0, 0];
  const allRead: FeatureCounts = [50, 50, 0, 100, 0, 0];
  const differing = findDifferingQueues(scenario, { ...run, queues: { a1: allLost, a2: allRead } }, 1);
  expect(differing.map(hidesLoss)).toEqual([true, false]);
});

test('a run of another scenario is refused', () => {
  const { name, text } = drawn[0]!;
  expect(() => load({ name, text: text.replace('"6s"', '"7s"') })).toThrow('is not a run of this scenario');
});
