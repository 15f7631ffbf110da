/** Runs the grids of `survives` after the scenarios as they are written. `test` mixes both kinds of run instead. */
import { type Rerun, runEach, type Rounds } from '../../runner/rounds.ts';
import type { CellJob, SurvivalCheck } from './survival-check.ts';
import { formatFaultId } from '../../faults/selections/survives.ts';

/** Returns the command for a cell. `file` may be a copy of the scenario file. */
export type CellRerun = (check: SurvivalCheck, run: { fault: string; seed: number }, file?: string) => string;

type OwnedJob = CellJob & { readonly check: SurvivalCheck };

/** A run that cannot be made leaves its cell undecided. */
export function* runGrids(checks: readonly SurvivalCheck[], rerun: CellRerun): Rounds<void> {
  yield* runEach(listJobs(checks, 'jobs'), {
    getRerun: (job) => createRerun(job, rerun),
    onOutcome: (outcome, { check, cell }) => {
      if (outcome.kind === 'ended') check.add(cell, outcome.run);
      else cell.counts.not_applied += 1;
    },
  });
  yield* repeatFailedCells(checks, rerun);
}

/** Shows how much of a failure is luck. It changes no verdict. */
export function* repeatFailedCells(checks: readonly SurvivalCheck[], rerun: CellRerun): Rounds<void> {
  const jobs = [...listJobs(checks, 'repeats')];
  if (jobs.length === 0) return;
  yield* runEach(jobs, {
    getRerun: (job) => createRerun(job, rerun),
    onOutcome: (outcome, { check, cell }) => {
      if (outcome.kind === 'ended') cell.repeats.push(check.judge(cell, outcome.run).state);
    },
  });
}

function createRerun({ check, cell, seed }: OwnedJob, rerun: CellRerun): Rerun {
  return (file) => rerun(check, { fault: formatFaultId(cell.added), seed }, file);
}

function* listJobs(checks: readonly SurvivalCheck[], part: 'jobs' | 'repeats'): Iterable<OwnedJob> {
  for (const check of checks) for (const job of check[part]()) yield { ...job, check };
}
