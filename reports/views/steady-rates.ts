/** Whole messages fall unevenly into the columns of a chart. These functions keep a steady rate flat. */
import { type CountedCell, cutBursts } from '../../sim/analysis/result/bursts.ts';
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import type { TimeRange } from '../outcomes/time-range.ts';

export interface CountedColumn extends TimeRange {
  readonly count: number;
}

/** Messages that are more columns apart than this get a column each. */
const GAP_COLUMNS = 1.5;
/** More empty bars in a row are a pause, and no slow rate. */
const EMPTY_BARS_MAX = 3;

/** Columns of about `columnUs`. Within a burst, the messages of a cell are spread over the time to the next cell. */
export function spreadOverColumns(cells: readonly CountedCell[], columnUs: number): readonly CountedColumn[] {
  return cutBursts(cells, { gapUs: GAP_COLUMNS * columnUs, burstsMax: Infinity }).flatMap((burst) => {
    const { fromUs, toUs, count } = burst;
    if (toUs - fromUs < columnUs / 2) return { fromUs, toUs: fromUs + columnUs, count };
    const moments = [...groupBy(burst.cells, ({ atUs }) => atUs)];
    const endUs = toUs + (toUs - fromUs) / (moments.length - 1);
    const counts = Array.from({ length: Math.round((endUs - fromUs) / columnUs) }, () => 0);
    const widthUs = (endUs - fromUs) / counts.length;
    for (const [nth, [atUs, own]] of moments.entries()) {
      const from = (atUs - fromUs) / widthUs;
      const to = ((moments[nth + 1]?.[0] ?? endUs) - fromUs) / widthUs;
      const perColumn = own.reduce((sum, cell) => sum + cell.count, 0) / (to - from);
      for (let column = Math.floor(from); column < Math.min(to, counts.length); column += 1)
        counts[column]! += perColumn * (Math.min(to, column + 1) - Math.max(from, column));
    }
    return counts.map((own, nth) => ({
      fromUs: fromUs + nth * widthUs,
      toUs: fromUs + (nth + 1) * widthUs,
      count: own,
    }));
  });
}

/** Bars that stay within one message of a constant rate get their mean. */
export function levelBars(sums: readonly number[]): readonly number[] {
  const levelled: number[] = [];
  while (levelled.length < sums.length) {
    const steady = takeSteadyBars(sums.slice(levelled.length));
    const mean = steady.reduce((total, sum) => total + sum) / steady.length;
    levelled.push(...steady.map(() => mean));
  }
  return levelled;
}

function takeSteadyBars(sums: readonly number[]): readonly number[] {
  if (sums[0] === 0) return [0];
  let [rateMin, rateMax] = [0, Infinity];
  let total = 0;
  let length = 0;
  for (const [nth, sum] of sums.entries()) {
    total += sum;
    rateMin = Math.max(rateMin, (total - 1) / (nth + 1));
    rateMax = Math.min(rateMax, (total + 1) / (nth + 1));
    if (rateMin > rateMax || nth - length > EMPTY_BARS_MAX) break;
    if (sum > 0) length = nth + 1;
  }
  return sums.slice(0, length);
}

export function sumBins(counts: readonly number[], binsPerBar: number): readonly number[] {
  return Array.from({ length: Math.ceil(counts.length / binsPerBar) }, (_, nth) =>
    counts.slice(nth * binsPerBar, (nth + 1) * binsPerBar).reduce((sum, count) => sum + count),
  );
}
