/** Plans the runs of a command: each file, each cell of its matrix, each seed. */
import type { Scalar } from '../analysis/result/result.ts';
import { NOTHING_NAMED } from '../scenario/expect-model.ts';
import type { FieldValue, Scenario } from '../scenario/model.ts';
import { toPrintable } from '../text/printable.ts';
import type { LoadedFile } from '../inputs/scenario-files.ts';
import { maskSetting } from '../scenario/redaction/passwords.ts';
import { type PlannedSeeds, planCheckSeeds } from '../runs/check-seeds.ts';
import type { ScenarioRun } from '../output/scenario-run.ts';

/** Set of runs: one scenario (a cell of a matrix is one) with its seeds. Expectations on a set refer to these seeds. */
export interface PlannedSet extends PlannedSeeds {
  readonly file: string;
  /** `seeds` without those that a check adds for a fault or for chance. Each cell of `survives` has this many. */
  readonly baseSeeds?: number;
  /** For a cell of `survives`: gives a new run the verdict that it has in the grid. */
  readonly rejudge?: (run: ScenarioRun) => ScenarioRun;
}

interface SeedsWanted {
  /** First seed; null: the scenario's own. */
  readonly seed: number | null;
  /** Number of seeds; null: as many as the scenario says, and at least `seedsLeast`. */
  readonly seeds: number | null;
  readonly seedsLeast?: number;
}

export function planRuns(
  files: readonly LoadedFile[],
  { seed, seeds, seedsLeast = 1 }: SeedsWanted,
): readonly PlannedSet[] {
  return files.flatMap((loaded) =>
    'error' in loaded
      ? []
      : loaded.scenarios.map((scenario) => ({
          file: loaded.file,
          scenario,
          firstSeed: seed ?? scenario.seed,
          seeds: seeds ?? Math.max(seedsLeast, seed === null ? (scenario.seeds ?? 1) : 1),
        })),
  );
}

/** The runs of `test`, `verify` and the matchers. Grids and varied faults have many runs, so they keep `baseSeeds`. */
export function planChecks(files: readonly LoadedFile[], wanted: SeedsWanted): readonly PlannedSet[] {
  return planRuns(files, wanted).map((plan) => {
    // Without `expect`, a check passes only if nothing goes wrong.
    const scenario = plan.scenario.expect ? plan.scenario : { ...plan.scenario, expect: NOTHING_NAMED };
    return {
      ...plan,
      scenario,
      seeds: wanted.seeds ?? planCheckSeeds(scenario).seeds,
      baseSeeds: plan.seeds,
    };
  });
}

/** Returns the values of a matrix cell as in results. Lists and maps become JSON. */
export function formatCellValues(matrix: Scenario['matrix']): Readonly<Record<string, Scalar>> {
  return Object.fromEntries(
    Object.entries(maskSetting('matrix', matrix)).map(([path, value]) => [
      path,
      typeof value === 'object' && value !== null ? JSON.stringify(value) : value,
    ]),
  );
}

/** Formats a matrix cell for people: `key=value key=value`; empty without a matrix. */
export function formatCell(matrix: { readonly [path: string]: FieldValue }): string {
  return Object.entries(maskSetting('matrix', matrix))
    .map(([path, value]) =>
      toPrintable(`${path}=${typeof value === 'string' ? value : JSON.stringify(value)}`),
    )
    .join(' ');
}
