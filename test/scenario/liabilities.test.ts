import { expect, test } from 'vitest';
import { readTraits } from '../../sim/runs/read-traits.ts';
import { findSetupRisks } from '../../sim/tools/rules/setup-risks.ts';
import { loadText } from '../simulation.ts';

const MIRRORS = '{ name: ha, pattern: orders, definition: { ha-mode: all, ha-sync-mode: automatic } }';
const PAUSING = 'cluster_partition_handling: pause_minority';
const OVERRIDE = '{ name: ttl, pattern: orders, priority: 1, definition: { message-ttl: 1000 } }';

test.each([
  [`policies: [${MIRRORS}]`, ['split-brain in a partition', 'classic queue mirroring']],
  [`policies: [${MIRRORS}]\n${PAUSING}`, ['classic queue mirroring']],
  [
    `policies: [${MIRRORS}, ${OVERRIDE}]\n${PAUSING}`,
    ['not replicated', 'messages expire', 'policy overridden'],
  ],
  [
    `net_ticktime: 10s\n${PAUSING}`,
    ['not replicated', 'the risk that a brief freeze partitions the cluster'],
  ],
])('the liabilities of %s', (settings, names) => {
  const text = `name: shop\nrabbitmq: "3.13"\nnodes: [oak, ash, elm]\nqueues: [{ name: orders }]\n${settings}`;
  const { liabilities } = readTraits(loadText('shop.yaml', text)[0]!, findSetupRisks);
  expect(liabilities.map(({ name }) => name)).toEqual(names);
});
