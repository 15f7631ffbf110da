/** Says which of the usual faults a selection leaves out, so that a pass claims no more than it shows. */
import { formatNounWithNames, list } from '../text/phrases.ts';
import type { Scenario } from '../scenario/model.ts';
import { isSubscriber } from '../scenario/workload-roles.ts';
import type { Fault, UsualFaultKind } from './fault.ts';
import { listZones } from '../scenario/zones.ts';

/** The faults that this setup can meet, each as a noun phrase. */
function listPossibleFaults(scenario: Scenario): readonly (readonly [UsualFaultKind, string | false])[] {
  const { nodes, statefulSet, workloads } = scenario;
  const isCluster = nodes.length > 1;
  const zones = listZones(scenario).map(({ name }) => name);
  const proxies = scenario.proxies.map(({ name }) => name);
  return [
    ['zone_outage', zones.length > 1 && `failures of ${formatNounWithNames('zone', zones)}`],
    ['proxy_outage', proxies.length > 0 && `failures of ${formatNounWithNames('proxy', proxies, 'proxies')}`],
    ['kill', 'a killed node'],
    ['power_off', 'a power failure'],
    ['freeze', 'a frozen node'],
    ['lost_disk', 'a lost disk'],
    ['partition', isCluster && 'an isolated node'],
    ['partial_partition', nodes.length > 2 && 'a partial partition'],
    ['rolling_restart', isCluster && 'a rolling restart'],
    ['cluster_restart', isCluster && 'a restart of the whole cluster'],
    ['drain', statefulSet !== undefined && 'a drained worker node'],
    ['consumer_crash', workloads.some(isSubscriber) && 'a consumer crash'],
  ];
}

/** One sentence that begins with `lead`, or none. */
export function describeOmittedFaults(
  scenario: Scenario,
  selected: readonly Pick<Fault, 'kind'>[],
  lead = 'Not checked',
): readonly string[] {
  const omitted = listPossibleFaults(scenario).flatMap(([kind, name]) =>
    name === false || selected.some((each) => each.kind === kind) ? [] : name,
  );
  return omitted.length === 0 ? [] : [`${lead}: ${list(omitted)}.`];
}
