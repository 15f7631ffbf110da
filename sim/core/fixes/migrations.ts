/** A scenario starts with new queues, but a real broker refuses a changed declaration of one that exists. */
import { DEFAULT_VHOST, formatDisplayName } from '../../model/world/records/resource-name.ts';
import type { Scenario } from '../scenario/model.ts';
import { listClientSpecs } from '../scenario/workload-clients.ts';
import { listOwnObjects } from '../scenario/workload-roles.ts';

/** The queues that have to be deleted and declared again. */
export function listMigrations(before: Scenario, after: Scenario): readonly string[] {
  const changed = describeQueues(after);
  return [...describeQueues(before)].flatMap(([name, old]) =>
    (changed.get(name) ?? old) === old ? [] : name,
  );
}

/** Leaves out the queues that go with their clients. */
function describeQueues({ topology, workloads }: Scenario): ReadonlyMap<string, string> {
  const ofClients = workloads.flatMap(listClientSpecs).flatMap((spec) =>
    listOwnObjects(spec)
      .queues.filter(({ exclusive }) => !exclusive)
      .map((own) => ({ ...own, name: own.queue, vhost: spec.vhost ?? DEFAULT_VHOST })),
  );
  return new Map(
    [...ofClients, ...topology.queues]
      .filter(({ autoDelete }) => !autoDelete)
      .map(({ vhost, name, durable, arguments: table }) => [
        formatDisplayName(vhost, name),
        JSON.stringify([durable, table]),
      ]),
  );
}
