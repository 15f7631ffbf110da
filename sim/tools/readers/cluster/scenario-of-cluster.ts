/** The scenario that was made from the files of a real cluster, with what was read and what was guessed. */
import type { Part } from '../../../inputs/manifests/part.ts';
import type { Warning } from '../../../scenario/problem.ts';
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import type { ConfSetting } from './conf-file.ts';
import type { DefinitionsSource } from './definition-sources.ts';
import type { FoundSet } from '../kubernetes/manifests/found-set.ts';
import type { Guess } from './guess.ts';
import type { CheckAdditions, FirstScenario } from './write-scenario.ts';
import type { Application } from '../application-facts.ts';
import type { DefinitionFields } from './definitions.ts';
import type { ClientFailover } from '../failover-keys.ts';

export interface ScenarioOfCluster extends FirstScenario {
  /** Writes it again for `init`. `nodes` are those of this scenario. Throws UsageError. */
  readonly writeCheck: (nodes: readonly string[], additions: CheckAdditions) => FirstScenario;
  /** True if `--queues` has left queues out. */
  readonly isReduced: boolean;
  /** The files that were read. */
  readonly files: readonly string[];
  /** False if only definitions were read. */
  readonly hasConfiguration: boolean;
  /** The pods in the files; null if they have none. */
  readonly set: FoundSet | null;
  /** Settings of RabbitMQ in the files. */
  readonly settings: readonly ConfSetting[];
  /** Definitions in the files; null if they have none, and the queues are a guess. */
  readonly exported: DefinitionsSource | null;
  /** A line that enables Khepri; null if there is none. */
  readonly khepriLocation: FindingLocation | null;
  /** The feature flags that the files enable by name. */
  readonly namedFlags: readonly string[];
  /** A PodDisruptionBudget in the files that selects no known pods, if the cluster has none. */
  readonly strayBudget: Part | null;
  /** True if no file names the version of the brokers. */
  readonly isVersionGuessed: boolean;
  /** True if a policy or a setting is about mirrored queues. */
  readonly asksForMirrors: boolean;
  /** Misspelt values of a chart, and lines of `rabbitmq.conf` with which RabbitMQ does not start. */
  readonly warnings: readonly Warning[];
  /** The zone in which each pod runs now; null if the files do not show that. */
  readonly zones: readonly string[] | null;
  /** The queue that stands in for those that were not found; null if there are some. */
  readonly standIn: DefinitionFields | null;
  readonly guesses: readonly Guess[];
  /** Remarks for a user who does not read the comments in the scenario. */
  readonly notes: readonly string[];
}

/** What code and scripts add to the files of a deployment. */
export interface ScenarioAdditions {
  /** True if the repository has client code, even if that is nearer to another deployment. */
  readonly hasClientCode?: boolean;
  readonly application?: Application | undefined;
  readonly failover?: ClientFailover;
  readonly policies?: readonly DefinitionFields[];
}
