/** The way out of a bad ending, as `answer.do_this.first_step` has it. Types only. */

export interface RecoveryCommand {
  /** The node on which to type it. */
  readonly node: string;
  readonly text: string;
}

export interface RecoveryStep {
  /** The name of the move in the catalog, such as `shovel`. */
  readonly move: string;
  readonly sentence: string;
  /** Empty if no command of RabbitMQ does it, as for a step in an application or the network. */
  readonly commands: readonly RecoveryCommand[];
  /** How to see that the step has finished. It completes "Done when". */
  readonly done_when: string;
  readonly is_irreversible: boolean;
}

/** The steps of an operator, as they were run after the end of the scenario. */
export interface RehearsedPlan {
  readonly sentence: string;
  /** The arguments of `--set` that add the steps to the scenario. */
  readonly set: readonly string[];
  readonly command: string;
  /**
   * The most messages that a run lost or dropped beyond those of the run as written. Null if the traffic is assumed.
   */
  readonly lost: number | null;
}

export interface RecoveryPlan extends RehearsedPlan {
  readonly steps: readonly RecoveryStep[];
  /** What the runs showed, as text. */
  readonly outcome: string;
  /** The number of runs, each with other pauses between the steps. */
  readonly timings: number;
  /** The most tempting plan that does worse. */
  readonly avoid?: RehearsedPlan;
}

/** Results of earlier releases have only `sentence` and `set`. */
export type FirstStep = Pick<RecoveryPlan, 'sentence' | 'set'> & Partial<RecoveryPlan>;
