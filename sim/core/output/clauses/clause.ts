/** What a chain says about one record, and the rows of the tables that word it. */
import type { CitedHazard } from '../../../model/catalog/rules/hazard-id.ts';
import type { History } from '../../analysis/facts/cluster/history.ts';
import type { LoggedRecord, RecordTexts } from '../../analysis/facts/cluster/record-log.ts';
import type { Heard } from '../../../model/kernel/heard-record.ts';
import type { RecordType } from '../../../model/kernel/journal.ts';

export interface Clause {
  readonly actor: string;
  /** A sentence without its full stop. */
  readonly text: string;
  /** Distinguishes clauses of the same kind and actor. */
  readonly identity?: string;
  readonly hazard?: CitedHazard;
  readonly rule?: string;
  /** A detail, which "Why" leaves out. */
  readonly isDetail?: boolean;
  /** Without it, the fault would have done no damage. "Why" shows it even on a side branch. */
  readonly isCondition?: boolean;
  /** It needs no earlier event: the workload and the settings explain it. */
  readonly isOrigin?: boolean;
  /** The moment that the text speaks of, if it is not that of the record. */
  readonly timeUs?: number;
}

export interface ClauseContext {
  readonly record: LoggedRecord;
  readonly history: History;
  /** The value of a setting that the record cites. */
  readonly cited: (key: string) => string | undefined;
}

type ClauseFormatter<Fields> = (fields: RecordTexts<Fields>, context: ClauseContext) => Clause | undefined;

export function row<Fields extends Heard>(type: RecordType<Fields>, wording: ClauseFormatter<Fields>) {
  return [type as RecordType, wording as ClauseFormatter<Record<string, unknown>>] as const;
}
