/** The totals of a run for each kind of problem, and the comparison of two sets of runs by them. */
import { compareSizes, type Noise } from './compare-sizes.ts';
import type { BadEnding, AnyScorecard } from './measured-run.ts';
import { type SummedKind, summedKinds } from './problem-order.ts';

/** Counts, or seconds for `wait` and `late`. A total is absent if the run was not measured for it. */
export type RunTotals = Readonly<Partial<Record<SummedKind, number>>>;

/** An outage that never ends is Infinity. Of the two endings in a total, the worse one has the size 2. */
export function sumScorecard(scorecard: AnyScorecard) {
  const { lost, dropped, stuck, not_recovered, unconfirmed, parked, refused, unroutable, duplicates } =
    scorecard;
  const { ends, outage } = scorecard;
  const measureEnding = (worse: BadEnding, lesser: BadEnding): number =>
    ends.includes(worse) ? 2 : Number(ends.includes(lesser));
  return {
    lost,
    dropped,
    cluster_down: measureEnding('cluster_down', 'queue_down'),
    partitioned: measureEnding('partitioned', 'node_down'),
    stuck,
    not_recovered,
    unconfirmed,
    parked,
    wait: outage.end === 'never' ? Infinity : outage.seconds,
    refused,
    unroutable,
    duplicates,
  } satisfies RunTotals;
}

export interface TotalChange {
  readonly kind: SummedKind;
  readonly isBetter: boolean;
}

/** The totals that differ by more than noise, worst first. The first decides which side is better. */
export function compareTotals(
  before: readonly RunTotals[],
  after: readonly RunTotals[],
  getNoise: (kind: SummedKind) => Noise,
): readonly TotalChange[] {
  return summedKinds.flatMap((kind) => {
    const read = (runs: readonly RunTotals[]): readonly number[] => runs.flatMap((run) => run[kind] ?? []);
    const sign = compareSizes(read(before), read(after), getNoise(kind));
    return sign === 0 ? [] : { kind, isBetter: sign < 0 };
  });
}
