/** The ways in which a scenario was made smaller for the trials of a fix or of a recovery plan. */

export interface ReductionSavings {
  readonly queues: { readonly kept: number; readonly all: number } | null;
  /** True if only the time around the faults is run. */
  readonly isFaultAlone: boolean;
  /** The total of all publishers; null if the rates are as written. */
  readonly ratePerSecond: number | null;
  readonly hasSlowerHandlers: boolean;
  readonly isFastForwarded: boolean;
}
