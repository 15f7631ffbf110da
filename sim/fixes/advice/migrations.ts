/** Lists the queues that a fix makes the user migrate or grow. A real broker refuses a changed declaration. */
import { DEFAULT_VHOST, formatDisplayName } from '../../world/records/resource-name.ts';
import type { Scenario } from '../../scenario/model.ts';
import { listClientSpecs } from '../../scenario/workload-clients.ts';
import { listOwnObjects } from '../../scenario/workload-roles.ts';
import { findPolicy } from '../../scenario/queries/queue-policy.ts';
import { countReplicas, GROUP_SIZE, isQuorum } from '../candidates/replica-count.ts';
import { listNamedQueues } from '../edits/declarations.ts';

/** The queues that have to be deleted and declared again. */
export function listMigrations(before: Scenario, after: Scenario): readonly string[] {
  const changed = describeQueues(after);
  return [...describeQueues(before)].flatMap(([name, old]) =>
    (changed.get(name) ?? old) === old ? [] : name,
  );
}

/** The quorum queues that gain replicas, which they do online. */
export function listGrownQueues(before: Scenario, after: Scenario): readonly string[] {
  const count = (scenario: Scenario) =>
    new Map(
      listNamedQueues(scenario)
        .filter(isQuorum)
        .map((queue) => [formatDisplayName(queue.vhost, queue.name), countReplicas(scenario, queue)]),
    );
  const [replicas, migrated] = [count(after), new Set(listMigrations(before, after))];
  return [...count(before)].flatMap(([name, old]) =>
    (replicas.get(name) ?? 0) > old && !migrated.has(name) ? name : [],
  );
}

/** True if a mirrored queue becomes a quorum queue. */
export function leavesMirroring(before: Scenario, after: Scenario): boolean {
  const converted = listNamedQueues(after).filter((queue) => queue.arguments['x-queue-type'] === 'quorum');
  return listNamedQueues(before).some(
    (queue) =>
      queue.arguments['x-queue-type'] !== 'quorum' &&
      findPolicy(before, queue)?.definition['ha-mode'] !== undefined &&
      converted.some(({ vhost, name }) => vhost === queue.vhost && name === queue.name),
  );
}

/** Keys each queue by its declaration. It omits temporary queues, and replica counts, which change online. */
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
        JSON.stringify([durable, { ...table, [GROUP_SIZE]: undefined }]),
      ]),
  );
}
