/**
 * Fixed bugs that lose, duplicate or stall messages, from RabbitMQ's release notes and sources. They are named, but not
 * modelled, unless they have a rule. `docs/reference/versions.md` says which notes were read.
 */

export const BUG_FEATURES = {
  any: 'all clients',
  classic: 'classic queues',
  mirrored: 'mirrored queues',
  quorum: 'quorum queues',
  stream: 'streams',
  exclusive: 'exclusive queues',
  priority: 'priorities',
  length_limit: 'length limits',
  single_active: 'single active consumer',
  dead_letter: 'dead-lettering',
  at_least_once: 'at-least-once dead-lettering',
  topic: 'topic exchanges',
  consistent_hash: 'consistent-hash exchanges',
  direct_reply: 'direct reply-to',
  shovel: 'shovels',
  federation: 'federation',
  stream_protocol: 'the stream protocol',
  amqp_1_0: 'AMQP 1.0',
  mqtt: 'MQTT',
  boot: 'starting a node',
  node_failure: 'a node that fails or restarts',
  partition: 'network partitions',
  autoheal: 'autoheal',
  pause_minority: 'pause_minority',
  handover: 'draining or rebalancing',
  forget: 'forget_cluster_node',
  purge: 'purging',
} as const;

export type BugFeature = keyof typeof BUG_FEATURES;

export interface KnownBug {
  /** A setup is affected only if it uses all of them. */
  readonly features: readonly BugFeature[];
  /** The first release with the fix in each series whose notes list it, in ascending order. */
  readonly fixedIn: readonly string[];
  /** An issue or pull request of rabbitmq/rabbitmq-server, or of the repository that it names. */
  readonly reference: string;
  readonly symptom: string;
  /** The first affected release. The notes rarely name it. */
  readonly since?: string;
  /** The rule that models it. */
  readonly rule?: string;
  /** The feature flag without which the fixed releases still have the bug. */
  readonly flag?: string;
  /** Present if it makes the process of a queue crash. */
  readonly crashesQueue?: true;
  /** Present if it strikes when a quorum queue elects a leader. */
  readonly inElection?: true;
}

function bug(
  features: BugFeature | readonly BugFeature[],
  fixedIn: string,
  reference: string,
  symptom: string,
  more: Pick<KnownBug, 'since' | 'rule' | 'flag' | 'crashesQueue' | 'inElection'> = {},
): KnownBug {
  return { features: [features].flat(), fixedIn: fixedIn.split(' '), reference, symptom, ...more };
}

const losses = [
  bug(
    'consistent_hash',
    '3.10.6',
    '#3386',
    'after a restart, the exchange can spread routing keys over its queues wrongly',
  ),
  bug('mirrored', '3.10.10 3.11.2', '#6115', 'mirrors can get operations in the wrong order'),
  bug('classic', '3.11.0', '#4563', 'losing a node can remove a durable classic queue altogether'),
  bug('stream', '3.13.1', '#10822', 'the log of a stream can be corrupted on Windows'),
  bug('dead_letter', '3.13.3', '#11159', 'a retry loop can be taken for a cycle, which drops the message', {
    since: '3.13.0',
    rule: 'BRK-100',
  }),
  bug('direct_reply', '3.13.4', '#11401', 'a reply from a 3.12 node to a 3.13 node is lost', {
    since: '3.13.0',
  }),
  bug(
    'stream',
    '4.0.0',
    '#12236',
    'after a leader change, a stream can discard confirmed messages of a channel that also publishes elsewhere',
    { since: '3.10.0', rule: 'S4-26' },
  ),
  bug('quorum', '4.0.3', '#12358', 'log truncation can discard an entry that a quorum queue still needs'),
  bug('dead_letter', '4.0.5', '#12933', 'dead-lettering can fail while 3.13 and 4.0 nodes are mixed', {
    since: '4.0.0',
  }),
  bug('quorum', '4.0.8', '#13530', 'replicas of a quorum queue may disagree about what is committed'),
  bug('quorum', '4.1.1', '#14025', 'replicas on different Erlang versions can diverge'),
  bug('classic', '4.1.5 4.2.0', '#14181', 'a few stored messages can vanish when the message store crashes'),
  bug(
    'exclusive',
    '4.1.8 4.2.3',
    '#15276',
    'an exclusive queue that is redeclared right after a reconnect can be deleted',
  ),
  bug('any', '4.2.7 4.3.1', '#16422', 'a slow or failing metadata store can make a live vhost look deleted'),
  bug('quorum', '4.3.3', 'rabbitmq/ra#637', 'an entry can count as committed before it is safely replicated'),
  bug('shovel', '4.3.6', '#17209', 'a local shovel can move more messages than src-delete-after allows'),
  bug(
    ['shovel', 'amqp_1_0'],
    '4.3.7 4.4.0',
    '#17794',
    'after 4 billion deliveries, a shovel can acknowledge a message before its destination has',
  ),
  bug('mqtt', '4.3.8 4.4.1', '#18185', 'the migration to Khepri loses retained messages'),
  bug('mqtt', '4.3.8 4.4.1', '#18225', 'a will that is both delayed and retained never arrives'),
];

const duplicates = [
  bug('shovel', '3.8.20', '#3260', 'restarting nodes can leave duplicates of one shovel running'),
  bug(
    'shovel',
    '3.11.27 3.12.10',
    '#9965',
    'coming from 3.11.25 or older, duplicates of a shovel compete and reorder messages',
  ),
  bug(
    'topic',
    '4.3.1',
    '#16271',
    'a queue bound with an empty key gets empty-key messages of other topic exchanges',
    { flag: 'topic_binding_projection_v5' },
  ),
  bug('direct_reply', '4.3.5', '#17071', 'a reply with several routing keys can arrive more than once'),
  bug(
    ['shovel', 'amqp_1_0'],
    '4.3.7 4.4.0',
    '#17794',
    'a shovel from an AMQP 1.0 source duplicates messages whose confirms arrive out of order',
  ),
];

const stalls = [
  bug(
    ['quorum', 'dead_letter'],
    '3.10.5',
    '#4947',
    'dead-lettering a message can bring its quorum queue down',
  ),
  bug('shovel', '3.10.7', '#5243', 'a consumer timeout can leave a shovel stopped'),
  bug(
    'quorum',
    '3.10.9 3.11.1',
    '#5927',
    'a channel can crash if its consumer resubscribes with deliveries in flight',
  ),
  bug(
    ['classic', 'single_active'],
    '3.10.13 3.11.5',
    '#6502',
    'turning on single active consumer can make a classic queue crash',
    { crashesQueue: true },
  ),
  bug(
    'classic',
    '3.10.24 3.11.18 3.12.1',
    '#8458',
    'a classic queue can fail to recover a backlog from 3.9 or older',
    { since: '3.10.0' },
  ),
  bug('stream', '3.11.3', '#6179', 'a node or network failure can take a stream offline'),
  bug(
    'stream_protocol',
    '3.11.9',
    '#7118',
    'a subscription over protocol version 2 may never get its first message',
  ),
  bug('stream', '3.11.11', '#7638', 'a stream consumer that was slow for a while can get no more deliveries'),
  bug(
    'stream_protocol',
    '3.11.14 3.12.0',
    '#7743',
    'consumer churn can leave a super stream without an active consumer',
  ),
  bug('classic', '3.11.17', '#8343', 'startup may never get past loading the indexes of classic queues'),
  bug(
    ['quorum', 'federation'],
    '3.11.17 3.12.0',
    '#8328',
    'a federation link can sit idle if it involves a quorum queue',
  ),
  bug(
    'quorum',
    '3.11.23 3.12.5',
    '#9158',
    'messages can stay undelivered if consumers come and go with the same tag',
  ),
  bug('stream', '3.11.24 3.12.7', '#9678', 'a replica may not recover a segment after an unclean shutdown'),
  bug(
    'any',
    '3.11.27 3.12.11',
    '#9991',
    'a connection can go silent, because the broker no longer sends on it',
  ),
  bug(['mirrored', 'length_limit'], '3.12.0', '#7579', 'reaching the length limit can crash the mirrors', {
    crashesQueue: true,
  }),
  bug('classic', '3.12.2', '#8746', 'a queue may not survive the restart of its node'),
  bug(
    ['quorum', 'federation'],
    '3.12.4',
    '#9158',
    'messages can pile up upstream if both federated queues are quorum queues',
  ),
  bug('quorum', '3.12.5', '#9241', 'a leader elected during a network failure can go unnoticed', {
    inElection: true,
  }),
  bug(
    'shovel',
    '3.12.9',
    '#9894',
    'a cluster that is only partly upgraded breaks the shovels on its 3.12.8 nodes',
    { since: '3.12.8' },
  ),
  bug(
    'quorum',
    '3.12.11',
    '#10007',
    'clients can be disconnected over a quorum queue created while a node is down',
  ),
  bug('mqtt', '3.12.12', '#10252', 'losing its node can lock a QoS 0 subscriber out'),
  bug('classic', '3.13.2', '#11111', 'restarting a node can crash queues that use version 2 storage', {
    crashesQueue: true,
  }),
  bug(
    'dead_letter',
    '3.13.3',
    '#11160',
    'x-death headers are wrong, so retry loops that count them may not end',
    { since: '3.13.0' },
  ),
  bug(
    'quorum',
    '3.13.5',
    '#11769',
    'a quorum queue can be left one member short, because that member does not come back',
  ),
  bug('stream', '3.13.7', '#12073', 'a stream may not recover from orphaned segment or index files'),
  bug('quorum', '4.0.3', '#12442', 'a nack followed at once by a cancel can leave the message stuck'),
  bug('quorum', '4.0.3', '#12405', 'setting a delivery limit exposes a quorum queue to a crash', {
    crashesQueue: true,
  }),
  bug('quorum', '4.0.4', '#12727', 'an election can stall on a candidate that is not running', {
    inElection: true,
  }),
  bug('quorum', '4.0.4', '#12635', 'catching up by snapshot can take a lagging member down'),
  bug('quorum', '4.0.6', '#13095', 'commands that a change of leader left unapplied can go unreported'),
  bug(['classic', 'priority'], '4.0.6', '#13088', 'declaring priorities exposes a classic queue to a crash', {
    crashesQueue: true,
  }),
  bug('stream_protocol', '4.0.8', '#13657', 'a consumer group can activate a consumer that is gone'),
  bug(['shovel', 'amqp_1_0'], '4.0.8', '#13578', 'transfers can end for good at 65,535 messages'),
  bug(['quorum', 'federation'], '4.1.0', '#12713', 'a member of a federated quorum queue can hang'),
  bug('classic', '4.1.1', '#13758', 'fan-out to several classic queues can crash their shared store', {
    crashesQueue: true,
  }),
  bug(
    ['quorum', 'single_active'],
    '4.1.2',
    '#14149',
    'a consumer of higher priority may never become active',
  ),
  bug(
    'quorum',
    '4.1.5 4.2.0',
    '#14589',
    'a publish that a partition interrupts may never reach its quorum queue',
    { rule: 'QQ-40' },
  ),
  bug('classic', '4.2.4', '#15411', 'the message store can crash while it compacts a file', {
    crashesQueue: true,
  }),
  bug(
    'stream_protocol',
    '4.2.4',
    '#15353',
    'a lost connection can leave a consumer group without an active consumer',
  ),
  bug('classic', '4.2.5', '#15595', 'a classic queue may need a second attempt to come up'),
  bug(
    'at_least_once',
    '4.2.7 4.3.1',
    '#16203',
    'the dead-letter worker can send its commands to the wrong replica',
  ),
  bug('federation', '4.2.7 4.3.1', '#16234', 'restarting the nodes one by one can leave links down'),
  bug('quorum', '4.3.1', 'rabbitmq/ra#629', 'a killed node may fail to bring its quorum queues back'),
  bug(
    'at_least_once',
    '4.3.3',
    '#16652',
    'adding and removing members repeatedly can halt dead-lettering for good',
  ),
  bug(
    'quorum',
    '4.3.4',
    '#16974',
    'after an upgrade from 3.13 through 4.2, a quorum queue can stop taking snapshots when a node restarts',
    { since: '4.3.0' },
  ),
  bug(
    'stream_protocol',
    '4.3.4',
    '#16975',
    'a quick handover back to the same consumer can leave its whole group idle',
  ),
  bug(
    'federation',
    '4.3.4',
    '#16991',
    "deleting an upstream can break a federated exchange that has a federated queue's name",
  ),
  bug(
    'quorum',
    '4.3.5',
    '#17012',
    'a quorum queue that restarts from a checkpoint can run with incomplete state',
  ),
  bug('shovel', '4.3.5', '#17063', 'a static shovel stays down unless it has a declarations section'),
  bug(['classic', 'boot'], '4.3.6', '#17351', 'recovery can count too many references to stored messages'),
  bug('quorum', '4.3.6', '#17310', 'membership reconciliation can add too many members'),
  bug('stream_protocol', '4.3.6', '#17333', 'in a cluster of mixed versions, clients may not see every node'),
  bug('stream', '4.4.0', '#16515', 'a stream can stay without a writer, or a replica may never reconnect'),
  bug(
    ['shovel', 'amqp_1_0'],
    '4.3.7 4.4.0',
    '#17794',
    'a shovel stalls after an AMQP 1.0 destination has refused messages',
  ),
  bug('boot', '4.3.8 4.4.1', '#17914', 'on Erlang 28, a node can hang while it imports definitions at boot'),
  bug('boot', '4.3.8 4.4.1', '#18114', 'Khepri can wait for its members for ever'),
  bug(
    'quorum',
    '4.3.8 4.4.1',
    '#18053',
    'a new member can start with the wrong version of the state machine',
  ),
  bug('federation', '4.3.8 4.4.1', '#18112', 'links with ack-mode no-ack restart'),
  bug(
    'federation',
    '4.3.8 4.4.1',
    '#17858',
    'editing an upstream set restarts the links of every virtual host',
  ),
  bug(
    'boot',
    '4.3.9 4.4.2',
    '#18393',
    'a binding that races with the deletion of its auto-delete exchange can keep a virtual host from starting',
  ),
  bug(
    'quorum',
    '4.3.9 4.4.2',
    '#18328',
    'while versions are mixed, a new queue can get a version that its leader cannot run, and older members miss changes of policies',
  ),
  bug(
    'quorum',
    '4.4.2',
    '#18499',
    'while versions are mixed, a new queue can choose a leader that cannot be elected',
    { since: '4.4.0' },
  ),
  bug(
    'mqtt',
    '4.3.9 4.4.2',
    '#18383',
    'a client that reconnects under its ID can have its subscription refused',
  ),
  bug('mqtt', '4.4.1', '#18248', 'a resumed session cannot unsubscribe from some topic filters'),
];

/** Fixed before the oldest model. These come from a search of the notes for mirroring, partitions and confirms. */
const ofOldReleases = [
  bug(
    ['mirrored', 'handover'],
    '3.8.12',
    '#2749',
    'moving the leader of a mirrored queue can lose its messages',
    { since: '3.8.1' },
  ),
  bug(['pause_minority', 'partition'], '3.6.1', '#307', 'pause_minority has a race condition'),
  bug(['autoheal', 'partition'], '3.6.6', '#928', 'autoheal can deadlock across several nodes'),
  bug(
    ['mirrored', 'partition'],
    '3.6.6',
    '#944',
    'in a partial partition, mirrors can miss a change of leader and crash',
  ),
  bug(
    ['mirrored', 'partition'],
    '3.6.6',
    '#950',
    'a partial partition can leave mirrors disagreeing about their group',
  ),
  bug(['autoheal', 'partition'], '3.6.12', '#1346', 'autoheal can wait for its peers for ever'),
  bug(['autoheal', 'partition'], '3.7.24 3.8.3', '#2209', 'autoheal may never finish after a timeout'),
  bug(['mirrored', 'node_failure'], '3.6.3', '#812', 'a promoted mirror can terminate at once'),
  bug(
    ['mirrored', 'priority', 'node_failure'],
    '3.6.3',
    '#687',
    'mirrors of a priority queue can fail to synchronise',
  ),
  bug(['mirrored', 'node_failure'], '3.6.3', '#863', 'an old mirror can keep running beside its replacement'),
  bug(
    ['mirrored', 'node_failure'],
    '3.6.6',
    '#914',
    'a queue can fail if its mirrors change during a promotion',
  ),
  bug(
    ['mirrored', 'node_failure'],
    '3.6.1',
    '#616',
    'synchronisation ignores the memory alarm of a mirror, whose node can run out of memory',
  ),
  bug(
    ['mirrored', 'forget'],
    '3.6.10',
    '#1213',
    'forget_cluster_node --offline can promote a mirror on a former member',
  ),
  bug(
    ['mirrored', 'node_failure'],
    '3.6.15',
    '#1431',
    'replication between mirrors can enter an endless loop',
  ),
  bug(
    ['mirrored', 'node_failure'],
    '3.6.16 3.7.5',
    '#1501',
    'a queue without a promotable mirror cannot be deleted',
  ),
  bug('partition', '3.7.10', '#1682', 'a node can fail an assertion after a partial partition'),
  bug(['mirrored', 'node_failure'], '3.8.9', '#2449', 'a mirror can fail to start while the leader changes', {
    since: '3.8.0',
  }),
  bug(
    ['quorum', 'dead_letter', 'node_failure'],
    '3.8.3',
    '#2256',
    'a quorum queue with dead-lettering can fail to recover',
    { since: '3.8.0' },
  ),
  bug(['quorum', 'forget'], '3.8.3', '#2255', 'a removed node that returns can cause endless elections', {
    since: '3.8.0',
  }),
  bug('purge', '3.6.3', '#854', 'purging a durable queue can leave publishes unconfirmed'),
  bug(
    'node_failure',
    '3.7.15',
    '#1719',
    'acks and nacks that are sent together can confuse client libraries',
  ),
  bug('node_failure', '3.8.24 3.9.9', '#3631', 'the restart of a node can be reported as a partition'),
];

/** The worst first. */
export const KNOWN_BUGS: readonly KnownBug[] = [...ofOldReleases, ...losses, ...duplicates, ...stalls];

/** The oldest and the newest release whose notes were read. */
export const NOTES_READ = { from: '3.10.0', to: '4.4.2' } as const;
