/** Finds the queues that get messages only if something goes wrong, as far as the scenario shows. */
import type { FieldTable, Scenario } from '../model.ts';
import { createBindingMatcher } from '../predictions/binding-matcher.ts';
import { describeRole, isSubscriber, listOwnObjects } from '../workload-roles.ts';

/** The failure targets in which messages end up. */
export function listFallbackQueues(scenario: Scenario): ReadonlySet<string> {
  const queues = [
    ...scenario.topology.queues,
    ...scenario.workloads.flatMap((each) => listOwnObjects(each).queues),
  ];
  // In a retry loop, the work queue gets dead letters too. Unlike a final destination, it passes its own on.
  const passesOn = (queue: string): boolean =>
    queues.some(
      (each) =>
        ('name' in each ? each.name : each.queue) === queue &&
        each.arguments['x-dead-letter-exchange'] !== undefined,
    );
  return new Set([...listFailureTargets(scenario)].filter((queue) => !passesOn(queue)));
}

/** The plain names of the queues behind dead-letter exchanges, alternate exchanges and consumers' error targets. */
export function listFailureTargets({ topology, workloads }: Scenario): ReadonlySet<string> {
  const own = workloads.map(listOwnObjects);
  const queues = [...topology.queues, ...own.flatMap((each) => each.queues)];
  const tables: readonly FieldTable[] = [
    ...[...queues, ...topology.exchanges].map((each) => each.arguments),
    ...topology.policies.map(({ definition }) => definition),
  ];
  const listValues = (key: string): readonly string[] =>
    tables.flatMap((table) => [table[key], table[`x-${key}`]]).filter((value) => typeof value === 'string');
  const targets = workloads.filter(isSubscriber).flatMap(({ errorTarget }) => errorTarget ?? []);
  const exchanges = new Set([
    ...listValues('dead-letter-exchange'),
    ...listValues('alternate-exchange'),
    ...targets.map(({ exchange }) => exchange),
  ]);
  const keys = [...listValues('dead-letter-routing-key'), ...targets.map(({ routingKey }) => routingKey)];
  const regular = new Set(workloads.map((workload) => describeRole(workload).publishes?.exchange));
  const bound = [
    ...topology.bindings.map(({ source, destination, routingKey }) => ({
      exchange: source,
      queue: destination,
      routingKey,
    })),
    ...own.flatMap(({ bindings }) => bindings),
  ].filter(({ exchange, routingKey }) => {
    if (!exchanges.has(exchange)) return false;
    // On an exchange that also carries regular messages, only the key tells them apart.
    const match = createBindingMatcher('topic', [{ key: routingKey }]);
    return !regular.has(exchange) || keys.some((key) => match(key).length > 0);
  });
  return new Set([...(exchanges.has('') ? keys : []), ...bound.map(({ queue }) => queue)]);
}
