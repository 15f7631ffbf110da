/** The steps of "Do this", with the runs that show what it gains. Types only. */
import type { BeforeAndAfter, RepeatableRun, RunWithScorecard } from './claim.ts';
import type { ProblemChange, ProblemComparison, RunProblem } from './problems.ts';

export interface StepTable {
  /** Names the run of the rows. Empty if it is the user's own. */
  readonly title: string;
  readonly as_written: StepRun;
  readonly rows: readonly AdviceStep[];
  /** What no row shows, in a sentence each: a cost, or a procedure that cannot be simulated. */
  readonly remarks: readonly string[];
  /** The problems that all steps remove from the user's run, and those that it still has. Absent unless it settled. */
  readonly remaining?: readonly ProblemChange[];
  /** What all steps make worse in the user's run. Its gains are only listed if the steps ran in lighter traffic. */
  readonly overall?: ProblemComparison;
  /** The `remaining` problems that are substantial, the worst first. */
  readonly open?: readonly OpenProblem[];
  /** The problem of the headline, if no step shrinks it. */
  readonly unhelped?: ProblemChange | undefined;
  /** A sentence on moving back the messages that the run as written has parked. */
  readonly replay?: string;
  /** The name of the publishers' words for confirms and nacks. Absent for AMQP 0-9-1. */
  readonly vocabulary?: string;
}

export interface OpenProblem {
  readonly problem: RunProblem;
  /** True if the run as written has it for the same reasons, so that "Why" explains it. */
  readonly is_explained?: true;
  /** What else would help, if the catalog knows. */
  readonly way_out?: string;
}

/** How the problems of one run differ before and after a step. */
export interface StepEffect extends ProblemComparison, BeforeAndAfter<RepeatableRun> {
  /** How the run differs from the user's, as a noun phrase: `a partition of 73 s`. Absent for the user's own. */
  readonly fault?: string;
  /** True if the run has less traffic than the scenario. Its counts then only apply as shares. */
  readonly is_light?: true;
}

export interface AdviceStep {
  /** `optional`: it hardens against other faults. */
  readonly role: 'cure' | 'optional';
  /** A sentence. Changes that only work together are one step. */
  readonly instruction: string;
  /** Its changes, each a row of the table. */
  readonly parts: readonly StepPart[];
  /** A clause that can follow `instruction`. */
  readonly reason: string;
  /** Its drawback, and the run that needs it unless `effects` has that run. It may be empty. */
  readonly note: string;
  /** This step alone, as arguments of `--set`. */
  readonly changes: readonly string[];
  /** True if a developer has to write code for it, because no option of the client provides it. */
  readonly needs_code?: true;
  /** All steps so far, as arguments of `--set`. */
  readonly set: readonly string[];
  /** What it gains and costs in the user's run, and in another run that needs it. */
  readonly effects: readonly StepEffect[];
  /** The run with `set`. In a very large scenario, only the last step has one. */
  readonly run?: StepRun;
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
  /** True if the run ended before it was quiet, or before its steps had finished. */
  readonly is_unsettled?: true;
}
