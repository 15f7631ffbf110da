/** A run with its sentences, as commands and tools get it. Types only. */
import type { AnalysedRun, RunRecords } from '../engine/scenario-run.ts';
import type { FixedRunReport, RunReport, TimelineStep } from './report-data/format/run-report.ts';
import type { DescribedCause } from '../analysis/causes/chain/cause-list.ts';
import type { FurtherFindings } from './describe-run.ts';
import type { Judgement } from '../analysis/checks/expectations.ts';
import type { Narration } from './single-run/narration.ts';
import type { RecordedProblem } from '../analysis/problems/problem.ts';
import type { RunResult } from '../analysis/result/result.ts';
import type { SetupCoverage } from '../analysis/result/flows.ts';

/** All that an answer is built from: the run as it was narrated, which never changes, and every finding so far. */
export interface AnswerBasis extends Pick<NarratedRun, 'result' | 'judgement'> {
  readonly findings: FurtherFindings;
}

/** A run before its answer is built. */
export interface NarratedRun extends AnalysedRun {
  readonly result: Omit<RunResult, 'answer'>;
  readonly narration: Narration;
  /** Absent until the run has findings or an answer. */
  readonly basis?: AnswerBasis;
  /** Causes, the worst first, one sentence each; empty if nothing went wrong. */
  readonly causeSentences: readonly string[];
  readonly causes: readonly DescribedCause[];
  readonly problems: readonly RecordedProblem[];
  /** What the run left untested in the setup. Absent without expectations, and if a limit ended the run. */
  readonly coverage?: SetupCoverage;
  /** The key events of the run in at most fifteen lines. Each line names the line that caused it. */
  readonly story: readonly TimelineStep[];
  readonly judgement: Judgement;
  /** Makes the report for whichever answer the run gets. Only with `forReport`, and only in the run's own process. */
  readonly buildReport?: (
    run: Pick<ScenarioRun, 'result' | 'judgement'>,
    ...options: ReportOptions
  ) => RunReport;
}

/**
 * `replayCommand` is the command that repeats the run. If the steps of messages were too many to keep, the seed is run a
 * second time, which `onProgress` follows.
 */
export type ReportOptions = [replayCommand: string, onProgress?: (timeUs: number) => void];

export interface ScenarioRun extends NarratedRun {
  readonly result: RunResult;
  readonly basis: AnswerBasis;
  readonly verdictSentence: string;
  /** Makes the report; null if the run was made without `forReport`. */
  readonly report: ((...options: ReportOptions) => RunReport) | null;
  /** Runs the same seed with the advised change, for the page. Absent without `report`, or without such a change. */
  readonly reportFixed?: (onProgress?: (timeUs: number) => void) => FixedRunReport;
  /** The same for the plan under "Recover". */
  readonly reportRecovered?: (onProgress?: (timeUs: number) => void) => FixedRunReport;
}

export type RunWithHistory = ScenarioRun & RunRecords;
