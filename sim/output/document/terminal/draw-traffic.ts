/** Draws counts over time as bars, with the waits between them. */
import type { LanePeriod, LaneWait, TrafficLane } from '../../../analysis/result/lanes.ts';
import { describeLaneWait, formatLaneWait } from '../../words/lane-names.ts';
import type { LengthFormat } from '../../../text/phrases.ts';
import { tint } from '../blocks.ts';
import type { TextSpan, TextTone } from '../document.ts';
import type { ColumnScale } from './column-scale.ts';
import { HEALTHY, writeOver } from './lane-cells.ts';

const BARS = '▁▂▃▄▅▆▇█';
const NOTHING = tint('muted', '·');

export interface DrawnLane {
  /** The branches of a tree before the name. */
  readonly indent?: string;
  /** The user's name, which is shortened if need be. */
  readonly name: string;
  readonly detail?: string;
  readonly total?: TextSpan;
  /** A span for each column, and possibly a short label after them. */
  readonly draw: (scale: ColumnScale) => readonly TextSpan[];
  /** The lines beside the lane, which should fit into so many columns. */
  readonly remark?: (scale: ColumnScale, columns: number) => readonly (readonly TextSpan[])[];
}

export function drawTraffic(
  { counts, wait, busy = [] }: TrafficLane,
  scale: ColumnScale,
  formatLength: LengthFormat,
  leastUsual = 0,
): readonly TextSpan[] {
  const cells = drawRate(scale.sum(counts), leastUsual);
  markBusy(cells, busy, scale);
  if (wait === null || wait.queue !== undefined || labelGap(cells, wait, scale, formatLength)) return cells;
  return [...cells, tint('stalled', ` ${describeLaneWait(wait, formatLength)}`)];
}

/** The usual rate has half the height, so that both a dip and a burst show. */
export function drawRate(sums: readonly number[], leastUsual = 0): TextSpan[] {
  return drawBars(sums, 2 * Math.max(leastUsual, findUsualRate(sums)));
}

/** The median of the columns that have any traffic. */
export function findUsualRate(sums: readonly number[]): number {
  const busy = sums.filter((sum) => sum > 0).toSorted((a, b) => a - b);
  return busy[busy.length >> 1] ?? 0;
}

/** Writes a wait into the gap that it left between the bars. False if there is no room. */
export function labelGap(
  cells: TextSpan[],
  wait: LaneWait,
  scale: ColumnScale,
  formatLength: LengthFormat,
): boolean {
  const length = formatLaneWait(wait, formatLength);
  const text = describeLaneWait(wait, formatLength);
  const [from, until] = scale.cover(wait);
  const empty = cells.flatMap((cell, column) =>
    cell === NOTHING && column >= from && column < until ? column : [],
  );
  const isGap = empty.length > 0 && empty.at(-1)! - empty[0]! + 1 === empty.length;
  // A bare length reads as an ordinary wait.
  const forms = wait.is_blocked ? [` ${text} `, text] : [` ${text} `, ` ${length} `, length];
  const label = forms.find((form) => isGap && form.length <= empty.length);
  if (label === undefined) return false;
  writeOver(cells, empty[0]! + ((empty.length - label.length) >> 1), tint('stalled', label));
  return true;
}

/** A consumer that works through its prefetched messages receives nothing, which would look like an outage. */
function markBusy(cells: TextSpan[], busy: readonly LanePeriod[], scale: ColumnScale): void {
  const marked = [...cells];
  for (const [from, until] of busy.map((period) => scale.cover(period)))
    for (let column = from; column < until; column += 1)
      if (cells[column] === NOTHING) marked[column] = HEALTHY;
  const label = tint('muted', ' processing ');
  const start = marked
    .map(({ text }) => text)
    .join('')
    .indexOf(HEALTHY.text.repeat(label.text.length));
  // Without its label, the line would say nothing.
  if (start === -1) return;
  cells.splice(0, cells.length, ...marked);
  writeOver(cells, start, label);
}

export function drawBars(sums: readonly number[], full: number, tone?: TextTone): TextSpan[] {
  return sums.map((sum) => {
    const height = Math.max(1, Math.min(BARS.length, Math.round((sum / full) * BARS.length)));
    return sum === 0 ? NOTHING : { text: BARS[height - 1]!, tone };
  });
}
