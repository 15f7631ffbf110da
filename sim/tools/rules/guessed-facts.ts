/** The guessed facts without which a finding may not hold. */
import type { FactName } from '../readers/cluster-answers.ts';
import { findRule, RISK_RULES } from './catalog/index.ts';
import { type Cluster, isInvented } from './cluster/cluster.ts';
import { findDecidingFacts, hasGuessedType } from './deciding-facts.ts';
import type { DetectedRisk } from './rule.ts';

type RiskOnFacts = Pick<DetectedRisk, 'kind' | 'feature' | 'assumes' | 'queues' | 'traits'>;

export function listGuessedFacts(risk: RiskOnFacts, cluster: Cluster): readonly FactName[] {
  const facts = findDecidingFacts(cluster);
  return listNeededFacts(risk, cluster).filter((fact) => facts?.[fact].origin === 'guessed');
}

function listNeededFacts(
  { kind, feature, assumes, queues, traits }: RiskOnFacts,
  cluster: Cluster,
): readonly FactName[] {
  // An unavailable queue has a rule of its own, also if a simulation has shown it.
  const ofProblem = traits?.kind === 'queue_down' ? RISK_RULES.queue_down : undefined;
  const rule = traits === undefined ? findRule(kind) : ofProblem;
  const isSimulated = rule === undefined && feature === 'audit';
  const needs = rule?.detectors.flatMap((detector) => detector.needs) ?? [];
  const hasGuessedQueue = cluster.queues.some(
    (queue) => hasGuessedType(queue) && (isInvented(queue) || queues.includes(queue.name)),
  );
  const isWait = traits?.kind === 'not_recovered' || traits?.kind === 'wait';
  return [
    (isSimulated || needs.includes('nodes') || needs.includes('partitionHandling')) && ('nodes' as const),
    (isSimulated || assumes !== undefined) && hasGuessedQueue && ('queues' as const),
    isWait && ('addresses' as const),
    isWait && ('reconnect' as const),
  ].filter((fact) => fact !== false);
}
