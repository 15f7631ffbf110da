/** The words for each kind of recovery move: what to do, what to know first, and how to name it as a mistake. */
import type { MoveKind, MoveStatement, MoveSubjects, TemptingKind } from '../../fixes/recovery/move-kinds.ts';
import type { RecoverySite } from '../../fixes/recovery/plan.ts';
import { chooseVerb, formatNounWithNames, list, quoteFew } from '../../text/phrases.ts';

interface MoveWords {
  /** An imperative sentence without its full stop. */
  readonly instruction: string;
  /** What to know before typing its commands, as sentences. */
  readonly notes?: readonly string[];
}

interface TemptingWords extends MoveWords {
  /** The move as the subject of a sentence: `Restarting mq1 straight away`. */
  readonly temptation: string;
}

type MoveRows<Kinds extends MoveKind, Words> = {
  readonly [Kind in Kinds]: (subjects: MoveSubjects[Kind], site: RecoverySite) => Words;
};

const WITHOUT_WAITING = ', without waiting for a boot to finish';
const KUBECTL_NOTE = 'Type kubectl outside the pod, and set NAMESPACE first.';
const DATA_DIR_NOTE =
  'Set DATA_DIR first, to the data directory of the node: usually /var/lib/rabbitmq/mnesia/NODE_NAME.';

/** The note for a move whose commands name another node. */
function explainNames({ hasPods }: RecoverySite): readonly string[] {
  return hasPods
    ? ['Set POD_DOMAIN first: "rabbitmqctl cluster_status" names each node rabbit@POD.POD_DOMAIN.']
    : [];
}

/** The note for a move that exports or imports definitions. */
function explainDefinitionsTool({ needsAdminTool }: RecoverySite): readonly string[] {
  return needsAdminTool
    ? [
        'rabbitmqadmin needs the management plugin, which serves the script at /cli, and the login of an administrator: add -u USER -p PASSWORD.',
      ]
    : [];
}

function nameQueues(queues: readonly string[]): string {
  return formatNounWithNames('queue', queues);
}

/** @public A test types the commands of each kind on real brokers. */
export const MOVE_WORDS: MoveRows<MoveKind, MoveWords> & MoveRows<TemptingKind, TemptingWords> = {
  // Ending a fault
  wait: (wait) => ({
    instruction:
      wait.until === 'recovered'
        ? 'Wait: "settle" ended the run while it was still recovering'
        : `Give the cluster a minute to remove the old stream replicas of ${wait.node}`,
  }),
  heal: () => ({ instruction: 'Restore the network', temptation: 'Restoring the network straight away' }),
  resume: ({ hosts }) => ({ instruction: `Resume the frozen process or virtual machine of ${list(hosts)}` }),
  restore_dependency: ({ clients }) => ({
    instruction: `Restore the dependency of ${quoteFew(clients, 'clients')}`,
  }),
  resume_client: ({ clients }) => ({
    instruction: `Resume the frozen process of ${quoteFew(clients, 'clients')}`,
  }),
  free: ({ resource, nodes }) => ({
    instruction: `Free up ${resource === 'disk' ? 'disk space' : resource} on ${list(nodes)}`,
  }),
  set_vm_memory_high_watermark: ({ nodes }) => ({
    instruction: `Restore the configured vm_memory_high_watermark on ${list(nodes)}`,
  }),
  set_disk_free_limit: ({ nodes }) => ({
    instruction: `Restore the configured disk_free_limit on ${list(nodes)}`,
  }),
  revive: ({ nodes }) => ({ instruction: `End maintenance mode on ${list(nodes)}` }),
  resume_listeners: ({ nodes }) => ({ instruction: `Resume the listeners on ${list(nodes)}` }),

  // Precautions
  export_definitions: ({ nodes, hasClassicQueues }, site) => ({
    instruction: `Export the definitions on ${list(nodes)}, and check all queues there for messages`,
    notes: [
      ...explainDefinitionsTool(site),
      hasClassicQueues
        ? 'The export has no messages. Consume or shovel those of classic queues that the scenario lacks.'
        : 'The export has no messages.',
    ],
  }),
  copy_data_directory: ({ nodes, stopsFirst }) => ({
    instruction: stopsFirst
      ? `Stop RabbitMQ on ${list(nodes)}, and copy the data directory there`
      : `Copy the data directory of ${list(nodes)}`,
    notes: [DATA_DIR_NOTE, 'Its volume needs room for the copy.'],
  }),

  // Starts and restarts
  start: (start) => {
    if (start.what === 'zone') return { instruction: `Start the hosts of zone ${start.zone}` };
    if (start.what === 'metadata_store')
      return { instruction: `Start ${start.node}, and wait until its metadata store runs` };
    const { hosts } = start;
    return { instruction: `Start ${hosts.join(', then ')}${hosts.length > 1 ? WITHOUT_WAITING : ''}` };
  },
  uncordon: ({ workers, nodes }) => ({
    instruction: `Uncordon ${list(workers)}, so that ${list(nodes)} can be scheduled`,
    notes: ['Type kubectl outside the pod, once the maintenance of the worker node is over.'],
  }),
  kill_and_start: ({ nodes }, { hasPods }) =>
    hasPods
      ? { instruction: `Delete the pod of ${list(nodes)}`, notes: [KUBECTL_NOTE] }
      : { instruction: `Kill the Erlang VM on ${list(nodes)}, and start it again` },
  restart: ({ nodes, isInBackground }) => ({
    instruction:
      nodes.length === 1
        ? `Restart RabbitMQ on ${list(nodes)}`
        : `Stop RabbitMQ on ${list(nodes)}, and only then start it on each, in reverse order${isInBackground ? WITHOUT_WAITING : ''}`,
    temptation: `Restarting ${list(nodes)} straight away`,
  }),
  restart_in_turn: ({ nodes }) => ({
    instruction: `Restart RabbitMQ on ${list(nodes)}, one at a time`,
    temptation: `Restarting ${list(nodes)} one at a time`,
  }),
  recreate_stateful_set: ({ name, isOfOperator }) => {
    const place = isOfOperator ? "the RabbitmqCluster's StatefulSet override" : 'the manifest or its values';
    return {
      instruction: `Delete StatefulSet ${name} with --cascade=orphan, and create it again with podManagementPolicy: Parallel`,
      notes: [KUBECTL_NOTE, `Set the policy in ${place}, and apply that after the command.`],
    };
  },

  // Membership
  force_boot: ({ node }) => ({
    instruction: `Force ${node} to boot, which discards what its peers did after it stopped`,
    temptation: `Starting ${node} with force_boot`,
  }),
  force_standalone: ({ node }) => ({ instruction: `Force ${node} to run without its former peers` }),
  forget_cluster_node: ({ nodes }, site) => ({
    instruction: `Remove ${list(nodes)} from the cluster, with ${chooseVerb(nodes, 'its', 'their')} queues and replicas`,
    notes: [
      'If a queue has lost quorum, the command can report "failed to shrink". The node is still removed.',
      ...explainNames(site),
    ],
  }),
  empty_data_directory: ({ node }) => ({
    instruction: `Move the data directory of ${node} aside, and start it empty`,
    notes: [DATA_DIR_NOTE],
  }),
  join_cluster: ({ nodes, peer }, site) => ({
    instruction: `Join ${nodes.join(', then ')} to ${peer}, which erases the data of ${list(nodes)}`,
    notes: explainNames(site),
  }),

  // Replicas
  grow: ({ node }, site) => ({
    instruction: `Give the quorum queues a replica on ${node}`,
    notes: explainNames(site),
  }),
  add_member: ({ node, queues }, site) => ({
    instruction: `Give ${nameQueues(queues)} a replica on ${node}`,
    notes: explainNames(site),
  }),
  add_replica: ({ node, queues }, site) => ({
    instruction: `Give ${formatNounWithNames('stream', queues)} a replica on ${node}`,
    notes: explainNames(site),
  }),
  sync_queue: ({ queues }) => ({
    instruction: `Synchronise the mirrors of ${nameQueues(queues)}`,
    notes: ['A queue serves no client while it synchronises.'],
  }),
  force_shrink: ({ node, queues }) => ({
    instruction: `Force ${nameQueues(queues)} to run on ${node} alone`,
    notes: ['Repeat this for any other quorum queue whose only remaining replica is there.'],
  }),

  // Queues and clients
  declare: ({ queues, exchanges, hasBindings }, site) => {
    const names = queues.length === 0 ? formatNounWithNames('exchange', exchanges) : nameQueues(queues);
    return {
      // The instruction covers exchanges too, because a lost route does not show whether its exchange is gone.
      instruction:
        queues.length === 0 && hasBindings
          ? `Restore the bindings of ${names}, and any missing exchange`
          : `Declare ${names} again${hasBindings ? ', and restore the bindings' : ''}`,
      notes: explainDefinitionsTool(site),
    };
  },
  delete_queue: ({ queues }) => ({
    instruction: `Delete ${nameQueues(queues)}, with any messages`,
    temptation: `Deleting ${nameQueues(queues)}`,
  }),
  restart_client: ({ clients }) => ({ instruction: `Restart ${quoteFew(clients, 'clients')}` }),

  // Rescues
  move_publishers: ({ publishers, to }) => ({
    instruction: `Connect ${publishers === null ? 'all publishers' : quoteFew(publishers, 'publishers')} only to ${list(to)}`,
  }),
  consume: ({ consumers, node, queues }) => {
    const who =
      consumers === null
        ? 'a consumer'
        : `an instance of ${consumers.length > 1 ? 'each of ' : ''}${quoteFew(consumers, 'consumers')}`;
    return { instruction: `Connect ${who} to ${node}, until it has emptied ${nameQueues(queues)} there` };
  },
  consume_rest: ({ nodes }) => ({
    instruction: `Connect consumers to ${list(nodes)}, until every classic queue there is empty`,
  }),
  shovel: ({ queues, from, to }, site) => ({
    instruction: `Shovel ${nameQueues(queues)} from ${from} to ${list(to)}`,
    notes: [
      'This needs the shovel plugin, and a user who may log in from another host.',
      ...explainNames(site),
    ],
  }),
};

export function describeMove<Kind extends MoveKind>(
  { kind, subjects }: MoveStatement<Kind>,
  site: RecoverySite,
): MoveWords {
  const rows: MoveRows<MoveKind, MoveWords> = MOVE_WORDS;
  return rows[kind](subjects, site);
}

export function describeTemptation<Kind extends TemptingKind>(
  { kind, subjects }: MoveStatement<Kind>,
  site: RecoverySite,
): string {
  const rows: MoveRows<TemptingKind, TemptingWords> = MOVE_WORDS;
  return rows[kind](subjects, site).temptation;
}
