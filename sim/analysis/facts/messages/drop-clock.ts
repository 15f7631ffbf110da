/** The first and the last time at which queues dropped messages, or at which messages reached no queue. */
import type { Journal } from '../../../kernel/journal.ts';
import { copyEnded, unroutable } from '../../../world/records/messages.ts';
import type { GapSpan } from './gap-meter.ts';

/** Times of messages that end without a consumer, except for lost messages. */
export class DropClock {
  /** By the kind of the end. */
  private readonly spans = new Map<string, GapSpan>();

  constructor(journal: Journal) {
    journal.on(copyEnded, ({ timeUs, how }) => this.add(journal.text(how), timeUs));
    journal.on(unroutable, ({ timeUs }) => this.add('unroutable', timeUs));
  }

  /** From the first to the last end of this kind; null if there was none. */
  findSpan(kind: string): GapSpan | null {
    return this.spans.get(kind) ?? null;
  }

  private add(kind: string, timeUs: number): void {
    this.spans.set(kind, { fromUs: this.spans.get(kind)?.fromUs ?? timeUs, untilUs: timeUs });
  }
}
