/** The way out of a bad ending, as `answer.do_this.first_step` has it. Types only. */
import type { DefinitionKind } from '../../world/records/inventory.ts';

export interface RecoveryCommand {
  /** The node on which to type it. */
  readonly node: string;
  readonly text: string;
}

export interface RecoveryStep {
  /** The name of the move in the catalog, such as `shovel`. */
  readonly move: string;
  readonly sentence: string;
  /** What the commands need, such as a plugin, a login or a variable. */
  readonly notes: readonly string[];
  /** The commands for the step. Empty if RabbitMQ has none, as for a step in an application or the network. */
  readonly commands: readonly RecoveryCommand[];
  /** How to see that the step has finished. It completes "Done when". */
  readonly done_when: string;
  /** The parts of `done_when`: what to type, and what to look for. */
  readonly check_commands: readonly RecoveryCommand[];
  readonly check_outcome: string;
  readonly is_irreversible: boolean;
}

/** The steps of an operator, as they were run after the end of the scenario. */
export interface RehearsedPlan {
  readonly sentence: string;
  /** The arguments of `--set` that add the steps to the scenario. */
  readonly set: readonly string[];
  readonly command: string;
  /**
   * The most messages that the plan lost or dropped in any run, in addition to the original run's. Null if the traffic
   * is assumed.
   */
  readonly lost: number | null;
}

export interface DiscardedDefinition {
  readonly kind: DefinitionKind;
  readonly name: string;
  /** True if one with the same name and other content is kept. */
  readonly has_other_version: boolean;
  /** True if some runs of the plan kept it. */
  readonly depends_on_timing?: true;
}

export interface RecoveryPlan extends RehearsedPlan {
  readonly steps: readonly RecoveryStep[];
  /** What the runs showed, as text. */
  readonly outcome: string;
  /** The number of runs, each with other pauses between the steps. 1 if pauses cannot matter. */
  readonly timings: number;
  /** What a node had before the plan, and none has after it, in any of the runs. */
  readonly discards?: readonly DiscardedDefinition[];
  /** The queues and streams that a run has left with too few replicas that are online, or mirrors that are in sync. */
  readonly missing_replicas?: readonly {
    readonly queue: string;
    readonly replicas: number;
    readonly wanted: number;
  }[];
  /** The most tempting plan that does worse. */
  readonly avoid?: RehearsedPlan;
}
