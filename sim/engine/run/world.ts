/**
 * The world of an experiment: for each node its faults, its commands and the observations that a run needs.
 * `create-cluster.ts` builds the world.
 */
import type { HostResources } from '../../world/erlang/resources.ts';
import type { ResourceGuard } from '../../rabbitmq/node/resource-guard.ts';
import type { Internet } from '../../world/network/dial.ts';
import type { NodeCommands } from '../../rabbitmq/node/rabbit-node-commands.ts';
import type { NodeHoldings } from '../../world/records/inventory.ts';
import type { ObservedNodeState, ObservedQueue } from '../../world/records/observation.ts';
import type { TargetHost, SimulatedTargetNode } from '../../scenario/chaos/target.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { Simulation } from '../../kernel/virtual-clock.ts';
import type { Version } from '../../catalog/versions/versions.ts';
import type { BacklogHolder } from './backlog-holders.ts';
import type { StartingBacklogs } from './backlogs.ts';
import type { StreamHolder } from './stream-holder.ts';
import type { TimingDraws } from './timings.ts';

/**
 * A node as an experiment uses it. Records of a fault's consequences name the step of `chaos` in the simulation's
 * `because`.
 */
export interface WorldNode {
  readonly name: string;
  /** Version that the node runs, or will run at its next start. */
  readonly version: Version;
  readonly host: TargetHost;
  readonly faults: SimulatedTargetNode;
  /** The node as a command line tool sees it that starts now. */
  commands(): NodeCommands;
  /** Announces the waits inside the node that last until the end of the scenario. */
  endWaits(): void;
  /** Ends shovels and federation links in order, at the end of the scenario. */
  stopLinks(): void;
  /** Stops routing delayed messages at the end of the scenario, and records those that remain. */
  endDelays(): void;
  /** The delayed messages that this node is going to route. */
  listDelays(): Iterable<{ readonly sinceUs: number; readonly delayUs: number }>;

  readonly state: ObservedNodeState;
  /** Partitions that `cluster_status` shows on this node; empty while the node's application is not running. */
  partitions(): readonly string[];
  /** The tags of a user, as this node knows them. */
  getTags(user: string): readonly string[];
  /** Members and running nodes in this node's metadata; null while the node's application is not running. */
  members(): readonly string[] | null;
  running(): readonly string[] | null;
  /**
   * Every queue that this node knows, including absent durable queues; empty while the node's application is not
   * running.
   */
  queues(): ReadonlyMap<string, ObservedQueue>;
  /** The classic and quorum queues that this node leads, with the same keys as `queues`. */
  leaders(): ReadonlyMap<string, BacklogHolder>;
  /** The streams whose writer runs on this node, with the same keys. */
  streams(): ReadonlyMap<string, StreamHolder>;
  /** A reader of the running application's metadata, which still works when that has ended. Null if none runs. */
  openHoldings(): (() => NodeHoldings) | null;
  /** True if a power failure can undo what the node's classic queues have written. */
  readonly usesPageCache: boolean;
  /** True once Khepri has started on the node, with or without a leader. */
  readonly hasMetadataMember: boolean;
  /** True if the node leads Khepri in the scenario's first cluster. */
  readonly leadsMetadata: boolean;
  /** True if a fault holds up one of the node's connections, which the node has not given up yet. */
  readonly isHeldUp: boolean;
  /** The account of memory and disk, and what acts on it. */
  readonly resources: HostResources;
  readonly resourceGuard: Pick<
    ResourceGuard,
    'arm' | 'disarm' | 'check' | 'isNearLimit' | 'lastCause' | 'oomKills'
  >;
}

export interface World {
  /** The scenario's version, which all nodes without a version of their own have at first. */
  readonly version: string;
  /** Nodes in the order of the scenario. */
  readonly nodes: ReadonlyMap<string, WorldNode>;
}

export interface ClusterOptions {
  readonly simulation: Simulation;
  readonly internet: Internet;
  readonly scenario: Scenario;
  readonly timings: TimingDraws;
  /** True: nodes count what their clients do, for their metrics. Absent: they do not, and a run takes less time. */
  readonly countsMetrics?: boolean;
  /** Needed if a queue starts with a backlog. */
  readonly backlogs?: StartingBacklogs | null;
  /** Marks a rule of the registry as exercised. */
  readonly markRule: (rule: { readonly index: number }) => void;
  /**
   * Called once, when the cluster has formed, is idle and has its topology: this moment is time 0 of the scenario. The
   * call may come before the factory returns.
   */
  formed(): void;
}

export type CreateCluster = (options: ClusterOptions) => World;
