import { expect, test } from 'vitest';
import { loadText, simulate } from '../../../simulation.ts';

test('of several queues with two leaders, the chain names none that strands no message', () => {
  const [scenario] = loadText(
    'split.yaml',
    `
name: split
rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
net_ticktime: 8s
queues: [{ name: aside, declare_on: mq1 }, { name: claims, declare_on: mq3 }]
policies: [{ name: ha, pattern: ".*", definition: { ha-mode: all, ha-sync-mode: automatic } }]
workloads:
  - { name: desk, publish: { via: mq3, routing_key: claims, rate: 1/s, stop: 40s, confirms: true } }
  - { name: clerk, consume: { via: mq1, queue: claims } }
  - { name: idler, consume: { via: mq1, queue: aside } }
chaos: [{ at: 5s, partition: [mq3], for: 25s }]
`,
    {},
  );
  const { answer, scorecard } = simulate(scenario!).result;
  expect(scorecard.ends).toEqual(['partitioned']);
  expect(answer.chain!.links.filter(({ text }) => text.includes('"aside"'))).toEqual([]);
});
