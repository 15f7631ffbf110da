/** What a caller wants of the advice. Types only. */

export interface AdviceOptions {
  /** For Watership's own search: true if a tested plan ends the outage, so that no untested one is given. */
  readonly hasRecovery?: boolean | undefined;
  /** If true, runs that only JSON would show are not made. What people read is the same. */
  readonly omitsDetails?: boolean | undefined;
}
