/** Declares the options with which a caller shapes the advice. */

export interface AdviceOptions {
  /** For Watership's own search: true if a tested plan ends the outage, so that no untested one is given. */
  readonly hasRecovery?: boolean | undefined;
}
