/**
 * What went wrong in a run and why, as plain data without a sentence. Blame, the search for a fix and the ranking of
 * runs decide on this. Types only.
 */
import type { Chain, ChainLink, ChainSetting } from './chain.ts';
import type { DamageFault } from './damage-shares.ts';
import type { Rating } from './wait-cause-kind.ts';
import type { RunProblem } from './problems.ts';
import type { ScorecardColumn } from './scorecard-columns.ts';
import type { Unworded } from './unworded.ts';
import type { JobGroup } from './work.ts';
import type { ProblemSummary } from './problem-summary.ts';

/** The problems of a run with their causes. `Text` is a sentence in an answer, and only its place in a diagnosis. */
export interface ExplainedProblems<Text> {
  /** Each kind of damage at the service where it begins, the worst first. */
  readonly problems?: readonly RunProblem<Text>[];
  /** The messages or the wait that `chain` is about. Absent if it is about neither, as for redeliveries. */
  readonly lead?: ChainSubject;
  /** The causal chain behind "Why". Absent if there is no problem. */
  readonly chain?: Chain<ChainLink<Text>, Text>;
  /** The hazard behind "Why", such as `HAZ-8`; empty if the registry has none. */
  readonly hazard: string;
  /** The rule behind "Why", such as `PAR-26`; empty if none is known. */
  readonly rule: string;
}

export interface RunDiagnosis extends ExplainedProblems<Unworded> {
  readonly problems: readonly RunProblem<Unworded>[];
  /** That of the headline, unless a doubt or a lasting shortage keeps a run without damage from being good. */
  readonly gravity: Rating;
  /** The first 100 steps of `chaos` that did something other than a repair. */
  readonly faults: readonly DamageFault<Unworded>[];
  /** Those of `faults` without which a rerun had the same problems. Absent unless a rerun has shown that. */
  readonly unrelated_steps?: readonly DamageFault<Unworded>[];
  /** The first period of each queue in which it had two leaders. Absent if there was none. */
  readonly split_brains?: readonly SplitBrain[];
}

/** Two nodes served a queue of one name independently, as after a partition. */
export interface SplitBrain {
  readonly queue: string;
  readonly leaders: readonly string[];
  /** In seconds. `until` is null if it lasted to the end of the run. */
  readonly from: number;
  readonly until: number | null;
  /** The setting `cluster_partition_handling`, if a promotion in a partition began it. */
  readonly settings: readonly ChainSetting[];
}

export type FoundLink = ChainLink<Unworded>;
export type FoundChain = Chain<FoundLink, Unworded>;

export interface ChainSubject {
  /** The key of its problem. */
  readonly problem: string;
  readonly summary: ProblemSummary;
  /** The column of the scorecard that counts it. Absent if there is none, as for a backlog that drains late. */
  readonly column?: ScorecardColumn;
  /** For a wait cause: its index in `listWaitCauses`. */
  readonly waitCause?: number;
  /** For messages: their entries in `work.groups`. */
  readonly groups?: readonly JobGroup[];
  /** The number of messages in the headline, and the number that it compares them with. */
  readonly count?: number;
  readonly of?: number;
  /** True if they have broken the limit of a workload. The same damage elsewhere is not meant. */
  readonly fails_workload?: true;
}
