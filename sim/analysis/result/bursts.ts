/** Bursts: runs of lost, duplicated or redelivered messages that a reader sees as one event. */

/** Messages that are close in time. `atUs` is the earliest time among them, and `untilUs` the latest, if known. */
export interface CountedCell {
  readonly atUs: number;
  readonly untilUs?: number | undefined;
  readonly count: number;
}

export interface BurstSpan {
  readonly fromUs: number;
  readonly toUs: number;
  readonly count: number;
}

export interface Burst<Cell extends CountedCell> extends BurstSpan {
  /** In order of time. */
  readonly cells: readonly Cell[];
}

/** A longer pause ends a burst. Stored baselines depend on this value. */
export const BURST_GAP_US = 5_000_000;
export const INSTANT_US = 1_000_000;
const BURSTS_MAX = 100;

interface BurstLimits {
  readonly gapUs?: number;
  readonly burstsMax?: number;
  /** When faults began. A pause with one of them ends a burst even if it is shorter than the gap. */
  readonly faultsUs?: readonly number[];
}

/** The bursts of these cells in order of time. The gap is doubled until there are at most `burstsMax`. */
export function cutBursts<Cell extends CountedCell>(
  cells: readonly Cell[],
  { gapUs = BURST_GAP_US, burstsMax = BURSTS_MAX, faultsUs = [] }: BurstLimits = {},
): readonly Burst<Cell>[] {
  const isBreak = (fromUs: number, toUs: number): boolean =>
    toUs - fromUs > gapUs ||
    (!isInstant({ fromUs, toUs }) && faultsUs.some((us) => fromUs < us && us <= toUs));
  const bursts: { fromUs: number; toUs: number; count: number; cells: Cell[] }[] = [];
  for (const cell of cells.toSorted((a, b) => a.atUs - b.atUs)) {
    const { atUs, untilUs = atUs, count } = cell;
    const last = bursts.at(-1);
    if (last === undefined || isBreak(last.toUs, atUs))
      bursts.push({ fromUs: atUs, toUs: untilUs, count, cells: [cell] });
    else {
      last.toUs = Math.max(last.toUs, untilUs);
      last.count += count;
      last.cells.push(cell);
    }
  }
  return bursts.length > burstsMax ? cutBursts(cells, { gapUs: 2 * gapUs, burstsMax }) : bursts;
}

/** True if one time describes the whole burst to the second. */
export function isInstant({ fromUs, toUs }: Omit<BurstSpan, 'count'>): boolean {
  return toUs - fromUs < INSTANT_US;
}
