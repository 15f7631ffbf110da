/** Recognises one mistake in the findings of several deployments. */
import { type Finding, type FindingLocation, SEVERITY_RANK } from '../../analysis/result/finding.ts';
import type { Cluster } from './cluster/cluster.ts';
import type { DetectedRisk } from './rule.ts';

interface DeploymentFinding extends Pick<Finding, 'kind' | 'severity' | 'message' | 'fix'> {
  readonly key?: string | null;
  readonly vhost: string | null;
  readonly queues: readonly string[];
  readonly clients?: readonly string[];
  readonly locations: readonly FindingLocation[];
  readonly in_code?: true;
}

export function isInCode(
  { application, deployment }: Cluster,
  { vhost, location }: Pick<DetectedRisk, 'vhost' | 'location'>,
): boolean {
  return (
    application !== null && vhost !== null && location !== null && !deployment?.files.includes(location.file)
  );
}

/** Lines of code have one mistake, whatever it does on each deployment. The worst outcome stands for it. */
export function identifyMistake(finding: DeploymentFinding): readonly unknown[] {
  const { kind, key, severity, message, vhost, queues, clients, locations } = finding;
  return finding.in_code ? [kind, key, locations] : [kind, key, severity, message, vhost, queues, clients];
}

/** Findings that need different settings changed cannot share one fix. The values may differ, like their names. */
export function listFixedKeys({ fix }: Pick<Finding, 'fix'>): readonly string[] {
  return fix?.lines.map(({ text }) => text.split(/[:= ]/)[0]!) ?? [];
}

/** Each line of these findings once. */
export function mergeLocations(same: readonly DeploymentFinding[]): readonly FindingLocation[] {
  const places = same.flatMap(({ locations }) => locations);
  return [...new Map(places.map((place) => [`${place.file}:${place.line}`, place])).values()];
}

/** A deployment that has more of the code, or definitions beside it, reports the same lines among others. */
export function isPartOfMistake(part: DeploymentFinding, whole: DeploymentFinding): boolean {
  if (!part.in_code || whole.kind !== part.kind) return false;
  const lines = new Set(whole.locations.map(({ file, line }) => `${file}:${line}`));
  return (
    whole.locations.length > part.locations.length &&
    SEVERITY_RANK[whole.severity] <= SEVERITY_RANK[part.severity] &&
    part.locations.every(({ file, line }) => lines.has(`${file}:${line}`))
  );
}
