// Promise: kept searches and shards of earlier releases still merge, because the ids of faults never change.
import { expect, test } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import { selectSearchFaults } from '../../../sim/faults/selections/search.ts';
import { clusterWith, quorumQueue } from './find-in.ts';

test('faults keep their released ids', () => {
  const [scenario] = parse(clusterWith({ queues: quorumQueue }));
  const faults = selectSearchFaults(scenario!, [['rabbit1', 'rabbit2']]);
  expect(faults.map(({ id }) => id)).toEqual(
    expect.arrayContaining([
      'rabbit1 is stopped in order and back after 10s',
      'rabbit1 is killed and back after 10s',
      'rabbit1 loses its power and is back after 10s',
      'rabbit1 loses its power and never comes back',
      'rabbit1 stands still for 5s',
      'rabbit1 is cut off from the other nodes for 5s',
      'the link between rabbit1 and rabbit2 is cut for 5s',
      'rolling restart of rabbit1, rabbit2, rabbit3 with 30s between',
      'all nodes are stopped in order, and started again the last one first',
      'all nodes lose their power and come back',
      'the rack of rabbit1 and rabbit2 loses its power and is back after 10s',
      'no consumer works for 10s',
    ]),
  );
});
