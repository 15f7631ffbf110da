/**
 * Settings of the plugins for shovels and federation. The nodes of a scenario have these plugins if the scenario uses
 * them.
 */
import type { LinkSettings } from '../../rabbitmq/node/links/links.ts';
import {
  findClusterKey,
  getClusterName,
  listClusters,
  type ScenarioCluster,
} from '../../scenario/clusters.ts';
import type { Scenario } from '../../scenario/model.ts';

/** Commands of `rabbitmqctl` that need these plugins. */
const COMMANDS: readonly string[] = [
  'set_parameter',
  'clear_parameter',
  'shovel_status',
  'federation_status',
];

export function buildLinkSettings(
  scenario: Scenario,
  cluster: ScenarioCluster,
  node: string,
  isSettingUp: () => boolean,
): LinkSettings | null {
  const { topology, chaos, nodes, proxies } = scenario;
  const isAskedFor =
    topology.parameters.length > 0 ||
    topology.shovels !== undefined ||
    chaos.some(({ action }) => action.verb === 'rabbitmqctl' && COMMANDS.includes(action.words[0] ?? ''));
  if (!isAskedFor) return null;
  const keyOf = createClusterLookup(nodes, proxies);
  const clusters = new Map(listClusters(nodes).map((each) => [each.key, each]));
  const isNode = (host: string): boolean => nodes.some(({ name }) => name === host);
  return {
    clusterName: getClusterName(cluster, node),
    staticShovels: (topology.shovels ?? []).filter((shovel) => (shovel.cluster ?? '') === cluster.key),
    isSettingUp,
    findCluster: keyOf,
    getClusterName: (host) => {
      const upstream = clusters.get(keyOf(host))!;
      // A proxy stands for the first node of its cluster.
      return getClusterName(upstream, isNode(host) ? host : upstream.nodes[0]!.name);
    },
  };
}

/** Returns a function that gives the cluster of a node or proxy. Unknown hosts count to the first cluster. */
export function createClusterLookup(
  nodes: Scenario['nodes'],
  proxies: Scenario['proxies'],
): (host: string) => string {
  const keys = new Map(nodes.map(({ name }) => [name, findClusterKey(nodes, name)]));
  for (const { name, servers } of proxies) keys.set(name, keys.get(servers[0] ?? '') ?? '');
  return (host) => keys.get(host) ?? '';
}
