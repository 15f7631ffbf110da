/**
 * Types for the extra runs that test a fix. One run is only one sample, so the user's fault is repeated with other
 * seeds, with other lengths and on other nodes. Each variation runs twice: `before` is without the fix, and `after`
 * with it.
 */
import type { BeforeAndAfter, RepeatableRun } from './claim.ts';
import type { RunProblem } from './problems.ts';
import type { ScorecardColumn } from './scorecard-columns.ts';

/**
 * The table that compares the extra runs. Their fault lengths are chosen to do the most damage, so "3 of 9 runs" is not
 * a probability.
 */
export interface OtherRuns {
  /** The heading of the table: `Of 9 other runs (66 to 180 s, other nodes)`. */
  readonly title: string;
  /** One row for each kind of damage that occurs before or after the fix. */
  readonly rows: readonly OtherRunsRow[];
  readonly runs: readonly OtherRun[];
}

export interface OtherRunsRow extends BeforeAndAfter<{
  readonly value: number | null;
  readonly text: string;
}> {
  /** The text that continues the title: `lose messages`. */
  readonly label: string;
  /**
   * The columns of the scorecard that this row covers, such as `lost`. `value` counts the runs with damage in any of
   * them. For `outage`, `value` is the longest outage in seconds, or null if one never ends.
   */
  readonly columns: readonly ScorecardColumn[];
}

export interface OtherRun extends BeforeAndAfter {
  /** The fault of this run, as a noun phrase: `a partition of 80 s on mq2`. */
  readonly fault: string;
  /** How long the fault lasts. Null if it has no length. */
  readonly fault_seconds: number | null;
  /** True if the fault or the clients are on other nodes than in the scenario. */
  readonly is_elsewhere?: true;
  /** True if the run has less traffic than the scenario. */
  readonly is_light?: true;
  /** True if, with the fix, the longest wait consists of a consumer's delays between retries. */
  readonly backs_off?: true;
}

/** A variation of the user's fault that does a worse kind of damage than the user's own run. */
export interface WorseRun extends RepeatableRun {
  /** The fault of this run, as a noun phrase: `a partition of 80 s on mq2`. */
  readonly fault: string;
  /**
   * True if the run has less traffic than the user's, because a full one was too long or ended differently. Only the
   * proportions of its counts then carry over.
   */
  readonly is_light?: true;
  /** Selects the terms for confirms and nacks in the publishers' protocol. Absent for AMQP 0-9-1. */
  readonly vocabulary?: string;
  /** The worst problems of this run, among those that are worse than any problem of the user's run. */
  readonly problems: readonly RunProblem[];
}
