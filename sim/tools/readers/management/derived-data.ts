/**
 * The scenario that is derived from a running cluster. It has no faults, and is held as data in the scenario format.
 * Types only.
 */
import type { DataMap } from '../../../scenario/text/document.ts';
import type { ConfSetting } from '../cluster/conf-file.ts';
import type { ClusterFacts, SnapshotRemark } from './facts.ts';

export type DerivedList =
  | 'vhosts'
  | 'policies'
  | 'operator_policies'
  | 'exchanges'
  | 'queues'
  | 'bindings'
  | 'workloads';

/** Rows omit default values, such as `vhost: /`. Every queue row has a `type`. */
export type DerivedData = DataMap & { readonly [list in DerivedList]: readonly DataMap[] };

/** What one workload of the derived scenario does, and for whom it stands. */
export interface DerivedWorkload {
  readonly name: string;
  readonly vhost: string;
  /**
   * `unseen`: a client that no open channel explains, such as one that connects for each message, or an assumed one if
   * the cluster shows no traffic. `backlog`: it publishes the transient messages that a queue holds. The names of both
   * are made up.
   */
  readonly origin: 'client' | 'unseen' | 'backlog';
  /** The name of the client group; null unless `origin` is `client`. */
  readonly client: string | null;
  readonly publishesTo: readonly string[];
  readonly consumesFrom: readonly string[];
  /** The messages that it publishes per second, over all its instances. */
  readonly rate: number;
}

export interface DerivedScenario {
  /** The loader accepts it. `formatScenarioData` writes it as a scenario file. */
  readonly data: DerivedData;
  /** The same as a scenario file, with comments on what was left out. */
  readonly text: string;
  readonly workloads: readonly DerivedWorkload[];
  readonly facts: ClusterFacts;
  /** From the configuration files that were combined with the cluster; null if there are none. */
  readonly settings: readonly ConfSetting[] | null;
  readonly assumed: readonly SnapshotRemark[];
  readonly skipped: readonly SnapshotRemark[];
}
