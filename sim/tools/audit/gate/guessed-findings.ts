/** Marks the findings that rest on a guess. */
import { type Cluster, listGuessedFacts } from '../../rules/index.ts';
import type { ExaminedFinding } from '../audit-finding.ts';

export function markGuessed(finding: ExaminedFinding, cluster: Cluster): ExaminedFinding {
  const open = listGuessedFacts(finding, cluster);
  return open.length === 0 ? finding : { ...finding, depends_on: [...open, ...(finding.depends_on ?? [])] };
}
