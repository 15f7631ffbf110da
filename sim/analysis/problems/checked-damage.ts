/** Finds the damage that broke the limit of a workload or queue. It may begin upstream, and need not be the largest. */
import type { ServiceMetrics } from '../facts/services/close-graph.ts';
import { listWorkloadNodes, type ServiceGraph } from '../result/services.ts';
import { listWaitingWorkloads, getPeriod } from '../result/wait-cause.ts';
import type { JobGroup } from '../result/work.ts';
import type { FoundWaitCause } from '../causes/waits/wait-causes.ts';
import { findWorstWait, listCountedDamage } from '../checks/expect-services.ts';
import { findWorkloadName } from '../result/client-names.ts';
import type { JudgedCheck } from '../checks/judged-check.ts';
import { listFailedServices } from '../result/checked-expectation.ts';

export interface CheckedDamage {
  readonly groups: ReadonlySet<JobGroup>;
  readonly waitCauses: ReadonlySet<FoundWaitCause>;
}

export function findCheckedDamage(
  checked: readonly JudgedCheck[],
  { services, damagedWork, waitCauses }: ServiceMetrics & { readonly waitCauses: readonly FoundWaitCause[] },
): CheckedDamage {
  const failed = listFailedServices(checked);
  const damage = failed.flatMap((service) => listCountedDamage(services, service));
  const waiters = failed.filter(({ measure }) => measure === 'outage');
  return {
    groups: new Set([
      ...damage.flatMap((entry) => damagedWork.get(entry)!.map(({ group }) => group)),
      ...checked.flatMap(({ brokenBy = [] }) => brokenBy),
    ]),
    waitCauses: new Set(
      waiters.flatMap(({ workload }) => listWaitCausesBehind(workload, services, waitCauses)),
    ),
  };
}

/**
 * Lists the causes of the workload's longest wait. If it has none, the nearest upstream service with any supplies them.
 */
function listWaitCausesBehind(
  workload: string,
  graph: ServiceGraph,
  waitCauses: readonly FoundWaitCause[],
): readonly FoundWaitCause[] {
  const reached = new Set(listWorkloadNodes(graph, workload));
  const wait = findWorstWait([...reached]);
  if (wait === null) return [];
  const meanwhile = waitCauses.filter((waitCause) => {
    const { from, until } = getPeriod(waitCause);
    return from < wait.until && (until ?? Infinity) > wait.from;
  });
  // The set grows while it is read.
  for (const { workloads, sources } of reached) {
    const workloadCauses = meanwhile.filter((waitCause) =>
      listWaitingWorkloads(waitCause).some(
        (name) => workloads.includes(name) || workloads.includes(findWorkloadName(name)),
      ),
    );
    if (workloadCauses.length > 0) return workloadCauses;
    for (const node of graph.nodes) if (sources.some(({ name }) => name === node.name)) reached.add(node);
  }
  return [];
}
