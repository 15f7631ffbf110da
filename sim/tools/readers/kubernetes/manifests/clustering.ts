/** Whether the pods of a team's own StatefulSet find each other, or are separate nodes. */
import { findResource } from './related-resources.ts';
import { listEmbeddedFiles, listMountedHolders } from './embedded-files.ts';
import type { Part } from '../../../../inputs/manifests/part.ts';
import { findBrokerContainer } from './pod-spec.ts';

/** `unknown`: the settings are in a file that was not given, or in the image. */
export type Clustering = 'formed' | 'separate' | 'unknown';

/** Settings, variables and commands by which nodes become members of one cluster. */
export const joins =
  /cluster_formation\.|cluster_nodes|join_cluster|autocluster|rabbitmq_peer_discovery|CLUSTER_WITH|CLUSTERED|K8S_HOSTNAME_SUFFIX/i;

/** The official image has no settings for a cluster. An image of the team can have some. */
export const officialImage = /^(?:docker\.io\/)?(?:library\/)?rabbitmq(?::|@|$)/;

export function detectClustering(set: Part, resources: readonly Part[]): Clustering {
  const files = listEmbeddedFiles(resources).map(({ part, decoded }) => decoded ?? part.text);
  if ([...set.scalars.map(({ text }) => text), ...files].some((text) => joins.test(text))) return 'formed';
  // Rendered output of a chart names the chart. Its settings are in a Secret, which often stays behind.
  if (set.textAt('metadata', 'labels', 'helm.sh/chart').startsWith('rabbitmq-')) return 'formed';
  const pod = set.get('spec', 'template', 'spec');
  const namespace = set.textAt('metadata', 'namespace');
  const isHidden = listMountedHolders(pod).some(
    ({ kind, reference }) => findResource(resources, kind, reference.text, namespace) === null,
  );
  const image = findBrokerContainer(pod)?.textAt('image') ?? '';
  return isHidden || !officialImage.test(image) ? 'unknown' : 'separate';
}
