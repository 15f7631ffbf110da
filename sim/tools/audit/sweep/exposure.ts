/** What a harmless run does not rule out: the known risks that bear on its kind of fault. */
import { adviseOnHazard } from '../../../output/words/unavoidable-hazards.ts';
import {
  type Cluster,
  describeScenario,
  findRule,
  isMirrored,
  knows,
  type Risk,
  type TrialFailure,
  findOldRelease,
} from '../../rules/index.ts';
import type { ClusterAudit } from '../cluster-audit.ts';

type HazardName = Parameters<typeof adviseOnHazard>[0];

/** The prefetch that the advice on `stalled_quorum_consumer` names. */
const SAFE_PREFETCH_MAX = 32;

function handlesPartitions({ metadataStore, partitionHandling }: Cluster): boolean {
  return metadataStore === 'mnesia' && partitionHandling !== 'ignore';
}

/** Whether a cluster can meet each hazard when its nodes lose contact. */
const PRECONDITIONS: Readonly<Record<HazardName, (cluster: Cluster) => boolean>> = {
  mnesia_split_brain: handlesPartitions,
  mirror_confirms_before_pause: (cluster) =>
    handlesPartitions(cluster) && cluster.partitionHandling !== 'autoheal' && cluster.queues.some(isMirrored),
  stalled_quorum_consumer: ({ clients }) =>
    clients
      .flatMap(({ consuming }) => consuming ?? [])
      .filter(({ prefetch }) => prefetch === 0 || (prefetch ?? 0) > SAFE_PREFETCH_MAX)
      .some(({ queues }) => queues.some(({ type }) => type === 'quorum')),
  stalled_stream_client: ({ queues }) => queues.some(({ type }) => type === 'stream'),
  duplicate_federation_link: ({ definitions }) =>
    definitions.parameters.some(({ fields }) => fields['component'] === 'federation-upstream'),
  // The rules single_node and two_nodes report it.
  too_few_nodes: () => false,
};

function listHazards(cluster: Cluster, { cuts }: TrialFailure): readonly HazardName[] {
  if (!cuts || !cluster.isClustered) return [];
  return (Object.keys(PRECONDITIONS) as HazardName[]).filter((name) => PRECONDITIONS[name](cluster));
}

/** A finding that is milder than usual, down to a note, has no impact on this cluster. */
function bearsOn({ kind, severity }: Risk, failure: TrialFailure): boolean {
  const rule = findRule(kind);
  return rule?.bearsOn?.includes(failure.kind) === true && (severity !== 'info' || rule.severity === 'info');
}

/** Rules take an unknown metadata store for Mnesia. The table is about the runs, which use the guessed release. */
function assumeSimulatedStore(cluster: Cluster): Cluster {
  if (cluster.model === null || knows(cluster, 'metadataStore')) return cluster;
  return { ...cluster, metadataStore: describeScenario(cluster.name, cluster.model.load()).metadataStore };
}

export function noteExposure(
  audit: ClusterAudit,
  failures: readonly TrialFailure[],
  risks: readonly Risk[],
): void {
  const simulated = assumeSimulatedStore(audit.cluster);
  for (const failure of failures) {
    const kinds = risks.filter((risk) => bearsOn(risk, failure)).map(({ kind }) => kind);
    audit.expose(failure, [...kinds, ...listHazards(simulated, failure)]);
  }
  for (const name of new Set(failures.flatMap((failure) => listHazards(audit.cluster, failure))))
    audit.skip(
      'unavoidable_hazard',
      `A few runs cannot rule out the known hazard ${name}. ${adviseOnHazard(name, findOldRelease(audit.cluster) ?? audit.cluster.version.name)}`,
    );
}
