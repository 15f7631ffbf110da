/** Reads the state that an operator finds at the end of a run: nodes, partitions, leaders and lasting faults. */
import { hasReachedLimit } from '../../analysis/result/check-verdict.ts';
import type { ClusterInventory } from '../../world/records/inventory.ts';
import { listWaitCauses, lastsToEnd, type MeasuredWaitCause } from '../../analysis/result/wait-cause.ts';
import type { NodeState, AnalysedResult, WaitCauseKind } from '../../analysis/result/result.ts';
import { EVERY_LINK, isLink } from '../../scenario/chaos/verb.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import { findClusterKey } from '../../scenario/clusters.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { ClientCopies } from './client-copies.ts';

export interface EndState {
  /** With the moves so far. */
  readonly scenario: Scenario;
  readonly result: AnalysedResult;
  readonly inventory: ClusterInventory;
  readonly replicaGaps: readonly ReplicaGap[];
  readonly clients: ClientCopies;
  /** The user's clients that do not work. */
  readonly waitingClients: readonly string[];
}

export type InventoryQueue = ClusterInventory['queues'][number];
export type KeyedQueue = Pick<InventoryQueue, 'key' | 'vhost' | 'name'>;

export interface ReplicaGap {
  readonly queue: InventoryQueue;
  readonly replicas: number;
  readonly wanted: number;
  /** The nodes on which a member is missing, or a mirror is not synchronised. */
  readonly nodes: readonly string[];
}

export function needsRecovery(result: AnalysedResult): boolean {
  const { ends, not_recovered: unrecovered, outage } = result.scorecard;
  return !hasReachedLimit(result) && (ends.length > 0 || unrecovered > 0 || outage.end === 'never');
}

/** True if messages lost their route. That makes no client wait, so only a probe shows whether it is still missing. */
export function hasLostRoute({ verdict, work }: AnalysedResult): boolean {
  return verdict !== 'unknown' && work.groups.some((group) => group.had_route);
}

export function listNodes({ result: { nodes } }: EndState, ...states: NodeState[]): readonly string[] {
  return Object.keys(nodes).filter((name) => states.includes(nodes[name]!.state));
}

/** The other nodes that the scenario puts in the same cluster. */
export function listPeers({ scenario: { nodes } }: EndState, node: string): readonly string[] {
  return nodes
    .map(({ name }) => name)
    .filter((peer) => peer !== node && findClusterKey(nodes, peer) === findClusterKey(nodes, node));
}

export function listRunningPeers(state: EndState, node: string): readonly string[] {
  return listPeers(state, node).filter((peer) => state.result.nodes[peer]?.state === 'running');
}

/** The running nodes that do not count every running peer as a member. */
export function listNodesApart(state: EndState): readonly string[] {
  return listNodes(state, 'running').filter((node) =>
    listRunningPeers(state, node).some((peer) => !state.result.members[node]?.includes(peer)),
  );
}

export function listLastingWaitCauses(
  { result }: EndState,
  ...kinds: WaitCauseKind[]
): readonly MeasuredWaitCause[] {
  return listWaitCauses(result).filter(
    (waitCause) => lastsToEnd(waitCause) && kinds.includes(waitCause.kind),
  );
}

/** Lists, for each side of a partition, the nodes outside it. The entry for the largest side comes first. */
export function listOtherSides(state: EndState): readonly (readonly string[])[] {
  const { nodes, members, running } = state.result;
  const misses = (node: string, peer: string): boolean =>
    nodes[node]!.partitions.includes(peer) ||
    (members[node]?.includes(peer) === true && !running[node]!.includes(peer));
  const others = listNodes(state, 'running').map((node) => {
    const peers = listRunningPeers(state, node);
    const side = [node];
    for (const peer of peers)
      if (!side.some((each) => misses(each, peer) || misses(peer, each))) side.push(peer);
    return peers.filter((peer) => !side.includes(peer));
  });
  return [...new Map(others.map((side) => [side.join(), side])).values()]
    .filter(({ length }) => length > 0)
    .toSorted((a, b) => a.length - b.length);
}

/** The running nodes that a peer has removed from the cluster without their knowing. */
export function listForgottenNodes({ members }: AnalysedResult): readonly string[] {
  return Object.keys(members).filter((node) =>
    members[node]!.some((peer) => members[peer]?.includes(node) === false && members[peer].length > 1),
  );
}

export function hasClassicQueues({ inventory }: EndState): boolean {
  return inventory.queues.some(({ seen }) => seen.type === 'classic');
}

export function listKeys(queues: readonly KeyedQueue[]): readonly string[] {
  return queues.map(({ key }) => key);
}

/** The running nodes that take themselves for the leader of a queue. A split-brain has several. */
export function listLeaders(state: EndState, key: string): readonly string[] {
  const { queues, views } = state.result;
  const queue = queues[key];
  const usual = queue?.type === 'classic' ? queue.master : queue?.leader;
  return listNodes(state, 'running').filter((node) => (views[node]?.[key]?.master ?? usual) === node);
}

/** The hosts, applications and links that steps have left broken, in the order in which they broke. */
export function listBrokenParts({ chaos }: Scenario): readonly string[] {
  const broken = new Set<string>();
  for (const { action, forUs } of chaos) {
    const verb = getVerb(action);
    // `mayBreak` counts too, because "rabbitmqctl stop" can fail, and so is never listed in `breaks`.
    const parts = (action.verb === 'rabbitmqctl' ? verb.mayBreak?.(action) : undefined) ?? [];
    if (forUs === null) for (const part of [...verb.breaks(action), ...parts]) broken.add(part);
    const repaired = verb.repairs?.(action) ?? [];
    const ended = repaired === EVERY_LINK ? [...broken].filter(isLink) : repaired;
    for (const part of ended) broken.delete(part);
  }
  return [...broken];
}
