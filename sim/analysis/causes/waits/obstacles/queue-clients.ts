/** Finds the instances of a workload that use a queue. */
import { getOrInsert } from '../../../../kernel/get-or-insert.ts';
import type { Workload } from '../../../../scenario/model.ts';
import { getWorkloadClients, getWorkloadQueues } from '../../../../scenario/workload-clients.ts';

const indexes = new WeakMap<Workload, ReadonlyMap<string, readonly string[]>>();

/**
 * Numbered instances have queues of their own, so the others cannot hold up the deliveries of this one. If no instance
 * names the queue, any of them may use it.
 */
export function listQueueClients(workload: Workload, { queue = '', wants = '' }): readonly string[] {
  const index = getOrInsert(indexes, workload, () => indexByQueue(workload));
  const queueConsumers = wants === 'delivery' ? index.get(queue) : undefined;
  return queueConsumers ?? getWorkloadClients(workload).map(({ name }) => name);
}

function indexByQueue(workload: Workload): ReadonlyMap<string, readonly string[]> {
  const index = new Map<string, string[]>();
  for (const { name, spec } of getWorkloadClients(workload)) {
    const targets = 'routingKeys' in spec && spec.exchange === '' ? spec.routingKeys : [];
    for (const queue of new Set([...getWorkloadQueues({ ...spec, numbered: undefined }), ...targets]))
      getOrInsert(index, queue, () => []).push(name);
  }
  return index;
}
