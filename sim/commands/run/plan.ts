/** Turns the request of `run`, `seeds` or `matrix` into sets of runs: one for each file and matrix cell. */
import type { RunResult } from '../../analysis/result/result.ts';
import { formatReplayCommand } from '../../engine/replay.ts';
import { checkCount } from '../../runs/check-count.ts';
import { type PlannedSet, planRuns } from '../../runner/plan.ts';
import type { Session } from '../../runner/runner.ts';
import { toReaderOptions, type SetOptions } from '../../inputs/load-options.ts';
import { type LoadedFile, loadFiles } from '../../inputs/scenario-files.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import { countPlannedMessages } from '../../scenario/queries/planned-size.ts';
import { planAddedFault } from './added-faults.ts';
import type { RunbookStep } from './runbook/try-runbook.ts';
import { SeedSet } from './seed-set.ts';

/** `run` reports each run on its own unless it has several seeds. `matrix` and `seeds` are always sweeps. */
export type RunKind = 'run' | 'matrix' | 'seeds';

export const SEEDS_MAX = 1_000_000;

const seedsLeast: Readonly<Record<RunKind, number>> = { run: 1, matrix: 20, seeds: 100 };

/** One seed says little about a configuration, so a comparison has up to this many, as long as it stays quick. */
const COMPARISON_SEEDS = 5;
const COMPARISON_RUNS_MAX = 60;
const COMPARISON_MESSAGES_MAX = 200_000;

export interface SweepRequest extends SetOptions {
  /** Scenario files. */
  readonly files: readonly string[];
  /** The first seed; by default the scenario's own. */
  readonly seed?: number | undefined;
  /** The number of seeds of each configuration. */
  readonly seeds?: number | undefined;
  /** False skips the search for a fix. `matrix` never searches, because it compares the given configurations. */
  readonly remedies?: boolean | undefined;
  /** False stops at the cure, without optional steps against other faults. */
  readonly harden?: boolean | undefined;
  /** True reuses answers from the user's cache, and keeps new ones there. */
  readonly cache?: boolean | undefined;
  /** Gets each result as soon as it and all earlier ones are known. Results are not kept. */
  readonly onResult?: ((result: RunResult, file: string) => void) | undefined;
}

export interface RunRequest extends SweepRequest {
  /** A shell script or Markdown file whose `kubectl` commands replace the steps of the only scenario. */
  readonly runbook?: string | undefined;
  /** One fault that `survives` adds, such as `kill:rabbit1`. It replaces the steps and the expectations. */
  readonly fault?: string | undefined;
  /** Gets the journal as NDJSON, line by line. The request must be for a single run. */
  readonly onTraceLine?: ((line: string) => void) | undefined;
  /** Collects the data for `report()` during a single run, instead of repeating the run for it. */
  readonly forReport?: boolean | undefined;
}

export interface RunPlan {
  readonly files: readonly LoadedFile[];
  readonly sets: readonly SeedSet[];
  /** The number of all runs, without extra seeds. */
  readonly total: number;
  /** True if the answer for programs is about all runs together, because each set has several seeds. */
  readonly isSweep: boolean;
  /** True for one file with several configurations, which people get side by side. */
  readonly isComparison: boolean;
  /** The seeds that a configuration of that comparison gets beyond its planned one, if they are worth running. */
  readonly extraSeeds: number;
  readonly runbook: readonly RunbookStep[] | null;
  /** The command that reruns one seed. `file` may be a copy of the scenario file. */
  readonly rerun: (set: SeedSet, seed: number, file?: string, fault?: string) => string;
}

/** Rejects with UsageError, or with ScenarioError for a runbook. An invalid scenario file is part of the plan. */
export async function buildRunPlan(
  kind: RunKind,
  request: RunRequest,
  session: Session,
  addsSeeds = false,
): Promise<RunPlan> {
  const { seed = null, seeds = null } = request;
  if (request.files.length === 0) throw new UsageError('no scenario file was given');
  if (seed !== null && !Number.isSafeInteger(seed))
    throw new UsageError(`seed must be a whole number, not ${seed}`);
  checkCount('seeds', seeds, SEEDS_MAX);
  const { load, steps } = await applyRunbook(request, session);
  const loaded = loadFiles(request.files, load);
  const seeding = { seed, seeds, seedsLeast: seedsLeast[kind] };
  const { files, plans } =
    request.fault === undefined
      ? { files: loaded, plans: planRuns(loaded, seeding) }
      : planAddedFault(loaded, request.fault, seeding);
  const total = plans.reduce((sum, plan) => sum + plan.seeds, 0);
  if (request.onTraceLine !== undefined && total > 1)
    throw new UsageError(`--trace takes one run, but there are ${total}`, 'pick one with --seed and --set');
  const isSweep = kind !== 'run' || total > plans.length;
  const isComparison = files.length === 1 && plans.length > 1;
  const extraSeeds =
    addsSeeds && isComparison && !isSweep && (seed ?? seeds) === null ? countExtraSeeds(plans) : 0;
  return {
    files,
    sets: plans.map((plan) => new SeedSet(plan, request.fault === undefined)),
    total,
    isSweep,
    isComparison,
    extraSeeds,
    runbook: steps,
    rerun: ({ plan }, own, file = plan.file, fault = request.fault) =>
      formatReplayCommand({ file, seed: own, fault, matrix: plan.scenario.matrix, ...load }),
  };
}

function countExtraSeeds(plans: readonly PlannedSet[]): number {
  const messages = plans.reduce((sum, { scenario }) => sum + countPlannedMessages(scenario), 0);
  const seeds = Math.min(
    COMPARISON_SEEDS,
    COMPARISON_RUNS_MAX / plans.length,
    COMPARISON_MESSAGES_MAX / messages,
  );
  return Math.max(0, Math.floor(seeds) - 1);
}

/** Throws UsageError if there are scenarios, but none of them has a matrix. */
export function requireMatrix({ files, sets }: RunPlan): void {
  if (sets.length > 0 && sets.every(({ plan }) => Object.keys(plan.scenario.matrix).length === 0))
    throw new UsageError(
      `${files.map(({ file }) => file).join(', ')}: no matrix`,
      'define one in the file, or with --set "matrix.net_ticktime=[8s, 60s]"',
    );
}

async function applyRunbook({ runbook, files, seed, ...request }: RunRequest, { checkpoint }: Session) {
  const load = toReaderOptions(request);
  if (runbook === undefined) return { load, steps: null };
  const { tryRunbook } = await import('./runbook/try-runbook.ts');
  return tryRunbook(runbook, files, load, { seed, checkpoint });
}
