/** Records of any type as plain data, for exports that pass the whole journal on. */
import { rules } from '../../../catalog/rules/registry.ts';
import type { Heard } from '../../../kernel/heard-record.ts';
import { renderRecord } from '../../../kernel/journal-text.ts';
import type { Journal, RecordType } from '../../../kernel/journal.ts';
import { faultBegan, faultEnded, nodeState, phase, queueDepth } from '../../../world/records/cluster.ts';
import { delivered, deliveryLost, drained, published, routed } from '../../../world/records/messages.ts';
import { formatMessageId } from './message-id.ts';

/** The range of sequence numbers that each publisher has in the key of a message: 2^32. */
const KEYS_PER_PUBLISHER = 4_294_967_296;

/** The records that exports treat specially. */
const KNOWN_RECORDS = [
  [phase, 'phase'],
  [nodeState, 'node_state'],
  [faultBegan, 'fault_began'],
  [faultEnded, 'fault_ended'],
  [queueDepth, 'queue_depth'],
  [published, 'published'],
  [routed, 'routed'],
  [delivered, 'delivered'],
  [deliveryLost, 'delivery_lost'],
  [drained, 'drained'],
] as const;

const kinds = new Map<RecordType, JournalEntry['kind']>(KNOWN_RECORDS);

/** A record of the journal, with the names that the trace file gives its type and its fields. */
export interface JournalEntry {
  readonly timeUs: number;
  /** The time in seconds, with exactly six decimals. */
  readonly time: string;
  /** The name of the record's type, for output. */
  readonly record: string;
  /** Branch on this instead of `record`, because the compiler checks it. */
  readonly kind: (typeof KNOWN_RECORDS)[number][1] | 'other';
  /** Durations are written like `time`, messages and rules as their ids. */
  readonly fields: Readonly<Record<string, string | number | boolean>>;
  /** The message that the record is about. No other message of the run has the same `key`. */
  readonly message: { readonly id: string; readonly publisher: string; readonly key: number } | null;
}

export function toJournalEntry(journal: Journal, type: RecordType, { timeUs, slots }: Heard): JournalEntry {
  const { time, record: _, ...fields } = renderRecord(type, timeUs, slots, journal);
  let message: JournalEntry['message'] = null;
  let slot = 0;
  for (const field of type.fields) {
    const value = slots[slot] ?? 0;
    if (field.type === 'message') {
      const sequence = slots[slot + 1] ?? 0;
      const id = formatMessageId(journal, { publisher: value, sequence });
      fields[field.name] = id;
      message ??= { id, publisher: journal.text(value), key: value * KEYS_PER_PUBLISHER + sequence };
    }
    if (field.type === 'int' && field.name === 'rule') fields[field.name] = rules[value]?.id ?? '';
    slot += field.type === 'message' ? 2 : 1;
  }
  return { timeUs, time: String(time), record: type.name, kind: kinds.get(type) ?? 'other', fields, message };
}
