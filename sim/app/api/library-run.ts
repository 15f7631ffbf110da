import type { RunOutcomes, RunWithHistory, ScenarioRun } from '../../core/engine/scenario-run.ts';

/** A run as `simulate` returns it. */
export interface LibraryRun extends ScenarioRun {
  readonly outcomes: RunOutcomes;
}

/** Leaves out what only Watership's own exports read. */
export function toLibraryRun<Run extends ScenarioRun & Partial<RunWithHistory>>(
  run: Run,
): Omit<Run, 'history' | 'resourceSeries'> {
  const { history: _, resourceSeries: __, ...rest } = run;
  return rest;
}
