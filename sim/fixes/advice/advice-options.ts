/** Declares the options with which a caller shapes the advice. */
import type { PlannedSeeds } from '../../runs/check-seeds.ts';

export interface AdviceOptions {
  /**
   * The check that the fix has to pass, or null for none. By default it is that of `watership test`, unless the scenario
   * is a cell of a matrix, or the caller limits the other runs with `variationsMax`.
   */
  readonly check?: PlannedSeeds | null | undefined;
  /** For Watership's own search: true if a tested plan ends the outage, so that no untested one is given. */
  readonly hasRecovery?: boolean | undefined;
}
