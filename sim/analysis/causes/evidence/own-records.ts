/**
 * Finds the records that are about the affected messages themselves. A record is not a cause just because it is
 * frequent.
 */
import type { RecordType } from '../../../kernel/journal.ts';
import type { MessageSet } from '../../facts/cluster/message-set.ts';
import type { LoggedRecord, RecordLog, RecordTexts } from '../../facts/cluster/record-log.ts';

export interface RecordQuery {
  readonly types: readonly RecordType[];
  readonly isMeant: (fields: RecordTexts) => boolean;
  /** Only series that had begun by then. */
  readonly untilUs?: number;
}

/**
 * The series that have any of the affected messages, the one with most of them first. If it is not known which
 * messages are affected, a series is only taken if there is no other.
 */
export function listOwnRecords(
  records: RecordLog,
  affected: MessageSet | undefined,
  { types, isMeant, untilUs = Infinity }: RecordQuery,
): readonly LoggedRecord[] {
  const candidates = types
    .flatMap((type) => records.listSeries(type))
    .filter((record) => record.timeUs <= untilUs && isMeant(records.read(record)));
  if (affected === undefined) return candidates.length === 1 ? candidates : [];
  return candidates
    .map((record) => ({ record, shared: record.messages?.intersect(affected).size ?? 0 }))
    .filter(({ shared }) => shared > 0)
    .toSorted((a, b) => b.shared - a.shared)
    .map(({ record }) => record);
}
