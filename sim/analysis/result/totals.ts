/** The totals of a run for each measure, and the comparison of two sets of runs by them. */
import { compareSizes, type Noise } from './compare-sizes.ts';
import type { BadEnding, Scorecard } from './measured-run.ts';
import { type Measure, measures } from './problem-order.ts';

/** Counts, or seconds for `outage` and `latency`. A measure is absent if the run was not measured for it. */
export type RunTotals = Readonly<Partial<Record<Measure, number>>>;

/** An outage that never ends is Infinity. Of the two endings in a measure, the worse one has the size 2. */
export function sumScorecard(scorecard: Scorecard) {
  const { lost, dropped, stuck, not_recovered, unconfirmed, parked, refused, unroutable, duplicates } =
    scorecard;
  const { ends, outage } = scorecard;
  const measureEnding = (worse: BadEnding, lesser: BadEnding): number =>
    ends.includes(worse) ? 2 : Number(ends.includes(lesser));
  return {
    lost,
    dropped,
    down: measureEnding('cluster_down', 'queue_down'),
    split: measureEnding('partitioned', 'node_down'),
    stuck,
    not_recovered,
    unconfirmed,
    parked,
    outage: outage.end === 'never' ? Infinity : outage.seconds,
    refused,
    unroutable,
    duplicates,
  } satisfies RunTotals;
}

export interface TotalChange {
  readonly measure: Measure;
  readonly isBetter: boolean;
}

/** The totals that differ by more than noise, worst first. The first decides which side is better. */
export function compareTotals(
  before: readonly RunTotals[],
  after: readonly RunTotals[],
  getNoise: (measure: Measure) => Noise,
): readonly TotalChange[] {
  return measures.flatMap((measure) => {
    const read = (runs: readonly RunTotals[]): readonly number[] => runs.flatMap((run) => run[measure] ?? []);
    const sign = compareSizes(read(before), read(after), getNoise(measure));
    return sign === 0 ? [] : { measure, isBetter: sign < 0 };
  });
}
