/** Marks the findings that rest on a guess. */
import type { FactName } from '../../readers/cluster-answers.ts';
import { type Cluster, findDecidingFacts, findRule, hasGuessedType, isInvented } from '../../rules/index.ts';
import type { AuditFinding } from '../audit-finding.ts';

export function markGuessed(finding: AuditFinding, cluster: Cluster): AuditFinding {
  const facts = findDecidingFacts(cluster);
  const open = listNeededFacts(finding, cluster).filter((fact) => facts?.[fact].origin === 'guessed');
  return open.length === 0 ? finding : { ...finding, depends_on: [...open, ...(finding.depends_on ?? [])] };
}

function listNeededFacts(
  { kind, feature, assumes, queues }: AuditFinding,
  cluster: Cluster,
): readonly FactName[] {
  const rule = findRule(kind);
  const isSimulated = rule === undefined && feature === 'audit';
  const needs = rule?.detectors.flatMap((detector) => detector.needs) ?? [];
  const hasGuessedQueue = cluster.queues.some(
    (queue) => hasGuessedType(queue) && (isInvented(queue) || queues.includes(queue.name)),
  );
  const isClientStall = kind === 'consumer_starved' || kind === 'publisher_stuck' || kind === 'outage';
  return [
    (isSimulated || needs.includes('nodes') || needs.includes('partitionHandling')) && ('nodes' as const),
    (isSimulated || assumes !== undefined) && hasGuessedQueue && ('queues' as const),
    isClientStall && ('addresses' as const),
    isClientStall && ('reconnect' as const),
  ].filter((fact) => fact !== false);
}
