/** Marks the findings that rest on a guess. */
import type { FactName } from '../../readers/cluster-answers.ts';
import { type Cluster, findDecidingFacts, findRule, hasGuessedType, isInvented } from '../../rules/index.ts';
import type { AuditFinding } from '../audit-finding.ts';

/** The first rule set that read `.env.example`. */
const EXAMPLE_RULE_SET = 3;

export function markGuessed(finding: AuditFinding, cluster: Cluster): AuditFinding {
  const facts = findDecidingFacts(cluster);
  const open = listNeededFacts(finding, cluster).filter((fact) => facts?.[fact].origin === 'guessed');
  const usesExample =
    !finding.in_code && cluster.deployment?.brokers.some(({ example }) => example !== undefined);
  return {
    ...finding,
    ...(open.length > 0 && { depends_on: open }),
    ...(usesExample && { since: Math.max(finding.since ?? 1, EXAMPLE_RULE_SET) }),
  };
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
