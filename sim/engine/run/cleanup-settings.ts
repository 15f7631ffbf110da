/** The settings of a node's cleanup, and what its backend of peer discovery sees of the simulated world. */
import type { Behaviours } from '../../catalog/versions/behaviours.ts';
import {
  listDiscoveredNodes,
  listsPartOfCluster,
  NODE_CLEANUP,
} from '../../catalog/versions/peer-listing.ts';
import type { CleanupSettings } from '../../rabbitmq/node/node-cleanup.ts';
import type { ScenarioCluster } from '../../scenario/clusters.ts';
import type { NodeSpec } from '../../scenario/model.ts';
import { findRelease } from '../../scenario/series.ts';
import type { ClusterOptions } from './world.ts';

/** Longer than a cluster needs to form, so that no check comes before the scenario begins. */
const FORMATION_US = 3_000_000;

interface CleanupParts extends ClusterOptions {
  readonly cluster: ScenarioCluster;
  readonly formation: { readonly over: boolean };
}

/** Undefined if the node removes no members. */
export function buildCleanupSettings(
  { simulation, internet, scenario, cluster, formation }: CleanupParts,
  spec: NodeSpec,
  { cleanupNeedsWholeList }: Behaviours,
): CleanupSettings | undefined {
  const { cleanupBackend: backend, nodeCleanupIntervalUs: intervalUs = NODE_CLEANUP.intervalUs } =
    spec.config;
  if (backend === undefined || (cleanupNeedsWholeList && listsPartOfCluster(backend.name))) return undefined;
  const phases = simulation.random.stream(`node_cleanup/${spec.name}`);
  return {
    intervalUs,
    // The cluster of a scenario has run for a while, so its checks have a random phase.
    drawFirstDelayUs: () => (formation.over ? intervalUs : FORMATION_US + phases.uniformUs(0, intervalUs)),
    listDiscovered: () =>
      listDiscoveredNodes(backend, findRelease(scenario, spec), {
        firstNode: cluster.nodes[0]!.name,
        addressedPods: internet.listAddressedPods(),
      }),
    findObstacle: (peer) => internet.findObstacle(spec.name, peer),
  };
}
