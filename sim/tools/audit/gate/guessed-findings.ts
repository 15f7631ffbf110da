/** Marks the findings that rest on a guess. */
import { type Cluster, listGuessedFacts } from '../../rules/index.ts';
import type { AuditFinding } from '../audit-finding.ts';

export function markGuessed(finding: AuditFinding, cluster: Cluster): AuditFinding {
  const open = listGuessedFacts(finding, cluster);
  return open.length === 0 ? finding : { ...finding, depends_on: [...open, ...(finding.depends_on ?? [])] };
}
