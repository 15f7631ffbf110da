/** The outcome of each configuration of a matrix by the length of its fault. Types only. */
import type { Scorecard, WorstScorecard } from './measured-run.ts';

export interface LengthMap {
  /** `partition`, `freeze`, `outage`. */
  readonly fault: string;
  /** The shortest fault first. */
  readonly columns: readonly LengthColumn[];
  /** The configurations in the order of the matrix, and then the tested fix. */
  readonly rows: readonly LengthRow[];
  /** The same rows with the fault or the clients elsewhere. Absent unless the answer depends on that. */
  readonly placements?: readonly MovedMap[];
  /** Follows the name of the fault: `on mq2`. Absent for the placement as written. */
  readonly where?: string;
}

export interface MovedMap extends LengthMap {
  readonly where: string;
  /** The row that was chosen until it did worse here. */
  readonly weakRow: number;
  /** True if another configuration beats that row here, so that this placement ranks too. */
  readonly changesChoice: boolean;
}

/** One fault. The rows that run it begin with the same seed. */
export interface LengthColumn {
  /** The length of the fault. Null for the runs as written, if no other length was tried. */
  readonly seconds: number | null;
  /** The most that a cell has. */
  readonly seeds: number;
  readonly isWritten: boolean;
  /** False if the recommendation does not depend on it. */
  readonly isRanked: boolean;
  readonly hasLightTraffic: boolean;
}

export interface LengthRow {
  readonly name: string;
  /** The name without the keys of the matrix, where room is scarce. */
  readonly label: string;
  readonly isFix: boolean;
  /** The longest outage of the runs in which clients recovered; endless if they never do after the longest fault. */
  readonly outage: Scorecard['outage'];
  /**
   * One for each column. It is undefined if it was not run, because the configuration could no longer win, and null if
   * none of its runs could be made.
   */
  readonly cells: readonly (LengthCell | null | undefined)[];
}

export interface LengthCell {
  /** The number of seeds that were tried. */
  readonly seeds: number;
  /** The worst of each figure over the seeds. It is incomplete if a run is missing. */
  readonly scorecard: WorstScorecard;
  /** The worst of the runs, which a reader can open. Its figures may be smaller than those of the cell. */
  readonly run: RunOfMap;
  /** Each run that ended. */
  readonly runs: readonly SeededScorecard[];
}

export interface SeededScorecard {
  /** Undefined if it is not known. */
  readonly seed: number | undefined;
  readonly scorecard: Scorecard;
}

export interface RunOfMap {
  readonly seed: number;
  readonly scorecard: Scorecard;
  readonly why: string;
  /** The arguments of `--set` that turn its configuration into this run; for the fix, the best configuration. */
  readonly set: readonly string[];
  readonly command: string;
}
