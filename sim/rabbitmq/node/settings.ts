/** The settings of a node: its place in the cluster, its configuration, and the durations that no rule fixes. */
import type { PeerDiscovery } from '../../catalog/versions/defaults.ts';
import type { ResourceSettings } from '../../world/erlang/resources.ts';
import type { BrokerOptions } from '../broker/broker-node.ts';
import type { MessageSerials } from '../broker/message-serials.ts';
import type { MissingTopology } from '../broker/routing/missing-topology.ts';
import type { ProcessConfig } from '../broker/node-context.ts';
import type { ResourceLimits } from '../broker/alarms/resource-monitors.ts';
import type { LinkSettings } from './links/links.ts';
import type { QueueType } from '../broker/queue-type.ts';
import type { SchemaNode } from '../metadata/mnesia/directory.ts';
import type { BrokerVersion, Version } from '../../catalog/versions/versions.ts';
import type { CleanupSettings } from './node-cleanup.ts';
import type { PartitionHandling } from '../partitions/port.ts';
import type { Protocol } from '../broker/connections/protocol.ts';

/** The phases of a start of the application, in microseconds. Each call draws a new duration. */
export interface BootTimings {
  /** Time from `start_app` (or a resume) to Mnesia's start. */
  appBootUs(): number;
  /** Time that the boot steps wait for a processor after the tables have loaded. Their work is simulated. */
  bootStepsUs(): number;
  /** Time from the recovery of the queues and the announcement of the node to open listeners. */
  listenersUs(): number;
}

/** Durations in microseconds. Each call draws a new one. */
export interface NodeTimings extends BootTimings {
  /** Time from the start of the operating system's process to the start of the Erlang distribution. */
  vmBootUs(): number;
  /** Time from the start of the distribution to Mnesia's start, when the application boots with its VM. */
  firstAppBootUs(): number;
  /** Time from the decision to stop to closed listeners and connections. */
  appStopUs(): number;
  /** The same, if a partition handling strategy has decided it. */
  strategyStopUs(): number;
  /** The phases of the start that follows such a stop. */
  strategyBoot(): BootTimings;
}

export interface NodeSettings {
  /** The version that the node runs, as it is in this cluster. */
  readonly version: Version;
  /** The settings of the same node in a version of the table, with this metadata store. */
  readonly inVersion: (name: BrokerVersion, store: Version['metadataStore']) => NodeSettings;
  /** True: a step of the scenario can change the version of a node, or the nodes start with different versions. */
  readonly mayUpgrade: boolean;
  /** Absent: the delayed message plugin is not installed. */
  readonly installsDelayPlugin?: true;
  /** The feature flags that are enabled at the first start. */
  readonly featureFlags: readonly string[];
  readonly name: string;
  /** The name of the node's cluster in the scenario; empty: the first one. Part of its queues' names (`toQueueKey`). */
  readonly cluster: string;
  /** The cluster name that the node reports. */
  readonly clusterName: string;
  /** The schema on the disk at the first start: all clustered nodes, or only this node. */
  readonly schema: readonly SchemaNode[];
  /** Members that went down before this node, according to its disk. */
  readonly downs: readonly string[];
  /** The nodes that a node with an empty disk asks for a cluster. Absent: the node begins a cluster of its own. */
  readonly discovery?: PeerDiscovery;
  /** True: the disk has never been used. Absent: the disk belongs to the cluster in `schema`. */
  readonly isEmpty?: boolean;
  readonly cookie: string;
  /** Draws the duration of the next fsync. */
  readonly fsyncUs: () => number;
  readonly netTicktimeUs: number;
  /** Absent: the node removes no members by itself. */
  readonly cleanup?: CleanupSettings | undefined;
  readonly partitionHandling: PartitionHandling;
  /** The first leader of a new cluster's metadata store, if the store has one. Null: the first node to boot. */
  readonly metadataLeader: string | null;
  readonly config: ProcessConfig;
  /** The limits for alarms about memory and disk space. */
  readonly resourceLimits: ResourceLimits;
  /** The sizes of memory and disk, and what uses them up. */
  readonly resources: ResourceSettings;
  readonly broker: BrokerOptions;
  /** True: the node counts what its clients do, for its metrics. */
  readonly countsMetrics?: boolean;
  /** The settings of the plugins for shovels and federation. Null: the plugins are not enabled. */
  readonly links: LinkSettings | null;
  /** The time that a boot waits for its tables, and the number of attempts (CLU-13). */
  readonly tableLoading: { readonly retryTimeoutUs: number; readonly retryLimit: number };
  readonly timings: NodeTimings;
  /** The source of message numbers, shared by all nodes of an experiment. */
  readonly serials: MessageSerials;
  /** Facts that only records report and that the cluster itself does not keep. Shared by the nodes of a cluster. */
  readonly missingTopology: MissingTopology;
  /** Creates the queue types for one run of the application. */
  readonly queueTypes: () => readonly QueueType[];
  /** Creates the protocols besides AMQP 0-9-1 for one run of the application. Absent: none is enabled. */
  readonly protocols?: () => readonly Protocol[];
}
