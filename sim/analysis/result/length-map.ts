/** The outcome of each configuration of a matrix by the length of its fault. Types only. */
import type { Scorecard, WorstScorecard } from './measured-run.ts';

export interface LengthMap {
  /** `partition`, `freeze`, `outage`. */
  readonly fault: string;
  /** Of every publisher in every cell. Absent unless they share one whole number. */
  readonly ratePerSecond?: number;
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
}

/** One fault, which all rows meet with the same seeds. */
export interface LengthColumn {
  /** The length of the fault. Null for the runs as written, if no other length was tried. */
  readonly seconds: number | null;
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
  /** One for each column; null if none of its runs could be made. */
  readonly cells: readonly (LengthCell | null)[];
}

export interface LengthCell {
  /** The worst of each figure over the seeds. It is incomplete if a run is missing. */
  readonly scorecard: WorstScorecard;
  /** The worst of the runs, which a reader can open. Its figures may be smaller than those of the cell. */
  readonly run: RunOfMap;
}

export interface RunOfMap {
  readonly seed: number;
  readonly scorecard: Scorecard;
  readonly why: string;
  /** The arguments of `--set` that turn its configuration into this run; for the fix, the best configuration. */
  readonly set: readonly string[];
  readonly command: string;
}
