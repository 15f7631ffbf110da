/** A part of a run's time axis. */
export interface TimeRange {
  readonly fromUs: number;
  readonly toUs: number;
}
