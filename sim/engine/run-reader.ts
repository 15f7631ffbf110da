/**
 * Lets a caller follow a run and make its own kind of result from it, without the engine knowing what for. sim/output
 * has the reader that adds sentences and the data of a report.
 */
import type { AnalysedRun, RunOptions, RunRecords } from './scenario-run.ts';
import type { ExperimentOptions } from './run/experiment-options.ts';
import type { History } from '../analysis/facts/cluster/history.ts';
import type { Journal } from '../kernel/journal.ts';
import type { Ledger } from '../analysis/causes/ledger.ts';
import type { RunVerdict } from '../analysis/reach-verdict.ts';
import type { Scenario } from '../scenario/model.ts';
import type { SettledFacts } from '../analysis/causes/settle-facts.ts';
import type { TracedAnalysis } from '../analysis/analyse-run.ts';

/** A run that has ended, with everything that its analysis was made from. */
export interface FinishedRun extends Pick<TracedAnalysis, 'traced'> {
  readonly run: AnalysedRun & RunRecords;
  readonly facts: SettledFacts;
  readonly verdict: RunVerdict;
  readonly ledger: Ledger;
  /** Makes the run a second time, and returns its journal. `listen` gets it before its first record. */
  readonly rerun: (listen: (journal: Journal) => void, onProgress?: (timeUs: number) => void) => Journal;
}

export interface RunReading<Run> extends Pick<ExperimentOptions, 'changed' | 'linkChanged'> {
  /** It may pause between slow steps. */
  readonly read: (finished: FinishedRun) => Generator<void, Run>;
}

/** Called before the first record is written. Its listeners must not intern words. */
export type RunReader<Run> = (
  journal: Journal,
  history: History,
  scenario: Scenario,
  options: RunOptions,
) => RunReading<Run>;

/** For callers that only decide, or that never close their run. */
export const readDataOnly: RunReader<AnalysedRun & RunRecords> = () => ({ read: keepRun });

// oxlint-disable-next-line require-yield -- it has no slow step to pause at
function* keepRun({ run }: FinishedRun): Generator<void, AnalysedRun & RunRecords> {
  return run;
}
