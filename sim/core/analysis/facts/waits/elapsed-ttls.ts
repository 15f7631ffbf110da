/** The TTL with which a dead letter has expired. The scenario does not show those that clients choose as they run. */
import type { Journal } from '../../../../model/kernel/journal.ts';
import { ttlElapsed } from '../../../../model/world/records/announcements.ts';

export class ElapsedTtls {
  /** By the interned name of the queue: the TTL of its latest expired message. */
  private readonly ttlsUs = new Map<number, number>();

  constructor(private readonly journal: Journal) {
    journal.on(ttlElapsed, ({ queue, durationUs }) => void this.ttlsUs.set(queue, durationUs));
  }

  /** Call at a `dead_letter_routed` record, with its fields. Infinity if the message did not expire. */
  findUs(from: number, reason: number): number {
    return this.journal.text(reason) === 'expired' ? (this.ttlsUs.get(from) ?? Infinity) : Infinity;
  }
}
