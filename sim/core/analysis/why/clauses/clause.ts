/** What a chain says about one record. Types only. */
import type { CitedHazard } from '../../../../model/catalog/rules/hazard-id.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { LoggedRecord } from '../../facts/cluster/record-log.ts';

export interface Clause {
  readonly actor: string;
  /** A sentence without its full stop. */
  readonly text: string;
  /** Distinguishes clauses of the same kind and actor. One of `statements` if a conclusion can restate it. */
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
