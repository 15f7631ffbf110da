/** The first check of a single node. It cannot demand a failover, and must still show what a restart loses. */
import { formatFlowValue } from '../../scenario/text/flow-text.ts';
import type { Scenario } from '../../scenario/model.ts';
import { applyRules, describeScenario, findRule, listConsumedQueues } from '../rules/index.ts';

export const WITHOUT_FAILOVER = {
  hazard: 'too_few_nodes',
  entry: 'that clients can wait while the only node is down: failover is not checked',
};

/**
 * Stalls the consumers whose messages a restart would lose, shortly before the fault at 10 s. Otherwise their queues
 * would be empty at that moment, and the check would pass.
 */
export function addBacklog(text: string, scenario: Scenario): string {
  const cluster = describeScenario(scenario.name, scenario);
  const losses = applyRules(cluster).risks.filter(({ kind, severity }) => {
    const rule = findRule(kind);
    return severity !== 'info' && rule?.impact === 'message_loss' && rule.bearsOn?.includes('kill') === true;
  });
  const exposed = new Set(
    losses.flatMap(({ vhost, queues }) => queues.map((name) => JSON.stringify([vhost, name]))),
  );
  const stalled = cluster.clients
    .filter((client) =>
      listConsumedQueues(client).some(({ vhost, name }) => exposed.has(JSON.stringify([vhost, name]))),
    )
    .map(({ name }) => name);
  if (stalled.length === 0) return text;
  const step = `{ at: 5s, freeze_client: ${formatFlowValue([...new Set(stalled)])}, for: 10s, staging: true }`;
  return text.replace(
    /^chaos:\n/m,
    (key) => `${key}  - ${step} # so that messages wait when the node fails\n`,
  );
}
