/** Finds the exchanges of the delayed message plugin. */
import { DELAYED_MESSAGE } from '../../../rabbitmq/broker/routing/exchange.ts';
import { formatDisplayName } from '../../../world/records/resource-name.ts';
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import { listDelayedExchanges } from '../../../scenario/delayed-exchanges.ts';
import type { Cluster } from './cluster.ts';

/** Those of the definitions, and those that the clients or steps of a scenario declare. */
export function findDelayedExchanges({
  definitions,
  scenario,
}: Cluster): readonly { readonly name: string; readonly location: FindingLocation | null }[] {
  const defined = definitions.exchanges
    .filter(({ fields }) => fields['type'] === DELAYED_MESSAGE)
    .map(({ vhost, name, locate }) => ({ name: formatDisplayName(vhost, name), location: locate('type') }));
  if (scenario === null) return defined;
  const further = listDelayedExchanges(scenario)
    .filter(({ name }) => !defined.some((each) => each.name === name))
    .map(({ name, line }) => ({ name, location: { file: scenario.source.file, line } }));
  return [...defined, ...further];
}
