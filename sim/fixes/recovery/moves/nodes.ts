/** Offers the recovery moves that start and restart nodes. */
import { listTaskMachines } from '../../../kubernetes/kubectl-task.ts';
import { toApplicationKey, toHostKeys } from '../../../scenario/chaos/verb.ts';
import { chooseMetadataStore } from '../../../scenario/predictions/metadata-store.ts';
import type { DoneWhen } from '../../../scenario/rehearsal.ts';
import {
  type EndState,
  listBrokenParts,
  listLastingWaitCauses,
  listLeaders,
  listNodes,
  listOtherSides,
  listRunningPeers,
} from '../end-state.ts';
import {
  addStep,
  chainActs,
  offerMove,
  type OperatorAct,
  type RecoveryMove,
  type RecoveryOffer,
  buildCommandAct,
} from '../move.ts';
import { formatPrintedLine } from '../shell.ts';
import { expectSteadyCluster } from './faults.ts';
import { copyDataDirectories, exportDefinitions } from './precautions.ts';

// A scenario has no namespace, and the current one may have another pod of the same name.
const IN_NAMESPACE = '-n "${NAMESPACE:?}"';

export const stopApp = (node: string): OperatorAct => buildCommandAct(node, ['rabbitmqctl', 'stop_app']);
export const startApp = (node: string): OperatorAct => buildCommandAct(node, ['rabbitmqctl', 'start_app']);
export const killVm = (node: string): OperatorAct =>
  addStep({ kill: [node] }, { node, text: 'systemctl kill --signal=KILL rabbitmq-server' });
const restartApp = (node: string) => chainActs(node, stopApp(node), startApp(node));

/** Starts a host. Pods and proxies get no printed command, because they have no rabbitmq-server service. */
export function startHost({ scenario, result }: EndState, node: string): OperatorAct {
  const hasService = scenario.statefulSet === undefined && node in result.nodes;
  const commands = hasService ? [{ node, text: 'systemctl start --no-block rabbitmq-server' }] : [];
  return { ...addStep({ start: [node] }, ...commands), isInBackground: true };
}

/** Lists the hosts to start, the one that stopped last first. Nodes that their peers have forgotten are left out. */
function listMissingHosts(state: EndState): readonly string[] {
  const { scenario, result } = state;
  const broken = listBrokenParts(scenario);
  const findPlace = (host: string): number =>
    broken.findLastIndex((part) => [...toHostKeys([host]), toApplicationKey(host)].includes(part));
  const nodes = listNodes(state, 'down', 'stopped').filter((node) => {
    const peers = listRunningPeers(state, node);
    return peers.length === 0 || peers.some((peer) => result.members[peer]?.includes(node));
  });
  const proxies = scenario.proxies.map(({ name }) => name).filter((name) => findPlace(name) >= 0);
  return [...nodes, ...proxies].toSorted((a, b) => findPlace(b) - findPlace(a));
}

/** Backs up nodes that diverged in a partition, because a boot replaces their Mnesia tables with their peers'. */
function copyDivergedData(state: EndState, nodes: readonly string[]): readonly RecoveryMove[] {
  const { scenario, inventory } = state;
  if (chooseMetadataStore(scenario) !== 'mnesia') return [];
  // A pod is only copied if its application is stopped, because no command can run in a pod that is down.
  const reachable = scenario.statefulSet === undefined ? nodes : listNodes(state, 'stopped');
  return copyDataDirectories(
    state,
    inventory.divergedNodes.filter((node) => nodes.includes(node) && reachable.includes(node)),
  );
}

function startInOrder(state: EndState, hosts: readonly string[]): RecoveryMove {
  const acts = hosts.map((host) =>
    state.result.nodes[host]?.state === 'stopped' ? startApp(host) : startHost(state, host),
  );
  const nodes = hosts.filter((host) => host in state.result.nodes);
  return {
    kind: 'start',
    subjects: { what: 'hosts', hosts },
    precautions: copyDivergedData(state, nodes),
    acts: acts.map((act) => ({ ...act, isInBackground: true })),
    doneWhen: nodes.length > 0 ? { kind: 'running', nodes } : { kind: 'external', awaits: 'listener' },
  };
}

/** Offers to start the intact hosts first, because an erased node may not boot until it has joined again. */
export function startHosts(state: EndState): readonly RecoveryOffer[] {
  const hosts = listMissingHosts(state);
  const intact = hosts.filter((host) => !state.inventory.erasedNodes.includes(host));
  return [intact, hosts, hosts.toReversed()].flatMap((order) => offerMove(startInOrder(state, order)));
}

/** Starts a zone that lost power as a whole, because it has clients as well as nodes. */
export function powerZones(state: EndState): readonly RecoveryOffer[] {
  const { scenario } = state;
  const broken = listBrokenParts(scenario);
  return scenario.chaos.flatMap(({ action }) => {
    const zone = action.verb === 'power_off' ? action.zone : undefined;
    if (zone === undefined || !toHostKeys(zone.hosts).every((host) => broken.includes(host))) return [];
    return offerMove({
      kind: 'start',
      subjects: { what: 'zone', zone: zone.name },
      acts: [addStep({ start: { zone: zone.name } })],
      doneWhen: expectSteadyCluster(state),
    });
  });
}

function expectRejoin(state: EndState, node: string): DoneWhen {
  return {
    kind: 'joined',
    node,
    peers: listRunningPeers(state, node).filter((peer) => state.result.members[node]?.includes(peer)),
  };
}

function restartTogether(state: EndState, nodes: readonly string[]): RecoveryOffer {
  // With Khepri, the starts do not wait for each other, because a boot waits for a majority.
  const isInBackground = chooseMetadataStore(state.scenario) === 'khepri';
  const move: RecoveryMove = {
    kind: 'restart',
    subjects: { nodes, isInBackground },
    precautions: exportDefinitions(state, nodes),
    acts:
      nodes.length === 1
        ? nodes.flatMap(restartApp)
        : [
            ...nodes.map(stopApp),
            ...nodes.toReversed().map((node) => ({ ...startApp(node), isInBackground })),
          ],
    doneWhen: expectRejoin(state, nodes[0]!),
  };
  return { moves: [move], endangers: nodes };
}

export function restartSide(state: EndState): readonly RecoveryOffer[] {
  return listOtherSides(state).map((side) => restartTogether(state, side));
}

/** Ends an autoheal that keeps restarting nodes. The largest side stops last, so its state is kept. */
export function restartCluster(state: EndState): readonly RecoveryOffer[] {
  const [side] = listOtherSides(state);
  if (side === undefined) return [];
  return [restartTogether(state, [...new Set([...side, ...listRunningPeers(state, side[0]!)])])];
}

export function restartSideInTurn(state: EndState): readonly RecoveryOffer[] {
  return listOtherSides(state)
    .filter(({ length }) => length > 1)
    .flatMap((nodes) =>
      offerMove(
        {
          kind: 'restart_in_turn',
          subjects: { nodes },
          precautions: exportDefinitions(state, nodes),
          acts: nodes.flatMap(restartApp),
          doneWhen: expectRejoin(state, nodes[0]!),
        },
        { endangers: nodes },
      ),
    );
}

/** For a stalled queue, offers to restart its leader, a node that cannot reach it, a replica, or else all nodes. */
export function restartQueueNodes(state: EndState): readonly RecoveryOffer[] {
  const running = listNodes(state, 'running');
  const hasLostNode = state.result.timeline.some(({ event }) => event === 'nodedown');
  const listReplicas = (key: string): readonly string[] => {
    const queue = state.result.queues[key];
    return queue === undefined || queue.type === 'classic' ? [] : queue.members;
  };
  const suspects = listLastingWaitCauses(state, 'queue_down', 'not_consumed', 'not_published')
    .filter(({ kind }) => hasLostNode || kind === 'queue_down')
    .flatMap(({ kind, nodes, queues }) => [
      ...queues.flatMap((key) => listLeaders(state, key)),
      ...nodes,
      ...(kind === 'queue_down' ? queues.flatMap(listReplicas) : []),
    ])
    .filter((node) => running.includes(node));
  const clusters = suspects.slice(0, 1).map((node) => [...listRunningPeers(state, node), node]);
  return [...suspects.map((node) => [node]), ...clusters].map((nodes) => restartTogether(state, nodes));
}

/** Kills and starts the nodes that hang, because they would not answer `stop_app`. */
export function killHungNodes(state: EndState): readonly RecoveryOffer[] {
  const hung = listNodes(state, 'booting', 'paused', 'frozen', 'stopped');
  const hasPods = state.scenario.statefulSet !== undefined;
  // A pod with an emptyDir is never deleted: it would lose its data, which cannot be copied while it hangs.
  if (hasPods && state.scenario.statefulSet.volumes === 'emptyDir') return [];
  const kill = (node: string): OperatorAct =>
    hasPods
      ? addStep(
          { kubectl: `delete pod ${node}` },
          { node, text: `kubectl delete pod ${node} ${IN_NAMESPACE}` },
        )
      : killVm(node);
  return offerMove({
    kind: 'kill_and_start',
    subjects: { nodes: hung },
    acts: [...hung.map(kill), ...(hasPods ? [] : hung.map((node) => startHost(state, node)))],
    doneWhen: { kind: 'running', nodes: hung },
  });
}

/**
 * With OrderedReady, no later pod is created while the first one waits for its peers. Kubernetes refuses to change that
 * policy, so the StatefulSet is deleted without its pods and volumes, and is created again.
 */
export function recreateStatefulSet(state: EndState): readonly RecoveryOffer[] {
  const { statefulSet: set, nodes } = state.scenario;
  const [node] = listNodes(state, 'booting');
  if (set?.podManagementPolicy !== 'OrderedReady' || node === undefined) return [];
  const orphan = { node, text: `kubectl delete statefulset ${set.name} --cascade=orphan ${IN_NAMESPACE}` };
  return offerMove({
    kind: 'recreate_stateful_set',
    subjects: { name: set.name, isOfOperator: set.builtBy?.kind === 'operator' },
    acts: [addStep({ apply: { podManagementPolicy: 'Parallel' } }, orphan)],
    doneWhen: { kind: 'running', nodes: nodes.map(({ name }) => name) },
  });
}

/** Offers to uncordon the worker nodes that steps have left unschedulable, if a pod is missing. */
export function uncordonWorkers(state: EndState): readonly RecoveryOffer[] {
  const cordoned = new Set<string>();
  for (const { action } of state.scenario.chaos) {
    if (action.verb !== 'kubectl' || !('machine' in action.task)) continue;
    const { kind } = action.task;
    for (const machine of listTaskMachines(action.task))
      if (kind === 'drain' || kind === 'cordon') cordoned.add(machine);
      else if (kind === 'uncordon' || kind === 'delete_machine') cordoned.delete(machine);
  }
  const nodes = listNodes(state, 'down');
  if (nodes.length === 0) return [];
  return offerMove({
    kind: 'uncordon',
    subjects: { workers: [...cordoned], nodes },
    acts: [...cordoned].map((machine) =>
      addStep(
        { kubectl: `uncordon ${machine}` },
        { node: nodes[0]!, text: formatPrintedLine('kubectl', 'uncordon', machine) },
      ),
    ),
    doneWhen: { kind: 'running', nodes },
  });
}
