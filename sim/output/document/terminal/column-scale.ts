/** A time axis in the columns of a terminal. */
import { SECOND_US } from '../../../time.ts';
import type { LanePeriod } from '../../../analysis/result/lanes.ts';
import { formatMoment } from '../../../text/phrases.ts';

const HOUR_SECONDS = 3_600;
const TICK_SECONDS = [
  1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 10_800, 21_600, 43_200,
];
const TICK_GAP_COLUMNS = 4;

export class ColumnScale {
  readonly columns: number;
  private readonly columnUs: number;

  /** A column has whole bins, and whole seconds if it has more than one, so that steady traffic looks steady. */
  constructor(
    untilSeconds: number,
    private readonly binSeconds: number,
    columnsMax: number,
  ) {
    const untilUs = Math.round(untilSeconds * SECOND_US) + 1;
    const binUs = Math.round(binSeconds * SECOND_US);
    const leastUs = untilUs / columnsMax;
    const unitUs = leastUs > SECOND_US / 2 ? Math.max(binUs, SECOND_US) : binUs;
    this.columnUs = Math.ceil(leastUs / unitUs) * unitUs;
    this.columns = Math.ceil(untilUs / this.columnUs);
  }

  /** The first column of a period, and the one after its last. It has at least one. */
  cover({ from, until }: LanePeriod): [from: number, until: number] {
    const first = Math.min(this.columns - 1, this.locate(from));
    return [
      first,
      Math.max(first + 1, Math.min(this.columns, Math.round((until * SECOND_US) / this.columnUs))),
    ];
  }

  /** Turns counts by bin into counts by column. Bins may be narrower than those of the axis. */
  sum(counts: readonly number[], binSeconds = this.binSeconds): readonly number[] {
    const sums = Array.from({ length: this.columns }, () => 0);
    const binsPerColumn = this.columnUs / Math.round(binSeconds * SECOND_US);
    for (const [bin, count] of counts.entries()) sums[Math.floor(bin / binsPerColumn)]! += count;
    return sums;
  }

  /** Each time begins in its column. */
  drawAxis(room: number): string {
    const columnSeconds = this.columnUs / SECOND_US;
    const least = (formatMoment(this.columns * columnSeconds).length + TICK_GAP_COLUMNS) * columnSeconds;
    const step = TICK_SECONDS.find((each) => each >= least) ?? Math.ceil(least / HOUR_SECONDS) * HOUR_SECONDS;
    let axis = '';
    for (let seconds = 0; this.locate(seconds) <= this.columns; seconds += step) {
      const longer = axis.padEnd(this.locate(seconds)) + formatMoment(seconds);
      if (longer.length <= room) axis = longer;
    }
    return axis;
  }

  private locate(seconds: number): number {
    return Math.floor(Math.round(seconds * SECOND_US) / this.columnUs);
  }
}
