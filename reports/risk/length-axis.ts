/** The axis of a fault's length. It is logarithmic, because lengths range widely, and cluster where nodes react. */
import { log10 } from '../views/scale.ts';

/** Free space at each end, so that the outer marks and labels fit. */
const MARGIN_PERCENT = 6;
/** The width of a tick's label on a phone. */
const TICK_PERCENT = 13;
/** The roundest first. */
const TICKS_SECONDS = [
  60, 10, 1, 600, 3_600, 0.1, 30, 120, 300, 20, 5, 2, 1_800, 180, 90, 45, 15, 3, 0.5, 0.2,
];

export interface LengthAxis {
  /** The position of a length, in percent of the width. */
  readonly place: (seconds: number) => number;
  readonly ticks: readonly number[];
}

/** `lengths` are ascending, positive and at least two. Those in `written` get their ticks first. */
export function createLengthAxis(lengths: readonly number[], written: readonly number[]): LengthAxis {
  const [least, most] = [lengths[0]!, lengths.at(-1)!];
  const place = (seconds: number): number =>
    MARGIN_PERCENT + ((100 - 2 * MARGIN_PERCENT) * log10(seconds / least)) / log10(most / least);
  const round = TICKS_SECONDS.filter((seconds) => seconds >= least && seconds <= most);
  return { place, ticks: keepApart([...written, least, most, ...round], place, TICK_PERCENT) };
}

/** Leaves out each item that is nearer than `distance` to an earlier one that stays. */
export function keepApart<Item>(
  items: readonly Item[],
  place: (item: Item) => number,
  distance: number,
): readonly Item[] {
  const kept: Item[] = [];
  for (const item of items)
    if (kept.every((other) => Math.abs(place(other) - place(item)) >= distance)) kept.push(item);
  return kept;
}
