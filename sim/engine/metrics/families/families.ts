/** The table of all metrics: name, type, labels, value, and the versions that have them. */
import type { MetricFamily } from '../family.ts';
import { identity } from './identity.ts';
import { familiesOfNode } from './node.ts';
import { familiesOfQueues } from './queues.ts';
import { familiesOfRaft } from './raft.ts';
import { familiesOfTotals } from './totals.ts';
import { familiesOfTraffic } from './traffic.ts';

export const families: readonly MetricFamily[] = [
  identity,
  ...familiesOfNode,
  ...familiesOfTraffic,
  ...familiesOfQueues,
  ...familiesOfTotals,
  ...familiesOfRaft,
];
