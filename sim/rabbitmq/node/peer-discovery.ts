/**
 * Peer discovery (`rabbit_peer_discovery`): a node with an empty disk asks the nodes in its configuration for their
 * cluster. It joins the largest cluster, or begins one of its own (K-20).
 */
import type { PeerDiscovery } from '../../catalog/versions/defaults.ts';
import type { Vm } from '../../world/erlang/vm.ts';
import { inTurn } from '../../kernel/callbacks.ts';
import { rulesByName } from '../../catalog/rules/registry.ts';
import type { TaskProcess } from '../../world/erlang/task-process.ts';
import { wait, type Task } from '../../kernel/task.ts';

const { K_20 } = rulesByName;

export interface DiscoveryGroup {
  readonly cluster: number;
  readonly members: readonly string[];
}

/** A cluster, and the member through which a node can join it. */
export interface DiscoveredCluster {
  readonly node: string;
  readonly group: DiscoveryGroup;
}

/** Finds the cluster of the node on a VM. Null: the node has not begun one. For remote calls. */
export type GroupOf = (vm: Vm) => DiscoveryGroup | null;

interface DiscoveryPeer {
  readonly node: string;
  readonly startedUs: number;
  /** Null: the node has not begun a cluster yet. */
  readonly group: DiscoveryGroup | null;
}

/** The pause after a node that does not answer, before the next node is asked. */
const AFTER_FAILURE_US = 1_000_000;

/** Returns the cluster to join. Null: this node begins a cluster of its own. */
export function* discover(
  steps: TaskProcess,
  { nodes, retries, intervalUs, listed }: PeerDiscovery,
  groupOf: GroupOf,
): Task<DiscoveredCluster | null> {
  const { vm } = steps;
  vm.markRule(K_20);
  for (let retriesLeft = retries; ; retriesLeft -= 1) {
    const peers = yield* wait<readonly DiscoveryPeer[]>((asked) => askInTurn(steps, nodes, groupOf, asked));
    const isThere = peers.some(({ node }) => node === vm.node);
    const [first] = peers.toSorted(compareByPrecedence);
    if (first !== undefined && isThere && (nodes.length <= 1 || peers.length >= 2)) {
      const { node, group } = first;
      if (node === vm.node) return null;
      const isRefused = listed === 'refused' && group?.members.includes(vm.node) === true;
      if (group !== null && !isRefused) return { node, group };
    }
    if (retriesLeft === 0) return null;
    yield* steps.pause(intervalUs);
  }
}

/** Sorts the largest cluster first, then the node that started earliest, then by name. */
function compareByPrecedence(a: DiscoveryPeer, b: DiscoveryPeer): number {
  const size = ({ group }: DiscoveryPeer): number => group?.members.length ?? 1;
  return size(b) - size(a) || a.startedUs - b.startedUs || (a.node < b.node ? -1 : 1);
}

/** Asks the nodes one after the other. `done` gets those that answer, this node included. */
function askInTurn(
  steps: TaskProcess,
  nodes: readonly string[],
  groupOf: GroupOf,
  done: (peers: readonly DiscoveryPeer[]) => void,
): void {
  const peerOn = (vm: Vm): DiscoveryPeer => ({ node: vm.node, startedUs: vm.startedUs, group: groupOf(vm) });
  const peers: DiscoveryPeer[] = [];
  const ask = (node: string, next: () => void): void => {
    const answered = (peer: DiscoveryPeer): void => {
      peers.push(peer);
      next();
    };
    if (node === steps.vm.node) return answered(peerOn(steps.vm));
    steps.callNode(node, peerOn, (peer) => {
      if (peer === undefined) steps.sleep(AFTER_FAILURE_US, next);
      else answered(peer);
    });
  };
  inTurn(nodes, ask, () => done(peers));
}
