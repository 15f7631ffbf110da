/**
 * Promise: a fault some time after a partition that has nothing to do with the partition is explained by the fault
 * itself, for all queue types and versions.
 */
import { describe, expect, test } from 'vitest';
import type { RunResult } from '../../../../sim/analysis/result/result.ts';
import { parse } from '../../../../sim/inputs/load.ts';
import { simulate } from '../../../simulation.ts';
import { summariseWaitCauses } from '../../summarise-wait-causes.ts';

interface LaterFault {
  readonly name: string;
  /** Arguments of the queue. */
  readonly args?: string;
  readonly chaos?: string;
  readonly workload?: string;
  readonly hazard: string;
}

const alarm: LaterFault = {
  name: 'a memory alarm after a partition is explained by the alarm',
  chaos: '{ at: 60s, fill_memory: rabbit2, for: 20s }',
  hazard: 'HAZ-55',
};
const full: LaterFault = {
  name: 'a full queue after a partition is explained by its limit',
  args: 'x-max-length: 20, x-overflow: reject-publish',
  hazard: 'HAZ-66',
};
const frozen: LaterFault = {
  name: 'a frozen consumer after a partition is explained by the freeze',
  workload: '{ name: worker, consume: { queue: orders, via: rabbit2, prefetch: 5 } }',
  chaos: '{ at: 60s, freeze_client: worker, for: 20s }',
  hazard: 'HAZ-56',
};

const mirrors =
  'policies: [{ name: ha, pattern: ".*", definition: { ha-mode: all, ha-sync-mode: automatic } }]';
/** The clients are on rabbit2. */
const sides = [
  '[rabbit1], [rabbit2, rabbit3]',
  '[rabbit1, rabbit2], [rabbit3]',
  '[rabbit2], [rabbit1, rabbit3]',
  '[rabbit1], [rabbit2], [rabbit3]',
];
const queues = [
  { version: '3.10', type: 'classic', faults: [alarm, full, frozen] },
  { version: '3.10', type: 'classic', more: mirrors, faults: [alarm, full, frozen] },
  { version: '3.13', type: 'quorum', faults: [alarm, full, frozen] },
  { version: '4.3', type: 'classic', faults: [alarm, full, frozen] },
  { version: '4.3', type: 'quorum', faults: [alarm, full, frozen] },
  // A stream has no maximum number of messages, and forgets consumers on a node that was cut off (S4-8).
  { version: '4.3', type: 'stream', faults: [alarm, frozen], cuts: sides.slice(0, 2) },
];

/** The result of a run whose fault comes half a minute after a partition with these sides is over. */
function runAfterPartition(
  cut: string,
  version: string,
  type: string,
  more: string,
  fault: Pick<LaterFault, 'args' | 'chaos' | 'workload'>,
): RunResult {
  const { args = '', chaos, workload } = fault;
  const text = [
    'name: after-a-partition',
    `rabbitmq: "${version}"`,
    'nodes: [rabbit1, rabbit2, rabbit3]',
    'net_ticktime: 8s',
    ...(version.startsWith('3') ? ['cluster_partition_handling: pause_minority'] : []),
    more,
    `queues: [{ name: orders, declare_on: rabbit1, arguments: { x-queue-type: ${type}, ${args} } }]`,
    'workloads:',
    '  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 20/s, start: 55s, stop: 90s, confirms: true } }',
    ...(workload === undefined ? [] : [`  - ${workload}`]),
    'chaos:',
    `  - { at: 5s, partition: [${cut}], for: 25s }`,
    ...(chaos === undefined ? [] : [`  - ${chaos}`]),
  ].join('\n');
  const [scenario] = parse(text);
  return simulate(scenario!, { seed: 1 }).result;
}

/** The hazards of all stalls of clients. */
function listHazards(result: RunResult): string[] {
  return summariseWaitCauses(result)
    .filter(({ clients }) => clients.length > 0)
    .map(({ hazard }) => hazard);
}

describe.each(queues)('$type queue in $version', ({ version, type, more = '', faults, cuts = sides }) => {
  test.each(faults)('$name', (fault) => {
    const hazards = cuts.map((cut) => listHazards(runAfterPartition(cut, version, type, more, fault)));
    expect(hazards).toEqual(cuts.map(() => [fault.hazard]));
  });

  test('a backlog after a partition is explained by the slow consumer', () => {
    const workload =
      '{ name: worker, consume: { queue: orders, via: rabbit2, prefetch: 5, processing_time: 300ms, start: 54s } }';
    const { why } = runAfterPartition(cuts[0]!, version, type, more, { workload }).answer;
    expect(why).toMatch(/Messages reached queue "orders" faster than consumer "worker" processed them/);
  });
});
