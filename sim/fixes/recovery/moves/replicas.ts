/** Offers the recovery moves that give queues and streams their replicas back. */
import { FORCED_SHRINK_SINCE } from '../../../catalog/versions/old-releases/cli-syntax.ts';
import { compareVersions, getVersion } from '../../../catalog/versions/versions.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { selectVhost } from '../../../scenario/settings/shell-commands.ts';
import { getWorkloadQueues } from '../../../scenario/workload-clients.ts';
import {
  type EndState,
  type InventoryQueue,
  type KeyedQueue,
  listKeys,
  listLastingWaitCauses,
  listNodes,
} from '../end-state.ts';
import {
  printOnly,
  type RecoveryMove,
  type RecoveryOffer,
  SUCCEEDED,
  buildCommandAct,
  buildQueueCommands,
} from '../move.ts';
import { nameNode } from '../shell.ts';
import { expectSteadyCluster } from './faults.ts';

const TOOLS = {
  quorum: { tool: 'rabbitmq-queues', add: 'add_member', remove: 'delete_member' },
  stream: { tool: 'rabbitmq-streams', add: 'add_replica', remove: 'delete_replica' },
} as const;

/** Up to this size, a quorum queue has a replica on every node by default. */
const DEFAULT_GROUP_SIZE = 3;

const isMember = ({ seen }: InventoryQueue, node: string): boolean =>
  seen.type !== 'classic' && seen.members.includes(node);

function addReplicas(
  state: EndState,
  type: keyof typeof TOOLS,
  node: string,
  queues: readonly InventoryQueue[],
): readonly RecoveryMove[] {
  if (queues.length === 0) return [];
  const { tool, add, remove } = TOOLS[type];
  const target = nameNode(state, node);
  const change = (command: string, own: readonly InventoryQueue[]) =>
    buildQueueCommands(node, own, ({ vhost, name }) => [tool, command, ...selectVhost(vhost), name, target]);
  // `grow` is preferred where it fits, because it also reaches the real queues that the scenario lacks.
  const growsAll =
    type === 'quorum' &&
    state.scenario.nodes.length <= DEFAULT_GROUP_SIZE &&
    state.inventory.queues.every((queue) => queue.seen.type !== type || queues.includes(queue));
  // The plan waits first, because add_replica does nothing until the old replica has been removed.
  const waitForRemoval: RecoveryMove = {
    kind: 'wait',
    subjects: { until: 'replicas_removed', node },
    acts: [printOnly()],
    doneWhen: expectSteadyCluster(state),
  };
  return [
    {
      ...(growsAll
        ? { kind: 'grow', subjects: { node } }
        : { kind: add, subjects: { node, queues: listKeys(queues) } }),
      precautions: type === 'stream' && state.inventory.erasedNodes.includes(node) ? [waitForRemoval] : [],
      acts: [
        // A member that is offline on a running node has no data, so it is removed before it is added again.
        ...change(
          remove,
          queues.filter((queue) => isMember(queue, node)),
        ),
        ...(growsAll ? [buildCommandAct(node, [tool, 'grow', target, 'all'])] : change(add, queues)),
      ],
      doneWhen: {
        kind: 'replicated',
        node,
        type,
        queues: queues.map(({ key, vhost, name }) => ({ key, vhost, name })),
      },
    },
  ];
}

export function synchronise(node: string, queues: readonly KeyedQueue[]): RecoveryMove {
  return {
    kind: 'sync_queue',
    subjects: { queues: listKeys(queues) },
    acts: buildQueueCommands(node, queues, ({ vhost, name }) => [
      'rabbitmqctl',
      'sync_queue',
      ...selectVhost(vhost),
      name,
    ]),
    doneWhen: { kind: 'synchronised', node, queues: queues.map(({ key, vhost }) => ({ key, vhost })) },
  };
}

/** One offer for each type of queue, so that one that fails does not hold up the others. */
export function restoreReplicas(state: EndState): readonly RecoveryOffer[] {
  const gaps = state.replicaGaps.filter(({ queue }) => queue.seen.state === 'running');
  const ofGroups = (['quorum', 'stream'] as const).map((type) =>
    listNodes(state, 'running').flatMap((node) =>
      addReplicas(
        state,
        type,
        node,
        gaps.flatMap(({ queue, nodes }) => (queue.seen.type === type && nodes.includes(node) ? queue : [])),
      ),
    ),
  );
  const mirrored = gaps.flatMap(({ queue, nodes }) =>
    queue.seen.type === 'classic' && nodes.length > 0 ? queue : [],
  );
  const ofMirrors = [...groupBy(mirrored, ({ viewer }) => viewer)].map(([node, own]) =>
    synchronise(node, own),
  );
  return [...ofGroups, ofMirrors].flatMap((moves) => (moves.length === 0 ? [] : { moves }));
}

/** Adds stream replicas on the nodes of their consumers. A node that joins later has none, and refuses them. */
export function addReadersReplicas(state: EndState): readonly RecoveryOffer[] {
  const moves = listNodes(state, 'running').flatMap((node) => {
    const read = state.clients.all
      .filter(({ via }) => via.some(({ name }) => name === node))
      .flatMap((each) => getWorkloadQueues(each));
    const streams = state.inventory.queues.filter(
      (queue) => queue.seen.type === 'stream' && read.includes(queue.name) && !isMember(queue, node),
    );
    return addReplicas(state, 'stream', node, streams);
  });
  return moves.length === 0 ? [] : [{ moves }];
}

/**
 * Offers to shrink a quorum queue to its last replica if all others were erased. Deleting it would lose its messages.
 */
export function shrinkToSurvivor(state: EndState): readonly RecoveryOffer[] {
  const { scenario, inventory } = state;
  if (compareVersions(getVersion(scenario.rabbitmq).name, FORCED_SHRINK_SINCE) < 0) return [];
  // Only running nodes count as erased, because one that is down may have got a new replica since.
  const emptied = listNodes(state, 'running').filter((node) => inventory.erasedNodes.includes(node));
  const down = listLastingWaitCauses(state, 'queue_down').flatMap(({ queues }) => queues);
  const moves = listNodes(state, 'running').flatMap((node): readonly RecoveryMove[] => {
    const queues = inventory.queues.filter(
      ({ key, seen }) =>
        seen.type === 'quorum' &&
        down.includes(key) &&
        seen.online.join() === node &&
        seen.members.every((member) => member === node || emptied.includes(member)) &&
        // Only names of plain ASCII qualify, because other characters would need escapes in Erlang.
        /^[ !#-[\]-~]+$/.test(key),
    );
    if (queues.length === 0) return [];
    return [
      {
        kind: 'force_shrink',
        subjects: { node, queues: listKeys(queues) },
        acts: buildQueueCommands(node, queues, ({ vhost, name }) => [
          'rabbitmqctl',
          'eval',
          `rabbit_quorum_queue:force_shrink_member_to_current_member(<<"${vhost}">>, <<"${name}">>).`,
        ]),
        doneWhen: SUCCEEDED,
        isIrreversible: true,
      },
    ];
  });
  return moves.length === 0 ? [] : [{ moves }];
}
