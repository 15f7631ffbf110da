/** Declares the options with which a caller shapes the advice. */

export interface AdviceOptions {
  /** For Watership's own search: true if a tested plan ends the outage, so that no untested one is given. */
  readonly hasRecovery?: boolean | undefined;
  /** If true, the runs that only JSON reports are skipped. The text of the answer stays the same. */
  readonly omitsDetails?: boolean | undefined;
}
