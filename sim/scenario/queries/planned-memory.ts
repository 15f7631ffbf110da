/** The heap that the clients and queues of a run need. Messages are not counted: their backlog depends on the run. */
import { collectDeclarations } from '../declared.ts';
import type { Scenario } from '../model.ts';
import { findTemporaryQueues } from '../workload-clients.ts';

/** Measured in idle runs, and rounded down. docs/guides/simulate-large-clusters.md has the method. */
const HEAP_BYTES = { client: 25_000, queue: 14_000, drain: 14_000, replica: 10_000 };
const REPLICAS_DEFAULT = 3;

/** Reconnects after a fault take up to this many times the estimate. */
export const FAULT_HEAP_FACTOR = 2;

/** A lower bound. */
export function estimateHeapBytes(scenario: Scenario): number {
  const { workloads, nodes, drain } = scenario;
  const temporary = findTemporaryQueues(workloads);
  const queues = new Map(collectDeclarations(scenario).queues.map(({ name, type }) => [name, type]));
  let bytes = workloads.reduce((sum, { count }) => sum + count * HEAP_BYTES.client, 0);
  for (const [name, type] of queues) {
    bytes += HEAP_BYTES.queue;
    if (drain && !temporary.has(name)) bytes += HEAP_BYTES.drain;
    if (type === 'quorum') bytes += Math.min(nodes.length, REPLICAS_DEFAULT) * HEAP_BYTES.replica;
  }
  return bytes;
}
