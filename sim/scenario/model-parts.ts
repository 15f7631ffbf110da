/** Types that many parts of the normalised scenario use. `model.ts` imports all of these parts. */
import type { PluginPartKind } from '../catalog/versions/plugins.ts';
import type { BrokerConfig } from '../rabbitmq/broker/broker-config.ts';

export type { FieldTable, FieldValue } from '../rabbitmq/broker/amqp/basic-message.ts';

/** A duration, either fixed or sampled on each use. All values are whole microseconds. */
export type Duration =
  | { readonly kind: 'fixed'; readonly us: number }
  | { readonly kind: 'lognormal'; readonly medianUs: number; readonly p99Us: number };

export type NodePair = readonly [string, string];

/** Settings of a link. A missing setting keeps its value from earlier rows. */
export interface LinkProperties {
  readonly latency?: Duration;
  /** Maximum deviation from the latency in either direction. The deviation is drawn uniformly. */
  readonly jitterUs?: number;
  /** Bandwidth; null means unlimited. */
  readonly bandwidthBitsPerSecond?: number | null;
  /** Share of packets that are lost and sent again, from 0 to less than 1. A lost packet never loses a message. */
  readonly loss?: number;
  /** Time without a packet after which a firewall silently forgets a connection. */
  readonly idleTimeoutUs?: number;
}

export interface NodeSpec {
  readonly name: string;
  /** Minor version that the node runs at first; the scenario's version if absent. */
  readonly rabbitmq?: string;
  readonly type: 'disc' | 'ram';
  /** Erlang cookie. Nodes with different cookies refuse each other. */
  readonly cookie: string;
  /** Name of the node's cluster; absent if the scenario has only one cluster. */
  readonly cluster?: string;
  /** Absent for a pod, which is in the zone of its worker node. */
  readonly zone?: string;
  /** False for an empty node that is alone until `join_cluster`. */
  readonly clustered: boolean;
  /** The feature flags that the node enables at its first start; absent: those of the scenario. */
  readonly featureFlags?: readonly string[];
  /** False for a member whose VM is down until `start`. */
  readonly running: boolean;
  readonly config: BrokerConfig;
  /** Absent if the node has the `netTicktimeUs` of the scenario. */
  readonly netTicktimeUs?: number;
  readonly disk: {
    readonly fsync: Duration;
    /** Free space on the disk; null means more than any run needs. */
    readonly freeBytes: number | null;
    /** Size of the volume, if the scenario gives it. */
    readonly sizeBytes?: number;
    /** True if the scenario sets `disk_free_limit` to RabbitMQ's default, which overrides the operator's default. */
    readonly hasDefaultFreeLimit?: true;
  };
  /**
   * Memory of the machine, and the limit of the container, if the scenario gives them. `computeNodeSizes` has defaults.
   */
  readonly memoryBytes?: number;
  readonly containerLimitBytes?: number;
  readonly line: number;
}

/** Groups of hosts, which stand for every link from one group to another. */
export interface LinkSides {
  /** The nodes and proxies of each side. */
  readonly groups: readonly (readonly string[])[];
  /** The workloads and single clients of each side. Absent if no client is on a side. */
  readonly clients?: readonly (readonly string[])[];
}

export interface LinkEnds {
  /** Present if a step names more than one link. Its other fields then name only the first. */
  readonly sides?: LinkSides;
  readonly between: NodePair;
  /** True if only the direction from the first host to the second is meant; absent otherwise. */
  readonly isOneWay?: true;
}

/** An argument, an exchange type or a policy key that only a plugin gives a meaning. */
export interface PluginPart {
  readonly kind: PluginPartKind;
  readonly name: string;
}
