/** Lists the usual faults that a setup can meet, but that a selection leaves out. */
import type { Scenario } from '../scenario/model.ts';
import { isSubscriber } from '../scenario/workload-roles.ts';
import { listZones } from '../scenario/zones.ts';
import type { Fault, UsualFaultKind } from './fault.ts';

export type OmittedFaultKind = Exclude<UsualFaultKind, 'pod_deletion' | 'other'>;

export function listOmittedFaults(
  scenario: Scenario,
  selected: readonly Pick<Fault, 'kind'>[],
): readonly OmittedFaultKind[] {
  const { nodes, proxies, statefulSet, workloads } = scenario;
  const isCluster = nodes.length > 1;
  const possible: readonly (OmittedFaultKind | false)[] = [
    listZones(scenario).length > 1 && 'zone_outage',
    proxies.length > 0 && 'proxy_outage',
    'kill',
    'power_off',
    'freeze',
    'lost_disk',
    isCluster && 'partition',
    nodes.length > 2 && 'partial_partition',
    isCluster && 'rolling_restart',
    isCluster && 'cluster_restart',
    statefulSet !== undefined && 'drain',
    workloads.some(isSubscriber) && 'consumer_crash',
  ];
  return possible.flatMap((kind) =>
    kind === false || selected.some((each) => each.kind === kind) ? [] : kind,
  );
}
