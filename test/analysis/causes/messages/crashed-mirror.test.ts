import { expect, test } from 'vitest';
import { simulateResult } from '../../../language/one-run.ts';

test('a mirror that crashes before an outdated one is promoted explains the loss (HAZ-88)', () => {
  const { causes } = simulateResult(`rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 1s
cluster_partition_handling: pause_minority
proxies: [{ name: lb }]
policies: [{ name: mirrors, pattern: "^ha[.]", definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: ha.a, declare_on: rabbit2 }, { name: ha.b }]
workloads:
  - { name: shop-0, publish: { protocol: stomp, via: lb, rate: 2/s, start: 1.9s, destination: /amq/queue/ha.a } }
  - { name: house-0, consume: { queue: ha.b, via: lb } }
chaos: [{ at: 10.6s, cut: [rabbit1, rabbit2] }]
`);
  expect(causes).toMatchObject([{ outcome: 'lost', hazard: 'HAZ-88', rule: 'MIR-54' }]);
});
