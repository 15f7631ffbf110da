/** Whose handlers a scenario makes fail. */
import type { Scenario } from './model.ts';
import { getWorkloadClients } from './workload-clients.ts';

/** True if a step takes down the dependency of this workload, or of one of its instances. */
export function losesDependency({ chaos, workloads }: Scenario, workloadName: unknown): boolean {
  const names = workloads
    .filter(({ name }) => name === workloadName)
    .flatMap((workload) => [workload, ...getWorkloadClients(workload)].map(({ name }) => name));
  return chaos.some(
    ({ action }) =>
      action.verb === 'dependency_down' && action.workloads.some((name) => names.includes(name)),
  );
}
