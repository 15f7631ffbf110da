/** The exchanges of the delayed message plugin, whose messages no confirm and no queue type protects. */
import { DELAYED_MESSAGE, formatDisplayName } from '../../../../core/public/rabbitmq.ts';
import type { FindingLocation } from '../../../../core/public/results.ts';
import { listDelayedExchanges } from '../../../../core/public/scenario.ts';
import { quote } from '../../../../core/public/wording.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { createRisk, type RuleCheck } from '../rule.ts';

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

export const checkDelayedExchanges: RuleCheck = (cluster) =>
  findDelayedExchanges(cluster).map(({ name, location }) =>
    createRisk({
      kind: 'delayed_exchange',
      key: name,
      title: `Exchange ${quote(name)} keeps each delayed message on one node`,
      message:
        'That node confirms the message before it is on disk, and sends it to its queues only once. A crash loses the latest messages, and a partition or a failover loses those that become due meanwhile, even with quorum queues.',
      hazard: 'D-HAZ-1',
      location,
    }),
  );
