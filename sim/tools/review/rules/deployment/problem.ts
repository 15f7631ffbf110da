/** Findings that need no simulation, and what their checks share. */
import {
  type AdviceLine,
  createSkippedFinding,
  type Finding,
  type FindingLocation,
  type HazardId,
} from '../../../../core/public/results.ts';
import type { Application } from '../../readers/application-facts.ts';
import type { ClusterFacts } from '../../readers/management/facts.ts';
import type { DeclaredEntry, ProjectCluster } from '../../readers/project/project.ts';
import type { RiskDetail } from '../rule.ts';

/** `status` is `failed`, or `skipped` if the files cannot tell. Names are always the user's, never invented ones. */
export interface StaticFinding extends Finding {
  /** One line that states the problem with the names concerned. */
  readonly title: string;
  /** The virtual host of `queues`; null if there are none. */
  readonly vhost: string | null;
  readonly queues: readonly string[];
  readonly nodes: readonly string[];
  /** The setting, variable or policy concerned, if a cluster can have several findings of this kind. */
  readonly key?: string | undefined;
  /** Every line with this mistake, if there are several. */
  readonly locations?: readonly FindingLocation[];
  readonly detail?: RiskDetail;
  readonly needsJudgement?: boolean;
}

export interface CheckedCluster extends ProjectCluster {
  /** True if any source shows a quorum queue. */
  readonly hasQuorumQueues: boolean;
  /** What the management API shows, which overrules the files; null if it was not read. */
  readonly runtime: ClusterFacts | null;
  readonly application: Application | null;
  /** True if the upgrade to the cluster's target ends the mirroring that one of its policies asks for. */
  readonly doesMirroringBlockUpgrade: boolean;
}

export type StaticCheck = (cluster: CheckedCluster) => readonly StaticFinding[];

interface DeploymentProblem extends Pick<
  StaticFinding,
  'kind' | 'severity' | 'title' | 'message' | 'location' | 'locations' | 'key' | 'detail'
> {
  readonly fix: string;
  readonly lines?: readonly AdviceLine[];
  readonly hazard?: HazardId;
  readonly nodes?: readonly string[];
  readonly queues?: readonly DeclaredEntry[];
}

export function createProblem({
  fix,
  lines = [],
  hazard,
  nodes = [],
  queues = [],
  ...said
}: DeploymentProblem): StaticFinding {
  return {
    feature: 'check',
    status: 'failed',
    ...said,
    hazard: hazard ?? null,
    evidence: [],
    fix: { summary: fix, lines, tested: false },
    vhost: queues[0]?.vhost ?? null,
    queues: queues.map(({ name }) => name),
    nodes,
  };
}

/** `title` says what is unknown, and `reason` why, in full sentences. */
export function reportUnknown(
  kind: string,
  title: string,
  reason: string,
  location: Finding['location'],
): StaticFinding {
  const finding = createSkippedFinding('check', kind, `${title}. ${reason}`.trim(), location);
  return { ...finding, title, vhost: null, queues: [], nodes: [] };
}

/** The subject of a sentence: `RabbitMQ 4.1`. */
export function describeVersion(cluster: ProjectCluster): string {
  return cluster.version === null ? 'the newest RabbitMQ' : `RabbitMQ ${cluster.version}`;
}
