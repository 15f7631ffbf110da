/** The cells of the grid: the faults that `survives` adds, each with the node that it hits. */
import { SECOND_US } from '../../time.ts';
import { placeFirstPods } from '../../kubernetes/scheduler.ts';
import { formatPodName, type StatefulSet } from '../../kubernetes/stateful-set.ts';
import { listClusters } from '../../scenario/clusters.ts';
import type { Scenario } from '../../scenario/model.ts';
import { type AddedFaultKind, addedFaultKinds, type SurvivalScope } from '../../scenario/results.ts';
import { isSubscriber } from '../../scenario/workload-roles.ts';
import {
  computeDetectionUs,
  crashConsumers,
  freezeNode,
  isolateNode,
  killNode,
  powerOffNode,
  restartInTurn,
  cutOffZone,
  powerOffZone,
  takeDownProxy,
} from '../catalog.ts';
import { chainFaults, type Fault } from '../fault.ts';
import { deletePodsInTurn, powerOffWorker, restartByRollout } from '../pod-catalog.ts';
import { listZones, type Zone } from '../../scenario/zones.ts';

/** What the history must show of at least one of the subjects. */
export interface RequiredEffect {
  readonly subjects: readonly string[];
  readonly how: 'killed' | 'powered_off' | 'frozen' | 'isolated' | 'stopped' | 'crashed';
  readonly forUs: number;
}

export interface GridPlace {
  readonly kind: AddedFaultKind;
  /** A node, a zone or a proxy. Null for a fault of all nodes, or of the consumers. */
  readonly node: string | null;
}

export interface AddedFault extends GridPlace {
  readonly fault: Fault;
  /** The nodes of the cluster that it hits. */
  readonly clusterSize: number;
  readonly requiredEffects: readonly RequiredEffect[];
  /** For the power failure of a worker node: the pods on it. */
  readonly pods?: readonly string[];
  readonly zone?: Zone;
}

/** The value of `run --fault`: `kill:mq1`, `rolling_restart`. */
export function formatFaultId({ kind, node }: GridPlace): string {
  return node === null ? kind : `${kind}:${node}`;
}

export function listSurvivalScopes({ expect }: Scenario): readonly SurvivalScope[] {
  return expect?.survival === undefined ? [] : (expect.survival.scopes ?? ['any_node']);
}

/** The nodes of the scenario are those that its setup ends with. */
export function selectSurvivalFaults(
  scenario: Scenario,
  scopes: readonly SurvivalScope[],
): readonly AddedFault[] {
  const selections = { any_node: selectNodeFaults, any_zone: selectZoneFaults, any_proxy: selectProxyFaults };
  return [...new Set(scopes)]
    .flatMap((scope) => selections[scope](scenario))
    .toSorted((a, b) => addedFaultKinds.indexOf(a.kind) - addedFaultKinds.indexOf(b.kind));
}

/** With the default heartbeat, a client needs up to 3 min to notice a silent host, and then tries dead addresses. */
const SILENT_FAILOVER_US = 300 * SECOND_US;

/** Long enough for both nodes and clients to fail over. */
function computeAbsenceUs(scenario: Scenario): number {
  return Math.max(SILENT_FAILOVER_US, 2 * computeDetectionUs(scenario));
}

function selectZoneFaults(scenario: Scenario): readonly AddedFault[] {
  const forUs = computeAbsenceUs(scenario);
  return listZones(scenario).flatMap((zone) => {
    const place = { node: zone.name, zone, clusterSize: scenario.nodes.length, requiredEffects: [] };
    return [
      { ...place, kind: 'zone_power_off', fault: powerOffZone(zone.name, forUs) },
      { ...place, kind: 'zone_cut_off', fault: cutOffZone(zone.name, forUs) },
    ];
  });
}

function selectProxyFaults(scenario: Scenario): readonly AddedFault[] {
  return scenario.proxies.flatMap(({ name }) => {
    const place = { node: name, clusterSize: scenario.nodes.length, requiredEffects: [] };
    return [
      { ...place, kind: 'proxy_kill', fault: takeDownProxy(name, 'kill', computeDetectionUs(scenario)) },
      {
        ...place,
        kind: 'proxy_power_off',
        fault: takeDownProxy(name, 'power_off', computeAbsenceUs(scenario)),
      },
    ];
  });
}

function selectNodeFaults(scenario: Scenario): readonly AddedFault[] {
  const forUs = computeDetectionUs(scenario);
  const clusters = listClusters(scenario.nodes).flatMap(({ nodes }) => {
    const running = nodes.filter((node) => node.running);
    const members = running.filter(({ clustered }) => clustered).map(({ name }) => name);
    return [members, ...running.flatMap(({ name, clustered }) => (clustered ? [] : [[name]]))];
  });
  const ofNodes = clusters.flatMap((members) =>
    members.flatMap((node) => listNodeFaults(node, members, forUs).map((each) => fitToPod(each, scenario))),
  );
  const whole = { node: null, clusterSize: Math.max(...clusters.map(({ length }) => length)) };
  const consumers = scenario.workloads.filter(isSubscriber).map(({ name }) => name);
  const crash: AddedFault = {
    ...whole,
    kind: 'consumer_crash',
    fault: crashConsumers(consumers),
    requiredEffects: [{ subjects: consumers, how: 'crashed', forUs: 0 }],
  };
  const restart: AddedFault = {
    ...whole,
    kind: 'rolling_restart',
    fault: restartAll(clusters.flat(), scenario),
    requiredEffects: clusters.flat().map((node) => ({ subjects: [node], how: 'stopped', forUs: 0 })),
  };
  return [...ofNodes, restart, ...(consumers.length > 0 ? [crash] : [])];
}

function listNodeFaults(node: string, members: readonly string[], forUs: number): readonly AddedFault[] {
  const create = (kind: AddedFaultKind, how: RequiredEffect['how'], fault: Fault): AddedFault => ({
    kind,
    node,
    clusterSize: members.length,
    fault,
    requiredEffects: [{ subjects: [node], how, forUs }],
  });
  return [
    create('kill', 'killed', killNode(node, forUs)),
    create('power_off', 'powered_off', powerOffNode(node, forUs)),
    create('freeze', 'frozen', freezeNode(node, forUs)),
    ...(members.length > 1 ? [create('isolate', 'isolated', isolateNode(node, members, forUs))] : []),
  ];
}

function listPods(set: StatefulSet): readonly string[] {
  return Array.from({ length: set.replicas }, (_, ordinal) => formatPodName(set, ordinal));
}

/** The kubelet restarts a container that dies or fails its liveness probe. Only a dead worker node keeps a pod away. */
function fitToPod(added: AddedFault, { statefulSet: set }: Scenario): AddedFault {
  const { kind, node, fault } = added;
  if (set === undefined || !listPods(set).includes(node!)) return added;
  const ofAnyLength = {
    ...added,
    requiredEffects: added.requiredEffects.map((each) => ({ ...each, forUs: 0 })),
  };
  if (kind === 'freeze' && set.template.livenessProbe !== null) return ofAnyLength;
  if (kind === 'kill')
    return {
      ...ofAnyLength,
      fault: { ...fault, words: `the container of ${node} is killed`, steps: fault.steps.slice(0, 1) },
    };
  if (kind !== 'power_off') return added;
  const [pods, workers] = [listPods(set), placeFirstPods(set)];
  const worker = workers[pods.indexOf(node!)]!;
  return {
    ...added,
    fault: powerOffWorker(worker.name, fault.lastsUs),
    pods: pods.filter((_, ordinal) => workers[ordinal] === worker),
  };
}

/** Pods restart with their hooks and probes. The nodes of other clusters follow them. */
function restartAll(nodes: readonly string[], { statefulSet: set }: Scenario): Fault {
  if (set === undefined) return restartInTurn(nodes);
  const pods = listPods(set);
  const podUs = estimatePodRestartUs(set);
  const rollout =
    set.updateStrategy.type === 'OnDelete'
      ? deletePodsInTurn(pods.toReversed(), podUs)
      : restartByRollout(set.name, pods.length * podUs);
  const others = nodes.filter((node) => !pods.includes(node));
  if (others.length === 0) return rollout;
  const rest = restartInTurn(others);
  return chainFaults(rollout, rollout.lastsUs, rest, `${rollout.words}, and then ${rest.words}`);
}

/** Enough for the usual hooks, a shutdown and a boot. */
const POD_RESTART_SECONDS = 30;

/** Traffic has to last until the last pod has restarted. */
function estimatePodRestartUs({ template, minReadySeconds }: StatefulSet): number {
  const probeSeconds = [template.startupProbe, template.readinessProbe]
    .filter((probe) => probe !== null)
    .reduce(
      (sum, probe) => sum + probe.initialDelaySeconds + probe.periodSeconds * probe.successThreshold,
      0,
    );
  return (POD_RESTART_SECONDS + template.initSeconds + probeSeconds + minReadySeconds) * SECOND_US;
}
