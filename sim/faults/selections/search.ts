/**
 * The faults of `find`, whose search also chooses the incidents of `alerts`. They do not depend on the cluster's
 * settings: only a run shows whether a fault causes a problem.
 */
import { findNextSeries } from '../../catalog/versions/upgrade-path.ts';
import { DEFAULT_VERSION } from '../../catalog/versions/versions.ts';
import { SECOND_US } from '../../time.ts';
import type { StatefulSet } from '../../kubernetes/stateful-set.ts';
import { list } from '../../text/phrases.ts';
import { verbs } from '../../scenario/chaos/verbs.ts';
import { listClusters } from '../../scenario/clusters.ts';
import type { NodePair, Scenario } from '../../scenario/model.ts';
import { isSubscriber } from '../../scenario/workload-roles.ts';
import {
  applyVerb,
  BLIP_US,
  computeDetectionUs,
  cutOffZone,
  cutOneWay,
  DOWNTIME_US,
  hangConsumers,
  isolateNode,
  killNode,
  losePermanently,
  powerOffCluster,
  powerOffNode,
  restartCluster,
  restartInTurn,
  stopNode,
  takeDown,
  upgradeInTurn,
  powerOffZone,
  restartHastily,
} from '../catalog.ts';
import type { Fault, FaultNames } from '../fault.ts';
import {
  deletePod,
  drainWorker,
  powerOffAllWorkers,
  powerOffWorker,
  REBOOT_US,
  replaceAllWorkers,
  replaceWorker,
  restartByRollout,
} from '../pod-catalog.ts';
import { findRacks, type Racks } from '../racks.ts';
import { listZones, type Zone } from '../../scenario/zones.ts';
import { findLacking } from '../../catalog/versions/old-releases/additions.ts';
import { findRelease } from '../../scenario/series.ts';

/** The pause of a rolling restart whose operator does not check the cluster. */
const HASTY_PAUSE_US = 5 * SECOND_US;

/** The most frequent kinds first. `racks` is null if the user named none. */
export function selectSearchFaults(scenario: Scenario, racks: Racks | null = null): readonly Fault[] {
  const { statefulSet, workloads } = scenario;
  const longUs = computeDetectionUs(scenario);
  const consumers = workloads.filter(isSubscriber).map(({ name }) => name);
  const zones = listZones(scenario);
  const zoneRacks = zones.some(({ nodes }) => nodes.length > 0) ? zones.map(({ nodes }) => nodes) : null;
  const hangs = consumers.length > 0 ? [hangConsumers(consumers, DOWNTIME_US)] : [];
  return listClusters(scenario.nodes)
    .flatMap(({ nodes }) => {
      const names = nodes.filter(({ clustered }) => clustered).map(({ name }) => name);
      if (statefulSet !== undefined) return [...listPodFaults(statefulSet, names, zones), ...hangs];
      return [
        ...names.flatMap((name) => assignNodes([name], listNodeFaults(name, names, longUs))),
        ...listPairs(names).flatMap((pair) => assignNodes(pair, listLinkFaults(pair, names, longUs))),
        ...assignNodes(names, listClusterFaults(names, scenario)),
        ...findRacks(scenario, names, racks ?? zoneRacks).flatMap((rack) =>
          assignNodes(rack, listRackFaults(rack)),
        ),
        ...hangs,
      ];
    })
    .concat(statefulSet === undefined ? listZoneFaults(zones, longUs) : [])
    .toSorted((a, b) => b.likelihood - a.likelihood);
}

function assignNodes(nodes: readonly string[], faults: readonly Fault[]): readonly Fault[] {
  return faults.map((each) => ({ ...each, nodes }));
}

function listNodeFaults(name: string, all: readonly string[], longUs: number): readonly Fault[] {
  return [
    stopNode(name),
    killNode(name),
    powerOffNode(name),
    { ...losePermanently([name, name], 2, name), lastsUs: longUs },
    ...Object.entries(verbs).flatMap(([verb, { onNode, silencesNodes }]) => {
      if (onNode === undefined) return [];
      return [BLIP_US, longUs].map((forUs) => ({
        ...applyVerb(silencesNodes ? 'freeze' : 'other', verb, onNode, name, forUs),
        isStalled: silencesNodes,
      }));
    }),
    ...(all.length < 2 ? [] : [BLIP_US, longUs].map((forUs) => isolateNode(name, all, forUs))),
  ];
}

function listLinkFaults([a, b]: NodePair, all: readonly string[], longUs: number): readonly Fault[] {
  return [
    ...Object.entries(verbs).flatMap(([verb, { onLink, silencesNodes }]) => {
      // With two nodes, a cut link is the same as a node that is partitioned.
      if (onLink === undefined || (silencesNodes && all.length < 3)) return [];
      return [BLIP_US, longUs].map((forUs) => ({
        ...applyVerb(silencesNodes ? 'partial_partition' : 'other', verb, onLink, [a, b], forUs),
        cuts: silencesNodes,
      }));
    }),
    cutOneWay(a, b, longUs),
    cutOneWay(b, a, longUs),
  ];
}

function listClusterFaults(names: readonly string[], scenario: Scenario): readonly Fault[] {
  if (names.length < 2) return [];
  const orders = listOrders(names);
  const next = findNextSeries(scenario.rabbitmq ?? DEFAULT_VERSION);
  const canDrain = findLacking(findRelease(scenario), 'rabbitmq-upgrade drain') === undefined;
  return [
    ...orders.map((order) => restartInTurn(order)),
    ...orders.map((order) => restartHastily(order, HASTY_PAUSE_US)),
    ...(canDrain ? orders : []).map((order) => upgradeInTurn(order, next)),
    restartCluster(names, 'last'),
    restartCluster(names, 'first'),
    powerOffCluster(names),
  ];
}

function listRackFaults(rack: readonly string[]): readonly Fault[] {
  const [id, words] = [`the rack of ${rack.join(' and ')}`, `the rack with ${list(rack)}`];
  const names: FaultNames = [`${id} loses its power and is`, `${words} loses power for`];
  return [takeDown('power_off', names, 2, { power_off: rack }, rack), losePermanently([id, words], 1, rack)];
}

/** Unlike a rack, a zone takes its proxies and clients with it. */
function listZoneFaults(zones: readonly Zone[], longUs: number): readonly Fault[] {
  if (zones.length < 2) return [];
  return zones.flatMap(({ name, nodes }) =>
    assignNodes(nodes, [powerOffZone(name, longUs), cutOffZone(name, longUs)]),
  );
}

/** `pods` are the names of the pods at the start. */
function listPodFaults(
  { name, machines }: StatefulSet,
  pods: readonly string[],
  zones: readonly Zone[],
): readonly Fault[] {
  const workers = machines.map((machine) => machine.name);
  return [
    restartByRollout(name),
    ...pods.flatMap((pod) => assignNodes([pod], [deletePod(pod, 60 * SECOND_US)])),
    ...workers.flatMap((worker) => [drainWorker(worker), powerOffWorker(worker), replaceWorker(worker)]),
    powerOffAllWorkers(workers),
    replaceAllWorkers(workers),
    ...(zones.length < 2 ? [] : zones).map((zone) => cutOffZone(zone.name, REBOOT_US)),
  ];
}

function listPairs(names: readonly string[]): readonly NodePair[] {
  return names.flatMap((a, index) => names.slice(index + 1).map((b) => [a, b] as const));
}

/**
 * Largest number of nodes for which all orders are tried. In larger clusters, each node is first once in ascending and
 * once in descending order.
 */
const PERMUTED_MAX = 3;

function listOrders(names: readonly string[]): readonly (readonly string[])[] {
  if (names.length <= PERMUTED_MAX) return permuteNames(names);
  return [names, names.toReversed()].flatMap((line) =>
    line.map((_, from) => [...line.slice(from), ...line.slice(0, from)]),
  );
}

function permuteNames(names: readonly string[]): readonly (readonly string[])[] {
  if (names.length < 2) return [names];
  return names.flatMap((first) =>
    permuteNames(names.filter((each) => each !== first)).map((rest) => [first, ...rest]),
  );
}
