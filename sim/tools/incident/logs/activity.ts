/**
 * Remembers in which tenths of a second a node wrote anything. The memory grows with the hours of a log, not its lines.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';

export const SLOT_MS = 100;
const SLOTS_PER_HOUR = 36_000;

export class Activity {
  private readonly hours = new Map<number, Uint8Array>();
  private firstHour = Infinity;
  private lastHour = -Infinity;

  add(ms: number): void {
    const slot = Math.floor(ms / SLOT_MS);
    const hour = Math.floor(slot / SLOTS_PER_HOUR);
    const bits = getOrInsert(this.hours, hour, () => new Uint8Array(SLOTS_PER_HOUR / 8));
    const at = slot - hour * SLOTS_PER_HOUR;
    bits[at >> 3]! |= 1 << (at & 7);
    this.firstHour = Math.min(this.firstHour, hour);
    this.lastHour = Math.max(this.lastHour, hour);
  }

  /** Takes over the lines of another part of the same log, whose clock differs by `shiftMs`. */
  addAll(other: Activity, shiftMs: number): void {
    for (const ms of other.times()) this.add(ms + shiftMs);
  }

  /**
   * The last moment at which the node wrote something, before the tenth of a second with `ms`; null if there is none.
   */
  lastBefore(ms: number): number | null {
    return this.nearest(Math.floor(ms / SLOT_MS) - 1, -1);
  }

  /** The first moment from `ms` on at which the node wrote something; null if there is none. */
  firstFrom(ms: number): number | null {
    return this.nearest(Math.floor(ms / SLOT_MS), 1);
  }

  private nearest(from: number, step: 1 | -1): number | null {
    // A moment far outside of the log needs no search through the hours between.
    const inLog =
      step < 0
        ? Math.min(from, (this.lastHour + 1) * SLOTS_PER_HOUR)
        : Math.max(from, this.firstHour * SLOTS_PER_HOUR);
    let slot = inLog;
    for (;;) {
      const hour = Math.floor(slot / SLOTS_PER_HOUR);
      if (step < 0 ? hour < this.firstHour : hour > this.lastHour) return null;
      const bits = this.hours.get(hour);
      if (bits === undefined) slot = step < 0 ? hour * SLOTS_PER_HOUR - 1 : (hour + 1) * SLOTS_PER_HOUR;
      else {
        const at = slot - hour * SLOTS_PER_HOUR;
        if ((bits[at >> 3]! & (1 << (at & 7))) !== 0) return slot * SLOT_MS;
        slot += step;
      }
    }
  }

  private *times(): Iterable<number> {
    for (const [hour, bits] of this.hours)
      for (let at = 0; at < SLOTS_PER_HOUR; at++)
        if ((bits[at >> 3]! & (1 << (at & 7))) !== 0) yield (hour * SLOTS_PER_HOUR + at) * SLOT_MS;
  }
}
