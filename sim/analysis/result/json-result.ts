/**
 * The public result of a run: what `run --json` prints, and what the library returns. docs/reference/json-results.md
 * describes it. Times are in seconds. Types only.
 */
import type { ApplicationMetric } from '../../scenario/results.ts';
import type { AdviceDiff, AdviceLine, AnswerTable } from './answer.ts';
import type { ChainSetting } from './chain.ts';
import type { DamageFault } from './damage-shares.ts';
import type { HitServices } from './hit-services.ts';
import type { LengthCell, LengthMap, LengthRow, RunOfMap } from './length-map.ts';
import type { BadEnding, LongestOutage } from './measured-run.ts';
import type { ProblemChange, RunProblem, SecondCause } from './problems.ts';
import type { SplitBrain } from './diagnosis.ts';
import type { ProofGap } from './proof.ts';
import type { RecoveryPlan } from './recovery.ts';
import type { Rating, RunResult, Verdict } from './result.ts';
import type { CountColumn } from './scorecard-columns.ts';
import type { SeriesPoint } from './series.ts';

/** The fields that are public as they are. */
type KeptField =
  | 'scenario'
  | 'rabbitmq'
  | 'release'
  | 'known_bugs'
  | 'seed'
  | 'matrix'
  | 'duration'
  | 'trace_hash'
  | 'failures'
  | 'expectations'
  | 'steps'
  | 'timeline'
  | 'messages'
  | 'availability'
  | 'services'
  | 'clients'
  | 'resources'
  | 'nodes'
  | 'queues'
  | 'fast_forward'
  | 'unsettled'
  | 'handler_log';

/** The same, but only with `--details`. */
type DetailField =
  | 'lanes'
  | 'rules'
  | 'members'
  | 'running'
  | 'views'
  | 'at_stake'
  | 'outbox_waits'
  | 'queue_risks'
  | 'assumed_timeouts'
  | 'publisher_protocols';

export interface JsonResult extends Pick<RunResult, KeptField>, Partial<Pick<RunResult, DetailField>> {
  /** Changes whenever a field goes, or changes its meaning. */
  readonly format: 2;
  /** `unchecked`: the scenario expects nothing. */
  readonly verdict: Verdict | 'unchecked';
  readonly headline: JsonHeadline & { readonly kind: HeadlineName };
  readonly scorecard: JsonScorecard;
  /** The outcomes and the broker's counters of each queue. The empty name has the messages that reached none. */
  readonly by_queue: Readonly<Record<string, OutcomeCounts & Readonly<Record<string, number>>>>;
  readonly by_workload: Readonly<Record<string, JsonWorkload>>;
  readonly series: JsonSeries & { readonly by_queue: Readonly<Record<string, JsonSeries>> };
  readonly answer: JsonAnswer & { readonly problems: readonly JsonProblem[] };
  /** Only with `--details`: what the run did not test. */
  readonly gaps?: readonly ProofGap[];
}

export interface JsonHeadline {
  /** As in the terminal, such as `Lost`. Its wording may change. */
  readonly label: string;
  readonly sentence: string;
  /** The outcome for programs. Absent from an answer about several runs. */
  readonly kind?: string;
  readonly gravity: Rating;
}

export type OutcomeCounts = Readonly<Record<CountColumn, number>>;

export interface JsonScorecard extends OutcomeCounts {
  /** The messages that were due, and those that were processed. Both count a message once for each subscriber. */
  readonly total: number;
  readonly processed: number;
  /** Deliveries with the `redelivered` flag. */
  readonly redelivered: number;
  /** What `refused` consists of, such as `never sent`. */
  readonly refusals?: readonly string[];
  readonly outage: LongestOutage;
  readonly not_recovered: number;
  readonly ends: readonly BadEnding[];
  /** Members that the scenario itself leaves down or partitioned. */
  readonly absent_nodes?: readonly string[];
  /** The messages that would have been lost if the other side of a split-brain had been kept. */
  readonly at_stake?: number;
  /** True if a limit ended the run, so that all figures are lower bounds. */
  readonly is_incomplete?: true;
}

/**
 * The outcomes of the messages that a workload consumes, or else of the messages that it publishes, and the broker's
 * counters. The single clients of a workload, such as `shop.2`, have only the counters.
 */
export type JsonWorkload = Partial<OutcomeCounts> & {
  /** For a workload that consumes and publishes: the outcomes of what it published. */
  readonly outputs?: OutcomeCounts;
} & Readonly<Partial<Record<WorkloadCounter, number>>>;

type WorkloadCounter = keyof RunResult['messages'] | keyof RunResult['availability'] | ApplicationMetric;

export type JsonSeries = Readonly<Record<CountColumn | 'redelivered', readonly SeriesPoint[]>>;

export interface JsonAnswer {
  /** For one run: what went wrong, the worst first. */
  readonly problems?: readonly JsonProblem[];
  /** For one run: the first period of each queue in which it had two leaders. Absent if there was none. */
  readonly split_brains?: readonly SplitBrain[];
  /** For several runs, and for the tools: why it happened. */
  readonly why?: string;
  /** The recommended fix. Null if there is nothing to change, or if nothing is known to help. */
  readonly do_this: JsonAdvice | null;
  /** What was guessed, ignored or not checked, in a sentence each. */
  readonly caveats: readonly string[];
  /** For several runs, and for the tools: the runs or choices that are compared. */
  readonly table?: AnswerTable;
  /** For a matrix: its ties, and the choices for its other cases. */
  readonly remarks?: readonly string[];
  readonly length_map?: JsonLengthMap;
  readonly hit_services?: readonly HitServices[];
}

export interface JsonLengthMap extends Omit<LengthMap, 'rows' | 'placements'> {
  readonly rows: readonly (Omit<LengthRow, 'cells'> & {
    readonly cells: readonly (JsonLengthCell | null)[];
    /** The indexes of the cells that are null because the configuration could no longer win. */
    readonly not_run: readonly number[];
  })[];
  readonly placements?: readonly (JsonLengthMap & { readonly weakRow: number })[];
}

/** `scorecard` has the worst of each figure over all seeds. The other fields are about the worst run. */
export type JsonLengthCell = Pick<LengthCell, 'scorecard'> & Omit<RunOfMap, 'scorecard'>;

export interface JsonProblem extends Omit<RunProblem, 'in_chain' | 'recorded_seconds' | 'causes'> {
  /** The largest first. */
  readonly causes: readonly JsonCause[];
  /** For the problem that "Why" begins with: the events that led to it, in order. */
  readonly chain?: readonly JsonLink[];
}

export interface JsonCause {
  readonly kind: string;
  readonly text: string;
  /** The messages that have this cause. Absent for a wait, and if the records do not tell them apart. */
  readonly count?: number;
  readonly settings: readonly ChainSetting[];
  readonly faults: readonly DamageFault[];
  /** For messages that were acknowledged too early: what lost them in a rerun with manual acknowledgements. */
  readonly second_cause?: SecondCause;
  /** For `watership explain`. */
  readonly hazard?: string;
  readonly rule?: string;
}

export interface JsonLink {
  readonly time: number;
  readonly kind: string;
  readonly text: string;
  readonly settings: readonly ChainSetting[];
}

export interface JsonAdvice {
  readonly kind: 'fix' | 'mitigation' | 'repair' | 'no_change' | 'choice' | 'untested';
  /** The recovery and all steps in one text. */
  readonly sentence: string;
  /** The tested way out, if the run ends partitioned or down. */
  readonly recovery?: RecoveryPlan;
  readonly steps: readonly JsonStep[];
  /** What the terminal says around the steps, in a sentence each. */
  readonly remarks: readonly string[];
  /** What still goes wrong with all steps, in a sentence each. */
  readonly still_open: readonly string[];
  /** Whether `watership test` passes with `set`. Absent if that is not known. */
  readonly passes_check?: boolean;
  /** How the same fault ends with other seeds, lengths and nodes, as written and with all steps. */
  readonly other_runs?: {
    readonly title: string;
    readonly rows: readonly {
      readonly label: string;
      readonly before: number | null;
      readonly after: number | null;
    }[];
  };
  /** All steps as arguments of `--set`, and the command that runs them. */
  readonly set: readonly string[];
  readonly command: string;
  /** The change for real brokers and clients. */
  readonly lines: readonly AdviceLine[];
  readonly diff?: AdviceDiff;
  /** The queues that have to be drained, deleted and redeclared. */
  readonly migrations?: readonly string[];
  /** Other values of a delay, a TTL, routing or a limit that would help. They are left to the user. */
  readonly choice?: { readonly sentence: string; readonly set: readonly string[]; readonly command: string };
}

export interface JsonStep {
  readonly instruction: string;
  readonly needs_code: boolean;
  /** True if it only guards against other faults. */
  readonly is_optional: boolean;
  /** What it takes or costs that no run shows. It may be empty. */
  readonly note: string;
  /** This step alone, as arguments of `--set`. */
  readonly changes: readonly string[];
  /** The problems that shrink with it, and those that appear or grow. */
  readonly gains: readonly JsonChange[];
  readonly costs: readonly JsonChange[];
}

export interface JsonChange extends ProblemChange {
  /** The fault of the run that shows the change, unless that is the user's own run: `a partition of 73 s`. */
  readonly fault?: string;
  /** True if that run has less traffic, so that only shares carry over. */
  readonly is_light?: true;
}

/** The values of `headline.kind`. Only writers and readers of files use them. */
export type HeadlineName =
  | 'confirmed_lost'
  | 'lost_from_queue'
  | 'unconfirmed_lost'
  | 'dropped'
  | 'missed'
  | 'confirmed_unreachable'
  | 'cluster_down'
  | 'queue_down'
  | 'cluster_split'
  | 'held_back'
  | 'not_consumed'
  | 'left_behind'
  | 'not_published'
  | 'node_down'
  | 'partitioned'
  | 'undecided'
  | 'parked'
  | 'long_wait'
  | 'refused'
  | 'unroutable'
  | 'duplicated'
  | 'out_of_order'
  | 'nothing_lost'
  | 'nothing_published';
