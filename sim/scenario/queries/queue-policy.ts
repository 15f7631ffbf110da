import { getVersion } from '../../catalog/versions/versions.ts';
import { createPolicyFinder } from '../../rabbitmq/broker/policies/policies.ts';
import { toResourceName } from '../../world/records/resource-name.ts';
import { readQueueType } from '../checks/arguments.ts';
import type { Policy, Queue, Scenario } from '../model.ts';

/** The policy that the broker applies to the queue. */
export function findPolicy(
  { topology, rabbitmq }: Scenario,
  queue: Pick<Queue, 'name' | 'vhost' | 'cluster' | 'arguments'>,
): Policy | undefined {
  const own = topology.policies.filter(
    ({ vhost, cluster }) => vhost === queue.vhost && cluster === queue.cluster,
  );
  const find = createPolicyFinder(own, getVersion(rabbitmq).defaults.queueOptions);
  const found = find({ name: toResourceName(queue.vhost, queue.name), type: readQueueType(queue.arguments) });
  return own.find(({ name }) => name === found?.name);
}
