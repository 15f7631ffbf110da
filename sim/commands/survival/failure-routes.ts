/** Where messages go when they fail or die, and when they come back. A run may use none of these routes. */
import { SECOND_US } from '../../time.ts';
import {
  DEFAULT_VHOST,
  formatDisplayName,
  getVhost,
  toDisplayName,
  toResourceName,
} from '../../world/records/resource-name.ts';
import type { RunFlows } from '../../analysis/result/flows.ts';
import { collectDeclarations } from '../../scenario/declared.ts';
import type { Scenario } from '../../scenario/model.ts';
import { BindingGraph } from '../../scenario/queries/binding-graph.ts';
import { ScenarioQueueSettings } from '../../scenario/queries/queue-settings.ts';
import { isSubscriber, hasUnconfirmedCopies } from '../../scenario/workload-roles.ts';
import { getWorkloadQueues } from '../../scenario/workload-clients.ts';

/** As a baseline stores them. */
export function listFailureRoutes(scenario: Scenario, flows: RunFlows | undefined) {
  const graph = new BindingGraph(scenario);
  return {
    dead_letters: listDeadLetterRoutes(scenario, graph, flows),
    retries: listRetryRoutes(scenario, graph),
  };
}

function listDeadLetterRoutes(scenario: Scenario, graph: BindingGraph, flows: RunFlows | undefined) {
  const settings = new ScenarioQueueSettings(scenario);
  const received = (flows?.consumers ?? []).flatMap((consumer) => consumer.flows);
  const consumed = new Set(scenario.workloads.flatMap(getWorkloadQueues));
  const entries = collectDeclarations(scenario).queues.flatMap(({ name }) => {
    const queue = toDisplayName(name);
    const exchange = settings.of(queue, 'dead-letter-exchange')[0]?.value;
    if (typeof exchange !== 'string') return [];
    const ownKey = settings.of(queue, 'dead-letter-routing-key')[0]?.value;
    const keys =
      typeof ownKey === 'string'
        ? [ownKey]
        : received.filter(({ queues }) => queues.includes(queue)).map(({ key }) => key);
    const targets = (keys.length === 0 ? [null] : keys).flatMap(
      (key) => graph.follow({ exchange: toResourceName(getVhost(name), exchange), key }).queues,
    );
    const ttlMs = settings.smallest(queue, 'message-ttl')?.value;
    const limit = settings.smallest(queue, 'delivery-limit')?.value ?? -1;
    const route = {
      queues: [...new Set(targets.map(toDisplayName))].toSorted(),
      ...(ttlMs !== undefined && { delay_seconds: ttlMs / 1_000 }),
      ...(limit >= 0 && { attempts: limit + 1 }),
      ...(consumed.has(queue) && { has_consumers: true }),
    };
    return [[queue, route] as const];
  });
  return Object.fromEntries(entries);
}

function listRetryRoutes({ workloads }: Scenario, graph: BindingGraph) {
  const entries = workloads.filter(isSubscriber).map((workload) => {
    const { name, vhost = DEFAULT_VHOST, errorTarget: target, requeue } = workload;
    const policy = workload.redelivery ?? workload.retry;
    const errorQueues = target
      ? graph.follow({ exchange: toResourceName(vhost, target.exchange), key: target.routingKey }).queues
      : [];
    const withoutPolicy = requeue && target === undefined ? null : 1;
    const attempts = policy === undefined ? withoutPolicy : policy.attempts;
    const route = {
      queues: [
        ...(policy?.queue === undefined ? [] : [formatDisplayName(vhost, policy.queue)]),
        ...errorQueues.map(toDisplayName),
      ],
      // A queue of the scenario has its own TTL.
      ...(policy && policy.queue === undefined && { delay_seconds: policy.delaysUs[0]! / SECOND_US }),
      ...(attempts !== null && { attempts }),
      unconfirmed_copies: hasUnconfirmedCopies(workload),
    };
    return [name, route] as const;
  });
  return Object.fromEntries(entries);
}
