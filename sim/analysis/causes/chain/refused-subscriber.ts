/** Explains unroutable messages by a subscriber that was turned away before it could bind its queue. */
import { DEFAULT_VHOST, toResourceName } from '../../../world/records/resource-name.ts';
import { collectDeclarations, createHostClusterLookup } from '../../../scenario/declared.ts';
import type { Scenario, Workload } from '../../../scenario/model.ts';
import { findDeadEnd } from '../../../scenario/queries/routing.ts';
import { getWorkloadClients, listClientSpecs } from '../../../scenario/workload-clients.ts';
import { describeRole, isSubscriber } from '../../../scenario/workload-roles.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { LoggedRecord } from '../../facts/cluster/record-log.ts';
import type { JobGroup } from '../../result/work.ts';

/** What first turned away a subscriber that never consumed, and whose own bindings match these publishers. */
export function findRefusedSubscription(
  scenario: Scenario,
  history: History,
  { publishers }: JobGroup,
): readonly LoggedRecord[] {
  const senders = scenario.workloads.filter(({ name }) => publishers.includes(name)).flatMap(listClientSpecs);
  return scenario.workloads
    .filter((each) => isSubscriber(each) && !history.client(each.name).hasConsumed)
    .filter((subscriber) => subscribesTo(subscriber, senders, scenario))
    .flatMap(getWorkloadClients)
    .flatMap(({ name }) => history.waits.list('client', name)[0]?.record.causes ?? [])
    .slice(0, 1);
}

export function subscribesTo(
  subscriber: Workload,
  senders: readonly Workload[],
  scenario: Scenario,
): boolean {
  const topology = { ...scenario.topology, queues: [], bindings: [] };
  const declarations = collectDeclarations({ ...scenario, topology, workloads: [subscriber], chaos: [] });
  const findCluster = createHostClusterLookup(scenario);
  if (declarations.queues.length === 0) return false;
  return senders.some((sender) => {
    const { exchange = '', routingKeys = [] } = describeRole(sender).publishes ?? {};
    const source = toResourceName(sender.vhost ?? DEFAULT_VHOST, exchange);
    return routingKeys.some(
      (key) => findDeadEnd(declarations, findCluster(sender.via[0]!.name), source, key) === null,
    );
  });
}
