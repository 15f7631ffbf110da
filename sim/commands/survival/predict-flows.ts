/** Writes `receives` without a run, for a scenario that was just generated. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import {
  DEFAULT_VHOST,
  formatDisplayName,
  toDisplayName,
  toResourceName,
} from '../../world/records/resource-name.ts';
import { listPublishedFlows } from '../../analysis/facts/jobs/flows.ts';
import type { ConsumerFlows } from '../../analysis/result/flows.ts';
import { collectDeclarations } from '../../scenario/declared.ts';
import type { FieldTable, Scenario } from '../../scenario/model.ts';
import { BindingGraph } from '../../scenario/queries/binding-graph.ts';
import { getWorkloadQueues } from '../../scenario/workload-clients.ts';
import { isPublisher, isSubscriber } from '../../scenario/workload-roles.ts';
import { DECLARED_CONSUMERS_MAX, declareFlows } from './declare-flows.ts';

const KEYED_TYPES: ReadonlySet<string> = new Set(['direct', 'topic', 'fanout']);

/** Null if there is nothing to declare, or too much. It leaves out what the routing key alone does not decide. */
export function predictFlows(scenario: Scenario): FieldTable | null {
  const { workloads } = scenario;
  const subscribers = workloads.filter(isSubscriber);
  if (subscribers.length > DECLARED_CONSUMERS_MAX) return null;
  const graph = new BindingGraph(scenario);
  const unkeyed = new Set(
    collectDeclarations(scenario).exchanges.flatMap(({ name, type }) => (KEYED_TYPES.has(type) ? [] : name)),
  );
  const published = workloads.filter(isPublisher).flatMap(listPublishedFlows);
  const arrivals = groupBy(
    published.flatMap((flow) => {
      const exchange = toResourceName(flow.vhost ?? DEFAULT_VHOST, flow.exchange);
      const { bindings, queues } = graph.follow({ exchange, key: flow.key });
      const isCertain = !bindings.some(({ vhost, source }) => unkeyed.has(toResourceName(vhost, source)));
      return isCertain ? queues.map((queue) => ({ ...flow, share: 1, queues: [toDisplayName(queue)] })) : [];
    }),
    ({ queues }) => queues[0]!,
  );
  const consumers = subscribers.map((workload): ConsumerFlows => {
    const queues = getWorkloadQueues(workload).map((queue) =>
      formatDisplayName(workload.vhost ?? DEFAULT_VHOST, queue),
    );
    return {
      name: workload.name,
      queues,
      flows: queues.flatMap((queue) => arrivals.get(queue) ?? []),
      competitors: [],
    };
  });
  return published.some(({ exchange }) => exchange !== '')
    ? declareFlows(scenario, { published, consumers })
    : null;
}
