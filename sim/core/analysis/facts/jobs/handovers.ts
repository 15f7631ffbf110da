/** Decides whether a subscriber that declares a queue again wants the messages that its predecessors were bound to. */
import { DEFAULT_VHOST } from '../../../../model/world/records/resource-name.ts';
import type { Workload } from '../../../scenario/model.ts';
import { createBindingMatcher } from '../../../scenario/predictions/binding-matcher.ts';
import { listClientSpecs } from '../../../scenario/workload-clients.ts';
import { listOwnObjects } from '../../../scenario/workload-roles.ts';
import { listPublishedFlows } from './flows.ts';
import type { WorkScenario } from './queue-purposes.ts';

/**
 * True if the successor binds other published keys of the same exchange, and none that reached its predecessors. A
 * binding that matches no published key may be misspelt, and one to another exchange may still get their messages.
 */
export function bindsOtherKeys(
  successor: Workload,
  predecessors: readonly Workload[],
  { workloads, topology }: WorkScenario,
): boolean {
  const vhost = successor.vhost ?? DEFAULT_VHOST;
  const [exchange, ...others] = new Set(listOwnObjects(successor).bindings.map((each) => each.exchange));
  const declared = topology?.exchanges.find((each) => each.name === exchange && each.vhost === vhost);
  if (declared === undefined || others.length > 0) return false;
  const createMatcher = (subscribers: readonly Workload[]) =>
    createBindingMatcher(
      declared.type,
      subscribers
        .flatMap((each) => listOwnObjects(each).bindings)
        .flatMap((each) => (each.exchange === exchange ? { key: each.routingKey } : [])),
    );
  const [matchFormer, matchOwn] = [createMatcher(predecessors), createMatcher([successor])];
  const keys = workloads
    .flatMap(listClientSpecs)
    .flatMap(listPublishedFlows)
    .filter((flow) => flow.exchange === exchange && (flow.vhost ?? DEFAULT_VHOST) === vhost)
    .map(({ key }) => key);
  const ownKeys = keys.filter((key) => matchOwn(key).length > 0);
  const formerKeys = keys.filter((key) => matchFormer(key).length > 0);
  return ownKeys.length > 0 && formerKeys.length > 0 && !ownKeys.some((key) => formerKeys.includes(key));
}
