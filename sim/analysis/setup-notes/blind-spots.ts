/**
 * Blind spots: what a scenario asks for and its run did not test. They are notes like any other, but the answer shows
 * them as caveats, because a reader would otherwise trust a result for a setup that was never in force.
 */
import { getVerb } from '../../scenario/chaos/verbs.ts';
import { collectDeclarations } from '../../scenario/declared.ts';
import type { Scenario } from '../../scenario/model.ts';
import { createPolicyMatcher, matchesExchange } from '../../scenario/queries/policies-in-force.ts';
import type { PerformedChaos } from '../../scenario/run-ending.ts';
import { toPlainName } from '../../world/records/resource-name.ts';
import { findShortestTicktimeUs } from '../../scenario/ticktimes.ts';
import type { History } from '../facts/cluster/history.ts';
import type { LedgerMetrics } from '../causes/ledger.ts';
import type { Note } from '../notes/note.ts';
import { areClusterPeers } from '../../scenario/clusters.ts';

/** Notes on policies that match only queues whose type refuses them, unless `known` has a note on the policy. */
export function noteUnappliedPolicies(scenario: Scenario, known: readonly Note[]): readonly Note[] {
  const { policies } = scenario.topology;
  if (policies.length === 0) return [];
  const { queues, exchanges } = collectDeclarations(scenario);
  const findMatches = createPolicyMatcher(policies, queues, scenario.rabbitmq);
  const noted = new Set(known.flatMap((note) => ('policy' in note ? note.policy : [])));
  return policies.flatMap((policy): readonly Note[] => {
    const { name, line, definition } = policy;
    const matched = noted.has(name) ? [] : findMatches(policy);
    const [first] = matched;
    if (first === undefined || matched.some(({ keysRefused }) => keysRefused.length === 0)) return [];
    const hasOtherKeys = Object.keys(definition).some((key) => !first.keysRefused.includes(key));
    if (hasOtherKeys && matchesExchange(policy, exchanges)) return [];
    const { type } = first.queue;
    const names = matched.filter(({ queue }) => queue.type === type).map(({ queue }) => queue.name);
    const refusing = [...new Set(names.map(toPlainName))];
    return [{ kind: 'policy_refused', line, policy: name, queues: refusing, type, keys: first.keysRefused }];
  });
}

/** A note on a partition strategy that never came into play, because no node noticed the faults. */
export function noteUntriggeredStrategy(
  { partitionHandling: { kind: strategy }, netTicktimeUs, nodes }: Scenario,
  { rowsOfSteps, drawnSteps }: PerformedChaos,
  history: History,
): readonly Note[] {
  const isInForce = strategy !== 'ignore' && nodes[0]!.config.ignoresPartitions !== true;
  const wasSilenced = [...rowsOfSteps.values(), ...drawnSteps].some(
    ({ action }) => getVerb(action).silencesNodes,
  );
  const wasWithinCluster = nodes.some(({ name }) =>
    history.waits.list('host', name).some(({ on }) => areClusterPeers(nodes, name, on)),
  );
  return isInForce && wasSilenced && wasWithinCluster && history.peers.all.length === 0
    ? [
        {
          kind: 'strategy_not_triggered',
          strategy,
          netTicktimeUs: findShortestTicktimeUs({ nodes, netTicktimeUs }),
        },
      ]
    : [];
}

/** Fewer deletions are housekeeping. */
const CHURN_QUEUES_MIN = 20;

/** The model starts and ends a Raft cluster at almost no cost, however many there are. */
export function noteQuorumChurn({ queues: { all } }: History): readonly Note[] {
  const queues = all.reduce(
    (sum, { type, deletions }) => sum + (type === 'quorum' ? deletions.length : 0),
    0,
  );
  return queues < CHURN_QUEUES_MIN ? [] : [{ kind: 'quorum_churn', queues }];
}

export function noteUntracedLosses({ untracedQueues: queues }: LedgerMetrics): readonly Note[] {
  return queues.length === 0 ? [] : [{ kind: 'losses_not_traced', queues }];
}
