/** Zones that hold, or may hold, too much of a cluster or of a queue. */
import { countMostReplicas } from '../../../scenario/predictions/zone-placement.ts';
import { listClusters } from '../../../scenario/clusters.ts';
import { listZones } from '../../../scenario/zones.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { formatNounWithNames } from '../../../text/phrases.ts';
import type { Cluster, ClusterQueue } from '../cluster/cluster.ts';
import { findQuorumSize } from '../cluster/definitions.ts';
import { placeReplicas } from '../cluster/from-scenario.ts';
import { createRisk, type RuleCheck, SAFE_REPLICAS } from '../rule.ts';

/** Each cluster with its nodes by zone, the fullest zone first. One cluster for each site is a design of its own. */
function listZonedClusters(scenario: Scenario) {
  const all = listZones(scenario).filter(({ nodes }) => nodes.length > 0);
  return listClusters(scenario.nodes).flatMap(({ key, nodes }) => {
    const members = nodes.filter(({ clustered }) => clustered);
    const zones = all
      .map(({ name, nodes: own }) => ({
        name,
        nodes: own.filter((node) => members.some((each) => each.name === node)),
      }))
      .filter((zone) => zone.nodes.length > 0)
      .toSorted((a, b) => b.nodes.length - a.nodes.length);
    return zones.length > 1 || (zones.length === 1 && all.length === 1) ? { key, members, zones } : [];
  });
}

type ZonedCluster = ReturnType<typeof listZonedClusters>[number];

/** The checks of pods report the same about a StatefulSet. */
export const checkNodeZones: RuleCheck = ({ scenario, location }) =>
  (scenario === null ? [] : listZonedClusters(scenario)).flatMap(({ members, zones }) => {
    const { name, nodes } = zones[0]!;
    const arePods = members.every(({ zone }) => zone === undefined);
    if (arePods || members.length < SAFE_REPLICAS || 2 * nodes.length < members.length) return [];
    return createRisk({
      kind: 'zones',
      title: `${nodes.length} of ${members.length} nodes run in zone "${name}"`,
      message: 'If that zone fails, the cluster loses its majority.',
      nodes,
      location,
      fix: { summary: 'Spread the nodes over three zones, with fewer than half of them in any one.' },
    });
  });

type PlacedReplicas = Pick<ClusterQueue, 'name' | 'vhost' | 'type' | 'settings' | 'replicas' | 'location'> & {
  /** The setup names the nodes, so the broker has no choice. */
  readonly isPinned?: boolean;
};

/** A run shows only one of the possible placements, and misses the outage of a queue without traffic. */
export const checkPlacements: RuleCheck = (cluster) =>
  (cluster.scenario === null ? [] : listZonedClusters(cluster.scenario)).flatMap((zoned) => {
    const exposed = listPlacedQueues(cluster, zoned).flatMap(
      (queue) => findWorstPlacement(queue, zoned) ?? [],
    );
    const alike = groupBy(exposed, ({ queue, size, zone, count }) =>
      JSON.stringify([queue.vhost, queue.isPinned, size, zone, count]),
    );
    return [...alike.values()].map((same) => {
      const { queue, size, zone, count } = same[0]!;
      const queues = same.map((each) => each.queue.name);
      const share = `${count} of the ${size} replicas of ${formatNounWithNames('queue', queues)}`;
      const words = queue.isPinned
        ? {
            title: `Zone "${zone}" has ${share}`,
            message: 'The queue is unavailable while the zone is down.',
            fix: { summary: 'Spread the replicas over three zones.' },
          }
        : {
            title: `RabbitMQ may place ${share} in zone "${zone}"`,
            message: `It chooses ${size} of the ${zoned.members.length} nodes. With that placement, the queue is unavailable while the zone is down.`,
          };
      return createRisk({
        kind: 'replica_placement',
        ...words,
        vhost: queue.vhost,
        queues,
        location: queue.location,
      });
    });
  });

/** The queues of one cluster. `cluster.queues` has only those of the first. */
function listPlacedQueues(
  { scenario, queues, definitions, version }: Cluster,
  { key, members }: ZonedCluster,
): readonly PlacedReplicas[] {
  const identify = ({ vhost, name }: Pick<ClusterQueue, 'vhost' | 'name'>): string =>
    JSON.stringify([vhost, name]);
  const rows = new Map(
    scenario!.topology.queues
      .filter(({ cluster = '' }) => cluster === key)
      .map((row) => [identify(row), row]),
  );
  const placement = { nodes: members.map(({ name }) => name), version };
  const own: readonly PlacedReplicas[] =
    key === ''
      ? queues
      : definitions.queues
          .filter((queue) => rows.has(identify(queue)))
          .map((queue) => ({
            ...queue,
            replicas: placeReplicas(queue, undefined, placement, findQuorumSize(definitions)),
          }));
  return own.map((queue) => {
    const named = rows.get(identify(queue))?.members;
    const hasNamedMirrors = queue.type === 'classic' && queue.settings['ha-mode'] === 'nodes';
    return { ...queue, replicas: named ?? queue.replicas, isPinned: named !== undefined || hasNamedMirrors };
  });
}

/** Null if every placement survives every zone, or if every node has a replica. A mirrored queue needs no majority. */
function findWorstPlacement(queue: PlacedReplicas, { members, zones }: ZonedCluster) {
  const size = queue.replicas.length;
  if (zones.length < 2 || size < 2 || size >= members.length) return null;
  const placements = zones.map(({ name, nodes }) => ({
    queue,
    size,
    zone: name,
    count: queue.isPinned
      ? queue.replicas.filter((node) => nodes.includes(node)).length
      : countMostReplicas({ ...queue, size }, members, nodes),
  }));
  return placements.find(({ count }) => (queue.type === 'classic' ? count : 2 * count) >= size) ?? null;
}
