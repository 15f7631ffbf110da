/** Says which of the usual faults a selection leaves out, so that a pass claims no more than it shows. */
import type { Fault } from '../../faults/fault.ts';
import { listOmittedFaults, type OmittedFaultKind } from '../../faults/omitted.ts';
import type { Scenario } from '../../scenario/model.ts';
import { listZones } from '../../scenario/zones.ts';
import { formatNounWithNames, list } from '../../text/phrases.ts';

const listNames = (all: readonly { readonly name: string }[]) => all.map(({ name }) => name);

const FAULT_NOUNS: Readonly<Record<OmittedFaultKind, (scenario: Scenario) => string>> = {
  zone_outage: (scenario) => `failures of ${formatNounWithNames('zone', listNames(listZones(scenario)))}`,
  proxy_outage: ({ proxies }) => `failures of ${formatNounWithNames('proxy', listNames(proxies), 'proxies')}`,
  kill: () => 'a killed node',
  power_off: () => 'a power failure',
  freeze: () => 'a frozen node',
  lost_disk: () => 'a lost disk',
  partition: () => 'an isolated node',
  partial_partition: () => 'a partial partition',
  rolling_restart: () => 'a rolling restart',
  cluster_restart: () => 'a restart of the whole cluster',
  drain: () => 'a drained worker node',
  consumer_crash: () => 'a consumer crash',
};

/** One sentence that begins with `lead`, or none. */
export function describeOmittedFaults(
  scenario: Scenario,
  selected: readonly Pick<Fault, 'kind'>[],
  lead = 'Not checked',
): readonly string[] {
  const omitted = listOmittedFaults(scenario, selected).map((kind) => FAULT_NOUNS[kind](scenario));
  return omitted.length === 0 ? [] : [`${lead}: ${list(omitted)}.`];
}
