/**
 * Results of many runs as plain data. Each configuration has the outcomes of its seeds, the spread of each metric, its
 * losses and its availability. The worst runs are listed, too. The command line fills these types, and the report draws
 * them. Types only.
 */
import type { Liability } from '../../catalog/rules/liabilities.ts';
import type { AvailabilityMetric, MessageMetric } from '../../scenario/results.ts';
import type { RunAnswer, SetAnswer } from '../result/answer.ts';
import type { MeanRange } from '../result/compare-sizes.ts';
import type { Severity } from '../result/finding.ts';
import type { JobOutcome, JobOutcomeCounts } from '../result/job-outcomes.ts';
import type { RunLanes } from '../result/lanes.ts';
import type { Scorecard, TriedVariation, LongestOutage } from '../result/measured-run.ts';
import type { WorkDone } from '../result/work-done.ts';
import type { Interval } from './intervals.ts';
import type { ExpectationCounts, Scalar, Verdict } from '../result/result.ts';
import type { StoredVocabulary } from '../result/dialects.ts';
import type { ProblemSummary } from '../result/problem-summary.ts';
import type { KeyedFailure } from '../checks/stated-verdict.ts';

/** Outcomes that a run may show. One run can show several of them. `partitioned` and `stalled` mean: at its end. */
export type SweepOutcome =
  | 'failed'
  | 'unknown'
  | 'partitioned'
  | 'stalled'
  | JobOutcome
  | 'delivered_after_ack'
  | 'delivered_out_of_order';

/** The number of a configuration's runs with an outcome, and Wilson's interval of their share. */
export interface OutcomeShare {
  readonly outcome: SweepOutcome;
  readonly runs: number;
  readonly interval: Interval;
}

/** The spread of one metric over the seeds of a configuration. Times are in seconds. */
export interface MetricSpread {
  readonly figure: MessageMetric | AvailabilityMetric;
  /** Number of runs in which the metric could be measured. */
  readonly runs: number;
  readonly min: number;
  readonly lowerQuartile: number;
  readonly median: number;
  readonly upperQuartile: number;
  readonly max: number;
  readonly mean: number;
  /** The standard error of the mean. */
  readonly error: number;
  /** The interval of the median, between order statistics; null if there are too few runs. */
  readonly medianInterval: Interval | null;
}

export type { MeanRange };

/** One run of a configuration, as a mark among the others. */
export interface RunInSweep {
  readonly seed: number;
  readonly scorecard: Scorecard;
  /** The command that repeats it. */
  readonly command?: string;
}

/** What the runs of a configuration showed. */
export interface RunStatistics extends StoredVocabulary {
  /** Number of runs that ended. */
  readonly runs: number;
  /** The worst problem of the worst run; null if no run ended. */
  readonly worst: ProblemSummary | null;
  readonly outcomes: readonly OutcomeShare[];
  /** Null if no run ended. */
  readonly worstRun: Pick<RunInSweep, 'seed' | 'scorecard'> | null;
  /** The share of the jobs that were lost or dropped, over all runs together; null if there were no jobs. */
  readonly goneShare: number | null;
  readonly work: Readonly<Record<Exclude<keyof WorkDone, 'backlog'>, MeanRange>>;
  readonly jobs: Readonly<Record<JobOutcome, MeanRange>>;
  /** `jobs` counted in messages: a message counts once, however many subscribers it has. */
  readonly messages: Readonly<Record<JobOutcome, MeanRange>>;
  /** One for each run. */
  readonly scorecards: readonly Scorecard[];
  readonly redelivered: MeanRange;
  /** The longest of any run. */
  readonly outage: LongestOutage;
  /** The longest time from a publish to its processing. */
  readonly latency: MeanRange;
  /** The longest times that any client went without a confirm and a delivery; null if no run could measure them. */
  readonly withoutConfirm: MeanRange | null;
  readonly withoutDelivery: MeanRange | null;
  /** True if in no run a node gave up a peer, or a queue changed its leader. */
  readonly isUndisturbed?: boolean;
  /** The first runs in order, at most a hundred. */
  readonly eachRun: readonly RunInSweep[];
}

/** What the timeline of a configuration needs of the run that it draws. */
export interface DrawnRun {
  readonly seed: number;
  readonly durationSeconds: number;
  /** The timeline of the run. Undefined for a result that was saved without `--details`. */
  readonly lanes: RunLanes | undefined;
  readonly scorecard: Scorecard;
  readonly answer: RunAnswer;
}

/** `always`: in every run of the longest fault. `sometimes`: only with some lengths or seeds. */
export type Exposure = 'never' | 'sometimes' | 'always';

export interface WrittenFault {
  readonly noun: string;
  /** True if nodes only notice it after some time. */
  readonly needsDetection: boolean;
}

export interface ConfigurationRisk extends Liability {
  /** The finding, if `check` reports this risk. `kind` is the id of the rule, and `message` says what can happen. */
  readonly finding?: { readonly kind: string; readonly severity: Severity; readonly message: string };
}

/** What a comparison knows about a configuration without running it. */
export interface ConfigurationTraits {
  /** The release series of its oldest node, as a number that grows with the version. */
  readonly series: number;
  readonly liabilities: readonly ConfigurationRisk[];
  /** The fault as the scenario writes it. Absent if no fault has a length. */
  readonly fault?: WrittenFault | undefined;
  /**
   * The number of broker settings and policy keys that differ from RabbitMQ's defaults; absent if that is not known.
   */
  readonly changedDefaults?: number;
  /** How far `net_ticktime` is above its default; negative if it is below. */
  readonly ticktimeOffsetUs?: number;
}

/** A configuration (a cell of a matrix, or a scenario without a matrix) with the results of its seeds. */
export interface SweepCell extends RunStatistics, ConfigurationTraits {
  /** The path of the scenario, as a person would type it. */
  readonly file: string;
  /** The difference from the other configurations: `autoheal`. The name of the file if there is no other difference. */
  readonly name: string;
  /** The values of the cell, by path; `{}` without a matrix. */
  readonly values: Readonly<Record<string, Scalar>>;
  /** The paths among `values` that are settings of clients, and so a choice. Absent if there are none. */
  readonly clientSettings?: readonly string[];
  readonly firstSeed: number;
  /** Number of runs that could not begin. */
  readonly refused: number;
  /** Number of runs that ended with an internal error. */
  readonly defects: number;
  /** The verdict on all runs together; `unknown` only if none failed. */
  readonly verdict: Verdict;
  /** Failed expectations that only a set of seeds can answer. */
  readonly setFailures: readonly KeyedFailure[];
  /** The expectations that failed in single runs. Absent if there are none. */
  readonly runFailures?: readonly CountedFailure[];
  readonly figures: readonly MetricSpread[];
  /** What happened in the worst run, and why; null if no run ended. */
  readonly worstAnswer: RunAnswer | null;
  /** A run with the worst ending that is not rare. Absent if no run ended. */
  readonly drawn?: DrawnRun | undefined;
  /** The command that repeats that run. */
  readonly drawnCommand?: string | undefined;
  /** The command that repeats the worst run. */
  readonly worstCommand: string;
  /** For a contender on a map: one for each of `seriousColumns`. */
  readonly exposure?: readonly Exposure[];
  /** For each of `exposure`: the lengths of the fault, in seconds, at which some run has the problem. */
  readonly exposedLengths?: readonly (readonly number[])[] | undefined;
  /** The command that repeats the first run of the configuration. */
  readonly replayCommand: string;
}

/** A failure as the first run showed it, with the number of runs that have it. */
export interface CountedFailure extends KeyedFailure {
  readonly runs: number;
}

export interface WorstRun {
  /** The configuration of the run, as an index into `cells`. */
  readonly cell: number;
  readonly seed: number;
  readonly problem: ProblemSummary;
  readonly expectations: ExpectationCounts;
  readonly jobs: JobOutcomeCounts;
  /** The longest times without a confirm and without a delivery, in seconds, each for the client that was worst off. */
  readonly withoutConfirm: number | null;
  readonly withoutDelivery: number | null;
  /** A sentence about the cause of the result, or about the result itself. */
  readonly sentence: string;
  readonly replayCommand: string;
}

/** The loss and the unavailability of one run, for a sweep with a single configuration. */
export interface SeedPoint {
  readonly seed: number;
  readonly gone: number;
  readonly withoutConfirm: number | null;
}

export interface Recommendation {
  /** The index of the recommended configuration among the cells of the sweep. */
  readonly cell: number;
  /** The configurations from which it was chosen, itself included. */
  readonly compared: readonly number[];
  /** The configurations that it beats, the worst first. */
  readonly losers: readonly number[];
  /** Configurations that look better, but do less work or acknowledge earlier. If there are any, none is the best. */
  readonly evaders: readonly number[];
  /** Configurations that are as good. */
  readonly equals: readonly number[];
  /** Values of the matrix that an operator cannot choose, such as faults and workloads. */
  readonly given: Readonly<Record<string, Scalar>>;
}

/** The runs of a sweep as written, before anything is concluded from them. */
export interface MeasuredSweep {
  readonly version: string;
  /** The names of the scenarios in order, each once. */
  readonly names: readonly string[];
  readonly descriptions: readonly string[];
  /** True if any of the scenarios has expectations. */
  readonly expects: boolean;
  readonly cells: readonly SweepCell[];
  /** The worst runs, at most ten. */
  readonly worst: readonly WorstRun[];
  /** Loss and unavailability of each run of the only configuration; empty if there are several configurations. */
  readonly seeds: readonly SeedPoint[];
}

export interface SweepReport extends MeasuredSweep {
  readonly answer: SetAnswer;
  /** The recommended configurations; empty if there is nothing to choose. */
  readonly recommendations: readonly Recommendation[];
  /** True if runs that a choice depends on were not made. The answer then recommends nothing. */
  readonly isWithheld?: true | undefined;
  /** `cells` with the figures by which a map has ranked them. Absent without a map. */
  readonly contenders?: readonly SweepCell[];
  /** For a single configuration: its runs, and the runs with other lengths of its fault. */
  readonly variations?: readonly TriedVariation[];
  /** The answer of the recommended configuration's worst run, with its remaining advice. Absent if none was sought. */
  readonly winnerAnswer?: RunAnswer;
  /** The name of that run, if it has another fault than the written one. */
  readonly winnerRun?: string | undefined;
  /** That advice changes a setting of the matrix, so no configuration is recommended as it is. */
  readonly isOverruled?: true;
}
