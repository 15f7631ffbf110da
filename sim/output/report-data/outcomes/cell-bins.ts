/** Collects the cells of lanes, and keeps their number bounded. */
import type { TimelineCell } from '../format/run-report.ts';

/** Beyond this number, the cells of one group are merged over longer and longer times. */
const CELLS_MAX = 3_000;
const BIN_MIN_US = 100_000;

export class CellBins {
  private bins = new Map<string, TimelineCell>();
  private binUs = BIN_MIN_US;
  private lastUs = 0;
  /** However wide the bins are, each lane needs a cell. */
  private readonly lanes = new Set<string>();

  add(cell: TimelineCell): void {
    this.merge(cell);
    this.lastUs = Math.max(this.lastUs, cell.atUs);
    while (this.bins.size > CELLS_MAX + this.lanes.size && this.binUs < this.lastUs / 8) {
      const narrower = this.bins;
      this.bins = new Map();
      this.binUs *= 2;
      for (const each of narrower.values()) this.merge(each);
    }
  }

  /** In order of time. */
  take(): readonly TimelineCell[] {
    return [...this.bins.values()].toSorted((a, b) => a.atUs - b.atUs);
  }

  private merge(cell: TimelineCell): void {
    const { kind, group, cause, client, queue, place, atUs, lastUs = atUs } = cell;
    const lane = `${kind} ${group} ${cause} ${client} ${queue} ${place?.node} ${place?.isInFlight}`;
    const key = `${Math.floor(atUs / this.binUs)} ${lane}`;
    const known = this.bins.get(key);
    this.lanes.add(lane);
    this.bins.set(key, {
      ...(known && known.atUs <= atUs ? known : cell),
      count: cell.count + (known?.count ?? 0),
      lastUs: Math.max(lastUs, known?.lastUs ?? lastUs),
    });
  }
}
