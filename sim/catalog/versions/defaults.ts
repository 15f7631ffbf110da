/** Default settings of a broker: each version has a set of them, for all that the configuration files do not say. */
import type { DiscoveryBackend } from './peer-listing.ts';
import type { QueueOptions } from './queue-options.ts';
import type { DeprecatedFeature } from './version.ts';

export const RELAXED_CHECKS_KEY = 'quorum_queue.property_equivalence.relaxed_checks_on_redeclaration';

/** The number of members of a new quorum queue: its key in each configuration file, and its default. */
export const QUORUM_SIZE = {
  key: 'quorum_queue.initial_cluster_size',
  advancedKey: 'quorum_cluster_size',
  usual: 3,
} as const;

/** The names under which a policy, a queue and `rabbitmq.conf` choose the node tag of zones, in order of precedence. */
export const PLACEMENT_TAG = {
  policyKey: 'member-placement-tag',
  argument: 'x-member-placement-tag',
  setting: 'quorum_queue.member_placement_tag',
} as const;

export type MasterLocator = 'client-local' | 'min-masters' | 'random';
export type LeaderLocator = 'client-local' | 'balanced';

/** The settings that limit the WAL. A version reads only one of the two prefixes. */
export const walKeys = [
  'raft.wal_max_size_bytes',
  'raft.wal_max_entries',
  'quorum_queue.wal_max_size_bytes',
  'quorum_queue.wal_max_entries',
] as const;

/** The settings that limit a segment. 4.3 prefers the second, and falls back to the first. */
export const segmentKeys = ['raft.segment_max_entries', 'quorum_queue.segment_max_entries'] as const;

export type WalKey = (typeof walKeys | typeof segmentKeys)[number];

/** A memory or disk limit, as a fraction of the host's total or in bytes. */
export type Limit =
  | { readonly kind: 'relative'; readonly share: number }
  | { readonly kind: 'absolute'; readonly bytes: number };

/**
 * Peer discovery (`cluster_formation.classic_config`): the nodes to ask, how often, and the time between two attempts.
 */
export interface PeerDiscovery {
  readonly nodes: readonly string[];
  readonly retries: number;
  readonly intervalUs: number;
  /**
   * How the cluster treats a blank node that it still lists (KB-64). `refused`: it rejects the node. `joins`: it
   * accepts the node. Absent: the node has its stale membership removed, and rejoins.
   */
  readonly listed?: 'refused' | 'joins';
}

/** Settings of `quorum_queue.continuous_membership_reconciliation` (Q4-3). */
export interface MembershipReconciliation {
  readonly isEnabled: boolean;
  /** True: queues remove members on nodes that have left the cluster. */
  readonly removes: boolean;
  readonly intervalUs: number;
  /** Delay between a change in the cluster and the next check of the members. */
  readonly triggeredUs: number;
  /**
   * The number of members that every queue shall have, unless the queue asks for more. 0: the number that the queue was
   * declared with.
   */
  readonly targetSize: number;
}

/** Settings of the MQTT plugin. */
export interface MqttSettings {
  readonly exchange: string;
  readonly prefetch: number;
  readonly durableQueueType: 'classic' | 'quorum';
  /** Null: no limit. */
  readonly maxSessionExpiryUs: number | null;
  /** 0: no limit. */
  readonly mailboxSoftLimit: number;
  readonly retainedSyncUs: number;
  /** Absent: the default of the release. */
  readonly maxPacketBytes?: number;
}

/** The keys of `rabbitmq.conf` that have an effect, each with its own field, and its row in `settings/rows.ts`. */
export interface BrokerDefaults {
  /** Not a key: the arguments and policy keys of each queue type. */
  readonly queueOptions: QueueOptions;
  /** Not keys: the behaviours of these names, for those who know only a node's configuration. */
  readonly ignoresPartitions?: boolean;
  readonly queuesTimeConsumers?: boolean;
  readonly queueMasterLocator: MasterLocator;
  /** Where leaders of quorum queues and streams begin, and of classic queues that have this locator. */
  readonly queueLeaderLocator: LeaderLocator;
  /** The heartbeat interval that the server suggests in connection.tune. 0 switches heartbeats off. */
  readonly heartbeatUs: number;
  /** The longest time that a delivery may stay unacknowledged. Null: no limit. */
  readonly consumerTimeoutUs: number | null;
  /**
   * The time for which consumers of quorum queues keep their messages after the queue has lost contact with the
   * consumer's node (Q4-32). Absent: no time at all.
   */
  readonly consumerDisconnectedTimeoutUs?: number;
  /** The most channels of a connection. 0: no limit. */
  readonly channelMax: number;
  readonly maxMessageSizeBytes: number;
  /** The smallest frame size that a client may ask for; other clients are refused. Absent: the minimum of AMQP. */
  readonly frameMinBytes?: number;
  readonly mirroringSyncBatchSize: number;
  /** The speed limit for the synchronisation of mirrors, in bytes per second. 0: no limit. */
  readonly mirroringSyncMaxThroughput: number;
  readonly mnesiaTableLoadingRetryTimeoutUs: number;
  readonly mnesiaTableLoadingRetryLimit: number;
  readonly clusterKeepaliveIntervalUs: number;
  readonly channelOperationTimeoutUs: number;
  /** The time that a dead letter waits in its quorum queue before the next attempt (QQ-25). Absent: three minutes. */
  readonly deadLetterConfirmTimeoutUs?: number;
  /** The name of the cluster. Null: the name was never set. */
  readonly clusterName: string | null;
  readonly vmMemoryHighWatermark: Limit;
  readonly diskFreeLimit: Limit;
  /** `total_memory_available_override_value`. Absent: the node goes by the memory of its machine (MEM-2). */
  readonly totalMemoryOverrideBytes?: number;
  /** The share of the watermark at which classic queues page out (MEM-14). Absent: the version's default. */
  readonly pagingRatio?: number;
  /** The size and the number of entries at which the WAL is rolled over (MEM-4). Absent: the version's defaults. */
  readonly wal?: Readonly<Partial<Record<WalKey, number>>>;
  /** Deprecated features that clients and operators may not use. Absent: none. */
  readonly deniedFeatures?: readonly DeprecatedFeature[];
  /** The deprecated features that the user permits (true) or denies (false), whatever the version does by default. */
  readonly permits?: Readonly<Partial<Record<DeprecatedFeature, boolean>>>;
  /** Absent: `QUORUM_SIZE.usual`. */
  readonly quorumClusterSize?: number;
  /** `node_tags.*`. Absent: the node has none. */
  readonly nodeTags?: Readonly<Record<string, string>>;
  /** The node tag that names the zones over which quorum queues spread their members (V44-2). */
  readonly memberPlacementTag?: string;
  /** The most queues, and the most exchanges, of the whole cluster. Absent: no limit. */
  readonly clusterQueueLimit?: number;
  readonly clusterExchangeLimit?: number;
  /**
   * The type of queues that are declared without a type, where the queue can have this type. Absent: such queues are
   * classic, and no argument is added to them (C4-20).
   */
  readonly defaultQueueType?: 'classic' | 'quorum' | 'stream';
  /** `classic_queue.default_version`, where it differs from the release's own. */
  readonly classicQueueVersion?: 2;
  /** True: clients may declare an existing quorum queue as classic (BRK-61). Absent: they may not. */
  readonly relaxesRedeclaration?: boolean;
  /**
   * Peer discovery: where a node with an empty disk looks for a cluster (`cluster_formation`). Absent: the version has
   * no model of peer discovery.
   */
  readonly discovery?: PeerDiscovery;
  /** `cluster_formation.node_cleanup.*`. Absent: RabbitMQ's defaults, with which no node is removed. */
  readonly nodeCleanupOnlyWarns?: boolean;
  readonly nodeCleanupIntervalUs?: number;
  /** Not a key: the backend that node cleanup asks. Only present if the cleanup removes nodes. */
  readonly cleanupBackend?: DiscoveryBackend;
  /** Settings for quorum queues that restore their number of members. Absent: queues do not restore it. */
  readonly membershipReconciliation?: MembershipReconciliation;
  /** The `mqtt.*` settings that differ from their defaults. */
  readonly mqtt?: Partial<MqttSettings>;
  /** `stomp.max_frame_size`. Absent: the default of the release. */
  readonly stompMaxFrameBytes?: number;
  /** `deprecated_features.permit.amqp_address_v1`. Absent: the default of the release. */
  readonly permitsAddressV1?: boolean;
  /** RabbitMQ's own keys that the simulator does not model. No version sets any of them. */
  readonly unmodelled: { readonly [key: string]: never };
}

/**
 * Size of the fragments into which OTP 22 and later cut long messages. A tick only counts whole fragments. If a link
 * needs longer than `net_ticktime` for one fragment, a sending node is taken for dead. (Measured, against NET-2: at
 * 0.45 Mbit/s there is a nodedown with a `net_ticktime` of 1 s, and none with 2 s.)
 */
export const FRAGMENT_BYTES = 65_536;

/** The default of `quorum_tick_interval`. */
export const QUORUM_TICK_US = 5_000_000;
