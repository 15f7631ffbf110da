/**
 * The Mnesia table in which one node keeps its delayed messages. Each change is appended to Mnesia's log, which is
 * buffered by the VM and then by the operating system (DM-5). Metadata transactions, which also sync that log, are left
 * out.
 */
import { computeWriteBackUs } from '../../../world/erlang/write-back.ts';

/** The limits of the buffer in `disk_log`. */
export const LOG_FLUSH_US = 2_000_000;
const LOG_BUFFER_BYTES = 65_536;
/** Mnesia syncs its log after 1,000 writes, and the plugin makes two for each change. */
const CHANGES_PER_SYNC = 500;
/** The growth of the log on 4.2.5 for a new message, without its body, and for a deleted one. */
const INSERTION_BYTES = 1_474;
const DELETION_BYTES = 1_049;

interface TableChange<Row> {
  readonly row: Row;
  readonly isInsertion: boolean;
}

export class DelayTable<Row> {
  readonly rows = new Set<Row>();
  /** The changes that only the VM has. */
  private buffered: TableChange<Row>[] = [];
  private bufferedBytes = 0;
  /** The changes that only the page cache has, and when the operating system writes them to the disk. */
  private cached: TableChange<Row>[] = [];
  private writeBackUs = 0;
  private changes = 0;

  insert(row: Row, bodyBytes: number, nowUs: number): void {
    this.rows.add(row);
    this.append({ row, isInsertion: true }, INSERTION_BYTES + bodyBytes, nowUs);
  }

  delete(row: Row, nowUs: number): void {
    this.rows.delete(row);
    this.append({ row, isInsertion: false }, DELETION_BYTES, nowUs);
  }

  private append(change: TableChange<Row>, bytes: number, nowUs: number): void {
    this.buffered.push(change);
    this.bufferedBytes += bytes;
    this.changes += 1;
    if (this.changes % CHANGES_PER_SYNC === 0) this.sync();
    else if (this.bufferedBytes > LOG_BUFFER_BYTES) this.flush(nowUs);
  }

  /** Passes the buffered changes to the operating system. */
  flush(nowUs: number): void {
    if (this.cached.length === 0 || nowUs >= this.writeBackUs) {
      this.cached = [];
      this.writeBackUs = computeWriteBackUs(nowUs);
    }
    this.cached.push(...this.buffered);
    this.buffered = [];
    this.bufferedBytes = 0;
  }

  sync(): void {
    this.cached = [];
    this.buffered = [];
    this.bufferedBytes = 0;
  }

  /** Undoes the changes that a crash destroys. Returns the rows that are gone now, and those that are back. */
  crash(
    nowUs: number,
    losesPower: boolean,
  ): { readonly lost: readonly Row[]; readonly restored: readonly Row[] } {
    const uncached = losesPower && nowUs < this.writeBackUs ? this.cached.splice(0) : [];
    const undone = [...uncached, ...this.buffered.splice(0)];
    this.bufferedBytes = 0;
    const inserted = new Set(undone.filter(({ isInsertion }) => isInsertion).map(({ row }) => row));
    const lost = [...inserted].filter((row) => this.rows.has(row));
    const restored = undone.map(({ row }) => row).filter((row) => !inserted.has(row));
    for (const row of lost) this.rows.delete(row);
    for (const row of restored) this.rows.add(row);
    return { lost, restored };
  }
}
