import { pickKnownOptions } from '../../inputs/check-arguments.ts';
import type { Scenario } from '../../scenario/model.ts';
import { findFix as searchForFix } from '../shared/find-fix.ts';
import { getInternalRun, type LibraryRun, toLibraryRun } from './library-run.ts';

export interface FindFixOptions {
  /** Skips the recovery plan. */
  readonly onlyPrevention?: boolean;
  /** Skips the optional steps against other faults. */
  readonly goal?: 'damage';
}

/**
 * Returns the run with the best fix for its problems as `result.answer.do_this`. A run in which every message was
 * processed without a long wait is returned unchanged.
 */
export function findFix(scenario: Scenario, run: LibraryRun, options: FindFixOptions = {}): LibraryRun {
  const known = pickKnownOptions('findFix', options, { onlyPrevention: true, goal: true });
  const internal = getInternalRun(run);
  const advised = searchForFix(scenario, internal, known);
  return advised === internal ? run : toLibraryRun(advised, run.outcomes, run.result.rules !== undefined);
}
