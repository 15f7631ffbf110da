/** Types for the scorecard, and for the runs that answers quote. `../scorecard/` measures and compares them. */
import type { CountColumn } from './scorecard-columns.ts';
import type { FaultAim } from './message-stage.ts';

/** The longest time in which a client could not work. */
export interface LongestOutage {
  readonly seconds: number;
  /** `cut_short`: its client stopped first. `never`: it still went on at the end of the run. */
  readonly end: 'recovered' | 'cut_short' | 'never';
}

/** What can still be wrong with the cluster when the run ends. */
export type BadEnding = 'cluster_down' | 'queue_down' | 'partitioned' | 'node_down';

/** Messages that survived a split-brain only because the side of `node` was kept. */
export interface MessagesAtStake {
  readonly queue: string;
  readonly node: string;
  readonly messages: number;
}

/** Only the type checker sees this key. It keeps the figures of several runs from being shown as those of one. */
declare const isOfSeveralRuns: unique symbol;

/** The figures of one run. */
export interface Scorecard extends ScorecardFigures {
  readonly [isOfSeveralRuns]?: never;
}

/**
 * The worst of each figure over several runs. If seed 1 leaves 163 messages stuck and seed 2 loses 76, it has both,
 * although no run does. So it must not stand beside a seed.
 */
export interface WorstScorecard extends ScorecardFigures {
  readonly [isOfSeveralRuns]: true;
}

/** For code that reads or compares figures, and does not say whose they are. */
export type AnyScorecard = Scorecard | WorstScorecard;

interface ScorecardFigures extends Readonly<Record<CountColumn, number>> {
  /** What `refused` consists of, in words: `never sent`, `nacked`. Absent if it is 0, and in older files. */
  readonly refusals?: readonly string[];
  readonly outage: LongestOutage;
  /** The number of clients that have not recovered at the end. */
  readonly not_recovered: number;
  /** What is still wrong with the cluster at the end. Empty if it has recovered as far as the scenario lets it. */
  readonly ends: readonly BadEnding[];
  /**
   * Members that the scenario itself leaves down or partitioned, if `ends` is empty and there are any. The cluster then
   * ends degraded, which is not healthy, but not a problem either: no setting would bring them back.
   */
  readonly absentNodes?: readonly string[];
  /** The messages that the other side's winning a split-brain would have lost. Absent if there are none. */
  readonly atStake?: number;
  /** A limit ended the run, so all figures are lower bounds. */
  readonly isIncomplete: boolean;
}

/** A run of a scenario with some seed and some length of its fault. */
export interface TriedVariation {
  /** The name of the matrix cell; empty without a matrix. */
  readonly configuration: string;
  /** The fault that was varied: `partition`, `freeze`, `outage`. Empty if no fault has a length. */
  readonly fault: string;
  /** Its length in this run; null if no fault has a length. */
  readonly faultSeconds: number | null;
  /** False if the fault has its length from the scenario. */
  readonly isResized: boolean;
  /** True if the run ended before it was quiet, or before its steps had finished. No answer quotes it. */
  readonly isUnsettled?: true;
  /** True if publishers go on for longer than the scenario says, so that they outlast the longer fault. */
  readonly hasMoreTraffic?: true;
  /** True if it has less traffic than the scenario, so that its counts are lower too. */
  readonly isLight?: true;
  /** Present if the fault was moved to meet a message. */
  readonly aim?: FaultAim;
  readonly seed: number;
  readonly scorecard: Scorecard;
  /** The command that repeats this run. */
  readonly command: string;
}

/** Neighbouring lengths of a fault with one outcome. Their runs were aimed, so a share of them is not a probability. */
export interface RiskRange extends Pick<TriedVariation, 'configuration' | 'fault'> {
  /**
   * `at_risk`: no run lost messages, but some dropped or stranded them, or ended partitioned or down. `unknown`: a
   * limit ended some. `safe`: none of that in these runs. `untried`: no run lies strictly between the two lengths.
   */
  readonly outcome: 'lost' | 'at_risk' | 'unknown' | 'safe' | 'untried';
  readonly fromSeconds: number;
  readonly toSeconds: number;
  readonly runs: number;
  /** The runs that had the outcome; 0 if it is `safe`. */
  readonly affectedRuns: number;
  /** `messages lost in 9 of 60 runs`. */
  readonly summary: string;
}
