/** The table of "Do this": each step with the runs that show what it gains. Types only. */
import type { BeforeAndAfter, ClaimedMeasure, RunWithScorecard } from './claim.ts';

/** `expectations` counts the failed ones. `other_metric` is a figure without a column, such as latency. */
export type StepMeasure = ClaimedMeasure | 'expectations' | 'other_metric';

export interface StepTable {
  /** Names the run of the rows. Empty if it is the user's own. */
  readonly title: string;
  readonly as_written: StepRun;
  readonly rows: readonly AdviceStep[];
  /** What no row shows, in a sentence each: a cost, or a procedure that cannot be simulated. */
  readonly remarks: readonly string[];
}

export interface AdviceStep {
  /**
   * `optional`: it hardens against other faults. Only results before 2.8 have `interim`, for a step that the patch
   * lacks.
   */
  readonly role?: 'cure' | 'interim' | 'optional';
  /** A sentence. Changes that only work together are one step. */
  readonly instruction: string;
  /** Its changes, each a row of the table. Absent in older files. */
  readonly parts?: readonly StepPart[];
  /** A clause that can follow `instruction`. */
  readonly reason: string;
  /** The run that needs it if that is not the user's, and its price. It may be empty. Absent before 2.8. */
  readonly note?: string;
  /** This step alone, as arguments of `--set`. */
  readonly changes: readonly string[];
  /** Present if a developer has to write code for it, because no option of the client provides it. */
  readonly needs_code?: true;
  /** All steps so far, as arguments of `--set`. */
  readonly set: readonly string[];
  /** The run with `set`. In a very large scenario, only the last step has one. */
  readonly run?: StepRun;
  /** Before 2.8: a run that is worse with only the other steps (`before`) than with all (`after`). */
  readonly needed_in?: BeforeAndAfter<StepRun> & { readonly fault: string; readonly measure: StepMeasure };
  /** Before 2.8: present if the step only helps under another fault: `needed_in` in words. */
  readonly other_gain?: string;
}

/** One change, for everyone who needs it. The parts of a step were only run together. */
export interface StepPart {
  /** `2`, or `2a` if the step has several. */
  readonly label: string;
  /** A sentence. A framework's keys are left to the `lines` of the advice. */
  readonly instruction: string;
  /** As arguments of `--set`. */
  readonly changes: readonly string[];
  readonly needs_code?: true;
  /** The queues or clients, if `instruction` only has room for their number. */
  readonly unnamed?: readonly string[];
}

export interface StepRun extends RunWithScorecard {
  /** `value` is null if the figure is not one number. */
  readonly other_metric?: { readonly name: string; readonly value: number | null; readonly text: string };
  /** Present if the run ended before it was quiet, or before its steps had finished. */
  readonly is_unsettled?: true;
}
