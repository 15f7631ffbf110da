/**
 * When each message was redelivered. An entry stands for the redeliveries with one mark, and links to the entry before
 * it. Messages that were always redelivered together share their entries.
 */
import { type PagePool, StateTable } from '../messages/state-table.ts';

export class RedeliveryLog {
  /** By sequence number. */
  readonly counts: StateTable;
  readonly lastEntries: StateTable;
  /** By entry, counted from 1. */
  private readonly marks: StateTable;
  private readonly previousEntries: StateTable;
  private readonly countsBefore: StateTable;
  private newestEntry = 0;

  constructor(pool: PagePool) {
    this.counts = new StateTable(pool);
    this.lastEntries = new StateTable(pool);
    this.marks = new StateTable(pool);
    this.previousEntries = new StateTable(pool);
    this.countsBefore = new StateTable(pool);
  }

  add(sequence: number, mark: number, times = 1): void {
    const previous = this.lastEntries.get(sequence);
    const before = this.counts.get(sequence);
    this.counts.set(sequence, before + times);
    if (this.marks.get(previous) === mark) return;

    const isShared =
      this.marks.get(this.newestEntry) === mark &&
      this.previousEntries.get(this.newestEntry) === previous &&
      this.countsBefore.get(this.newestEntry) === before;
    if (!isShared) {
      this.newestEntry += 1;
      this.marks.set(this.newestEntry, mark);
      this.previousEntries.set(this.newestEntry, previous);
      this.countsBefore.set(this.newestEntry, before);
    }
    this.lastEntries.set(sequence, this.newestEntry);
  }

  /** Returns the mark of the message's last redelivery, or 0 if it was never redelivered. */
  getLastMark(sequence: number): number {
    return this.marks.get(this.lastEntries.get(sequence));
  }

  /** The latest first. */
  *list(sequence: number): Generator<{ readonly mark: number; readonly count: number }, void> {
    let total = this.counts.get(sequence);
    for (let entry = this.lastEntries.get(sequence); entry !== 0; entry = this.previousEntries.get(entry)) {
      const before = this.countsBefore.get(entry);
      yield { mark: this.marks.get(entry), count: total - before };
      total = before;
    }
  }
}
