/** Counts over the runs of a configuration. */
import { formatCounted, formatNumber } from '../../text/phrases.ts';
import type { SweepCell } from '../../analysis/sweep/sweep.ts';

/** A mean count without needless digits. */
export function formatMean(count: number): string {
  if (count > 0 && count < 0.05) return 'less than 0.1';
  return formatNumber(count < 10 ? Number(count.toFixed(1)) : Math.round(count));
}

/** Empty if it happened in every run. */
export function formatSomeRuns(hits: number, cell: SweepCell): string {
  return hits === 0 || hits >= cell.runs
    ? ''
    : `in ${formatNumber(hits)} of ${formatCounted(cell.runs, 'run')}`;
}
