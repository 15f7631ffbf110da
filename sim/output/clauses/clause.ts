/** The rows of the tables that word records. */
import type { RecordTexts } from '../../analysis/facts/cluster/record-log.ts';
import type { Heard } from '../../kernel/heard-record.ts';
import type { RecordType } from '../../kernel/journal.ts';
import type { RecordReading } from '../../analysis/causes/evidence/records/record-traits.ts';

/** Returns a sentence without its full stop; undefined if the row has none for this record. */
type RecordWording<Fields> = (fields: RecordTexts<Fields>, reading: RecordReading) => string | undefined;

export function row<Fields extends Heard>(type: RecordType<Fields>, wording: RecordWording<Fields>) {
  return [type as RecordType, wording as RecordWording<Record<string, unknown>>] as const;
}
