/** Finds out what rests on `.env.example`, by examining its deployments without it as well. */
import { UsageError } from '../../../inputs/usage-error.ts';
import type { AuditSources } from '../../readers/audit-sources.ts';
import type { AuditExamination, AuditFinding, ExaminedFinding } from '../audit-finding.ts';

/** The deployments that took a value from such a file, as `read` finds them. Null if none did. */
export async function readWithoutExample(
  sources: AuditSources,
  read: () => Promise<AuditSources>,
): Promise<AuditSources | null> {
  const guessed = sources.clusters
    .filter((each) => each.source === 'files')
    .filter(({ files }) => files.brokers.some(({ example }) => example !== undefined));
  if (guessed.length === 0) return null;
  const plain = await read().catch((error: unknown) => {
    // Only the example may show that a service is a broker.
    if (error instanceof UsageError) return null;
    throw error;
  });
  const deployments = (plain?.clusters ?? []).filter((each) => each.source === 'files');
  const clusters = guessed.flatMap(({ name, files: { entry, brokers } }) =>
    deployments
      .filter(
        ({ files }) => files.entry === entry && brokers.some((each) => each.name === files.brokers[0]?.name),
      )
      .map((each) => ({ ...each, name })),
  );
  return { clusters, project: null };
}

/** Marks the findings that `plain` lacks, and adds those that only it has: a guess does not clear a setup. */
export function weighExample(whole: AuditExamination, plain: AuditExamination): AuditExamination {
  const isGuessed = ({ cluster, in_code: isInCode }: AuditFinding): boolean =>
    plain.clusters.some(({ name }) => name === cluster) ||
    (!isInCode && whole.assumed.some((each) => each.kind === 'env_example' && each.cluster === cluster));
  const certain = new Map(plain.findings.map((each) => [identify(each), each]));
  const seen = new Set(whole.findings.map(identify));
  const weigh = (finding: ExaminedFinding): ExaminedFinding => {
    const same = certain.get(identify(finding));
    if (same !== undefined) return same.severity === finding.severity ? finding : same;
    return isGuessed(finding) ? { ...finding, depends_on: ['env_example'] } : finding;
  };
  return {
    ...whole,
    findings: [
      ...whole.findings.map(weigh),
      ...plain.findings.filter((each) => each.severity !== 'info' && !seen.has(identify(each))),
    ],
    runs: whole.runs + plain.runs,
    cut_short: whole.cut_short || plain.cut_short,
  };
}

/** A risk that is only a note without the example rests on it. */
function identify({ cluster, kind, key, vhost, queues, clients, severity }: AuditFinding): string {
  return JSON.stringify([cluster, kind, key, vhost, queues, clients, severity === 'info']);
}
