// A node can keep reporting a partition after autoheal. The answer only speaks of a restart loop if the run has one.
import { expect, test } from 'vitest';
import { parse } from '../../../../sim/inputs/load.ts';
import { simulate } from '../../../simulation.ts';

test.each([
  ['3.10', true],
  ['3.13', false],
])('on %s, the answer says whether autoheal keeps restarting a node: %s', (version, loops) => {
  const [scenario] = parse(`name: stale
rabbitmq: "${version}"
nodes: [n1, n2, n3]
cluster_partition_handling: autoheal
net_ticktime: 10s
queues: [{ name: q, type: quorum }]
chaos: [{ at: 4s, partition: [n1], for: 62s }]
settle: 200s`);
  const stale = [1, 2, 3, 4, 5, 6]
    .map((seed) => simulate(scenario!, { seed }).result)
    .filter(({ answer }) => answer.hazard === 'HAZ-78');
  expect(stale.length).toBeGreaterThan(0);
  for (const { answer, timeline } of stale) {
    expect(timeline.some(({ event, time }) => event === 'node_restarting' && time > 180)).toBe(loops);
    expect(answer.sentence.includes('every minute')).toBe(loops);
  }
});
