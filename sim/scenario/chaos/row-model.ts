/** A row of `chaos` after it was checked, as the engine runs it. `row.ts` builds it from the file. */
import type { RecordNumber } from '../../kernel/record-values.ts';
import type { TimelineEventName } from '../expect-model.ts';
import type { FieldValue } from '../model-parts.ts';
import type { ChaosAction } from './actions.ts';
import type { StepReport } from '../../world/records/step-report.ts';

export interface ChaosRow {
  /** Position in the file, from 0. Rows of the same time run in this order. */
  readonly index: number;
  readonly when: ChaosTime;
  /** Duration from `for`. Null means that the row has no `for`, and the action lasts until something ends it. */
  readonly forUs: number | null;
  readonly action: ChaosAction;
  /** The step as written in the file, on one line, for timelines and messages. */
  readonly text: string;
  readonly line: number;
  /** Counts the later rows of a step with `repeat`, from 1. Absent on its first row. */
  readonly repetition?: number;
  /** The random stream from which a nemesis draws. If absent, nemeses are numbered in the order in which they begin. */
  readonly randomStream?: number;
}

export type ChaosTime =
  | { readonly kind: 'at'; readonly atUs: number }
  | { readonly kind: 'after'; readonly event: EventPattern; readonly plusUs: number };

export interface EventPattern {
  readonly event: TimelineEventName;
  readonly fields: { readonly [field: string]: FieldValue };
}

/** A step that has run. Each repetition of a row, and each fault of a nemesis, is one. */
export interface PerformedStep {
  /** The number of the step in the history; `NO_RECORD` for a nemesis that drew no fault. */
  readonly number: RecordNumber;
  readonly row: ChaosRow;
  /** With nodes in place of roles. */
  readonly action: ChaosAction;
  readonly timeUs: number;
  report: StepReport;
  reportedUs: number;
}
