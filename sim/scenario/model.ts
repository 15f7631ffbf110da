/** The normalised scenario, which the engine runs: defaults filled in, units converted, node names short. */
import type { RehearsalStage } from './rehearsal.ts';
import type { IntendedLoss } from './results.ts';
import type { CheckSpec } from '../clients/haproxy-check.ts';
import type { FieldValue } from '../rabbitmq/broker/amqp/basic-message.ts';
import type { PermissionSpec } from '../rabbitmq/broker/access/access.ts';
import type { PolicyRecord } from '../rabbitmq/broker/policies/policies.ts';
import type { TopicPermissionSpec } from '../rabbitmq/broker/access/topic-access.ts';
import type { AccessLimits } from '../rabbitmq/broker/access/virtual-hosts.ts';
import type { PartitionHandling } from '../rabbitmq/partitions/port.ts';
import type { DeclaredBinding, ExchangeDeclaration, DeclaredObject } from '../rabbitmq/node/node-commands.ts';
import type { ChaosRow } from './chaos/row-model.ts';
import type { Expectations } from './expect-model.ts';
import type { Duration, LinkProperties, NodePair, NodeSpec, PluginPart } from './model-parts.ts';
import type { StatefulSet } from '../kubernetes/stateful-set.ts';
import type { Workload } from './workload-model.ts';
import type { Warning } from './problem.ts';

export type { BrokerConfig } from '../rabbitmq/broker/broker-config.ts';
export type { PartitionHandling } from '../rabbitmq/partitions/port.ts';
export type { ChaosRow } from './chaos/row-model.ts';
export type * from './expect-model.ts';
export type * from './model-parts.ts';
export type * from './workload-model.ts';

/** Source of a scenario, with everything that is needed to read it again with changes. */
export interface ScenarioSource {
  readonly file: string;
  readonly text: string;
  /** Overrides that were applied before reading, `[path, YAML text]`. Absent if there are none. */
  readonly overrides?: readonly (readonly [path: string, yamlText: string])[];
  /** True if unmodelled settings are allowed; absent otherwise. */
  readonly allowUnmodelled?: true;
  /** Texts of the imported files, by their names in the scenario, without passwords. Absent if nothing is imported. */
  readonly files?: { readonly [name: string]: string };
}

export interface CellSource extends ScenarioSource {
  readonly matrix: Scenario['matrix'];
}

export interface Scenario {
  readonly name: string;
  readonly description: string;
  /** What the scenario guesses; absent if nothing. It does not affect the run. */
  readonly assumed?: readonly string[];
  /** About settings with which a real node would not start, if `allowUnmodelled` let them through. */
  readonly bootCaveats?: readonly string[];
  /** What the scenario uses although its release lacks it, in a sentence each. */
  readonly lacking?: readonly string[];
  /** The likely mistakes that validation found; absent if none. They do not affect the run. */
  readonly warnings?: readonly Warning[];
  readonly source: ScenarioSource;
  /** Minor version that the file names; `versions/versions.ts` says what is simulated. Absent means 3.10. */
  readonly rabbitmq?: string;
  /** The patch release that the file names, if it has bugs that its series no longer has. */
  readonly patchRelease?: string;
  /** The same, whatever its bugs. It does not affect the run. */
  readonly statedRelease?: string;
  /** True if the file has no `rabbitmq`, so that nodes without a version of their own run the default. */
  readonly isVersionAssumed?: true;
  /** True if `rabbitmq` is only a major version, which stands for its first series. */
  readonly isMajorOnly?: true;
  /** Metadata store of the cluster; absent if the file does not name one. */
  readonly metadataStore?: 'mnesia' | 'khepri';
  /** Feature flags that are enabled at first. If absent, all flags of a new cluster are enabled. */
  readonly featureFlags?: readonly string[];
  readonly seed: number;
  /** The number of runs, with consecutive seeds; null if the file does not say. */
  readonly seeds: number | null;
  /** Values of the scenario's matrix cell by path, as written in the file; `{}` without a matrix. */
  readonly matrix: { readonly [path: string]: FieldValue };
  /** Present if the cells of the matrix put a fault on every node in turn. */
  readonly sweepsNodes?: true;
  readonly nodes: readonly NodeSpec[];
  /** Kubernetes around the nodes, which are pods of this set. Absent if the nodes are not pods. */
  readonly statefulSet?: StatefulSet;
  /** True if the nodes run the MQTT plugin for real clients, whatever the workloads speak. */
  readonly servesMqtt?: true;
  /** Present if real clients must not declare delayed exchanges. Otherwise every release with the plugin has it. */
  readonly omitsDelayPlugin?: true;
  /** The longest `net_ticktime` of any node, by which every node has noticed a silent peer. */
  readonly netTicktimeUs: number;
  readonly partitionHandling: PartitionHandling;
  /** First leader of the metadata store, if the store has a leader. If absent, the first node of each cluster leads. */
  readonly metadataLeader?: string;
  /** Settings of links: a later row overrides an earlier one, key by key. The first row has the defaults. */
  readonly links: readonly LinkRow[];
  /** Settings of links from clients to nodes, applied in the same way. */
  readonly clientLinks: readonly ClientLinkRow[];
  readonly topology: Topology;
  /** Parts of the imported definitions file that are left out because they have no model. Absent if there are none. */
  readonly leftOut?: readonly LeftOutPart[];
  /** Parts of plugins that the file may use because unmodelled parts are allowed. Absent if there are none. */
  readonly pluginParts?: readonly PluginPart[];
  readonly proxies: readonly Proxy[];
  readonly workloads: readonly Workload[];
  readonly chaos: readonly ChaosRow[];
  /** Only in Watership's own rehearsals of a recovery. */
  readonly rehearsal?: readonly RehearsalStage[];
  /**
   * Only in Watership's own trials, whose answers nobody reads: the last stage of their analysis. Up to `scorecard`, a
   * run has no problems, headline, notes or answer. Up to `causes`, it has no caveats, lanes, key events or report.
   */
  readonly stopsAt?: 'scorecard' | 'causes';
  /** Only in the pilot runs of a check: from this time on, the run notes the stages of its messages. */
  readonly timesStagesFromUs?: number;
  /** How the jobs of queues may end without counting as a loss; absent if the file does not say. */
  readonly intendedLoss?: readonly { readonly queue: string; readonly endings: readonly IntendedLoss[] }[];
  /** The time for which the run continues after its last step. With `settlesUntilQuiet`, the least such time. */
  readonly settleUs: number;
  /** True if the file has no `settle`, so that the run continues until nothing changes any more. */
  readonly settlesUntilQuiet?: true;
  readonly drain: boolean;
  /** True if steady traffic is computed in bulk; absent otherwise. */
  readonly fastForward?: true;
  /** True if a node that exceeds its memory is killed; absent otherwise. */
  readonly oomKill?: true;
  readonly limits: ScenarioLimits;
  readonly timings: Timings;
  /** Expectations; null if the scenario has no `expect`. The run then only reports. */
  readonly expect: Expectations | null;
}

export interface LeftOutPart {
  /** Name of the part: `queue log`, `max-age of policy logs`. */
  readonly what: string;
  readonly why: string;
}

export interface LinkRow extends LinkProperties {
  readonly pairs: readonly NodePair[];
  /** True if the row applies only from the first host of a pair to the second; absent otherwise. */
  readonly isOneWay?: true;
}

export interface ClientLinkRow extends LinkProperties {
  readonly nodes: readonly string[];
  /** Absent if the row applies to both directions. */
  readonly direction?: 'to_clients' | 'from_clients';
}

export interface Topology {
  readonly vhosts: readonly {
    readonly name: string;
    readonly limits?: AccessLimits;
    /** Default type of queues; absent if the nodes' setting applies. */
    readonly defaultQueueType?: string;
    readonly line: number;
  }[];
  readonly users: readonly {
    readonly name: string;
    readonly tags: readonly string[];
    readonly firstPassword?: string;
    readonly limits?: AccessLimits;
    readonly line: number;
  }[];
  readonly permissions: readonly Permission[];
  readonly topicPermissions?: readonly TopicPermission[];
  readonly exchanges: readonly Exchange[];
  readonly queues: readonly Queue[];
  readonly bindings: readonly Binding[];
  readonly policies: readonly Policy[];
  readonly operatorPolicies?: readonly Policy[];
  readonly parameters: readonly Parameter[];
  readonly shovels?: readonly StaticShovel[];
}

export interface Permission extends PermissionSpec {
  readonly line: number;
}

/** The patterns are for routing keys. `{username}` and `{vhost}` in them are replaced by their values. */
export interface TopicPermission extends TopicPermissionSpec {
  readonly line: number;
}

export type ScenarioExchangeType =
  | 'direct'
  | 'fanout'
  | 'topic'
  | 'headers'
  | 'x-consistent-hash'
  | 'x-delayed-message';

export interface Exchange extends ExchangeDeclaration {
  /** Key of the exchange's cluster (`clusters.ts`); absent for the first cluster. */
  readonly cluster?: string;
  readonly type: ScenarioExchangeType;
  readonly line: number;
}

export interface Queue extends DeclaredObject {
  readonly cluster?: string;
  /** Node to which the declaring client connects. */
  readonly declareOn: string;
  /** The nodes of a quorum queue's members at time 0, the leader first. Absent: the broker places them. */
  readonly members?: readonly string[];
  readonly backlog?: StartingBacklog;
  readonly line: number;
}

export interface StartingBacklog {
  readonly messages: number;
  readonly bodyBytes: number;
  /** False if the mirrors of a classic queue were added after the messages. */
  readonly synchronised: boolean;
}

export interface Binding extends DeclaredBinding {
  readonly cluster?: string;
  readonly line: number;
}

/** The pattern compiles, and node names inside `ha-params` are short. */
export interface Policy extends Omit<PolicyRecord, 'operator'> {
  readonly cluster?: string;
  readonly line: number;
}

export interface StaticShovel {
  readonly name: string;
  /** Key of the cluster whose nodes have the shovel in their configuration; absent for the first cluster. */
  readonly cluster?: string;
  readonly value: FieldValue;
  readonly line: number;
}

export interface Parameter {
  readonly cluster?: string;
  readonly component: string;
  readonly name: string;
  readonly vhost: string;
  readonly value: FieldValue;
  readonly line: number;
}

export interface Proxy {
  readonly name: string;
  readonly zone?: string;
  readonly balance: 'roundrobin' | 'leastconn' | 'first';
  readonly servers: readonly string[];
  readonly check: CheckSpec;
  /** Values of `timeout connect`, `timeout client` and `timeout server`. Infinity: no limit. */
  readonly connectUs: number;
  readonly clientUs: number;
  readonly serverUs: number;
  /** True if `timeout tunnel` has replaced the last two. */
  readonly hasTunnelTimeout?: true;
  readonly retries: number;
  readonly redispatch: boolean;
  readonly line: number;
}

/** Limits of a run. A run that reaches one of them ends with the verdict `unknown`. */
export interface ScenarioLimits {
  readonly events: number;
  readonly virtualTimeUs: number;
  readonly messages: number;
}

/** Durations that no rule fixes. Defaults were measured on a real cluster. */
export interface Timings {
  /** Time from the start of the VM to the start of the application. */
  readonly vmBoot: Duration;
  readonly appBoot: Duration;
  readonly appStop: Duration;
  /** Time from the start of a command line tool to its first action. */
  readonly cli: Duration;
  /** The longest time from a heal to the new connection; null: Linux and Erlang decide when they try again. */
  readonly reconnect: Duration | null;
  /** Time for which the client of an `amqp` step waits for an answer; the version's default if absent. */
  readonly answerUs?: number;
}
