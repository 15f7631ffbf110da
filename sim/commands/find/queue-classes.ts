/**
 * Groups queues that are alike: the same type, the same arguments and the same effective policy. A fault has the same
 * effect on all queues of a class.
 */
import { toResourceName, toDisplayName } from '../../world/records/resource-name.ts';
import { collectDeclarations } from '../../scenario/declared.ts';
import type { Scenario } from '../../scenario/model.ts';
import { createPolicyMatcher } from '../../scenario/queries/policies-in-force.ts';

/** Gives the class of a queue by its name in results. A queue that is not declared is a class of its own. */
export function createQueueClassifier(scenario: Scenario): (queue: string) => string {
  const { queues } = collectDeclarations(scenario);
  const classes = new Map<string, string>();
  const toKey = (cluster: string, name: string): string =>
    cluster === '' ? toDisplayName(name) : `${toDisplayName(name)}@${cluster}`;
  for (const { cluster, name, type } of queues) classes.set(toKey(cluster, name), `${type} queue`);
  for (const { cluster = '', vhost, name, durable, arguments: table } of scenario.topology.queues)
    add(classes, toKey(cluster, toResourceName(vhost, name)), [durable, table]);
  const matchesOf = createPolicyMatcher(scenario.topology.policies, queues, scenario.rabbitmq);
  for (const policy of scenario.topology.policies)
    for (const { queue, inForce } of matchesOf(policy))
      if (inForce === policy) add(classes, toKey(queue.cluster, queue.name), policy.name);
  return (queue) => classes.get(queue) ?? queue;
}

function add(classes: Map<string, string>, queue: string, more: unknown): void {
  classes.set(queue, `${classes.get(queue) ?? ''} ${JSON.stringify(more)}`);
}
