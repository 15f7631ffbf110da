/** The progress of a feature, as listeners get it. */

export interface FeatureProgress {
  /** Number of finished experiments. */
  readonly done: number;
  /** Number of experiments planned so far, which can grow. Null if only a time budget limits them. */
  readonly total: number | null;
  /** Estimated time until the end; null while there is no estimate. */
  readonly remainingMs: number | null;
  /** What the feature is doing or has found, for people; may be empty. */
  readonly status: string;
  /** The run that this process is making. Null between runs, and for runs in workers. */
  readonly running: RunProgress | null;
  /** Long work in this process that is not measured in virtual time, such as forming a cluster or testing fixes. */
  readonly phase?: PhaseProgress;
  /** The change that a search for a fix is testing. It is no advice, so it does not belong in a log. */
  readonly unconfirmed?: string;
}

export interface PhaseProgress {
  /** What is being done, for people. */
  readonly name: string;
  readonly remainingMs: number;
  /** Always false: work that may end sooner, such as a search, has no estimate. */
  readonly isUpperBound: boolean;
}

export interface RunProgress {
  readonly name: string;
  readonly seed: number;
  readonly timeUs: number;
  /** The virtual time at which the run is planned to end. Steps that wait for an event can prolong it. */
  readonly endUs: number;
  /** Estimated time until `endUs`; null while there is no estimate. */
  readonly remainingMs: number | null;
}

/** Time for which a run has to be watched before its pace is known. */
const msForPace = 1_000;
/** A smaller share of the work says nothing about its pace: thousands of clients may connect at one moment. */
const shareForPace = 0.01;

/** Returns a function that estimates the remaining time of some work from its pace, without its very beginning. */
export function createPaceEstimator(): (done: number, total: number, nowMs: number) => number | null {
  let first = { done: Infinity, nowMs: 0 };
  return (done, total, nowMs) => {
    const leastProgress = total * shareForPace;
    // The work starts again if a run is repeated.
    if (done < first.done || done < leastProgress) first = { done, nowMs };
    const [progress, passedMs] = [done - first.done, nowMs - first.nowMs];
    return passedMs < msForPace || progress <= leastProgress || done >= total
      ? null
      : (passedMs / progress) * (total - done);
  };
}

/** Number of finished runs from which the remaining time is estimated. */
const runsForEstimate = 4;

/** Null until enough runs have finished to know their pace. */
export function estimateRemainingMs(elapsedMs: number, done: number, total: number): number | null {
  return done === 0 || done < Math.min(runsForEstimate, total) ? null : (elapsedMs / done) * (total - done);
}
