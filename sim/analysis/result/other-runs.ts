/** The evidence for a fix: the user's fault with other seeds, lengths and nodes, as written and fixed. Types only. */
import type { BeforeAndAfter, RepeatableRun } from './claim.ts';
import type { RunProblem } from './problems.ts';
import type { ScorecardColumn } from './scorecard-columns.ts';

/** The runs are aimed at the lengths that do the most damage, so a share of them is no probability. */
export interface OtherRuns {
  /** `Of 9 other runs (66 to 180 s, other nodes)`. */
  readonly title: string;
  /** The rows that are not zero on both sides. */
  readonly rows: readonly OtherRunsRow[];
  readonly runs: readonly OtherRun[];
}

export interface OtherRunsRow extends BeforeAndAfter<{
  readonly value: number | null;
  readonly text: string;
}> {
  /** It follows the title: `lose messages`. */
  readonly label: string;
  /**
   * `value` counts the runs that have any of these. For `outage` it is the longest in seconds, or null if one never
   * ends.
   */
  readonly columns: readonly ScorecardColumn[];
}

export interface OtherRun extends BeforeAndAfter {
  /** A noun phrase: `a partition of 80 s on mq2`. */
  readonly fault: string;
  /** Null if the fault has no length. */
  readonly fault_seconds: number | null;
  /** True if the fault or the clients are on other nodes. */
  readonly is_elsewhere?: true;
  /** True if it has less traffic than the scenario. */
  readonly is_light?: true;
}

/** The user's fault with another seed, length or node, where it does a worse kind of damage. */
export interface WorseRun extends RepeatableRun {
  /** A noun phrase: `a partition of 80 s on mq2`. */
  readonly fault: string;
  /**
   * True if the run has less traffic than the user's, because a full one was too long or ended differently. Its
   * counts then only apply as shares.
   */
  readonly is_light?: true;
  /** The name of the publishers' words for confirms and nacks. Absent for AMQP 0-9-1. */
  readonly vocabulary?: string;
  /** The worst of the problems that are worse than all of the user's run. */
  readonly problems: readonly RunProblem[];
}
