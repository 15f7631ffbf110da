/** The guessed facts without which a finding may not hold. */
import type { FactName } from '../readers/cluster-answers.ts';
import { findRule } from './catalog/index.ts';
import { type Cluster, isInvented } from './cluster/cluster.ts';
import { findDecidingFacts, hasGuessedType } from './deciding-facts.ts';
import type { DetectedRisk } from './rule.ts';
import { readFindingKind } from '../../output/words/finding-kinds.ts';

type RiskOnFacts = Pick<DetectedRisk, 'kind' | 'feature' | 'assumes' | 'queues'>;

export function listGuessedFacts(risk: RiskOnFacts, cluster: Cluster): readonly FactName[] {
  const facts = findDecidingFacts(cluster);
  return listNeededFacts(risk, cluster).filter((fact) => facts?.[fact].origin === 'guessed');
}

function listNeededFacts(
  { kind, feature, assumes, queues }: RiskOnFacts,
  cluster: Cluster,
): readonly FactName[] {
  const rule = findRule(kind);
  const isSimulated = rule === undefined && feature === 'audit';
  const needs = rule?.detectors.flatMap((detector) => detector.needs) ?? [];
  const hasGuessedQueue = cluster.queues.some(
    (queue) => hasGuessedType(queue) && (isInvented(queue) || queues.includes(queue.name)),
  );
  const problem = readFindingKind(kind)?.traits.kind;
  const isWait = problem === 'not_recovered' || problem === 'wait';
  return [
    (isSimulated || needs.includes('nodes') || needs.includes('partitionHandling')) && ('nodes' as const),
    (isSimulated || assumes !== undefined) && hasGuessedQueue && ('queues' as const),
    isWait && ('addresses' as const),
    isWait && ('reconnect' as const),
  ].filter((fact) => fact !== false);
}
