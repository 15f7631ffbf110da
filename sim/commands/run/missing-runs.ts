/** Finds out whether a matrix has made all the runs on which a choice depends. Otherwise it recommends nothing. */
import type { SweepCell } from '../../analysis/sweep/sweep.ts';
import type { MissingRuns } from '../../output/comparison/objections.ts';
import { variesFaultLength } from '../../runs/fault-lengths.ts';
import type { SeedSet } from './seed-set.ts';

/** For a matrix without a map: true if its fault only ran with one length. Another can reverse the ranking. */
export function lacksOtherLengths(cells: readonly SweepCell[], sets: readonly SeedSet[]): boolean {
  return (
    cells.some(({ fault }) => fault !== undefined) &&
    !variesFaultLength(sets.map(({ plan }) => plan.scenario))
  );
}

/** How far a matrix got before Ctrl-C. `sets` includes the configurations that never started. */
export function measureInterruption(
  sets: readonly Pick<SeedSet, 'ended' | 'size'>[],
): MissingRuns | undefined {
  const finished = sets.filter(({ ended, size }) => ended >= size).length;
  return sets.length === 1 ? undefined : { kind: 'interrupted', finished, total: sets.length };
}
