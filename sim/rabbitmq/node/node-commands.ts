/**
 * The questions and answers of commands to a node, as data. `rabbit-node-commands.ts` has the commands. A node answers
 * with facts and the names of refusals; `operator/` adds the messages and exit codes of the command line tools.
 */
import type { FieldTable } from '../broker/amqp/basic-message.ts';
import type { Pid } from '../../world/erlang/message.ts';
import type { QueueTypeName } from '../../world/records/queue-types.ts';
import type { Stability } from '../../catalog/versions/feature-flags.ts';

/** The reason why a node refused a command, in Erlang's own words. */
export type RefusalReason =
  | 'nodedown'
  /** The metadata could not be changed in time. The change may still be made later. */
  | 'metadata_timeout'
  | 'mnesia_unexpectedly_running'
  /** The command needs a stopped application, but the application runs. */
  | 'application_running'
  | 'clustering_only_disc_node'
  | 'resetting_only_disc_node'
  | 'not_clustered'
  | 'no_online_cluster_nodes'
  | 'no_running_cluster_nodes'
  | 'not_a_cluster_node'
  | 'online_node_offline_flag'
  | 'offline_node_no_offline_flag'
  | 'removing_node_from_offline_node'
  | 'failed_to_remove_active_node'
  | 'cannot_cluster_node_with_itself'
  /** The node to join cannot be reached, or its application does not run; `detail` is its name. */
  | 'cannot_reach_node'
  /** A feature flag that is enabled on one of the two nodes is unknown to the other (U-4). */
  | 'incompatible_feature_flags'
  /** The node to join refuses this node's Erlang cookie; `detail` is its name. */
  | 'cookie_refused'
  /** The nodes disagree about the members of the cluster; `detail` is the message that says how. */
  | 'inconsistent_cluster'
  /** `start_app` came during a stop, so the application is stopped now; `detail`: the duration of the stop in ms. */
  | 'stopped_meanwhile'
  /** `start_app` failed; `detail` says why. */
  | 'boot_failed'
  | 'not_found'
  | 'not_supported'
  /** The queue's type has no members to change, or none to ask for a status; `detail` is the type. */
  | 'has_no_members'
  | 'has_no_status'
  | 'not_empty'
  | 'in_use'
  /** The queue was not deleted; `detail` says why. */
  | 'not_deleted'
  /** The queue's type does not have this operation; `detail` is the broker's message. */
  | 'not_implemented'
  | 'not_mirrored'
  /** A policy or parameter was refused; `detail` is the message of the validation. */
  | 'invalid'
  /** The virtual host does not exist; `detail` is its name. */
  | 'no_such_vhost'
  | 'no_such_user'
  | 'user_already_exists'
  | 'no_such_policy';

/** A command that a node did not carry out. */
export interface Refusal {
  readonly reason: RefusalReason;
  readonly detail?: string;
}

/** Called once, with null if the command worked. If the VM dies first: `nodedown`. A frozen VM calls nothing. */
export type Done = (refusal: Refusal | null) => void;

/** Like `Done`, for a command with an answer. With a refusal, lists are empty. */
export type Answered<Answer> = (refusal: Refusal | null, answer: Answer) => void;

export type NodeType = 'disc' | 'ram';

/** The answer of `rabbit_mnesia:status/0`, with the answers of the other nodes to the tool. Node names are short. */
export interface ClusterStatus {
  readonly clusterName: string;
  readonly discNodes: readonly string[];
  readonly ramNodes: readonly string[];
  readonly runningNodes: readonly string[];
  readonly alarms: readonly { readonly node: string; readonly resource: 'memory' | 'disk' }[];
  /** The nodes that each running node reports as partitioned from itself. Nodes without a report are left out. */
  readonly partitions: readonly { readonly node: string; readonly peers: readonly string[] }[];
  /** Running nodes that are marked for maintenance. */
  readonly underMaintenance: readonly string[];
}

/** A queue as `list_queues` reports it. A field is null if the queue's process could not be asked. */
export interface QueueInfo {
  readonly name: string;
  readonly vhost: string;
  readonly type: QueueTypeName;
  readonly durable: boolean;
  readonly autoDelete: boolean;
  readonly exclusive: boolean;
  readonly arguments: FieldTable;
  readonly policy: string | null;
  /** The name of the operator policy. Absent: none applies. */
  readonly operatorPolicy?: string;
  /** The combined definition of all policies that apply. Absent: no policy applies. */
  readonly effectiveDefinition?: FieldTable;
  readonly pid: Pid | null;
  readonly ownerPid: Pid | null;
  readonly slavePids: readonly Pid[];
  readonly synchronisedSlavePids: readonly Pid[];
  /** All messages of the queue, including the dead letters that it keeps. */
  readonly messages: number | null;
  readonly messagesReady: number | null;
  readonly messagesUnacknowledged: number | null;
  readonly consumers: number | null;
  readonly state: 'running' | 'syncing' | 'down' | 'stopped' | 'crashed';
  /** For a quorum queue: the nodes of its leader and its members, and the nodes whose member answers. */
  readonly quorum?: {
    readonly leader: string | null;
    readonly members: readonly string[];
    readonly online: readonly string[];
  };
}

/** The queues that need this node. `applies: false`: the question makes no sense, for the reason in `why`. */
export type Critical =
  | { readonly applies: false; readonly why: 'single_node' | 'maintenance' }
  | {
      readonly applies: true;
      readonly queues: readonly string[];
      /** Other components that could not go on without this node: the metadata store and the coordinator of streams. */
      readonly components?: readonly string[];
    };

/** The filter of a rebalance command. Patterns are unanchored regular expressions that are known to compile. */
export interface RebalanceCommand {
  readonly type: 'all' | QueueTypeName;
  readonly vhostPattern: string;
  readonly queuePattern: string;
}

/** The number of replicated queues that a node leads. */
export interface BalanceRow {
  readonly node: string;
  readonly quorum: number;
  readonly classic: number;
  readonly stream: number;
}

export interface GrowCommand {
  readonly node: string;
  /** `even`: only queues with an even number of members. */
  readonly strategy: 'all' | 'even';
  readonly vhostPattern: string;
  readonly queuePattern: string;
}

/** The result for one queue whose members were to change: its members now, and the tool's message about an error. */
export interface MemberChange {
  readonly vhost: string;
  readonly queue: string;
  readonly size: number;
  readonly error: string | null;
}

export interface PortListener {
  readonly port: number;
  readonly protocol: 'amqp' | 'clustering';
}

export interface DeclaredObject {
  readonly vhost: string;
  readonly name: string;
  readonly durable: boolean;
  readonly autoDelete: boolean;
  readonly arguments: FieldTable;
}

export interface ExchangeDeclaration extends DeclaredObject {
  readonly type: string;
  readonly internal: boolean;
}

export interface DeclaredBinding {
  readonly vhost: string;
  readonly source: string;
  readonly destination: string;
  readonly destinationType: 'queue' | 'exchange';
  readonly routingKey: string;
  readonly arguments: FieldTable;
}

export interface FlagRow {
  readonly name: string;
  /** `unsupported`: at least one member does not know the flag. */
  readonly state: 'enabled' | 'disabled' | 'unsupported';
  readonly stability: Stability;
}
