import { findColumnHazards } from '../../analysis/verdict/index.ts';
import type { TriedRun } from '../trials/trials.ts';

/** True if the cluster ends partitioned in a way that no strategy rules out. Any change reshuffles that race. */
export function hasLostRace(run: TriedRun): boolean {
  return findColumnHazards(run, 'ends').length > 0;
}
