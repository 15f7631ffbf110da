/** Measures the outage of single workloads. Pages import `waits.ts`, where this would add the catalog. */
import type { Workload } from '../../scenario/model.ts';
import type { LongestOutage } from './measured-run.ts';
import { getWorkloadClients } from '../../scenario/workload-clients.ts';
import { listWaiting, measureOutage, type WaitedResult } from './waits.ts';

/** The outage of some workloads, with all their instances. That of the run is the longest of all its workloads. */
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
