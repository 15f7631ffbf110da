/** Offers the recovery moves that overrule a node's peers, or erase a node. None can be undone. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { chooseMetadataStore } from '../../../scenario/predictions/metadata-store.ts';
import {
  type EndState,
  listForgottenNodes,
  listNodes,
  listNodesApart,
  listPeers,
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
import { formatPrintedLine, nameNode } from '../shell.ts';
import { killVm, startApp, startHost, stopApp } from './nodes.ts';
import { copyDataDirectories, DATA_AND_BACKUP, exportDefinitions } from './precautions.ts';

/** True if all of `kept` were erased later than `node`, which may then have the only copy of real data. */
function hasOlderData(
  { inventory: { dataGenerations } }: EndState,
  node: string,
  kept: readonly string[],
): boolean {
  return kept.every((peer) => dataGenerations[peer]! > dataGenerations[node]!);
}

/** Offers force_boot for each Mnesia node that is down. Not for pods, where nobody could type it. */
export function forceBoot(state: EndState): readonly RecoveryOffer[] {
  const { scenario, result } = state;
  if (chooseMetadataStore(scenario) !== 'mnesia' || scenario.statefulSet !== undefined) return [];
  return listNodes(state, 'down').flatMap((node) => {
    const peers = listPeers(state, node);
    if (peers.some((peer) => result.members[peer]?.includes(node) || hasOlderData(state, peer, [node])))
      return [];
    const overruled = listNodes(state, 'down', 'stopped').filter(
      (peer) => peers.includes(peer) && !hasOlderData(state, node, [peer]),
    );
    return offerMove({
      kind: 'force_boot',
      subjects: { node },
      precautions: copyDataDirectories(state, overruled),
      acts: [buildCommandAct(node, ['rabbitmqctl', 'force_boot']), startHost(state, node)],
      doneWhen: { kind: 'running', nodes: [node] },
      isIrreversible: true,
    });
  });
}

/** Khepri's way to boot without a majority. Only for the last node with data, as a peer's would override it (K-19). */
export function forceStandalone(state: EndState): readonly RecoveryOffer[] {
  const { scenario } = state;
  if (chooseMetadataStore(scenario) === 'mnesia' || scenario.statefulSet !== undefined) return [];
  const { erasedNodes: erased } = state.inventory;
  const [node, ...others] = scenario.nodes.map(({ name }) => name).filter((name) => !erased.includes(name));
  if (node === undefined || others.length > 0 || erased.length === 0) return [];
  const { members } = state.result;
  if (members[node]?.length === 1 || erased.some((peer) => members[peer]?.includes(node))) return [];
  const start: RecoveryMove = {
    kind: 'start',
    subjects: { what: 'metadata_store', node },
    precautions: copyDataDirectories(state, [node]),
    acts: [...(listNodes(state, 'stopped').includes(node) ? [killVm(node)] : []), startHost(state, node)],
    doneWhen: { kind: 'store_started', node },
  };
  const force: RecoveryMove = {
    kind: 'force_standalone',
    subjects: { node },
    precautions: exportDefinitions(state, [node]),
    acts: [buildCommandAct(node, ['rabbitmqctl', 'force_standalone_khepri_boot'])],
    doneWhen: { kind: 'running', nodes: [node] },
    isIrreversible: true,
  };
  const joins = eraseAndJoin(state, erased, node, []);
  const isOff = listNodes(state, 'stopped', 'down').includes(node);
  return [{ moves: [...(isOff ? [start] : []), force, ...joins], endangers: erased }];
}

/** Forgets the `stale` nodes before any joins, because a node does not start while a member denies it. */
function eraseAndJoin(
  state: EndState,
  nodes: readonly string[],
  peer: string,
  stale: readonly string[],
): readonly RecoveryMove[] {
  const forget: RecoveryMove = {
    kind: 'forget_cluster_node',
    subjects: { nodes: stale },
    acts: stale.map((node) =>
      buildCommandAct(peer, ['rabbitmqctl', 'forget_cluster_node', nameNode(state, node)]),
    ),
    doneWhen: { kind: 'forgotten', node: peer, peers: stale },
    isIrreversible: true,
  };
  const [first, ...rest] = [...(stale.length > 0 ? [forget] : []), ...joinEmpty(state, nodes, peer)];
  const precautions = [
    ...exportDefinitions(state, stale.length > 0 ? [...nodes, peer] : nodes),
    ...copyDataDirectories(
      state,
      nodes.filter((node) => !listNodes(state, 'down').includes(node)),
    ),
  ];
  return [{ ...first!, precautions }, ...rest];
}

/**
 * `join_cluster` resets the node too. With Khepri, a second reset deletes files that the store needs, and the node is
 * alone again after a later restart (rabbitmq-server#14768).
 */
function resetBeforeJoin({ scenario, result }: EndState, node: string): readonly OperatorAct[] {
  if (listForgottenNodes(result).includes(node))
    return [buildCommandAct(node, ['rabbitmqctl', 'force_reset'])];
  return chooseMetadataStore(scenario) === 'mnesia' ? [buildCommandAct(node, ['rabbitmqctl', 'reset'])] : [];
}

function joinEmpty(state: EndState, nodes: readonly string[], peer: string): readonly RecoveryMove[] {
  const down = listNodes(state, 'down').filter((node) => nodes.includes(node));
  // The joining node first queries its peer, which tests the peer's name, the network and the cookie.
  const checkPeer = (node: string): OperatorAct =>
    addStep(
      { rabbitmqctl: 'list_vhosts', on: peer },
      { node, text: formatPrintedLine('rabbitmqctl', '-n', nameNode(state, peer), 'list_vhosts') },
    );
  const empty = (node: string): RecoveryMove => ({
    kind: 'empty_data_directory',
    subjects: { node },
    acts: chainActs(
      node,
      checkPeer(node),
      addStep({ wipe_disk: [node] }, { node, text: `mv ${DATA_AND_BACKUP}` }),
      startHost(state, node),
    ),
    doneWhen: { kind: 'running', nodes: [node] },
  });
  const join: RecoveryMove = {
    kind: 'join_cluster',
    subjects: { nodes, peer },
    acts: nodes.flatMap((node) =>
      chainActs(
        node,
        checkPeer(node),
        ...(down.includes(node) ? [stopApp(node)] : []),
        ...resetBeforeJoin(state, node),
        buildCommandAct(node, ['rabbitmqctl', 'join_cluster', nameNode(state, peer)]),
        startApp(node),
      ),
    ),
    doneWhen: { kind: 'joined', node: nodes[0]!, peers: [peer, ...nodes.slice(1)] },
    isIrreversible: true,
  };
  return [...down.map(empty), join];
}

/**
 * Offers to rejoin a node that has left its cluster, or that fails to boot. It joins the nodes with the oldest data.
 */
export function rejoinNode(state: EndState): readonly RecoveryOffer[] {
  const { scenario, result } = state;
  const { members } = result;
  const listSide = (node: string): readonly string[] =>
    (members[node] ?? []).filter((peer) => members[peer]?.includes(node));
  const failed = scenario.statefulSet === undefined ? listNodes(state, 'down', 'stopped') : [];
  const joins = [...listForgottenNodes(result), ...listNodesApart(state), ...failed].flatMap((node) => {
    const [peer] = listRunningPeers(state, node)
      .filter((each) => !listSide(node).includes(each))
      .filter(
        (each) =>
          ![node, ...listPeers(state, node)].some((other) => hasOlderData(state, other, listSide(each))),
      )
      .toSorted((a, b) => listSide(b).length - listSide(a).length);
    if (peer === undefined) return [];
    const isOutnumbered =
      listSide(node).length <= listSide(peer).length || hasOlderData(state, peer, listSide(node));
    return isOutnumbered ? { node, peer } : [];
  });
  return [...groupBy(joins, ({ peer }) => peer)].flatMap(([peer, own]) => {
    const all = [...new Set(own.map(({ node }) => node))];
    return [all, ...all.map((node) => [node])].map((nodes) => ({
      moves: eraseAndJoin(
        state,
        nodes,
        peer,
        nodes.filter((node) => members[peer]!.includes(node)),
      ),
      endangers: nodes,
    }));
  });
}
