/** Promise: impact names the step that did it, also if another step happens at the same time or shortly before. */
import { expect, test } from 'vitest';
import { simulateResult } from '../../../language/one-run.ts';

const FIRST_STEP_LINE = 11;

interface Case {
  readonly harm: string;
  readonly version: string;
  readonly type: string;
  /** `cluster_partition_handling` */
  readonly handling?: string;
  readonly steps: readonly string[];
  /** The place of the guilty step. */
  readonly guilty: number;
  readonly cause: { readonly hazard: string; readonly rule: string };
}

const cases: readonly Case[] = [
  {
    harm: 'a frozen node is to blame for lost publishes to its queue',
    version: '3.10',
    type: 'classic',
    steps: ['at: 20s, freeze: rabbit1, for: 20s'],
    guilty: 0,
    cause: { hazard: 'HAZ-1', rule: 'BRK-10' },
  },
  {
    harm: 'the cut between publisher and leader is to blame for lost publishes, not another cut at the same time',
    version: '3.10',
    type: 'quorum',
    handling: 'pause_minority',
    steps: ['at: 20s, cut: [rabbit2, rabbit3], for: 20s', 'at: 20s, cut: [rabbit1, rabbit2], for: 20s'],
    guilty: 1,
    cause: { hazard: 'HAZ-21', rule: 'QQ-4' },
  },
  {
    harm: 'a memory alarm is to blame for blocked publishes, not a partition at the same time',
    version: '3.10',
    type: 'quorum',
    steps: ['at: 20s, partition: [[rabbit3], [rabbit1, rabbit2]], for: 20s', 'at: 20s, fill_memory: rabbit3'],
    guilty: 1,
    cause: { hazard: 'HAZ-55', rule: 'BRK-45' },
  },
  {
    harm: 'a cut is to blame for lost publishes to a stream, not the earlier restart of another node',
    version: '4.3',
    type: 'stream',
    steps: [
      'at: 10s, kill: rabbit3',
      'at: 12s, start: rabbit3',
      'at: 20s, cut: [rabbit1, rabbit2], for: 20s',
    ],
    guilty: 2,
    cause: { hazard: 'HAZ4-Q-41', rule: 'S4-8' },
  },
];

test.each(cases)('$harm', ({ version, type, handling = 'ignore', steps, guilty, cause }) => {
  const { causes } = simulateResult(`rabbitmq: "${version}"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
cluster_partition_handling: ${handling}
queues: [{ name: orders, declare_on: rabbit1, arguments: { x-queue-type: ${type} } }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: rabbit2, rate: 20/s, start: 5s, stop: 60s, confirms: true } }
settle: 30s
chaos:
${steps.map((step) => `  - { ${step} }`).join('\n')}
`);
  expect(causes).toContainEqual(
    expect.objectContaining({ ...cause, fault: expect.objectContaining({ line: FIRST_STEP_LINE + guilty }) }),
  );
});
