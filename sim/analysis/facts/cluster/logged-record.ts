/** A record of the journal as the analysis keeps it. The causes that it names are kept apart from inferred ones. */
import type { RecordType } from '../../../kernel/journal.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { SubjectKind } from '../../../world/records/reasons.ts';
import { SECOND_US } from '../../../time.ts';
import type { MessageSet } from './message-set.ts';
import type { Span } from './spans.ts';

/** A setting that the code behind a record has read. */
export interface SettingCitation {
  readonly scope: SubjectKind;
  readonly subject: string;
  readonly key: string;
  readonly value: string;
}

const CAUSES_MAX = 8;
const PAUSES_MAX = 100;
const PAUSE_MIN_US = 5 * SECOND_US;
const NONE: readonly never[] = [];

export class LoggedRecord {
  /** The causes that the journal names, the main one first. */
  recordedCauses: readonly LoggedRecord[] = NONE;
  /** The causes that the analysis has found for it. */
  inferredCauses: readonly LoggedRecord[] = NONE;
  settings: readonly SettingCitation[] = NONE;
  /** The number of records that the entry stands for. */
  count = 1;
  /** The messages that the series is about, if its records concern single messages. */
  messages: MessageSet | undefined = undefined;
  /** The time of the last of them, or the end of a wait: `Infinity` while it lasts. */
  untilUs: number;
  /** The first long periods between two of them. */
  pauses: readonly Span[] = NONE;

  /** `type` is null for a record of which only the causes and the settings are kept. */
  constructor(
    readonly number: RecordNumber,
    readonly timeUs: number,
    readonly type: RecordType | null = null,
    readonly slots: readonly number[] = NONE,
  ) {
    this.untilUs = timeUs;
  }

  /** The recorded causes, and then the inferred ones. */
  get causes(): readonly LoggedRecord[] {
    const { recordedCauses, inferredCauses } = this;
    return inferredCauses.length === 0 ? recordedCauses : [...recordedCauses, ...inferredCauses];
  }

  /** Counts a further record of a series. */
  repeat(timeUs: number): void {
    if (timeUs - this.untilUs >= PAUSE_MIN_US && this.pauses.length < PAUSES_MAX)
      this.pauses = [...this.pauses, { fromUs: this.untilUs, untilUs: timeUs }];
    this.count += 1;
    this.untilUs = timeUs;
  }

  addRecorded(cause: LoggedRecord | null): void {
    if (this.accepts(cause)) this.recordedCauses = [...this.recordedCauses, cause];
  }

  addInferred(cause: LoggedRecord | null): void {
    if (this.accepts(cause)) this.inferredCauses = [...this.inferredCauses, cause];
  }

  private accepts(cause: LoggedRecord | null): cause is LoggedRecord {
    const { causes } = this;
    return cause !== null && cause !== this && !causes.includes(cause) && causes.length < CAUSES_MAX;
  }
}
