/**
 * What a person can do about a cause if no setting expresses it, and no run can therefore test it. An answer gives at
 * most one of these. Every hazard has a named prevention, an entry here, or `{none}`. Beside a named prevention, the
 * entry is for runs in which no tested change wins. None advises a restart, which only a rehearsed recovery may do.
 */
import type { HazardId } from './hazard-id.ts';

/**
 * When an instruction applies to a run that has its cause. `unresolved`: the impact lasts to the end of the run.
 * `link`: "Why" has a link of this kind. `after`: a step of "Why" has one of these verbs, commands or methods.
 */
export type InstructionCondition =
  | 'always'
  | 'unresolved'
  | { readonly link: string }
  | { readonly after: readonly string[] };

export interface CatalogInstruction {
  readonly when: InstructionCondition;
  /** One imperative sentence, without its full stop. */
  readonly text: string;
  /** What it needs and an old release may lack, by the names in `additions.ts`. */
  readonly needs: readonly string[];
}

/** The first instruction that applies is given. */
type CatalogInstructions = readonly CatalogInstruction[];

const provided = (when: InstructionCondition, text: string, ...needs: string[]): CatalogInstructions => [
  { when, text, needs },
];
const always = (text: string, ...needs: string[]): CatalogInstructions => provided('always', text, ...needs);
const unresolved = (text: string): CatalogInstructions => provided('unresolved', text);
const after = (steps: readonly string[], text: string): CatalogInstructions =>
  provided({ after: steps }, text);

/** For a real cluster that is partitioned. Which side to restart, and after what, takes a run to decide. */
export const REHEARSE_RESTART =
  'A restart discards the messages and changes that only its side has, so empty the classic queues there and rehearse it first: see the guide "Recover from a split-brain".';

const ACCEPT_DEAD_LETTERS =
  'Declare and bind a queue that accepts these dead letters, or give their exchange an alternate exchange';
const SETTLE_EVERY_DELIVERY =
  'Make the handler acknowledge or reject every delivery, including those that it skips or fails';
const SEPARATE_CONNECTIONS = 'Publish and consume on separate connections';

const rejoinBlank = unresolved(
  'Move the data directory of the node that cannot boot aside, and join it to the cluster as a new node',
);
const removeMirroring = always(
  'Run `rabbitmqctl remove_classic_queue_mirroring_from_policies` before you upgrade the first node',
  'the commands for deprecated features',
);
const replaceDelayPlugin = always(
  'Replace the delayed message exchange with a quorum queue for each delay, with a message TTL and at-least-once dead-lettering',
  'quorum queues',
  'dead-letter-strategy',
);
const rollForward = unresolved('Start the downgraded nodes on the newer version again');
const numberMessages = always(
  'If order matters, number the messages, and make consumers restore their order',
);
const channelPerQueue = always('Use a separate channel for each queue');
const prefetchPerConsumer = always('Set a prefetch for each consumer instead of a global one');
const stopWithQuorum = always(
  'Stop one node at a time, and run `rabbitmq-upgrade await_online_quorum_plus_one` before each',
  'rabbitmq-upgrade await_online_quorum_plus_one',
);

/** By what became of the messages, whatever the cause. The instructions of a link or a hazard come first. */
export const outcomeInstructions: Readonly<Record<string, CatalogInstructions>> = {
  duplicates: always('Make handlers idempotent: a message must be safe to process twice, even concurrently'),
  call_failed: always(
    'Make callers retry a call that fails with their connection, and make the server idempotent',
  ),
};

/** By the kind of the link, for causes that belong to no hazard. */
export const linkInstructions: Readonly<Record<string, CatalogInstructions>> = {
  wait_prefetch: always(SETTLE_EVERY_DELIVERY),
  dead_letter_unrouted: always(ACCEPT_DEAD_LETTERS),
  found_unroutable: after(
    ['queue.unbind', 'exchange.unbind'],
    'Add the new binding before you remove the old one, or stop the publishers first',
  ),
  found_retry_never_returns: always(
    'Give the retry queue both a message TTL and a dead-letter route back to the original queue',
  ),
  found_routed_nowhere_by_link: always(
    'Make sure that the destination queue exists, and that the routing key of the forwarded messages leads to it',
  ),
};

/** By the kind of a factor of "Why" that the tested changes leave as it is. */
export const factorInstructions: Readonly<Record<string, string>> = {
  no_backoff: 'Retry failed messages with a growing delay, and dead-letter them after the last attempt',
  no_dead_letter_exchange: 'Add a dead-letter queue, so that discarded messages can be replayed',
  shutdown: 'Let handlers finish on SIGTERM, within a grace period that outlasts the slowest one',
};

export const hazardInstructions: Readonly<Partial<Record<HazardId, CatalogInstructions>>> = {
  'HAZ-7': always(
    'If the node of the leader is lost for good, run `rabbitmqctl forget_cluster_node --offline` for it before you start another node',
  ),
  'HAZ-9': after(
    ['stop', 'stop_app', 'shutdown', 'rolling_restart'],
    'Drain the queues on a side of the partition before you restart it',
  ),
  'HAZ-11': always('Make clients redeclare their queues and bindings after every reconnect'),
  'HAZ-16': always('Start the node that stopped last, instead of forcing another one to boot'),
  'HAZ-17': after(
    ['reset', 'force_reset', 'join_cluster'],
    'Drain the queues of a node before you reset it or join it to a cluster',
  ),
  'HAZ-18': after(
    ['forget_cluster_node'],
    'Drain the unreplicated queues of a node before you remove it from the cluster',
  ),
  'HAZ-27': ['found_lettersUnwanted', 'dead_letter_unrouted'].flatMap((link) =>
    provided({ link }, ACCEPT_DEAD_LETTERS),
  ),
  'HAZ-29': always('Stop the publishers and drain the queue before you delete or purge it'),
  'HAZ-40': numberMessages,
  'HAZ-42': always('Route all publishes of a channel to the same set of queues'),
  'HAZ-43': always(
    'If order matters, give the queue a delivery limit, so that requeued messages keep their place',
    'delivery-limit',
  ),
  'HAZ-47': channelPerQueue,
  'HAZ-51': always('Let consumers shorten the queue before a mirror synchronises'),
  'HAZ-54': always(
    'After a full shutdown, start all nodes together, or begin with the one that stopped last',
  ),
  'HAZ-55': [
    ...provided({ link: 'found_shared_connection' }, SEPARATE_CONNECTIONS),
    ...after(
      ['fill_memory'],
      'Give the node more memory, and alert before it reaches `vm_memory_high_watermark`',
    ),
    ...after(['fill_disk'], 'Give the node more disk space, and alert before it reaches `disk_free_limit`'),
  ],
  'HAZ-58': always(
    'Once all replicas have caught up, run `rabbitmq-queues rebalance all` and reconnect the clients',
    'rabbitmq-queues rebalance',
  ),
  'HAZ-63': always('Run `rabbitmqctl sync_queue` again, and let it finish'),
  'HAZ-71': always('Use a new queue name for each connection, such as one that the broker generates'),
  'HAZ-73': unresolved('Alert on a node that does not finish its start'),
  'HAZ-75': always('After such a partition, do not move the leadership back to the former leader'),
  'HAZ-76': rejoinBlank,
  'HAZ-79': always('Make the service declare its target queue once at startup, on a separate channel'),
  'HAZ-93': always('Replace the federated exchange with a shovel from a durable upstream queue'),

  'HAZ4-3': always('Declare and publish on the same connection'),
  'HAZ4-7': stopWithQuorum,
  'HAZ4-11': unresolved('Once a majority of the nodes is connected, delete the queue and declare it again'),
  'HAZ4-12': always('Do not delete a queue because it answers with 404 or times out: wait for its node'),
  'HAZ4-14': always('Run `forget_cluster_node` again, on a node that sees a majority of the members'),
  'HAZ4-15': always(
    'After `force_standalone_khepri_boot`, start the former peers only with empty data directories',
  ),
  'HAZ4-16': unresolved('Start a majority of the nodes, in any order'),
  'HAZ4-17': always('Give each node more than a minute to shut down'),
  'HAZ4-19': always(
    'Once the cluster is healthy, check for queues and bindings whose declaration had timed out',
  ),
  'HAZ4-20': always(
    'Remove the policies and queues that this version refuses from the definitions, and import them again',
  ),
  'HAZ4-21': prefetchPerConsumer,
  'HAZ4-23': rejoinBlank,
  'HAZ4-24': unresolved(
    'Drain the node that runs alone, and add it to the cluster with `rabbitmqctl join_cluster`, which resets it',
  ),
  'HAZ4-27': always('Unbind an exchange from the consistent-hash exchange before you delete it'),

  'HAZ4-Q-1': always('Give the new queue a different name from the deleted one'),
  'HAZ4-Q-7': always(
    'Wait until `messages_dlx` is 0 before you purge the queue or change its dead-letter strategy',
  ),
  'HAZ4-Q-9': always(
    'Force the queue onto the member with the highest index in `rabbitmq-queues quorum_status`',
  ),
  'HAZ4-Q-10': always('Make callers repeat a request after a timeout, and make the server idempotent'),
  'HAZ4-Q-24': always('Make the consumer settle all deliveries before it cancels'),
  'HAZ4-Q-30': always('Give urgent messages a queue of their own'),
  'HAZ4-Q-32': numberMessages,
  'HAZ4-Q-40': unresolved('Do not rebalance queues or stop another node while a node is down'),
  'HAZ4-Q-42': always('Make the consumer open a new channel after every cancellation'),
  'HAZ4-Q-46': channelPerQueue,
  'HAZ4-Q-49': prefetchPerConsumer,
  'HAZ4-Q-50': always('Declare the queue with a single active consumer instead of consuming exclusively'),
  'HAZ4-Q-51': always(SEPARATE_CONNECTIONS),
  'HAZ4-Q-53': always(
    'Bring a majority of the replicas back before you restart a stream or remove a replica',
  ),
  'HAZ4-Q-54': provided({ link: 'wait_prefetch' }, SETTLE_EVERY_DELIVERY),
  'HAZ4-Q-55': always(
    'Do not restart a stream while `rabbitmq-streams stream_status` lists a deleted replica',
  ),
  'HAZ4-Q-56': always('Give all consumers of the queue the same priority'),
  'HAZ4-Q-60': always(
    'Delete a stream only while all its replicas run, or reconnect its publishers before you declare it again',
  ),
  'HAZ4-Q-57': always('Publish to each stream on a channel of its own'),

  'U-HAZ-1': always(
    'Enable the feature flags only when every member of each quorum queue has run the new version for 30 s',
  ),
  'U-HAZ-7': always('Count attempts in a header of your own instead of `x-death`'),
  'D-HAZ-1': replaceDelayPlugin,
  'D-HAZ-2': replaceDelayPlugin,
  'D-HAZ-4': replaceDelayPlugin,
  'U-HAZ-10': always('Drain and disable the delayed message exchange plugin before you enable `khepri_db`'),
  'U-HAZ-12': always('Do not delete and redeclare a quorum queue during an upgrade'),
  'U-HAZ-13': always(
    'Start the old version again, and run `rabbitmqctl enable_feature_flag all` before each upgrade{path}',
    'rabbitmqctl enable_feature_flag',
  ),
  'U-HAZ-14': always('Upgrade every node to 3.11.17 or later before you move to 3.12 and Erlang 26'),
  'U-HAZ-15': removeMirroring,
  'U-HAZ-19': always('Remove the settings and definitions that the new version rejects before you upgrade'),
  'U-HAZ-20': always('Move to a new cluster with a blue-green migration instead of upgrading this one'),
  'U-HAZ-21': unresolved('Replace the node that was left behind with a blank one on the new version'),
  'U-HAZ-22': always(
    'Upgrade the node of the leader last, and let all members catch up before each shutdown',
  ),
  'U-HAZ-23': unresolved('Upgrade the last node too'),
  'U-HAZ-24': stopWithQuorum,
  'U-HAZ-25': always('Enable `khepri_db` while clients declare and delete little'),
  'U-HAZ-27': always('Enable `khepri_db` again once all nodes are up and connected'),
  'U-HAZ-28': always('Drain long classic queues before the upgrade, and allow the first boot more time'),
  'U-HAZ-31': always('Let the broker generate the names of exclusive queues'),
  'U-HAZ-32': always('Upgrade every node to 4.2 and enable its feature flags before you start one as 4.3'),
  'U-HAZ-34': rollForward,
  'U-HAZ-35': unresolved('Start the node that cannot boot on the version that its peers run'),
  'U-HAZ-36': always('Join a single node to the cluster as a blank one, instead of restoring its backup'),
  'U-HAZ-37': always('Start a killed node on its old version and stop it gracefully before you upgrade it'),
  'U-HAZ-38': removeMirroring,
  'U-HAZ-39': rollForward,

  'KB-HAZ-7': unresolved('Add or uncordon a worker node on which the pending pod can run'),
  'KB-HAZ-8': always(
    'Evict or delete a pod only while `rabbitmq-queues check_if_node_is_quorum_critical` passes on it',
    'rabbitmq-queues check_if_node_is_quorum_critical',
  ),
  'KB-HAZ-9': unresolved(
    'Once you know that the worker node is off, give it the `node.kubernetes.io/out-of-service` taint',
  ),
  'KB-HAZ-11': unresolved('Delete the pod that still has the broken template'),
  'KB-HAZ-15': always('Keep clients away from a pod with an empty volume until it has rejoined the cluster'),
  'KB-HAZ-16': always(
    'Run `rabbitmqctl forget_cluster_node` on another pod before the one with the empty volume starts',
  ),
  'KB-HAZ-21': always('Force-delete a pod only once you know that its worker node is off'),
  'KB-HAZ-22': always(
    'Run `rabbitmq-queues shrink` and `rabbitmqctl forget_cluster_node` for each pod before you scale down',
    'rabbitmq-queues',
  ),
  'KB-HAZ-24': always('Set `cluster_formation.node_cleanup.only_log_warning` to true'),
  'KB-HAZ-25': always('Keep a fixed Erlang cookie in a Secret'),
};

/** By the kind of a recorded cause that no practice removes: why its damage is left, and what would help. */
export const remainingCauses: Readonly<Record<string, string>> = {
  found_lostQuorum: 'A queue needs a majority of its replicas: two of three, or three of five.',
  found_cutOff:
    'Consumers on an isolated node receive nothing. If the other nodes have a majority, run a consumer there too.',
  found_onOtherSide: 'The queue is on the other side, so also consume on another node.',
};
