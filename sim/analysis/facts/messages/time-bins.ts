/** Bins of time for counts of messages. Bins grow wider with the length of a series, so that its size stays bounded. */

/** The widths of bins. Each divides the next, so that wider bins are unions of narrower ones. */
const WIDTHS_US = [100_000, 1_000_000, 10_000_000, 60_000_000, 600_000_000, 3_600_000_000] as const;

/** The largest number of non-empty bins in a series, apart from those that edges split off. */
export const BINS_MAX = 1_000;

/** Messages that share a bin and a `key`. `atUs` is the time of the earliest one. */
export interface TimeBin<About> {
  readonly key: string;
  readonly about: About;
  atUs: number;
  count: number;
}

/** The start of the bin around `timeUs`. No bin reaches across an edge. */
export function findBinStartUs(
  timeUs: number,
  edgesUs: readonly number[],
  widthUs: number = WIDTHS_US[0],
): number {
  let startUs = timeUs - (timeUs % widthUs);
  for (const edgeUs of edgesUs) if (edgeUs > startUs && edgeUs <= timeUs) startUs = edgeUs;
  return startUs;
}

export class TimeBins<About> {
  private widthUs: number = WIDTHS_US[0];
  private bins = new Map<number, Map<string, TimeBin<About>>>();

  constructor(private readonly edgesUs: readonly number[]) {}

  /** Counts messages. `about` is called only for the first message of a cell. */
  add(timeUs: number, key: string, count: number, about: () => About): void {
    this.put(timeUs, key, count, about);
    while (this.bins.size > BINS_MAX + this.edgesUs.length) this.widen();
  }

  /** The cells of each non-empty bin, in order of time. */
  inOrder(): readonly (readonly TimeBin<About>[])[] {
    return [...this.bins]
      .toSorted(([a], [b]) => a - b)
      .map(([, cells]) => [...cells.values()].toSorted((a, b) => a.atUs - b.atUs));
  }

  private put(timeUs: number, key: string, count: number, about: () => About): void {
    const startUs = findBinStartUs(timeUs, this.edgesUs, this.widthUs);
    let cells = this.bins.get(startUs);
    if (cells === undefined) this.bins.set(startUs, (cells = new Map<string, TimeBin<About>>()));
    const cell = cells.get(key);
    if (cell === undefined) cells.set(key, { key, about: about(), atUs: timeUs, count });
    else {
      cell.count += count;
      cell.atUs = Math.min(cell.atUs, timeUs);
    }
  }

  private widen(): void {
    const cells = this.inOrder().flat();
    this.widthUs = WIDTHS_US.find((widthUs) => widthUs > this.widthUs) ?? 2 * this.widthUs;
    this.bins = new Map();
    for (const { atUs, key, count, about } of cells) this.put(atUs, key, count, () => about);
  }
}
