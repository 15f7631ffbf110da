/**
 * Finds queues that only receive dead letters: a dead-letter exchange or routing key leads to them, and no client
 * publishes to them directly.
 */
import { formatDisplayName } from '../../world/records/resource-name.ts';
import type { FieldValue, Scenario } from '../../scenario/model.ts';
import { isPublisher } from '../../scenario/workload-roles.ts';

/** Names of these queues, as results show them. */
export function listDeadLetterQueues({ topology, workloads }: Scenario): readonly string[] {
  const exchanges = new Set<FieldValue | undefined>();
  const keys = new Set<FieldValue | undefined>();
  const tables = [
    ...topology.queues.map(({ arguments: table }) => [
      table['x-dead-letter-exchange'],
      table['x-dead-letter-routing-key'],
    ]),
    ...topology.policies.map(({ definition }) => [
      definition['dead-letter-exchange'],
      definition['dead-letter-routing-key'],
    ]),
  ];
  for (const [exchange, key] of tables) {
    if (exchange === '') keys.add(key);
    else exchanges.add(exchange);
  }
  const bound = topology.bindings
    .filter(({ source, destinationType }) => destinationType === 'queue' && exchanges.has(source))
    .map(({ vhost, destination }) => formatDisplayName(vhost, destination));
  const named = topology.queues
    .filter(({ name }) => keys.has(name))
    .map(({ vhost, name }) => formatDisplayName(vhost, name));
  const published = new Set(
    workloads.flatMap((each) => (isPublisher(each) && each.exchange === '' ? each.routingKeys : [])),
  );
  return [...new Set([...bound, ...named])].filter((queue) => !published.has(queue));
}
