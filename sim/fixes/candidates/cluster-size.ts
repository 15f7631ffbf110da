/** Builds the edits that add nodes to a cluster, and replicas to its quorum queues. */
import { findActionZone } from '../../scenario/chaos/action-nodes.ts';
import type { Scenario } from '../../scenario/model.ts';
import { type DataMap, toList, toMap } from '../../scenario/text/document.ts';
import { listZones } from '../../scenario/zones.ts';
import type { Change } from '../edits/change.ts';
import { changeArguments, listNamedQueues, type NamedQueue } from '../edits/declarations.ts';
import { isMap } from '../edits/draft.ts';
import { createEdit, type Edit, type Edits } from '../edits/edit.ts';
import { toWrittenForm } from '../edits/sites.ts';
import {
  addReplicas,
  countReplicas,
  GROUP_SIZE,
  isQuorum,
  REPLICAS_MAX,
  planGrowth,
} from './replica-count.ts';
import { rehearsesUpgrade } from './upgrade-edits.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import { extendFaults } from './extend-faults.ts';
import { type LineSource, makeAction, makeLineSource } from '../edits/edit-kinds.ts';

/** The smallest cluster that keeps a majority without one node, and the default size of a quorum queue. */
export const MAJORITY_NODES = 3;
const NEW_ZONE = 'tiebreaker';

/** True if a step takes away exactly half of the nodes, so that one more would leave a majority. */
export function splitsEvenly(scenario: Scenario): boolean {
  return countHitNodes(scenario).some((count) => 2 * count === scenario.nodes.length);
}

/** Counts, for each step of `chaos`, the nodes that it takes away, or the larger side of its partition. */
function countHitNodes(scenario: Scenario): readonly number[] {
  return scenario.chaos.map(({ action }) => {
    const zone = listZones(scenario).find(({ name }) => name === findActionZone(action));
    if (zone !== undefined) return zone.nodes.length;
    if (action.verb === 'partition') return Math.max(...action.groups.map(({ length }) => length));
    const { actsOn, takesFor } = getVerb(action);
    return actsOn === 'hosts' && takesFor && 'nodes' in action ? action.nodes.length : 0;
  });
}

/** Builds the edit that adds replicas to a queue. Null unless it is a quorum queue that can have more. */
export function growQueue(scenario: Scenario, queue: NamedQueue): Edit | null {
  const changes = isQuorum(queue) ? addReplicas(scenario, queue) : [];
  if (changes.length === 0) return null;
  return createEdit({
    target: changes[0]!.path,
    entryName: queue.name,
    action: makeAction('replicas', REPLICAS_MAX),
    changes,
    lines: [planGrowth(scenario, queue, REPLICAS_MAX)],
  });
}

/**
 * Grows the cluster to an odd number of at least `least` nodes. They join through peer discovery where that is
 * modelled, and by hand elsewhere. Quorum queues, and the queues of `conversions`, get more replicas.
 */
export function growCluster(
  scenario: Scenario,
  least = MAJORITY_NODES,
  conversions: Edits = [],
): Edit | null {
  const { nodes, statefulSet, workloads } = scenario;
  const isOneCluster = nodes.every(({ clustered, cluster }) => clustered && cluster === nodes[0]!.cluster);
  const size = Math.max(least, nodes.length + 1 - (nodes.length % 2));
  if (nodes.length === size || !isOneCluster || statefulSet !== undefined) return null;
  // A scenario that rehearses an upgrade gets no new nodes, because they would hide that the upgrade fails.
  if (rehearsesUpgrade(scenario)) return null;
  const names = nameNodes(
    nodes.map(({ name }) => name),
    size,
  );
  const added = names.slice(nodes.length);
  const discovery = [
    { path: 'config.cluster_formation.peer_discovery_backend', value: 'classic_config' },
    ...names.map((name, index) => ({
      path: `config.cluster_formation.classic_config.nodes.${index + 1}`,
      value: `rabbit@${name}`,
    })),
  ];
  const converted = new Set(conversions.flatMap(({ changes }) => changes.map(({ path }) => path)));
  const isConverted = (queue: NamedQueue): boolean =>
    changeArguments(scenario, queue, { 'x-queue-type': 'quorum' }).some(
      ({ path }) => converted.has(path) || converted.has(path.replace(/arguments\.x-queue-type$/, 'type')),
    );
  const queues = listNamedQueues(scenario);
  const enlarged = (size > MAJORITY_NODES ? queues : [])
    .filter((queue) => isQuorum(queue) || isConverted(queue))
    .filter((queue) => Number(queue.arguments[GROUP_SIZE] ?? 0) < REPLICAS_MAX);
  const enlarge = (queue: NamedQueue) => changeArguments(scenario, queue, { [GROUP_SIZE]: REPLICAS_MAX });
  const replicas = enlarged.flatMap(enlarge);
  const ofNewQueues = enlarged.filter((queue) => !isQuorum(queue)).flatMap(enlarge);
  const hasDiscovery = nodes[0]!.config.discovery !== undefined;
  const formation = hasDiscovery ? discovery : [];
  const direct = workloads.filter(({ via }) => via[0]?.kind === 'node');
  const addresses = direct.map(({ name, kind, via }) => ({
    path: `workloads.${name}.${kind}.via`,
    value: [...new Set([...via.map((target) => target.name), ...names])],
  }));
  const isSmall = size === MAJORITY_NODES;
  const hasOwnZones = new Set(nodes.flatMap(({ zone }) => zone || [])).size === nodes.length;
  const changes = [
    ...listNewNodes(scenario, added),
    ...listNewLinks(scenario, added),
    ...formation,
    ...replicas,
    ...addresses,
    ...extendFaults(scenario, added),
  ];
  return createEdit({
    target: 'nodes',
    action: isSmall
      ? makeAction('threeNodes', hasOwnZones)
      : makeAction('moreNodes', size, replicas.length > 0 ? REPLICAS_MAX : null, addresses.length > 0),
    changes,
    lines: [
      ...(hasDiscovery ? [] : added.map((name) => makeLineSource('join', name, names[0]!))),
      ...planClusterGrowth(scenario, names, queues, enlarged),
      makeLineSource('changes', [...formation, ...ofNewQueues, ...addresses], scenario.rabbitmq),
      ...direct.map(({ framework }) => makeLineSource('frameworkAddresses', framework?.name, names)),
    ],
    cost: 'high',
  });
}

/** Plans the commands that add replicas. Real queues need them, whereas a run declares its queues anew. */
function planClusterGrowth(
  scenario: Scenario,
  names: readonly string[],
  all: readonly NamedQueue[],
  enlarged: readonly NamedQueue[],
): readonly LineSource[] {
  const larger = { ...scenario, nodes: names.map((name) => ({ ...scenario.nodes[0]!, name })) };
  const count = (queue: NamedQueue): number =>
    enlarged.includes(queue) ? REPLICAS_MAX : countReplicas(larger, queue);
  const queues = all.filter(isQuorum);
  return queues.length > 0 && queues.every((queue) => count(queue) === names.length)
    ? names.map((name) => makeLineSource('growAllQueues', name))
    : queues
        .filter((queue) => count(queue) > countReplicas(scenario, queue))
        .map((queue) => planGrowth(larger, queue, count(queue)));
}

/** Gives a node in a new failure domain the same latency that the existing nodes have between them. */
function listNewLinks(scenario: Scenario, added: readonly string[]): readonly Change[] {
  const names = scenario.nodes.map(({ name }) => name);
  if (listZones(scenario).length >= MAJORITY_NODES) return [];
  const rows = toList(toWrittenForm(scenario)['links']).map(toMap);
  const isNodes = (side: DataMap[string]): boolean =>
    'zone' in toMap(side) || [side].flat().every((host) => names.some((name) => name === host));
  const acrossSites = rows.findLast(
    ({ between, latency }) =>
      latency !== undefined && toList(between).length > 1 && toList(between).every(isNodes),
  );
  if (acrossSites === undefined) return [];
  const { clients: _, ...properties } = acrossSites;
  return [{ path: 'links.+', value: { ...properties, between: [added, names] } }];
}

/** Adds the nodes to the list or the map of `nodes`, with a zone if the others have one. */
function listNewNodes(scenario: Scenario, added: readonly string[]): readonly Change[] {
  const { nodes } = scenario;
  if (!isMap(toWrittenForm(scenario)['nodes']))
    return [{ path: 'nodes', value: [...nodes.map(({ name }) => name), ...added] }];
  const zones = nodes.flatMap(({ zone }) => zone || []);
  return added.map((name): Change => {
    if (zones.length === 0) return { path: `nodes.${name}`, value: {} };
    zones.push(chooseZone(scenario, zones));
    return { path: `nodes.${name}`, value: { zone: zones.at(-1)! } };
  });
}

/** Picks the emptiest zone, or a new one if there are under three: one of two always has half of the nodes. */
function chooseZone(scenario: Scenario, ofNodes: readonly string[]): string {
  const zoneNames = new Set([...listZones(scenario).map(({ name }) => name), ...ofNodes]);
  if (zoneNames.size < MAJORITY_NODES) return zoneNames.has(NEW_ZONE) ? `${NEW_ZONE}-2` : NEW_ZONE;
  const count = (zone: string): number => ofNodes.filter((each) => each === zone).length;
  return [...zoneNames].toSorted((a, b) => count(a) - count(b))[0]!;
}

/** Continues the numbering. Beside names of sites, such as `east1` and `west1`, one new node is `tiebreaker`. */
function nameNodes(present: readonly string[], size: number): readonly string[] {
  const last = present.at(-1)!;
  const stems = new Set(present.map((name) => name.replace(/\d+$/, '')));
  const isNumbered = present.every((name) => /\d$/.test(name));
  if (isNumbered && stems.size > 1 && size === present.length + 1) return [...present, NEW_ZONE];
  const stem = isNumbered && stems.size === 1 ? [...stems][0]! : 'node';
  const names = new Set(present);
  for (let number = Number(/\d+$/.exec(last)?.[0] ?? present.length) + 1; names.size < size; number += 1)
    names.add(`${stem}${number}`);
  return [...names];
}
