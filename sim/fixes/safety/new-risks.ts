/** Tells the critical findings that a fix brings from those that the scenario already has in substance. */
import type { CriticalRisks } from '../../runs/setup-risks.ts';
import type { Scenario } from '../../scenario/model.ts';
import { listClientSpecs } from '../../scenario/workload-clients.ts';
import { listOwnObjects } from '../../scenario/workload-roles.ts';
import { DEFAULT_VHOST, formatDisplayName } from '../../world/records/resource-name.ts';

/**
 * Lists a title for each new kind of risk. The rules only report a queue's first defect: an auto-delete queue is not
 * also called unreplicated. So a risk is not new if it only concerns queues that were temporary as written.
 */
export function listNewRisks(
  written: Scenario,
  before: CriticalRisks,
  after: CriticalRisks,
): readonly string[] {
  const added = [...after].filter(([kind]) => !before.has(kind));
  const temporary = added.length === 0 ? new Set() : listTemporaryQueues(written);
  return added.flatMap(
    ([, risks]) =>
      risks.find(({ queues }) => queues.length === 0 || queues.some((name) => !temporary.has(name)))?.title ??
      [],
  );
}

/** The queues that are deleted with their node, their connection or their last consumer. */
function listTemporaryQueues({ topology, workloads }: Scenario): ReadonlySet<string> {
  const ofClients = workloads.flatMap(listClientSpecs).flatMap((spec) =>
    listOwnObjects(spec)
      .queues.filter(({ durable, autoDelete, exclusive }) => !durable || autoDelete || exclusive)
      .map(({ queue }) => formatDisplayName(spec.vhost ?? DEFAULT_VHOST, queue)),
  );
  const listed = topology.queues
    .filter(({ durable, autoDelete }) => !durable || autoDelete)
    .map(({ vhost, name }) => formatDisplayName(vhost, name));
  return new Set([...listed, ...ofClients]);
}
