/** The steps of one message, from its publish through the replicas of its queues to its consumers. */
import type { Journal, RecordType } from '../../../kernel/journal.ts';
import * as records from '../../../world/records/messages.ts';
import { type JournalEntry, toJournalEntry } from './journal-entries.ts';

/** Something that happens to a message. Texts that do not apply to a step are empty. */
export type MessageStep = StepPlace & StepDetails;

interface StepPlace {
  readonly timeUs: number;
  readonly client: string;
  readonly node: string;
  readonly queue: string;
  /** The role of the queue's replica on `node`: leader, mirror or member. */
  readonly role: string;
  /** The id of the rule that decided the step. */
  readonly rule: string;
}

type StepDetails =
  | { readonly kind: 'published'; readonly attempt: number }
  | { readonly kind: 'routed' | 'copy_confirmed' | 'confirmed' | 'nacked' | 'returned' }
  | { readonly kind: 'delegated'; readonly delegate: number; readonly receivers: number }
  /** `how` is commit, apply or replicate in a quorum queue or stream, and otherwise the way to the replica. */
  | { readonly kind: 'copy_stored'; readonly how: string }
  | { readonly kind: 'copy_taken' | 'delivered'; readonly isRedelivered: boolean }
  | { readonly kind: 'copy_destroyed'; readonly why: string }
  | { readonly kind: 'acked' | 'reject_sent' | 'drained' }
  /** A rarer step, which has only the name of its record. */
  | { readonly kind: 'other'; readonly record: string };

/** Reports each step of the message with this id, also steps in which it causes another message. */
export function watchMessage(journal: Journal, id: string, listener: (step: MessageStep) => void): void {
  journal.onAny((type, record) => {
    if (!mentions(journal, type, record.slots, id)) return;
    const entry = toJournalEntry(journal, type, record);
    listener({ ...readPlace(entry), ...readDetails(type, entry) });
  });
}

function mentions(journal: Journal, type: RecordType, slots: readonly number[], id: string): boolean {
  let slot = 0;
  for (const field of type.fields) {
    if (field.type === 'message') {
      const suffix = `-${slots[slot + 1]}`;
      if (id.endsWith(suffix) && `${journal.text(slots[slot] ?? 0)}${suffix}` === id) return true;
      slot += 1;
    }
    slot += 1;
  }
  return false;
}

function readPlace({ timeUs, fields }: JournalEntry): StepPlace {
  const read = (name: string): string => String(fields[name] ?? '');
  return {
    timeUs,
    client: read('workload'),
    node: read('node'),
    queue: read('queue'),
    // Only records that any replica can write name a role.
    role: String(fields['role'] ?? 'leader'),
    rule: read('rule'),
  };
}

function readDetails(type: RecordType, { record, fields }: JournalEntry): StepDetails {
  const { attempt, delegate, receivers, stage, how, redelivered, why } = fields;
  switch (type) {
    case records.published:
      return { kind: 'published', attempt: Number(attempt) };
    case records.routed:
      return { kind: 'routed' };
    case records.delegated:
      return { kind: 'delegated', delegate: Number(delegate), receivers: Number(receivers) };
    case records.copyStored:
      return { kind: 'copy_stored', how: String(stage === '' ? how : stage) };
    case records.copyConfirmed:
      return { kind: 'copy_confirmed' };
    case records.confirmed:
      return { kind: 'confirmed' };
    case records.nacked:
      return { kind: 'nacked' };
    case records.returned:
      return { kind: 'returned' };
    case records.copyTaken:
      return { kind: 'copy_taken', isRedelivered: redelivered === true };
    case records.delivered:
      return { kind: 'delivered', isRedelivered: redelivered === true };
    case records.acked:
      return { kind: 'acked' };
    case records.rejectSent:
      return { kind: 'reject_sent' };
    case records.copyDestroyed:
      return { kind: 'copy_destroyed', why: String(why) };
    case records.drained:
      return { kind: 'drained' };
    default:
      return { kind: 'other', record };
  }
}
