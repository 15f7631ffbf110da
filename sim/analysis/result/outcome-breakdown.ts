/** The scorecard's outcomes by queue, by workload and over time. Types only. */
import type { CountColumn } from './scorecard-columns.ts';
import type { SeriesPoint } from './series.ts';

/** Outcomes that did not occur are absent. */
export type OutcomeTotals = Readonly<Partial<Record<CountColumn, number>>>;
export type OutcomesOverTime = Readonly<Partial<Record<CountColumn | 'redelivered', readonly SeriesPoint[]>>>;

export interface OutcomeBreakdown {
  /** A message counts once, as in the scorecard. */
  readonly series: OutcomesOverTime;
  /** A message counts once for each subscriber. Messages that reached no queue are under the empty name. */
  readonly byQueue: Readonly<Record<string, OutcomesOverTime>>;
  /** A message counts once, for the workload that published it. */
  readonly byPublisher: Readonly<Record<string, OutcomeTotals>>;
  /** A message counts for each workload that was meant to process it. */
  readonly byConsumer: Readonly<Record<string, OutcomeTotals>>;
}
