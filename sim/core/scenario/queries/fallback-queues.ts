/** Finds the queues that get messages only if something goes wrong, as far as the scenario shows. */
import type { FieldTable, Scenario } from '../model.ts';
import { createBindingMatcher } from '../predictions/binding-matcher.ts';
import { describeRole, isSubscriber, listOwnObjects } from '../workload-roles.ts';

/** The plain names of the queues behind dead-letter exchanges, alternate exchanges and consumers' error targets. */
export function listFallbackQueues({ topology, workloads }: Scenario): ReadonlySet<string> {
  const own = workloads.map(listOwnObjects);
  const tables: readonly FieldTable[] = [
    ...[...topology.queues, ...topology.exchanges, ...own.flatMap(({ queues }) => queues)].map(
      (each) => each.arguments,
    ),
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
