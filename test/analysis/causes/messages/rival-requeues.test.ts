import { expect, test } from 'vitest';
import { parse } from '../../../../sim/inputs/load.ts';
import { simulate } from '../../../simulation.ts';

test('in a split-brain, a redelivery has the cause for which its own leader requeued it', () => {
  const [scenario] = parse(`name: rivals
rabbitmq: "3.12"
nodes: [a, b, c]
net_ticktime: 4s
queues: [{ name: mail, declare_on: a, backlog: 8 }]
policies: [{ name: ha, pattern: mail, definition: { ha-mode: all, ha-sync-mode: automatic } }]
workloads:
  - { name: far, consume: { queue: mail, via: c, prefetch: 2, processing_time: 3s, stop: 3s } }
  - { name: near, consume: { queue: mail, via: b, start: 40s } }
chaos: [{ at: 2s, partition: [c], for: 60s }]`);
  expect(simulate(scenario!).result.causes).toMatchObject([{ hazard: 'HAZ-30', rule: 'MIR-40' }]);
});
