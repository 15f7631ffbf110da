/** Measures the outage of single workloads. Pages import `waits.ts`, where this would add the catalog. */
import type { Workload } from '../../scenario/model.ts';
import type { LongestOutage } from './measured-run.ts';
import { getWorkloadClients } from '../../scenario/workload-clients.ts';
import { listWaiting, measureOutage, type WaitedResult } from './waits.ts';

/** Measures the outage of these workloads, with all their instances. A run's outage is the longest of any workload. */
export function measureWorkloadOutage(
  { waits }: WaitedResult,
  workloads: readonly Workload[],
): LongestOutage {
  const names = new Set([...workloads, ...workloads.flatMap(getWorkloadClients)].map(({ name }) => name));
  return measureOutage({
    waits: waits.filter(
      (wait) => wait.clients.length === 0 || listWaiting(wait).some((name) => names.has(name)),
    ),
  });
}
