/** Keeps the records of each message that can end it, send it round again, or explain why it never arrived. */
import type { Journal } from '../../sim/kernel/journal.ts';
import { renderRecord } from '../../sim/kernel/journal-text.ts';
import * as records from '../../sim/world/records/messages.ts';

export interface TracedRecord {
  /** The type of its record, such as `copy_destroyed`. */
  readonly type: string;
  readonly timeUs: number;
  /** Empty if the record is about the publish, and not about a copy. */
  readonly queue: string;
  /** The record's `why`, `how` or `reason`; empty if it has none. */
  readonly detail: string;
}

/** The ordinary course of a message, which its copies and deliveries show. */
const ORDINARY: ReadonlySet<unknown> = new Set([
  records.published,
  records.routed,
  records.delegated,
  records.copyStored,
  records.copyConfirmed,
  records.confirmed,
  records.copyTaken,
  records.copyAddressed,
  records.delivered,
  records.acked,
]);

export function listenToTraces(
  journal: Journal,
  findMessage: (id: {
    publisher: number;
    sequence: number;
  }) => { readonly trace: TracedRecord[] } | undefined,
): void {
  journal.onAny((type, { timeUs, slots }) => {
    const at = ORDINARY.has(type) ? -1 : type.fields.findIndex((field) => field.type === 'message');
    if (at === -1) return;
    const { queue = '', why, how, reason } = renderRecord(type, timeUs, slots, journal);
    // A client can record something about a message that it has not published yet.
    findMessage({ publisher: slots[at]!, sequence: slots[at + 1]! })?.trace.push({
      type: type.name,
      timeUs,
      queue: String(queue),
      detail: String(why ?? how ?? reason ?? ''),
    });
  });
}
