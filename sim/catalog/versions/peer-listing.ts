/** Which nodes a backend of peer discovery lists when node cleanup asks it (CLU-39). */
import { isSeededByFirstPod } from './in-kubernetes.ts';

export const NODE_CLEANUP = {
  onlyWarnsKey: 'cluster_formation.node_cleanup.only_log_warning',
  intervalKey: 'cluster_formation.node_cleanup.interval',
  intervalUs: 60_000_000,
  /** The plugin that runs it, which every plugin for peer discovery enables. */
  plugin: 'rabbitmq_peer_discovery_common',
} as const;

export interface DiscoveryBackend {
  /** As in `rabbitmq.conf`, in its short form, such as `k8s`. */
  readonly name: string;
  /** The nodes under `classic_config`. */
  readonly nodes: readonly string[];
}

/** The short name of a backend, however `rabbitmq.conf` spells it. */
export function shortenBackend(written: string): string {
  return written.replace(/^rabbit_peer_discovery_/, '').replace(/^kubernetes$/, 'k8s');
}

/** True if the backend may omit members that are alive, so that newer releases do not let it remove any. */
export function listsPartOfCluster(backend: DiscoveryBackend['name']): boolean {
  return ['k8s', 'consul', 'etcd'].includes(backend);
}

interface ListedHosts {
  readonly firstNode: string;
  /** The pods that have an address. Empty if the nodes are not pods. */
  readonly addressedPods: readonly string[];
}

export function listDiscoveredNodes(
  { name, nodes }: DiscoveryBackend,
  release: string,
  { firstNode, addressedPods }: ListedHosts,
): readonly string[] {
  if (name === 'classic_config') return nodes;
  return name === 'k8s' && isSeededByFirstPod(release) ? [firstNode] : addressedPods;
}
