/** Adds a healthy subscriber that takes nothing from the others. */
import type { Scenario } from '../../../sim/scenario/model.ts';
import { isPublisher } from '../../../sim/scenario/workload-roles.ts';
import type { IncidentData } from './incident.ts';

/**
 * It reads a stream that has readers, or binds a queue of its own to a publisher's exchange. Null if it can do neither.
 */
export function addSubscriber(data: IncidentData, scenario: Scenario, name: string): IncidentData | null {
  const { nodes, workloads, topology } = scenario;
  const via = nodes.flatMap((node) => (node.cluster === nodes[0]!.cluster ? node.name : [])).toReversed();
  const add = (keys: object): IncidentData => ({
    ...data,
    workloads: [...data.workloads, { name, consume: { via, prefetch: 10, ...keys } }],
  });
  const stream = data.queues?.find(
    (queue) =>
      queue['type'] === 'stream' &&
      data.workloads.some(({ consume }) => consume?.['queue'] === queue['name']),
  );
  if (stream !== undefined) return add({ queue: stream['name'], track_offset: true });
  const copiesMessages = (exchange: string): boolean =>
    exchange !== '' &&
    !topology.exchanges.some((each) => each.name === exchange && each.type.startsWith('x-'));
  const publisher = workloads.filter(isPublisher).find(({ exchange }) => copiesMessages(exchange));
  if (publisher === undefined) return null;
  const bind = publisher.routingKeys.map((key) => ({ exchange: publisher.exchange, routing_key: key }));
  return add({ queue: name, declare: { durable: true }, bind });
}
