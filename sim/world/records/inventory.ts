/** What the nodes of a run hold at one moment, running or not. Types only. */
import type { ObservedQueue } from './observation.ts';

export type DefinitionKind =
  | 'vhost'
  | 'user'
  | 'permission'
  | 'policy'
  | 'parameter'
  | 'exchange'
  | 'queue'
  | 'binding';

export interface HeldDefinition {
  readonly kind: DefinitionKind;
  /** As people see it, with its virtual host. */
  readonly name: string;
  /** Equal for the same definition with the same content. A hash, because a parameter can hold a password. */
  readonly id: string;
}

interface HeldQueue {
  /** Its name in results. */
  readonly key: string;
  readonly vhost: string;
  readonly name: string;
  /** The members of a quorum queue or stream. In an inventory: of the largest group that it has had. */
  readonly group: readonly string[];
  /** The number of mirrors that its policy asks for. */
  readonly mirrorsWanted: number;
}

export interface NodeHoldings {
  readonly definitions: readonly HeldDefinition[];
  readonly queues: readonly HeldQueue[];
}

export interface ClusterInventory extends NodeHoldings {
  /** Those that a running node knows, with their messages and replicas as that `viewer` sees them. */
  readonly queues: readonly (HeldQueue & { readonly viewer: string; readonly seen: ObservedQueue })[];
  /** The ids of definitions that a node has and its peer lacks, although neither reports a partition. */
  readonly inconsistentIds: readonly string[];
  /** The nodes whose disk was erased, in the order of their last erasure. */
  readonly erasedNodes: readonly string[];
  /** The nodes that stopped while they were partitioned from a running peer, and have not run since. */
  readonly divergedNodes: readonly string[];
  /** The erasure, counted from 1, with which the data of each node began; 0 for the original data. */
  readonly dataGenerations: Readonly<Record<string, number>>;
}
