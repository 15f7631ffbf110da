/** The exchanges of the delayed message plugin, whose messages no confirm and no queue type protects. */
import { quote } from '../../../text/phrases.ts';
import { findDelayedExchanges } from '../cluster/delayed-exchanges.ts';
import { createRisk, type RuleCheck } from '../rule.ts';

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
