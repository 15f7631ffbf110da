/** A small running cluster, for tests of the servers around it. */
import { parse } from '../../../sim/inputs/load.ts';
import { LiveCluster } from '../../../sim/tools/serve/live-cluster.ts';

const SHOP = `name: shop
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: orders, declare_on: rabbit1, arguments: { x-queue-type: quorum } }
`;

export function servedCluster(): LiveCluster {
  return new LiveCluster(parse(SHOP)[0]!, {
    version: '0',
    seed: 1,
    speed: 1,
    forReport: false,
    nowMs: () => performance.now(),
    epochSeconds: 0,
    countsMetrics: true,
  });
}
