// Faults of simulated clusters are found again in the logs that their nodes would have written.
import path from 'node:path';
import { expect, test } from 'vitest';
import { load } from '../../../../sim/inputs/load.ts';
import { readBack } from '../../../../bench/incident-cuts/read-back.ts';

test.each([
  ['failover/kill', ['kill rabbit1']],
  ['failover/power-off', ['power_off rabbit1']],
  ['failover/freeze', ['freeze rabbit1']],
  ['failover/forget-cluster-node-offline', ['stop rabbit3', 'forget_cluster_node rabbit@rabbit1 rabbit2']],
  ['hazards/HAZ-61-momentary-reset-splits-the-cluster', ['reset rabbit1 rabbit2']],
  ['hazards/HAZ4-04-cut-off-node-routes-as-of-old', ['partition rabbit1 rabbit2 | rabbit3']],
])('the faults of scenarios/%s.yaml are found in the logs of its nodes', (file, some) => {
  const [scenario] = load(path.join(import.meta.dirname, `../../../../scenarios/${file}.yaml`));
  const { right, missed, invented } = readBack(scenario!);
  expect(right).toEqual(expect.arrayContaining(some));
  expect({ missed, invented }).toEqual({ missed: [], invented: [] });
});
