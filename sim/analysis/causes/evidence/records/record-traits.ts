/**
 * Declares the traits of a journal record, which say how a causal chain treats it: for example, as a detail to omit.
 */
import type { RecordType } from '../../../../kernel/journal.ts';
import type { CitedHazard } from '../../../../catalog/rules/hazard-id.ts';
import type { LoggedRecord } from '../../../facts/cluster/logged-record.ts';
import type { History } from '../../../facts/cluster/history.ts';
import type { RecordTexts } from '../../../facts/cluster/record-log.ts';
import { SECOND_US } from '../../../../time.ts';
import type { Heard } from '../../../../kernel/heard-record.ts';

export interface RecordTraits {
  readonly actor: string;
  /** Distinguishes records of the same kind and actor. */
  readonly identity?: string;
  /** Which of several things the record shows, if its fields do not say. */
  readonly variant?: 'no_promotion' | 'with_node' | 'refused' | 'delay_over' | 'after_failure';
  readonly hazard?: CitedHazard;
  readonly rule?: string;
  /** A detail, which "Why" leaves out. */
  readonly isDetail?: boolean;
  /** Without it, the fault would have done no damage. "Why" shows it even on a side branch. */
  readonly isCondition?: boolean;
  /** It needs no earlier event: the workload and the settings explain it. */
  readonly isOrigin?: boolean;
  /** The moment that it is about, if that is not the moment of the record. */
  readonly timeUs?: number;
}

export interface RecordContext {
  readonly record: LoggedRecord;
  readonly history: History;
  /** The value of a setting that the record cites. */
  readonly cited: (key: string) => string | undefined;
}

/** A record with its meaning. */
export type RecordReading = RecordTraits & RecordContext;

type TraitsFinder<Fields> = (fields: RecordTexts<Fields>, context: RecordContext) => RecordTraits | undefined;

export function defineTraits<Fields extends Heard>(type: RecordType<Fields>, find: TraitsFinder<Fields>) {
  return [type as RecordType, find as TraitsFinder<Record<string, unknown>>] as const;
}

/** Equal for lengths that a reader would not tell apart. */
export function identifyLength(lengthUs: number): string {
  if (lengthUs < 99_500) return `${Math.round(lengthUs / 1_000)}ms`;
  return `${Number((lengthUs / SECOND_US).toFixed(lengthUs < 9_950_000 ? 1 : 0))}s`;
}
