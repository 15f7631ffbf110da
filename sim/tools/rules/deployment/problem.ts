/** Findings that need no simulation, and what their checks share. */
import type { AdviceLine } from '../../../analysis/result/answer.ts';
import type { HazardId } from '../../../catalog/rules/hazard-id.ts';
import type { Application } from '../../readers/application-facts.ts';
import type { ClusterFacts } from '../../readers/management/facts.ts';
import type { DeclaredEntry, ProjectCluster } from '../../readers/project/project.ts';
import { createRisk, type DetectedRisk, type Detection, type Unchecked } from '../rule.ts';

export interface CheckedCluster extends ProjectCluster {
  /** True if any source shows a quorum queue. */
  readonly hasQuorumQueues: boolean;
  /** What the management API shows, which overrules the files; null if it was not read. */
  readonly runtime: ClusterFacts | null;
  readonly application: Application | null;
  /** True if the upgrade to the cluster's target ends the mirroring that one of its policies asks for. */
  readonly doesMirroringBlockUpgrade: boolean;
}

export type StaticCheck = (cluster: CheckedCluster) => readonly Detection[];

interface DeploymentProblem extends Pick<
  DetectedRisk,
  'kind' | 'severity' | 'title' | 'message' | 'location' | 'locations' | 'key' | 'detail'
> {
  readonly fix?: string;
  readonly needs?: readonly string[];
  readonly lines?: readonly AdviceLine[];
  readonly hazard?: HazardId;
  readonly nodes?: readonly string[];
  readonly queues?: readonly DeclaredEntry[];
}

export function createProblem({
  fix,
  needs = [],
  lines = [],
  hazard,
  nodes = [],
  queues = [],
  ...said
}: DeploymentProblem): DetectedRisk {
  return createRisk({
    ...said,
    hazard: hazard ?? null,
    fix: { ...(fix && { summary: fix, needs }), lines },
    vhost: queues[0]?.vhost ?? null,
    queues: queues.map(({ name }) => name),
    nodes,
  });
}

/** `title` says what is unknown, and `reason` why, in full sentences. */
export function reportUnknown(
  kind: string,
  title: string,
  reason: string,
  location: Unchecked['location'],
): Unchecked {
  return { kind, title, message: `${title}. ${reason}`.trim(), location };
}

/** The subject of a sentence: `RabbitMQ 4.1`. */
export function describeVersion(cluster: ProjectCluster): string {
  return cluster.version === null ? 'the newest RabbitMQ' : `RabbitMQ ${cluster.version}`;
}
