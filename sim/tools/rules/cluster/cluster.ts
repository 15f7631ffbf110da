/** A cluster as the rules see it, whether it comes from the management API, from files or from a scenario. */
import type { ProtocolName } from '../../../world/records/protocols.ts';
import type { StatefulSet } from '../../../kubernetes/stateful-set.ts';
import type { DataMap } from '../../../scenario/text/document.ts';
import type { QueueTypeName } from '../../../world/records/queue-types.ts';
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import type { Scenario } from '../../../scenario/model.ts';
import type { Version } from '../../../catalog/versions/versions.ts';
import type { Application, AppQueue, Stated } from '../../readers/application-facts.ts';
import type { ClusterFacts } from '../../readers/management/facts.ts';
import type { ProjectCluster } from '../../readers/project/project.ts';
import type { ValueOrigin } from '../../readers/value-origin.ts';
import type { OngoingLoss } from './ongoing-losses.ts';
import type { ScenarioOfCluster } from '../../readers/cluster/scenario-of-cluster.ts';
import type { Hop } from './hop.ts';
import type { ClusterDefinitions, Locate } from './definitions.ts';
import type { ClusterAnswers } from '../../readers/cluster-answers.ts';

/**
 * The values that a rule can need. `policies` are those that may mirror a queue, `settings` is all of the broker's
 * configuration, and `resources` are the Kubernetes objects around its pods. `target` is the version to upgrade to.
 */
export type ValueName =
  | 'version'
  | 'nodes'
  | 'metadataStore'
  | 'partitionHandling'
  | 'queues'
  | 'policies'
  | 'clients'
  | 'settings'
  | 'resources'
  | 'deployment'
  | 'runtime'
  | 'target';

export interface Cluster {
  readonly name: string;
  readonly source: 'files' | 'live' | 'snapshot' | 'scenario';
  /** An unknown value holds a placeholder, and the rules that need it do not run. */
  readonly origins: Readonly<Record<ValueName, ValueOrigin>>;
  /** True if the owner marked it as production. */
  readonly isProduction: boolean;
  readonly version: Version;
  readonly nodes: readonly string[];
  /** True if it has several nodes. Files can show this without showing how many. */
  readonly isClustered: boolean;
  /** Erlang node names, such as `rabbit@mq1`, where a source shows them. */
  readonly fullNodeNames: ReadonlyMap<string, string>;
  /** The cluster-wide keys of a scenario, with the nodes as plain hosts. */
  readonly settings: DataMap;
  /** Null unless the nodes are Kubernetes pods. `written` is the `nodes` key of a scenario. */
  readonly pods: { readonly set: StatefulSet; readonly written: DataMap } | null;
  readonly proxies: readonly DataMap[];
  readonly metadataStore: 'mnesia' | 'khepri';
  /** With Khepri, it pauses and restarts no node. */
  readonly partitionHandling: string;
  readonly netTicktimeSeconds: number;
  /** Only queues that the sources show, without those that are meant to end with their client. */
  readonly queues: readonly ClusterQueue[];
  /** Only clients that the sources show. */
  readonly clients: readonly ClusterClient[];
  /** Everything that the sources declare, also what `queues` leaves out and what cannot be simulated. */
  readonly definitions: ClusterDefinitions;
  /** Null if the cluster cannot be simulated. */
  readonly model: ClusterModel | null;
  /** The hops to the target version; empty if that is unknown. */
  readonly upgradePath: readonly Hop[];
  /** Where the nodes are defined. */
  readonly location: FindingLocation | null;
  /** The containers, pods and configuration files; null if none were read. */
  readonly deployment: ProjectCluster | null;
  /** What the management API shows; null for other sources. */
  readonly runtime: ClusterFacts | null;
  readonly application: Application | null;
  /** What its owner has answered. Absent if there is nothing to ask about it. */
  readonly answers?: ClusterAnswers;
  /** The scenario that the user named; null for other sources. */
  readonly scenario: Scenario | null;
}

/** The whole cluster as a scenario. Unless the user wrote that, it fills the gaps of the sources with assumptions. */
export interface ClusterModel {
  /** A large derived scenario takes seconds to load, so that is done once, and only if needed. Throws ScenarioError. */
  readonly load: () => Scenario;
  /** The same scenario as data, with the keys of its file. */
  readonly written: DataMap;
  /** Finds a key of `written`. It returns null if Watership generated the scenario. */
  readonly locate: Locate;
  /** The name of the client that a workload stands for; null if the workload is made up. */
  readonly findClient: (workload: string) => string | null;
  /** What it assumes or leaves out. */
  readonly assumptions: readonly { readonly kind: string; readonly message: string }[];
  /** The file that Watership generated; null for a scenario of the user. */
  readonly generated: Pick<ScenarioOfCluster, 'text' | 'warnings' | 'notes' | 'leftOut'> | null;
}

export type ModelledCluster = Cluster & { readonly model: ClusterModel };

export function hasModel(cluster: Cluster): cluster is ModelledCluster {
  return cluster.model !== null;
}

/** For the clusters of readers that refuse whatever cannot be simulated. */
export function requireModel(cluster: Cluster): ModelledCluster {
  if (!hasModel(cluster)) throw new Error(`cluster "${cluster.name}" has no scenario`);
  return cluster;
}

/** The origin of `target` while nobody asks about an upgrade. Rules that need it are skipped without a remark. */
export const NO_TARGET: ValueOrigin = { kind: 'unknown', missing: [] };

export function knows({ origins }: Cluster, value: ValueName): boolean {
  return origins[value].kind !== 'unknown';
}

/** A simulation on made-up nodes, or of a guessed version, would prove nothing about this cluster. */
export function canSimulate(cluster: Cluster): boolean {
  return hasModel(cluster) && knows(cluster, 'nodes') && knows(cluster, 'version');
}

export function isInvented({ guessed }: Pick<ClusterQueue, 'guessed'>): boolean {
  return guessed?.includes('invented') === true;
}

export function isRunning({ runtime }: Cluster): boolean {
  return runtime !== null;
}

export interface ClusterPolicy {
  readonly name: string;
  readonly pattern: string;
  readonly priority: number;
  readonly applyTo: string;
  readonly definition: DataMap;
  readonly location: FindingLocation | null;
}

export interface ClusterQueue {
  readonly name: string;
  readonly vhost: string;
  /** Set if its name or its arguments are only known at run time, so that its type and policy are not certain. */
  readonly isPartlyKnown?: true;
  /**
   * What the model guesses about it. An `invented` queue stands in for those that were not found, and is never named.
   */
  readonly guessed?: readonly ('invented' | 'name' | 'type' | 'lifetime' | 'members')[];
  /** The lines of an application that decide these values. */
  readonly stated?: Readonly<Partial<Record<'durable' | 'autoDelete', Stated<unknown> | null>>>;
  /** Further declarations of the same queue. */
  readonly redeclarations?: readonly Pick<AppQueue, 'location' | 'durable' | 'autoDelete'>[];
  readonly type: QueueTypeName;
  readonly durable: boolean;
  readonly autoDelete: boolean;
  readonly arguments: DataMap;
  readonly policy: ClusterPolicy | null;
  /** Arguments and policies together, under the policy's key names. */
  readonly settings: DataMap;
  /** The members, or the leader and its mirrors. The leader comes first. Never empty. */
  readonly replicas: readonly string[];
  /** False if it has mirrors, and none of them is synchronised. */
  readonly isSynchronised: boolean;
  readonly persistentBacklog: number;
  readonly transientBacklog: number;
  readonly bodyBytes: number | null;
  /** Incoming messages per second; null if no source shows it. */
  readonly rate: number | null;
  /** Null if no source shows it. */
  readonly consumers: number | null;
  readonly location: FindingLocation | null;
  /** The name of a queue that its dead-letter exchange routes to; null if there is none. */
  readonly deadLetterQueue: string | null;
  /** A mirroring policy that matches it, but that `policy` outranks. */
  readonly outrankedPolicy?: string | undefined;
  /** Set if a running cluster shows that one of its limits is discarding messages. */
  readonly ongoingLoss?: OngoingLoss | null;
}

export interface ClusterClient {
  readonly name: string;
  readonly vhost: string;
  /** The node that it is connected to, or tries first. */
  readonly node: string;
  /** Absent for AMQP 0-9-1. */
  readonly protocol?: ProtocolName;
  /** 0 means disabled; null if no source shows it. */
  readonly heartbeatSeconds: number | null;
  readonly publishing: ClientPublishing | null;
  readonly consuming: ClientConsuming | null;
  readonly location: FindingLocation | null;
  /** The lines of an application that decide these values. */
  readonly stated?: Readonly<Partial<Record<ClientValue, Stated<unknown> | null>>>;
}

export type ClientValue = 'confirms' | 'persistent' | 'autoAck' | 'prefetch';

/** Requests and replies of RPC are not included: a caller notices their loss by its timeout. */
export interface ClientPublishing {
  readonly rate: number;
  /** True for confirms and for transactions. Here and below, null means unknown. */
  readonly confirms: boolean | null;
  readonly persistent: boolean | null;
  readonly queues: readonly ClusterQueue[];
  readonly areQueuesGuessed: boolean;
  /** Other publishers with the same rate and message size, which would fit these queues equally well. */
  readonly rivals: readonly string[];
}

export interface ClientConsuming {
  readonly isAutoAck: boolean | null;
  /** 0 means unlimited. */
  readonly prefetch: number | null;
  readonly polls: boolean;
  /** True if it is known to reject some messages. */
  readonly rejects: boolean;
  /** It requeues some messages again and again, until a delivery limit ends that. Only a scenario states it. */
  readonly requeuesPoison?: boolean;
  readonly queues: readonly ClusterQueue[];
}
