/** Counts over time, as results have them. Types only. */

/** Messages within one bin of time. `at` is the time of the earliest one, in seconds. */
export interface SeriesPoint {
  readonly at: number;
  readonly count: number;
}

/**
 * Counts of messages over time, in order and without empty bins. Bins are 0.1 s wide. A list that would have more than
 * 1,000 points has bins of 1 s, 10 s, 1 min or more instead.
 */
export interface RunSeries {
  /** Confirmed messages, when they were lost. The counts add up to `messages.confirmed_lost`. */
  readonly lost: readonly SeriesPoint[];
  /** Messages at their second delivery. The counts add up to `messages.duplicated`. */
  readonly duplicated: readonly SeriesPoint[];
  /** Deliveries with the redelivered flag. The counts add up to `messages.redelivered`. */
  readonly redelivered: readonly SeriesPoint[];
  /** Messages that were neither confirmed nor delivered. The counts add up to `messages.unconfirmed_lost`. */
  readonly unconfirmed: readonly SeriesPoint[];
}

export type SeriesKind = keyof RunSeries;
