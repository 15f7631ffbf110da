/** Detects runs whose bad ending is decided by a race, so that no change gets credit or blame for it. */
import { findColumnHazards } from '../../analysis/problems/unavoidable-hazards.ts';
import type { TriedRun } from '../trials/trials.ts';

/** Tells whether a run ends badly through a race that no strategy rules out. Any change can flip such a race. */
export function hasLostRace(run: TriedRun): boolean {
  return findColumnHazards(run, 'ends').length > 0;
}
