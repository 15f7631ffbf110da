/** The names of configurations: a number, and the values that distinguish them. */
import type { SweepCell } from '../../sim/analysis/sweep/sweep.ts';

/** The largest number of rows in a chart. The tables have all rows. */
export const ROWS_MAX = 40;

/** The label of a configuration: `3. autoheal, 8s`. Without a matrix it has the file's name. `index` counts from 0. */
export function formatCellLabel(cell: SweepCell, index: number): string {
  return `${index + 1}. ${formatCellName(cell)}`;
}

/** The difference of a configuration from the others, or the name of its file. */
export function formatCellName({ name }: SweepCell): string {
  return name;
}

/** A share in percent: `12.5%`. Shares close to 0 or 1 are never rounded to 0% or 100%. */
export function formatPercent(share: number): string {
  if (share === 0) return '0%';
  if (share < 0.001) return '< 0.1%';
  if (share > 0.999 && share < 1) return '> 99.9%';
  return `${Number((share * 100).toFixed(1))}%`;
}

/** A time in seconds for people: `850 ms`, `12.3 s`, `4.2 min`. */
export function seconds(value: number | null): string {
  if (value === null) return '–';
  if (value === 0) return '0 s';
  if (value < 1) return `${Number((value * 1000).toPrecision(3))} ms`;
  if (value < 600) return `${Number(value.toPrecision(3))} s`;
  return `${Number((value / 60).toPrecision(3))} min`;
}
