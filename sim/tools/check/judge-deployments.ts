/**
 * Decides what in deployment files fails `check`. A scenario is only validated, because it may show a risk on purpose.
 */
import type { Finding } from '../../analysis/result/finding.ts';
import type { CheckedManifests } from './check-manifests.ts';
import type { CheckedProject } from './check-project.ts';
import { listManifestFindings } from './findings.ts';

export interface DeploymentFailures {
  readonly critical: readonly Finding[];
  /** The files that were not read, or only in part. Null stands for those that a limit kept from being found. */
  readonly unread: readonly (string | null)[];
}

export function judgeDeployments(project: CheckedProject, manifests: CheckedManifests): DeploymentFailures {
  const all = [...project.clusters.flatMap(({ findings }) => findings), ...listManifestFindings(manifests)];
  const unread = [
    ...project.skipped.map(({ location }) => location?.file ?? null),
    ...[...project.clusters, ...manifests.clusters].flatMap(({ isReadInFull, file }) =>
      isReadInFull ? [] : file,
    ),
  ];
  return {
    critical: all.filter(({ status, severity }) => status === 'failed' && severity === 'critical'),
    unread: [...new Set(unread)],
  };
}
