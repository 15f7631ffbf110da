/** A recovery plan and what its runs have shown, as data. sim/output/recovery words it. Types only. */
import type { DiscardedDefinition, RecoveryCommand, RecoveryPlan } from '../../analysis/result/recovery.ts';
import type { DoneWhen } from '../../scenario/rehearsal.ts';
import type { MoveStatement, TemptingKind } from './move-kinds.ts';
import type { ReductionSavings } from '../trials/reduction-savings.ts';

export interface RecoveryOutcome {
  /** Null if none recovers. */
  readonly plan: PlannedRecovery | null;
  /** Why a cluster that is down or partitioned has no plan. */
  readonly failure?: 'no_safe_plan' | 'out_of_budget';
}

/** How to repeat a rehearsal. */
export interface RehearsalRerun {
  /** The arguments of `--set` that add the steps to the scenario. */
  readonly set: readonly string[];
  readonly command: string;
}

export interface PlannedRecovery extends RehearsalRerun {
  readonly steps: readonly PlannedMove[];
  readonly site: RecoverySite;
  readonly measured: MeasuredRecovery;
  /** The most tempting move that does worse. */
  readonly mistake?: RehearsedMistake;
  /** True if the traffic is a guess, so that no count of lost messages holds for the real cluster. */
  readonly isAssumed: boolean;
  /** Set if the plan was rehearsed on a reduced scenario. */
  readonly reduction?: ReductionSavings;
}

export interface PlannedMove {
  readonly move: MoveStatement;
  /** In the syntax of the scenario's release. */
  readonly commands: readonly RecoveryCommand[];
  readonly doneWhen: DoneWhen;
  readonly checks: StepChecks;
  readonly isIrreversible: boolean;
}

/** The command lines that show a "Done when". Each is typed on each of the nodes. */
export interface StepChecks {
  readonly nodes: readonly string[];
  readonly lines: readonly string[];
}

/** What the commands of all steps depend on. */
export interface RecoverySite {
  readonly hasPods: boolean;
  /** True if the release exports and imports definitions only with rabbitmqadmin. */
  readonly needsAdminTool: boolean;
  /** True if `list_queues` shows which members of a queue are online. */
  readonly listsOnlineMembers: boolean;
}

export interface MeasuredRecovery {
  /** The number of runs, each with other pauses between the steps. */
  readonly timings: number;
  readonly hasClients: boolean;
  /** True if publishing went on during the recovery. */
  readonly hasTraffic: boolean;
  /** True if the run as written had lost or dropped messages. */
  readonly hasEarlierLoss: boolean;
  /** The fewest and the most messages that a run without probes lost, in addition to those. */
  readonly lostMin: number;
  readonly lostMax: number;
  readonly losingQueues: readonly string[];
  /** What any of the runs has given up, besides messages. */
  readonly discards: readonly DiscardedDefinition[];
  readonly missingReplicas: NonNullable<RecoveryPlan['missing_replicas']>;
}

export type MistakeCost = 'messages' | 'definitions' | 'partition';

export interface RehearsedMistake extends RehearsalRerun {
  readonly move: MoveStatement<TemptingKind>;
  readonly cost: MistakeCost;
  readonly lost: number;
  readonly losingQueues: readonly string[];
  readonly discarded: readonly DiscardedDefinition[];
}
