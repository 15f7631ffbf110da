/** The generator behind the checks that a verdict depends neither on unrelated clients nor on the rate. */
import { expect, test } from 'vitest';
import {
  drawIndependentSetup,
  drawPairs,
  joinSetups,
  setPublishRate,
} from '../../../bench/checks/draw-setups.ts';
import { getWorkloadQueues } from '../../../sim/scenario/workload-clients.ts';
import { loadText } from '../../simulation.ts';

const load = (setup: object) => loadText('setup.yaml', JSON.stringify(setup))[0]!;

test('two drawn setups join into a valid scenario, and share no queue', () => {
  const setups = Array.from({ length: 6 }, (_, index) => drawIndependentSetup(1, index));
  const pairs = drawPairs(1, setups, 5);
  expect(pairs).toHaveLength(5);
  for (const [a, b] of pairs) {
    const { workloads } = load(joinSetups(a, setPublishRate(b, 5)));
    const [ofA, ofB] = [workloads.slice(0, a.workloads.length), workloads.slice(a.workloads.length)];
    const queues = ofA.flatMap(getWorkloadQueues);
    expect(ofB.flatMap(getWorkloadQueues).filter((queue) => queues.includes(queue))).toEqual([]);
    expect(ofB[0]).toMatchObject({ ratePerSecond: 5 });
  }
});
