/** Finds the damage that broke the limit of a workload or queue. It may begin upstream, and need not be the largest. */
import type { ServiceMetrics } from '../facts/services/close-graph.ts';
import { listWorkloadNodes, type ServiceGraph } from '../result/services.ts';
import { listStalledWorkloads, getPeriod } from '../result/stall.ts';
import type { JobGroup } from '../result/work.ts';
import type { FoundStall } from '../causes/waits/stalls.ts';
import { findWorstWait, listCountedDamage } from '../checks/expect-services.ts';
import { findWorkloadName } from '../result/client-names.ts';
import type { JudgedCheck } from '../checks/judged-check.ts';
import { listFailedServices } from '../result/checked-expectation.ts';

export interface CheckedDamage {
  readonly groups: ReadonlySet<JobGroup>;
  readonly stalls: ReadonlySet<FoundStall>;
}

export function findCheckedDamage(
  checked: readonly JudgedCheck[],
  { services, damagedWork, stalls }: ServiceMetrics & { readonly stalls: readonly FoundStall[] },
): CheckedDamage {
  const failed = listFailedServices(checked);
  const damage = failed.flatMap((service) => listCountedDamage(services, service));
  const waiters = failed.filter(({ measure }) => measure === 'outage');
  return {
    groups: new Set([
      ...damage.flatMap((entry) => damagedWork.get(entry)!.map(({ group }) => group)),
      ...checked.flatMap(({ brokenBy = [] }) => brokenBy),
    ]),
    stalls: new Set(waiters.flatMap(({ workload }) => listStallsBehind(workload, services, stalls))),
  };
}

/** The stalls during the workload's longest wait: its own, or else those of the nearest source that has any. */
function listStallsBehind(
  workload: string,
  graph: ServiceGraph,
  stalls: readonly FoundStall[],
): readonly FoundStall[] {
  const reached = new Set(listWorkloadNodes(graph, workload));
  const wait = findWorstWait([...reached]);
  if (wait === null) return [];
  const meanwhile = stalls.filter((stall) => {
    const { from, until } = getPeriod(stall);
    return from < wait.until && (until ?? Infinity) > wait.from;
  });
  // The set grows while it is read.
  for (const { workloads, sources } of reached) {
    const own = meanwhile.filter((stall) =>
      listStalledWorkloads(stall).some(
        (name) => workloads.includes(name) || workloads.includes(findWorkloadName(name)),
      ),
    );
    if (own.length > 0) return own;
    for (const node of graph.nodes) if (sources.some(({ name }) => name === node.name)) reached.add(node);
  }
  return [];
}
