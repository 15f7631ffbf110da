/**
 * What the management API shows of a running cluster. Node names are those of the derived scenario (`rabbit1`), rates
 * are in messages per second, and null means that the API did not show the value. Types only.
 */
import type { DataMap } from '../../../scenario/text/document.ts';
import type { MissingRoute } from '../../../scenario/queries/binding-graph.ts';

/** Something that was assumed, or that could not be checked. */
export interface SnapshotRemark {
  /** A stable identifier, such as `partition_handling`. */
  readonly kind: string;
  /** Full sentences. */
  readonly message: string;
  /** Set on a skipped check without which nobody can vouch for the cluster. */
  readonly essential?: true;
}

export interface ReportedUsage {
  readonly used: number;
  readonly limit: number;
}

export interface NodeFacts {
  readonly name: string;
  /** The Erlang node name, such as `rabbit@rabbit1`, for commands that run on the real cluster. */
  readonly fullName: string;
  readonly running: boolean;
  readonly version: string | null;
  readonly isRam: boolean;
  readonly inMaintenance: boolean;
  /** The nodes that this node considers partitioned from it. */
  readonly partitions: readonly string[];
  readonly alarms: readonly ('memory' | 'disk')[];
  /** The limit is the high watermark. */
  readonly memoryBytes: ReportedUsage | null;
  readonly diskBytes: { readonly free: number; readonly limit: number } | null;
  readonly fileDescriptors: ReportedUsage | null;
  readonly sockets: ReportedUsage | null;
  readonly processes: ReportedUsage | null;
  readonly netTicktimeSeconds: number | null;
  readonly plugins: readonly string[];
}

export interface QueueRates {
  readonly publish: number;
  readonly deliver: number;
  /** Messages that leave the queue: acknowledged, or delivered with automatic acknowledgement. */
  readonly settle: number;
  readonly redeliver: number;
  /** `basic.get` calls, including those that found the queue empty. */
  readonly poll: number;
  /** The change in the queue's length; negative while it shrinks. */
  readonly growth: number;
}

export interface QueueFacts {
  readonly vhost: string;
  readonly name: string;
  /** `other` is a type that a plugin provides. */
  readonly type: 'classic' | 'quorum' | 'stream' | 'other';
  readonly durable: boolean;
  readonly autoDelete: boolean;
  readonly exclusive: boolean;
  /** As the API reports it: `running`, `idle`, `flow`, `down`, `minority` and so on. */
  readonly state: string | null;
  readonly leader: string | null;
  /** The members, or the leader and its mirrors. The leader comes first. */
  readonly replicas: readonly string[];
  readonly offline: readonly string[];
  readonly unsynchronised: readonly string[];
  readonly policy: string | null;
  readonly arguments: DataMap;
  /** The effective policy and the arguments together, under the policy's key names, such as `max-length`. */
  readonly settings: DataMap;
  /** Ready and unacknowledged messages. */
  readonly backlog: number | null;
  readonly unacknowledged: number;
  readonly bodyBytes: number | null;
  /** From 0 to 1. It is known only while a durable classic queue holds messages. */
  readonly transientShare: number | null;
  readonly consumers: number | null;
  readonly rates: QueueRates | null;
  /**
   * Counts of deliveries with manual acknowledgement, since the statistics began. `discarded` were neither acknowledged
   * nor redelivered: a consumer rejected them, or they reached the delivery limit. It is 0 unless the samples of the
   * last minute show it growing.
   */
  readonly totals: {
    readonly delivered: number;
    readonly redelivered: number;
    readonly discarded: number;
  } | null;
  /** True if the samples of the last minute show published messages that are neither consumed nor queued. */
  readonly isLosingInflow: boolean;
  /** Null if it has no dead-letter exchange, or if the exchanges and bindings were not readable. */
  readonly deadLettering: {
    readonly exchange: string;
    readonly missing: MissingRoute | null;
  } | null;
}

export interface ObservedPublishing {
  readonly rate: number;
  /** The part of `rate` that the broker drops because it matches no binding. */
  readonly droppedRate: number;
  readonly confirms: boolean;
  readonly transactional: boolean;
  /** Null if no queue shows it; the derived scenario then publishes persistent messages. */
  readonly persistent: boolean | null;
  readonly bodyBytes: number | null;
  /** The queues that its messages reach; empty if none was found. */
  readonly queues: readonly string[];
  /** True if the API leaves no other possibility. Otherwise `queues` is a guess from rates and message sizes. */
  readonly queuesAreFact: boolean;
}

export interface ObservedConsuming {
  /** Deliveries per second. */
  readonly rate: number;
  /** `never`: it uses manual acknowledgements and holds messages, but has acknowledged none. */
  readonly ack: 'manual' | 'auto' | 'never';
  /** 0 means unlimited. */
  readonly prefetch: number;
  /** A limit that all consumers of the channel share; 0 if there is none. */
  readonly globalPrefetch: number;
  readonly unacknowledged: number;
  /** True if it polls with `basic.get` instead of subscribing. */
  readonly polls: boolean;
  readonly queues: readonly string[];
  /** False only for a polling client, whose queue the API may not show. */
  readonly queuesAreFact: boolean;
}

/** The channels of one application that behave alike. An application with several roles has several groups. */
export interface ClientGroup {
  /** The connection name without its instance number, or else the user name. Groups can share a name. */
  readonly name: string;
  readonly vhost: string;
  readonly user: string;
  /** The library as the client reports it, such as `pika 1.2.0`; null if it reports none. */
  readonly library: string | null;
  /** `idle`: it has neither published nor subscribed. */
  readonly role: 'publisher' | 'consumer' | 'service' | 'rpc_client' | 'rpc_server' | 'idle';
  readonly connections: number;
  readonly channels: number;
  readonly nodes: readonly string[];
  /** 0 means that heartbeats are disabled. */
  readonly heartbeatSeconds: number | null;
  readonly publishing: ObservedPublishing | null;
  readonly consuming: ObservedConsuming | null;
  /** The exclusive queues that it consumes from. They are not in `consuming.queues`. */
  readonly exclusiveQueues: readonly string[];
  /** The names of the workloads that stand for it in the derived scenario; empty if it is not simulated. */
  readonly workloads: readonly string[];
}

/** Messages that arrive although no open channel publishes them. */
export interface UnseenPublishing {
  readonly vhost: string;
  readonly queues: readonly string[];
  readonly rate: number;
  /** Derived from the totals of the virtual host; null if they are inconclusive. */
  readonly confirms: boolean | null;
}

export interface ConnectionFacts {
  /** The name of its client group. */
  readonly client: string;
  readonly vhost: string;
  readonly user: string;
  readonly node: string | null;
  readonly protocol: string | null;
  readonly state: string | null;
  readonly channels: number;
  readonly tls: boolean | null;
}

export interface ExchangeFacts {
  readonly vhost: string;
  readonly name: string;
  readonly type: string;
  readonly durable: boolean;
  readonly rateIn: number;
  readonly rateOut: number;
}

export interface PolicyFacts {
  readonly vhost: string;
  readonly name: string;
  readonly definition: DataMap;
}

/** Cluster-wide events per second. */
export interface ClusterRates {
  readonly publish: number;
  readonly droppedUnroutable: number;
  readonly returnedUnroutable: number;
  /** These three count only objects that also end, which is churn. */
  readonly connectionsOpened: number;
  readonly channelsOpened: number;
  readonly queuesCreated: number;
}

export interface ClusterFacts {
  readonly name: string;
  /** The full version, such as `4.2.5`. */
  readonly version: string;
  readonly metadataStore: 'mnesia' | 'khepri' | null;
  /** From the settings files, if any were given: the API does not show it. */
  readonly partitionHandling: string | null;
  readonly nodes: readonly NodeFacts[];
  readonly vhosts: readonly { readonly name: string; readonly stoppedOn: readonly string[] }[];
  readonly queues: readonly QueueFacts[];
  /** Null if the exchanges were not readable. */
  readonly exchanges: readonly ExchangeFacts[] | null;
  readonly policies: readonly PolicyFacts[];
  readonly clients: readonly ClientGroup[];
  readonly unseenPublishing: readonly UnseenPublishing[];
  readonly connections: readonly ConnectionFacts[];
  readonly rates: ClusterRates | null;
  /** Stable feature flags that are not enabled. */
  readonly disabledFeatureFlags: readonly string[] | null;
  readonly deprecatedFeaturesInUse: readonly string[] | null;
}
