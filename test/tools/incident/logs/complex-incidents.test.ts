// Incidents with several faults, or in larger clusters, are read from their logs as what they were.
import { expect, test } from 'vitest';
import { parse } from '../../../../sim/inputs/load.ts';
import { readBack } from '../../../../bench/incident-cuts/read-back.ts';

test.each([
  {
    incident: 'a node of the larger side dies before it notices the partition',
    nodes: 'mq1, mq2, mq3',
    chaos: [
      '{ at: 40s, partition: [[mq1], [mq2, mq3]], for: 50s }',
      '{ at: 60s, kill: mq3 }',
      '{ at: 120s, start: mq3 }',
    ],
  },
  {
    incident: 'the monitors of five nodes are busy while they lose each other',
    nodes: 'mq1, mq2, mq3, mq4, mq5',
    chaos: ['{ at: 40s, partition: [[mq1, mq2], [mq3, mq4, mq5]], for: 50s }'],
  },
  {
    incident: 'a host loses its power for a moment',
    nodes: 'mq1, mq2, mq3',
    chaos: ['{ at: 40s, power_off: mq1 }', '{ at: 42s, start: mq1 }'],
  },
])('the faults of a simulated window are found in its logs: $incident', ({ nodes, chaos }) => {
  const [scenario] = parse(
    `name: window\nrabbitmq: "3.12"\nnodes: [${nodes}]\nnet_ticktime: 16s\ncluster_partition_handling: autoheal\nchaos:\n${chaos.map((row) => `  - ${row}\n`).join('')}`,
  );
  const { missed, invented } = readBack(scenario!);
  expect({ missed, invented }).toEqual({ missed: [], invented: [] });
});
