// Promise: the search finds a change that prevents a weakness, even if the same faults sometimes have another problem.
import { expect, test } from 'vitest';
import { testRemedies } from '../../../sim/commands/find/cluster-remedies.ts';
import { selectSearchFaults } from '../../../sim/faults/selections/search.ts';
import { SearchFindings } from '../../../sim/commands/find/search-findings.ts';
import { ProblemFilter } from '../../../sim/commands/find/problem-filter.ts';
import { Stage } from '../../../sim/commands/find/stage.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { simulate } from '../../simulation.ts';
import { runAll } from './find-in.ts';

/**
 * A partition makes `invoices` unavailable with a few seeds. With others it affects ha.orders, which needs another fix.
 */
const shop = `name: shop
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
cluster_partition_handling: pause_minority
policies: [{ name: mirrored, pattern: "^ha", definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: ha.orders }, { name: invoices, declare_on: rabbit2 }]
workloads:
  - { name: till, publish: { routing_key: [ha.orders, invoices], via: [rabbit1, rabbit3], rate: 20/s, stop: 20s, confirms: true } }
  - { name: office, consume: { queue: invoices, via: [rabbit3, rabbit1] } }
`;

test('the search proposes quorum queues for a queue that a cut makes unavailable, whatever happens to other queues', () => {
  const [scenario] = parse(shop);
  const fault = selectSearchFaults(scenario!).find(({ words }) =>
    words.startsWith('the link between rabbit1 and rabbit2 goes down for 20 s'),
  );
  const placed = [{ fault: fault!, atUs: 5_000_000 }];
  const options = { maxOutage: null, duplicates: false };
  const findings = new SearchFindings(new ProblemFilter(scenario!, options));
  findings.add(placed, findings.see(placed, simulate(new Stage(scenario!, [fault!]).with(placed))));
  const down = findings.ranked().filter(({ problem }) => problem.kind === 'queue_down');
  expect(down.map(({ problem }) => problem.queues)).toEqual([['invoices']]);
  const single = runAll(testRemedies(scenario!, down, [0.2], options));
  expect(single.map(({ change }) => change).join()).toContain('a quorum queue');
});
