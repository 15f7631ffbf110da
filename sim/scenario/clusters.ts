/** Clusters of a scenario. Declarations without a cluster belong to the first one, whose queues have plain names. */
import { getOrInsert } from '../kernel/get-or-insert.ts';
import type { NodeSpec } from './model-parts.ts';

export interface ScenarioCluster {
  /** Name in the scenario, or the full name of the first node if the cluster has no name. */
  readonly name: string;
  /** The brokers' own `cluster_name`; null if none is set, and each node has a name of its own (`getClusterName`). */
  readonly givenName: string | null;
  /** Prefix that distinguishes the cluster's queues from those of other clusters; empty for the first cluster. */
  readonly key: string;
  readonly nodes: readonly NodeSpec[];
}

/** Clusters in the order of their first nodes. The list is only empty if there are no nodes. */
export function listClusters(nodes: readonly NodeSpec[]): readonly ScenarioCluster[] {
  const members = new Map<string | undefined, NodeSpec[]>();
  for (const node of nodes) getOrInsert(members, node.cluster, () => []).push(node);
  return [...members].map(([cluster, own], index) => ({
    name: cluster ?? `rabbit@${own[0]!.name}`,
    // Each booting node with `cluster_name` in its settings renames the cluster, so the last one counts.
    givenName:
      cluster ?? own.findLast(({ config }) => config.clusterName !== null)?.config.clusterName ?? null,
    key: index === 0 ? '' : (cluster ?? ''),
    nodes: own,
  }));
}

export function getClusterName({ givenName }: ScenarioCluster, node: string): string {
  return givenName ?? `rabbit@${node}`;
}

/** Key of a node's cluster. Empty for the first cluster, and for a name that is not a node. */
export function findClusterKey(nodes: readonly NodeSpec[], name: string): string {
  return listClusters(nodes).find((cluster) => cluster.nodes.some((node) => node.name === name))?.key ?? '';
}

/** Node on which the topology is declared if the file names none: the first that runs, best of the first cluster. */
export function chooseDeclaringNode(nodes: readonly NodeSpec[]): string {
  const running = nodes.filter((node) => node.running);
  return (running.find((node) => node.clustered) ?? running[0])?.name ?? '';
}

/** True if both hosts are nodes of one cluster. Only those exchange net ticks. */
export function areClusterPeers(
  nodes: readonly { readonly name: string; readonly cluster?: string }[],
  a: string,
  b: string,
): boolean {
  const [one, other] = [a, b].map((host) => nodes.find(({ name }) => name === host));
  return one !== undefined && other !== undefined && one !== other && one.cluster === other.cluster;
}
