// The advice of a file with its own fault covers the failed cells too.
import { expect, test } from 'vitest';
import { fileWith, perform } from '../captured.ts';

test('the fix of the run as written is extended to a crash of consumers', async () => {
  const file = fileWith(
    'tickets.yaml',
    `name: tickets
seeds: 1
rabbitmq: "3.13"
nodes: [n1]
net_ticktime: 4s
queues: [{ name: tickets }]
workloads:
  - { name: kiosk, publish: { routing_key: tickets, rate: 2/s, start: 1s, stop: 20s } }
  - { name: usher, consume: { queue: tickets, ack: auto } }
chaos: [{ at: 5s, power_off: n1, for: 5s }]
expect: { survives: any_node, accept: [too_few_nodes], refused: any, duplicates: any, outage: any }
`,
  );
  const { out } = await perform(['test', file, '--json', '--jobs', '1']);
  const [, advice] = /"do_this":"(.*?[^\\])"/.exec(out)!;
  expect(advice).toMatch(/republish.*acknowledge each message.*This fixes the 3 failed cells/);
});
