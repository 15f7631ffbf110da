import { expect, test } from 'vitest';
import { loadText, simulate } from '../../simulation.ts';

test.each([18, 19, 20, 21])('a queue that is idle from %i s on stays empty in a thinned pile', (stopS) => {
  const [scenario] = loadText(
    'pause.yaml',
    `name: pause
nodes: [mq1]
queues: [{ name: orders }]
workloads:
  - { name: early, publish: { routing_key: orders, rate: 4/s, stop: ${stopS}s } }
  - { name: late, publish: { routing_key: orders, rate: 4/s, start: 60s, stop: 2m } }
  - { name: packer, consume: { queue: orders, processing_time: 100ms } }`,
  );
  const { piles } = simulate(scenario!, { seed: 1, forReport: true }).report!('');
  expect(piles[0]!.points.findLast(([timeUs]) => timeUs < 50_000_000)![1]).toBe(0);
});
